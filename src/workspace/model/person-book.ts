/**
 * Reads and writes the signed statements about which devices belong to one person
 * (`src/replica/raft-group/persons.ts`). They go into the catalogue (the document that lists a space's
 * contents), so no third device has to be online, and into the Raft group's store, which orders them.
 */
import type { StoredKey } from '../../base/stored-keys.ts';
import { fromHex, toHex } from '../../base/bytes.ts';
import { deviceIdOf, type DeviceId, type SpaceId } from '../../base/ids.ts';
import type { Command, Comparison, RaftGroupClient, Operation } from '../../replica/raft-group/client.ts';
import { personKeyOf, personKeys, releaseKeyOf } from '../../replica/raft-group/person-keys.ts';
import {
  decodePersonRecord,
  encodePersonRecord,
  messageOf,
  statementIdOf,
  type Signature,
  type Statement,
} from '../../replica/raft-group/person-records.ts';
import {
  personRecordsMax,
  Persons,
  readRelease,
  type Question,
  type Readable,
  type Release,
} from '../../replica/raft-group/persons.ts';
import { nobleCrypto } from '../../base/crypto.ts';
import { checked } from '../../space/persons/signatures.ts';
import { statementsIn } from '../../space/persons/person-copies.ts';
import type { Values } from './session.ts';

/** In the catalogue, by the statement's key: a question with its asker's signature, or false once declined. */
const questionsMap = 'personQuestions' satisfies StoredKey<'catalogue'>;

export interface Signer {
  readonly spaceId: SpaceId;
  readonly deviceKey: Uint8Array;
  readonly sign: (message: Uint8Array) => Promise<Uint8Array>;
  readonly randomBytes: (length: number) => Uint8Array;
  /** By default Ed25519. */
  readonly verify?: Parameters<typeof checked>[1];
}
type Client = Pick<RaftGroupClient, 'peek' | 'peekRange' | 'ask' | 'decisionOf'>;

export class PersonBook {
  readonly #client: Client;
  readonly #catalogue: Values;
  readonly #signer: Signer;
  readonly #own: DeviceId;
  readonly #changed: () => void;
  ours: readonly DeviceId[];
  #persons: Persons;
  /** Which records `#persons` was read from, or is being read from. */
  #read = '';
  #isReading = false;
  readonly #releases = new Map<string, { readonly revision: number; release?: Release | undefined }>();
  /** Questions that were answered here, while the answer is being signed. */
  readonly #answered = new Set<string>();
  /** Commands that the Raft group did not accept, or may have lost. The next `refresh` repeats them. */
  readonly #unsent: Command[] = [];

  constructor(client: Client, catalogue: Values, signer: Signer, changed: () => void) {
    this.#client = client;
    this.#catalogue = catalogue;
    this.#signer = signer;
    this.#own = deviceIdOf(nobleCrypto, signer.deviceKey);
    this.#changed = changed;
    this.ours = [this.#own];
    this.#persons = new Persons(
      [],
      undefined,
      this.#readable(() => false),
    );
  }

