/** The ports of src/services/mailbox on a running space. */
import type { Request } from '../../services/mailbox/messages.ts';
import type { MailboxPorts, Reply } from '../../services/mailbox/ports.ts';
import { nobleCrypto } from '../../base/crypto.ts';
import { feedBatches } from '../backup/ingest-backup.ts';
import type { SpaceRuntime } from '../runtime/space-runtime.ts';
import { until } from '../until.ts';
import type { readAccessLists } from './access-lists.ts';
import type { NotesAdapter } from './notes.ts';
import { TransientFailure } from '../runtime/failures.ts';

/** The platform's part of a mailbox. */
export interface MailboxAdapter extends NotesAdapter, Pick<MailboxPorts, 'verify' | 'encrypt' | 'open'> {
  /** AES-GCM for a key that is used for one plaintext only. Decrypting rejects if a byte has changed. */
  cipher(operation: 'encrypt' | 'decrypt', key: Uint8Array, bytes: Uint8Array): Promise<Uint8Array>;
  /** `server`: the address of its signaling socket. `silenceMs`: as in `Send`. Never rejects. */
  request(server: string, request: Request, signal: AbortSignal, silenceMs?: () => number): Promise<Reply>;
  /** As the server's signaling socket has measured it. */
  roundTripMs?(server: string): number;
  /** It loads with the adapter, which is all that a space without the mailbox service needs. */
  readonly readAccessLists: typeof readAccessLists;
}

/** The ports for the runtime's current replica. */
export function portsOf(
  runtime: SpaceRuntime,
  outside: Pick<MailboxPorts, 'verify' | 'encrypt' | 'open' | 'request' | 'uploadKey' | 'keeperOf'>,
): MailboxPorts {
  const { driver, replica, locks, spaceId } = runtime;
  const { device } = runtime.platform;
  const isOpen = (): boolean => driver.replica === replica && !driver.isClosed;
  /** A fork is delivered only once the log before it has been replayed. A short visit must not end before that. */
  const forksDelivered = () => until(driver, () => !isOpen() || replica.history?.isPreparingFork !== true);
  return {
    ...outside,
    crypto: nobleCrypto,
    spaceId,
    deviceKey: device.deviceKey,
    signAsDevice: device.sign,
    ingest: async batches => {
      const watched = {
        subscribe: (notify: () => void) => driver.subscribe(notify),
        get isClosed() {
          return !isOpen();
        },
      };
      if (!isOpen()) return;
      await feedBatches({ replica, driver: watched, run: effects => driver.run(effects) }, batches);
      await until(watched, () => replica.held.verifyingBytes === 0);
      await forksDelivered();
    },
    ingestPack: async bytes => {
      const history = await runtime.history();
      const ingested = isOpen() ? await history.ingestPack(bytes) : undefined;
      await forksDelivered();
      if (!isOpen()) throw new TransientFailure('the replica is closed');
      return ingested;
    },
    history: () => replica.history,
    wantsCheckpoint: () => runtime.wantsCheckpoint,
    expectPacks: () =>
      void runtime.jobs.attempt('loading the code for history', () => runtime.platform.disk.loadHistory()),
    isServedByPeer: () => {
      const { verification, links, delivered } = replica;
      const isComing = verification.type === 'promised' && !verification.isStalled;
      return isComing && [...links].some(({ clock }) => 2 * clock.behind < delivered.length);
    },
    verifyStored: async () => (await runtime.history()).verifyStored(),
    readSome: logIndexes =>
      replica.history?.readSome(logIndexes) ?? logIndexes.map(logIndex => replica.delivered.at(logIndex)),
    receiveAccessRecords: async records => (await locks.load()).receive(records),
    isKeyCurrent: async () => {
      await locks.current();
      return (await locks.loaded?.isKeyCurrent()) !== false && driver.replica === replica;
    },
  };
}
