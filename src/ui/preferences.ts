/** Stores this browser's display preferences in local storage: one string per key. */

/** Undefined if nothing was chosen yet, or the browser denies storage. */
export function storedPreference(key: string): string | undefined {
  try {
    return localStorage.getItem(key) ?? undefined;
  } catch {
    return undefined;
  }
}

export function keepChoice(key: string, choice: string): void {
  try {
    localStorage.setItem(key, choice);
  } catch {
    // The choice lasts as long as this page.
  }
}