  /**
   * The store may say something else. `founderKey`: in hex, the key of the Raft group's founder. `writers`:
   * in a restricted space, the devices whose statements count.
   */
  async refresh(
    founderKey: string | undefined,
    writers?: Readable['writers'],
    kept?: Readable['kept'],
  ): Promise<void> {
    for (const command of this.#unsent.splice(0)) this.#send(command);
    const versions = this.#statements();
    const read = [
      founderKey,
      writers?.size,
      kept?.size,
      ...versions.map(({ key, value }) => key + String(value?.length)),
    ].join();
    if (this.#isReading || read === this.#read) return;
    this.#isReading = true;
    const founder = founderKey === undefined ? undefined : deviceIdOf(nobleCrypto, fromHex(founderKey));
    this.#persons = await checked(
      holds => new Persons(versions, founder, { ...this.#readable(holds), writers, kept }),
      this.#signer.verify,
    );
    const others = this.#persons.of(this.#own).filter(device => device !== this.#own);
    if ([this.#own, ...others].join() !== this.ours.join()) this.ours = [this.#own, ...others];
    this.#read = read;
    this.#isReading = false;
    this.#changed();
  }
  /** Answered statements replace their questions, and the catalogue's order replaces the store's. */
  #statements(): ReturnType<typeof statementsIn> {
    const questions = this.#catalogue.document.map(questionsMap);
    const asked = questions.keys().flatMap(key => {
      const value = questions.get(key);
      return value instanceof Uint8Array ? [{ key, value, createdRevision: 0 }] : [];
    });
    const stored = this.#client
      .peekRange(personKeys, personRecordsMax)
      .filter(({ key }) => questions.get(key) !== false);
    const all = [...asked.slice(0, personRecordsMax), ...stored, ...statementsIn(this.#catalogue)];
    return [...new Map(all.map(one => [one.key, one])).values()].sort((a, b) => (a.key < b.key ? -1 : 1));
  }
  #readable(holds: Readable['holds']): Readable {
    return { crypto: nobleCrypto, spaceId: this.#signer.spaceId, holds };
  }

  readonly of = (device: DeviceId): readonly DeviceId[] =>
    this.ours.includes(device) ? this.ours : this.#persons.of(device);
  canTakeOut(device: DeviceId): boolean {
    return this.#persons.canRemove(this.#own, device);
  }
  canRelease(device: DeviceId): boolean {
    return this.#persons.canRelease(this.#own, device);
  }

  get #question(): Question | undefined {
    return this.#persons.questions.find(
      ({ id, asker, asked }) => asked === this.#own && !this.#answered.has(id) && !this.ours.includes(asker),
    );
  }
  get asker(): DeviceId | undefined {
    return this.#question?.asker;
  }
  async ask(asked: DeviceId): Promise<void> {
    const nonce = toHex(this.#signer.randomBytes(16));
    const { id, value } = await this.#sign({ type: 'same', asker: this.#own, asked, nonce });
    const key = personKeyOf(id);
    this.#catalogue.transact(document => document.map(questionsMap).set(key, value));
    // Only creates: a repeat must not overwrite the answer.
    this.#write({ type: 'put', key, value }, [{ type: 'revision', key, revision: 0 }]);
  }
  async answer(isSame: boolean): Promise<void> {
    const question = this.#question;
    if (question === undefined) return;
    const { id, asker, asked, nonce } = question;
    const key = personKeyOf(id);
    this.#answered.add(id);
    this.#changed();
    if (!isSame) {
      this.#catalogue.transact(document => document.map(questionsMap).set(key, false));
      this.#write({ type: 'delete', key });
      return;
    }
    const value = this.#statements().find(one => one.key === key)?.value;
    const written = value && decodePersonRecord(value);
    const theirs = written?.ok === true ? written.value.signatures : [];
    await this.#declare(
      { type: 'same', asker, asked, nonce },
      theirs.filter(({ deviceKey }) => deviceIdOf(nobleCrypto, deviceKey) === asker).slice(0, 1),
    );
  }
  async takeOut(device: DeviceId): Promise<void> {
    await this.#declare({ type: 'apart', device, ended: this.#persons.threadsOf(device) });
  }

  async release(requestId: string, who: string): Promise<Uint8Array> {
    const { value } = await this.#sign({ type: 'released', wish: requestId, who, wallMs: Date.now() });
    this.#write({ type: 'put', key: releaseKeyOf(requestId), value });
    this.#send({ type: 'cancel', wish: requestId });
    return value;
  }
  /** Who has cancelled a booking request on its author's behalf. */
  releaseOf(requestId: string): Release | undefined {
    if (this.#client.decisionOf(requestId)?.type !== 'cancelled') return undefined;
    const { value, revision = 0 } = this.#client.peek(releaseKeyOf(requestId)) ?? {};
    if (value === undefined) return undefined;
    const known = this.#releases.get(requestId);
    if (known?.revision === revision) return known.release;
    this.#releases.set(requestId, { revision });
    void checked(holds => readRelease(requestId, value, this.#readable(holds)), this.#signer.verify).then(
      release => {
        this.#releases.set(requestId, { revision, release });
        this.#changed();
      },
    );
    return undefined;
  }

  /** `command` must be safe to repeat. */
  #send(command: Command): void {
    this.#client.ask(command, ({ ok }) => {
      if (!ok) this.#unsent.push(command);
    });
  }
  #write(operation: Operation, comparisons: readonly Comparison[] = []): void {
    this.#send({ type: 'transaction', comparisons, operations: [operation], otherwise: [] });
  }
  async #declare(statement: Statement, before: readonly Signature[] = []): Promise<void> {
    const { id, value } = await this.#sign(statement, before);
    const revision = 1 + Math.max(0, ...this.#statements().map(({ createdRevision }) => createdRevision));
    this.#catalogue.transact(document => document.map('persons').set(personKeyOf(id), [value, revision]));
    this.#write({ type: 'put', key: personKeyOf(id), value });
  }
  async #sign(
    statement: Statement,
    before: readonly Signature[] = [],
  ): Promise<{ readonly id: string; readonly value: Uint8Array }> {
    const { spaceId, deviceKey, sign } = this.#signer;
    const message = messageOf(nobleCrypto, spaceId, statement);
    const signatures = [...before, { deviceKey, signature: await sign(message) }];
    return { id: statementIdOf(message), value: encodePersonRecord({ statement, signatures }) };
  }
}
