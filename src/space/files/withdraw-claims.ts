/** Withdraws the claims to store files of a device that is about to delete its copy of a space. */
import type { FileId } from '../../storage/file-store.ts';
import { within } from '../until.ts';
import { writeClaims } from './claims.ts';
import type { Files } from './files.ts';

const sentWithinMs = 5000;
const claimsPerBatch = 200;

/**
 * Stops storing files, and notifies the reachable peers. The others stop counting this device when its claims
 * expire.
 */
export async function withdrawClaims(
  files: Files,
  mailbox: { catchUp(): Promise<void> } | undefined,
): Promise<void> {
  const { device, host, list } = files.driver;
  const { driver, system } = host;
  await files.close();
  if (device === undefined) return;
  const claims = [...list.files.values()]
    .filter(file => file.claims.has(device))
    .map(({ id }): [FileId, undefined] => [id, undefined]);
  host.list.transact(document => document.map('devices').delete(device));
  while (claims.length > 0)
    host.list.transact(document => writeClaims(document, device, new Map(claims.splice(0, claimsPerBatch))));
  await within(system, sentWithinMs, driver, () => {
    const { keeping, peers } = driver.replica.status();
    return (
      keeping.type === 'kept' && peers.every(({ state, behind }) => state !== 'connected' || behind === 0)
    );
  });
  await mailbox?.catchUp();
}
