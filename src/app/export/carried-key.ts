/** The key under which the tab's own storage records for which space a backup is waiting. */
export const carriedKey = 'peerloom carried';

export function isFileCarried(): boolean {
  try {
    return sessionStorage.getItem(carriedKey) !== null;
  } catch {
    // Without storage nothing was carried.
    return false;
  }
}
