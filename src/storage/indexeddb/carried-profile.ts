/** Holds a name and colour that the database refused in local storage, for the next page (DISK17). */
import type { StoredProfile } from './profile-store.ts';

const key = 'peerloom/carried/profile';

/** Undefined removes it. */
export function carryProfile(profile: StoredProfile | undefined): void {
  try {
    if (profile === undefined) localStorage.removeItem(key);
    else localStorage.setItem(key, JSON.stringify({ version: 1, ...profile }));
  } catch {
    // The profile lasts as long as this page.
  }
}

/** Undefined if there is none, or it is damaged or of a later version. */
export function carriedProfile(): StoredProfile | undefined {
  try {
    const { version, name, colour } = JSON.parse(localStorage.getItem(key) ?? '{}') as Record<
      string,
      unknown
    >;
    return version === 1 && typeof name === 'string' && typeof colour === 'number'
      ? { name, colour }
      : undefined;
  } catch {
    return undefined;
  }
}
