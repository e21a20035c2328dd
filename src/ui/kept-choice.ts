/** What someone chose for the look of this browser: a word by a key. */

/** Undefined: nothing was chosen yet, or the browser keeps nothing for us. */
export function keptChoice(key: string): string | undefined {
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
