/**
 * Text that a person has typed but not yet submitted. It is not a change, so it is not in the log;
 * it is stored in this browser under an id that starts with its document's.
 */
const keyOf = (id: string): string => `peerloom/draft/${id}`;

/** Drafts that local storage refused. They last as long as this page. */
const unstored = new Map<string, string>();

/** Empty if there is none. */
export function draftOf(id: string): string {
  try {
    return unstored.get(id) ?? localStorage.getItem(keyOf(id)) ?? '';
  } catch {
    return '';
  }
}

/** Whether there is a draft whose id starts with `prefix`. */
export function hasDrafts(prefix: string): boolean {
  if ([...unstored.keys()].some(id => id.startsWith(prefix))) return true;
  try {
    return Object.keys(localStorage).some(key => key.startsWith(keyOf(prefix)));
  } catch {
    return false;
  }
}

/** An empty text removes the draft. */
export function storeDraft(id: string, text: string): void {
  unstored.delete(id);
  try {
    if (text === '') localStorage.removeItem(keyOf(id));
    else localStorage.setItem(keyOf(id), text);
  } catch {
    unstored.set(id, text);
  }
}

/** Those whose id starts with `prefix`. */
export function removeDrafts(prefix: string): void {
  try {
    for (const key of Object.keys(localStorage))
      if (key.startsWith(keyOf(prefix))) localStorage.removeItem(key);
  } catch {
    // Without storage there are none.
  }
}
