/** One visit of a device: the production replica and exchange on a simulated disk, without links. */
import { concatBytes, toHex, utf8 } from '../../base/bytes.ts';
import { firstPageIdOf } from '../../base/ids.ts';
import { spaceKeysOf } from '../../base/space-keys.ts';
import { Exchange, type Summary } from '../../mailbox/exchange.ts';
import { mailboxKeysOf } from '../../mailbox/keys.ts';
import type { MailboxPorts, Steps } from '../../mailbox/ports.ts';
import { documentEngine } from '../../replica/documents/document-engine.ts';
import { openReplica } from '../../replica/open-replica.ts';
import { fillIn, ReplicaDriver } from '../../replica/replica-driver.ts';
import type { Replica } from '../../replica/replica.ts';
import { decodeBackup, encodeBackup } from '../../sync/backup.ts';
import { signatureBytes } from '../../sync/batch.ts';
import { nobleCrypto } from '../../sync/crypto.ts';
import type { Device } from '../node.ts';
import { sharedHashing } from '../shared-hashing.ts';
import { isSignedBy, signatureOf } from '../signer.ts';

export const crypto = sharedHashing(nobleCrypto);
export const keys = spaceKeysOf(crypto, new Uint8Array(32).fill(7));
export const page = firstPageIdOf(crypto, keys.spaceId);
export const mailboxKeys = mailboxKeysOf(crypto, keys.storage);

/** The ports that need no replica. A file is sealed by the simulator's signature, and not encrypted. */
export function portsOf(deviceKey: Uint8Array, request: MailboxPorts['request']): MailboxPorts {
  const uploadKey = crypto.sha256(concatBytes(utf8('upload'), deviceKey));
  return {
    crypto,
    spaceId: keys.spaceId,
    deviceKey,
    request,
    signAsDevice: message => signatureOf(deviceKey, message),
    verify: isSignedBy,
    uploadKey: () => ({ owner: toHex(uploadKey), sign: message => signatureOf(uploadKey, message) }),
    seal: (key, backup) => {
      const plain = encodeBackup(backup);
      return concatBytes(signatureOf(key, plain), plain);
    },
    open: (key, file) => {
      const plain = file.subarray(signatureBytes);
      const backup = isSignedBy(key, plain, file.subarray(0, signatureBytes))
        ? decodeBackup(plain)
        : undefined;
      return backup?.ok === true ? backup.value : undefined;
    },
    take: () => undefined,
    readLog: () => undefined,
    hearLocks: () => undefined,
    isKeyCurrent: () => true,
  };
}

/** Runs `steps` to their end, unless `crashes` says before one of them that the process dies. */
export function run<T>(steps: Steps<T>, crashes: () => boolean = () => false): T | 'crashed' {
  for (let step = steps.next(); ; step = steps.next(step.value)) {
    if (step.done === true) return step.value;
    if (crashes()) return 'crashed';
  }
}

export interface Member {
  readonly device: Device;
  notes: [string, Summary][];
}

export class Visit {
  readonly replica: Replica;
  readonly exchange: Exchange;
  /** A copy of this profile has written our log too, so the app would reload. */
  mustReopen = false;
  readonly #driver: ReplicaDriver;
  readonly #due: (() => void)[] = [];
  readonly #pass: (ms: number) => void;

  /** `kept`: a batch of our own is on the disk. */
  constructor(
    { device, notes }: Member,
    request: MailboxPorts['request'],
    { pass, kept }: { pass: (ms: number) => void; kept: (bytes: Uint8Array) => void },
  ) {
    const { disk, clock, random } = device;
    const { deviceKey } = device.keys;
    const later = (task: () => void): void => void this.#due.push(task);
    const nothing = (): undefined => undefined;
    this.#pass = pass;
    const config = { keys, slot: 0, device: device.keys, crypto, documents: documentEngine, clock, random };
    // With few batches in memory, uploads have to read the log back.
    const replica = openReplica({ ...config, session: '10'.repeat(16) }, disk.load());
    this.replica = replica;
    this.#driver = new ReplicaDriver(replica, {
      clock,
      verify: ({ deviceKey: key, message, signature }, answer) =>
        later(() => answer(isSignedBy(key, message, signature))),
      keep: (commit, answer) =>
        later(() => {
          const signature = commit.sign && signatureOf(deviceKey, commit.sign.message);
          const batches = (commit.transaction.batches ?? []).map(batch => ({
            ...batch,
            bytes: batch.bytes.slice(),
          }));
          const transaction = { ...commit.transaction, batches };
          if (signature !== undefined) fillIn({ ...commit, transaction }, signature);
          const result = disk.commit(transaction);
          const own = commit.sign && batches[commit.sign.batch];
          if (own !== undefined) kept(own.bytes);
          answer({ result, signature, sent: [] });
        }),
      keepRows: (transaction, answer) => later(() => answer(disk.commit(transaction))),
      scrub: (after, recordsMax, answer) => later(() => answer(disk.scrub(after, recordsMax))),
      idle: later,
      sign: (message, answer) => later(() => answer(signatureOf(deviceKey, message))),
      isClear: () => false,
      ...{ send: nothing, drop: nothing, dial: nothing, wakeAt: nothing },
      shown: ({ type }) => (this.mustReopen ||= type === 'own-log-elsewhere'),
    });
    this.#driver.open({ name: '', colour: 1 });
    this.wait(1000);
    const ports: MailboxPorts = {
      ...portsOf(deviceKey, request),
      take: batches => {
        this.#driver.run(replica.take(batches));
        this.#drain();
      },
      readLog: () => {
        while (replica.past() === 'reading') this.wait(1000);
      },
    };
    this.exchange = new Exchange(ports, replica, mailboxKeys, notes);
  }

  type(at: number, text: string): void {
    this.#driver.edit(page, [{ from: at, to: at, insert: text }]);
    this.#drain();
  }
  /** After a second the disk has everything that was delivered. */
  wait(ms: number): void {
    this.#drain();
    this.#pass(ms);
    this.#driver.wake();
    this.#drain();
  }
  #drain(): void {
    for (let task = this.#due.shift(); task !== undefined; task = this.#due.shift()) task();
  }
}
