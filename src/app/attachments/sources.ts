/** Where this device can get a file that it lacks. */
import type { SpaceFile } from '../../space/files/space-file.ts';
import type { SpaceSession } from '../session/space-session.ts';

type Session = Pick<SpaceSession, 'mailbox'>;

/** As of the last listing of the space's mailbox. */
export function isOnServer({ mailbox }: Session, { id, isDeleted }: SpaceFile): boolean {
  const { isOn = false, isFirstFetchDone = false, filesLeftOut = [] } = mailbox?.status ?? {};
  return isOn && isFirstFetchDone && !isDeleted && !filesLeftOut.some(file => file.id === id);
}

/** A file that the server has should begin to arrive within this time. */
const serverPatienceMs = 30_000;

/** Fetches the file if necessary. Undefined once neither a reachable device nor the server supplies it. */
export async function reachableBlob(
  session: Session & Pick<SpaceSession, 'status'>,
  file: SpaceFile,
  signal?: AbortSignal,
): Promise<Blob | undefined> {
  const gone = new AbortController();
  let movedMs = performance.now();
  const check = (): void => {
    const { local, holders } = file.status;
    if (local === 'here' || local === 'fetching' || holders.some(({ isReachable }) => isReachable)) {
      movedMs = performance.now();
      return;
    }
    const isServed = isOnServer(session, file) && session.status().online;
    if (!isServed || performance.now() - movedMs > serverPatienceMs) gone.abort();
  };
  check();
  const looking = setInterval(check, 1000);
  const blob = await file
    .blob({ signal: signal ? AbortSignal.any([signal, gone.signal]) : gone.signal })
    .catch(() => undefined);
  clearInterval(looking);
  signal?.throwIfAborted();
  return blob;
}
