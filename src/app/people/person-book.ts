/**
 * Whose devices are whose, read from the group's store and written there
 * (`src/replica/group/persons.ts`). What is signed is checked before any of it counts. A chunk of
 * its own, loaded with the first who has said something of the kind.
 */
import { fromHex, toHex } from '../../base/bytes.ts';
import { deviceIdOf, type DeviceId, type SpaceId } from '../../base/ids.ts';
import type { Command, Comparison, GroupClient, Operation } from '../../replica/group/client.ts';
import { personKeyOf, personKeys, releaseKeyOf } from '../../replica/group/person-keys.ts';
import {
  decodePersonRecord,
  encodePersonRecord,
  messageOf,
  statementIdOf,
  type Signature,
  type Statement,
} from '../../replica/group/person-records.ts';
import {
  personRecordsMax,
  Persons,
  readRelease,
  type Question,
  type Readable,
  type Release,
} from '../../replica/group/persons.ts';
import { nobleCrypto } from '../../sync/crypto.ts';
import type { PersonSession } from '../session/group-session.ts';
import { whenOf } from '../../ui/when.ts';
import { checked } from '../../workspace/model/signatures.ts';
import { nameOf } from '../../ui/names.ts';

/** Of one thing; all are kept. */
const tracesShown = 4;
const traceWords = (who: string, release: Release): string =>
  `${who} had it. Released by ${nameOf(release.who)}, ${whenOf(release.wallMs, Date.now())}`;

export interface Signer {
  readonly spaceId: SpaceId;
  readonly deviceKey: Uint8Array;
  readonly sign: (message: Uint8Array) => Promise<Uint8Array>;
}
type Client = Pick<GroupClient, 'peek' | 'peekRange' | 'ask' | 'wish'>;

export class PersonBook implements PersonSession {
  readonly #client: Client;
  readonly #signer: Signer;
  readonly #own: DeviceId;
  readonly #changed: () => void;
  ours: readonly DeviceId[];
  #persons: Persons;
  /** Which records `#persons` was read from, or is being read from. */
  #read = '';
  #isReading = false;
  readonly #releases = new Map<string, { readonly revision: number; release?: Release | undefined }>();
  /** Questions that were answered here, which the group may not know yet. */
  readonly #answered = new Set<string>();
  /** Commands that the group did not take, or may have lost. The next `look` repeats them. */
  readonly #unsent: Command[] = [];

  constructor(client: Client, signer: Signer, changed: () => void) {
    this.#client = client;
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
   * The store may say something else. `founderKey`: in hex, of who has begun the group. `writers`:
   * under a lock, the devices whose statements count.
   */
  async look(founderKey: string | undefined, writers?: Readable['writers']): Promise<void> {
    for (const command of this.#unsent.splice(0)) this.#send(command);
    const versions = this.#client.peekRange(personKeys, personRecordsMax);
    const read = [founderKey, writers?.size, ...versions.map(({ revision }) => revision)].join();
    if (this.#isReading || read === this.#read) return;
    this.#isReading = true;
    const founder = founderKey === undefined ? undefined : deviceIdOf(nobleCrypto, fromHex(founderKey));
    this.#persons = await checked(
      holds => new Persons(versions, founder, { ...this.#readable(holds), writers }),
    );
    const others = this.#persons.of(this.#own).filter(device => device !== this.#own);
    if ([this.#own, ...others].join() !== this.ours.join()) this.ours = [this.#own, ...others];
    this.#read = read;
    this.#isReading = false;
    this.#changed();
  }
  #readable(holds: Readable['holds']): Readable {
    return { crypto: nobleCrypto, spaceId: this.#signer.spaceId, holds };
  }

  readonly of = (device: DeviceId): readonly DeviceId[] =>
    this.ours.includes(device) ? this.ours : this.#persons.of(device);
  canTakeOut(device: DeviceId): boolean {
    return this.#persons.canTakeOut(this.#own, device);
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
    const nonce = toHex(crypto.getRandomValues(new Uint8Array(16)));
    const { id, value } = await this.#sign({ type: 'same', asker: this.#own, asked, nonce });
    // Only creates: a repeat must not overwrite the answer.
    const key = personKeyOf(id);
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
      this.#write({ type: 'delete', key });
      return;
    }
    const value = this.#client.peek(key)?.value;
    const written = value && decodePersonRecord(value);
    const theirs = written?.ok === true ? written.value.signatures : [];
    await this.#say(
      { type: 'same', asker, asked, nonce },
      theirs.filter(({ deviceKey }) => deviceIdOf(nobleCrypto, deviceKey) === asker).slice(0, 1),
    );
  }
  async takeOut(device: DeviceId): Promise<void> {
    await this.#say({ type: 'apart', device, ended: this.#persons.threadsOf(device) });
  }

  async release(wish: string, who: string): Promise<Uint8Array> {
    const { value } = await this.#sign({ type: 'released', wish, who, wallMs: Date.now() });
    this.#write({ type: 'put', key: releaseKeyOf(wish), value });
    this.#send({ type: 'cancel', wish });
    return value;
  }
  tracesOf(wishes: readonly { readonly name: string; readonly who: string }[]): readonly string[] {
    return wishes
      .flatMap(({ name, who }) => {
        const release = this.#client.wish(name)?.type === 'cancelled' ? this.#releaseOf(name) : undefined;
        return release === undefined ? [] : [traceWords(who, release)];
      })
      .slice(-tracesShown);
  }
  #releaseOf(wish: string): Release | undefined {
    const { value, revision = 0 } = this.#client.peek(releaseKeyOf(wish)) ?? {};
    if (value === undefined) return undefined;
    const known = this.#releases.get(wish);
    if (known?.revision === revision) return known.release;
    this.#releases.set(wish, { revision });
    void checked(holds => readRelease(wish, value, this.#readable(holds))).then(release => {
      this.#releases.set(wish, { revision, release });
      this.#changed();
    });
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
  async #say(statement: Statement, before: readonly Signature[] = []): Promise<void> {
    const { id, value } = await this.#sign(statement, before);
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
