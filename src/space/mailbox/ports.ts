/** The ports of src/mailbox on WebCrypto and a running replica, in a tab and in Node. */
import type { SpaceKeys } from '../../base/space-keys.ts';
import type { MailboxPorts, Steps } from '../../mailbox/ports.ts';
import { Ed25519Verifier } from '../../net/webrtc/ed25519.ts';
import type { ReplicaDriver } from '../../replica/replica-driver.ts';
import type { Batch } from '../../sync/batch.ts';
import { nobleCrypto } from '../../sync/crypto.ts';
import { openBackup, sealBackup } from '../backup/sealed-backup.ts';
import { feedBatches } from '../backup/take-backup.ts';
import { readWholeLog } from '../backup/whole-log.ts';
import { until } from '../until.ts';
import type { MailboxNotes, NotesStore } from './notes.ts';

/** What a mailbox needs of `SpaceLocks`. */
export interface MailboxLocks {
  hear(locks: readonly Uint8Array[]): void;
  isKeyCurrent(): Promise<boolean>;
  handover(): { readonly storageKey: Uint8Array; readonly records: readonly Batch[] }[];
}

export interface MailboxHost {
  readonly driver: ReplicaDriver;
  /** Of the driver's replica. */
  readonly keys: () => SpaceKeys;
  readonly deviceKey: Uint8Array;
  readonly sign: (message: Uint8Array) => Promise<Uint8Array>;
  /** The signaling servers that this device uses for the space. No request goes anywhere else. */
  readonly servers: readonly string[];
  readonly notes: NotesStore;
  /** Nobody has opened the space, so looking does not postpone the mailbox's expiry. */
  readonly isUnattended?: boolean;
  /** Undefined while no tab of the device has heard of a lock, unless `isNeeded`. */
  readonly locks: (isNeeded: boolean) => Promise<MailboxLocks | undefined>;
}

/** For the driver's present replica. */
export function portsOf(
  host: MailboxHost,
  notes: MailboxNotes,
  request: MailboxPorts['request'],
): MailboxPorts {
  const { driver, deviceKey } = host;
  const { replica } = driver;
  const isOpen = (): boolean => driver.replica === replica && !driver.isClosed;
  const verifier = new Ed25519Verifier();
  return {
    crypto: nobleCrypto,
    spaceId: host.keys().spaceId,
    deviceKey,
    request,
    signAsDevice: host.sign,
    verify: (publicKey, message, signature) => verifier.verify(publicKey, message, signature),
    uploadKey: name => notes.uploadKey(name),
    seal: (key, backup) => sealBackup(nobleCrypto, key, backup),
    open: async (key, file) => {
      const opened = await openBackup(nobleCrypto, key, file);
      return opened.ok ? opened.backup : undefined;
    },
    take: async batches => {
      const watched = {
        subscribe: (notify: () => void) => driver.subscribe(notify),
        get isClosed() {
          return !isOpen();
        },
      };
      if (!isOpen()) return;
      await feedBatches({ replica, driver: watched, run: effects => driver.run(effects) }, batches);
      await until(watched, () => replica.held.verifyingBytes === 0);
    },
    readLog: () => readWholeLog(driver, driver.replica).catch(() => undefined),
    hearLocks: async locks => (await host.locks(true))?.hear(locks),
    isKeyCurrent: async () =>
      (await (await host.locks(false))?.isKeyCurrent()) !== false && driver.replica === replica,
  };
}

/** Runs the steps of an exchange: awaits what each yields, and hands it back. */
export async function run<T>(steps: Steps<T>): Promise<T> {
  let step = steps.next();
  while (step.done !== true) step = steps.next(await step.value);
  return step.value;
}
