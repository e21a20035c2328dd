/**
 * Collects uncaught errors and failed background jobs from every page of the running test. The automatic fixture of
 * test.ts then fails the test, unless it has named them. A worker runs one test at a time.
 */
const errors: string[] = [];
const allowed: RegExp[] = [];

export function reportPageError(error: unknown): void {
  errors.push(error instanceof Error ? `${String(error)}\n${error.stack ?? ''}` : String(error));
}

/** A background job logs its bugs instead of throwing them. */
export const isBugReport = (text: string): boolean => text.includes('Peerloom met an unexpected error');

/** Takes what a page or a process has logged. */
export function checkLog(text: string): void {
  if (isBugReport(text)) errors.push(text);
}

/** Names an error that the running test causes on purpose. */
export function allowPageError(pattern: RegExp): void {
  allowed.push(pattern);
}

/** Returns the errors that the test has not named, and resets both lists. */
export function takeUnexpectedErrors(): string[] {
  const patterns = allowed.splice(0);
  return [...new Set(errors.splice(0))].filter(error => !patterns.some(pattern => pattern.test(error)));
}
