/**
 * A replaced recovery code can still decrypt its last pointer, which holds an editing link. Only a key rotation
 * ends that link (LOCK33). Where its owner is no admin, `LockState.replacedCodes` asks the admins.
 */
import type { LockRefusal } from '../access/api.ts';
import type { SpaceRuntime } from '../runtime/space-runtime.ts';

/** `name`: as in `NewLock`. Call it on the device that has made the new code, so that only one rotates. */
export async function endReplacedLinks(
  runtime: SpaceRuntime,
  name: string,
): Promise<LockRefusal | undefined> {
  const access = await runtime.locks.load();
  const isDue = (): boolean =>
    access.admins.isOwn && access.codes.isActive && access.codes.exposed().length > 0;
  if (!isDue()) return undefined;
  const stay = (await access.candidates()).map(({ deviceId }) => deviceId);
  // The mailbox may have brought another admin's rotation.
  if (!isDue()) return undefined;
  const made = await access.lock({ name, stay });
  return made.ok ? undefined : made.reason;
}
