/** Starts a key rotation from the UI. */
import type { LockRefusal, Locks, NewLock } from '../../space/access/api.ts';
import type { PeopleSession } from '../session/space-session.ts';

/** Resolves with undefined once the tab works under the new key. */
export async function rotateKey(
  session: PeopleSession,
  access: Locks,
  wanted: Omit<NewLock, 'name'>,
): Promise<LockRefusal | 'unconfirmed' | undefined> {
  try {
    const made = await access.lock({ ...wanted, name: session.profile().name });
    if (!made.ok) return made.isSigned ? 'unconfirmed' : made.reason;
  } catch (error) {
    console.error(error);
    return 'not-kept';
  }
  while (access.state.isMoving)
    await new Promise<void>(resolve => {
      const unsubscribe = access.subscribe(() => {
        unsubscribe();
        resolve();
      });
    });
  return undefined;
}
