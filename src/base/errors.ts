/** The message of whatever was thrown, which need not be an `Error`. */
export const errorMessage = (error: unknown): string =>
  error instanceof Error ? error.message : String(error);

/** Whether an `import()` could not fetch its module. Browsers report that with a plain TypeError. */
export const isImportFailure = (error: unknown): boolean =>
  /dynamically imported module|importing a module script|unable to preload/i.test(errorMessage(error));
