/**
 * Whose devices are whose. A person is a set of device keys: no account, and no name that one could
 * take. Pure: the same store gives the same persons on every device.
 *
 * Each *same* is a thread between two devices, and all that hang together are one person. To take a
 * device out by cutting its threads would tear apart what it held together. So they are tied to a
 * knot in its place:
 *
 *     phone ── laptop ── tablet     the laptop is taken out     phone ── ○ ── tablet     laptop
 *
 * Threads count in whatever order they came, so that one which is written again after it was cut
 * stays cut. Taking out counts in the order that the group has agreed on: of two devices that take
 * out each other the first did. It names the threads that it is about, so that what is signed by
 * one that is not of the person does not begin to count when it is.
 */
import { toHex, fromHex } from '../../base/bytes.ts';
import { deviceIdOf, type DeviceId, type SpaceId } from '../../base/ids.ts';
import type { Crypto } from '../../base/ports.ts';
import type { Version } from '../../consensus/machine/commands.ts';
import { personKeyOf } from './person-keys.ts';
import {
  codeIn,
  decodePersonRecord,
  messageOf,
  signersOf,
  statementIdOf,
  type Signed,
  type Statement,
} from './person-records.ts';

/** A hundred people with ten devices each. To check one takes two signatures. */
export const personRecordsMax = 1024;

export interface Readable {
  readonly crypto: Crypto;
  readonly spaceId: SpaceId;
  /** Whether a signature does. */
  readonly holds: (signed: Signed) => boolean;
  /**
   * Under a lock, the keys in hex whose signatures count. A statement has no date, so what a removed
   * device signed before the lock cannot be told from what it signs now and has another bring in.
   */
  readonly writers?: ReadonlySet<string> | undefined;
  /** The ids of statements that count all the same, since the lock has kept them (LOCK36). */
  readonly kept?: ReadonlySet<string> | undefined;
}

/** One device asks another whether both are the same person's. */
export type Question = Extract<Statement, { type: 'same' }> & { readonly id: string };
interface Thread {
  readonly id: string;
  readonly ends: readonly [DeviceId, DeviceId];
  /** Its second end is a recovery code, and no device. */
  readonly isToCode: boolean;
}
interface Cut {
  readonly device: DeviceId;
  readonly ended: readonly string[];
  readonly id: string;
  readonly by: DeviceId;
  readonly revision: number;
}
/** Those that hang together, by each of them; knots, too. */
type Tied = ReadonlyMap<string, ReadonlySet<string>>;

export class Persons {
  /** Asked, and not answered. */
  readonly questions: readonly Question[];
  readonly #founder: DeviceId | undefined;
  readonly #threads: readonly Thread[];
  /** What an end of a thread is tied to in the place of a device that was taken out. */
  readonly #knots = new Map<string, string>();
  readonly #tied: Tied;
  readonly #persons = new Map<DeviceId, readonly DeviceId[]>();

  /** `founder`: who has begun the group. */
  constructor(
    versions: readonly Pick<Version, 'key' | 'value' | 'createdRevision'>[],
    founder: DeviceId | undefined,
    readable: Readable,
  ) {
    const threads: Thread[] = [];
    const questions: Question[] = [];
    const cuts: Cut[] = [];
    for (const { key, value, createdRevision: revision } of versions) {
      const signed = value && readSigned(value, readable);
      if (signed === undefined || key !== personKeyOf(signed.id)) continue;
      const { id, statement, signers } = signed;
      const [by] = signers;
      if (statement.type === 'apart' && by !== undefined) cuts.push({ ...statement, id, by, revision });
      if (statement.type !== 'same' || statement.asker === statement.asked) continue;
      const { asker, asked } = statement;
      if (signers.has(asker) && signers.has(asked))
        threads.push({ id, ends: [asker, asked], isToCode: codeIn(statement) !== undefined });
      else if (signers.has(asker)) questions.push({ ...statement, id });
    }
    this.questions = questions;
    this.#founder = founder;
    this.#threads = threads;
    const writers =
      readable.writers &&
      new Set([...readable.writers].map(key => deviceIdOf(readable.crypto, fromHex(key))));
    // A removed device can no longer act for its person, and its votes and bookings are still theirs.
    const isRetired = (device: DeviceId): boolean =>
      writers?.has(device) === false &&
      threads.some(({ id, ends }) => ends.includes(device) && readable.kept?.has(id) === true);
    for (const cut of cuts.sort((a, b) => a.revision - b.revision))
      if (!isRetired(cut.device)) this.#cut(cut);
    this.#tied = this.#tie(threads);
    for (const device of threads.flatMap(({ ends }) => ends))
      if (!this.#persons.has(device)) {
        const person = this.#tiedTo(device);
        for (const one of person) this.#persons.set(one, person);
      }
  }

  /** The devices of the person whose this one is; itself alone where nobody has said more. */
  of(device: DeviceId): readonly DeviceId[] {
    return this.#persons.get(device) ?? [device];
  }
  /** Those of its person that this very device has signed for. */
  pairedWith(device: DeviceId): readonly DeviceId[] {
    return this.of(device).filter(
      other =>
        other !== device && this.#threads.some(({ ends }) => ends.includes(device) && ends.includes(other)),
    );
  }
  /** Of all persons, cut or not. */
  get threadIds(): readonly string[] {
    return this.#threads.map(({ id }) => id);
  }

  isSame(a: DeviceId, b: DeviceId): boolean {
    return this.of(a).includes(b);
  }
  /** Whether one device may take another out. */
  canRemove(by: DeviceId, device: DeviceId): boolean {
    return this.of(device).length > 1 && (by === this.#founder || (by !== device && this.isSame(by, device)));
  }
  /**
   * Whether one device may give up what another has booked: any other of its person's, also once it
   * was taken out, and the founder where there is none.
   */
  canRelease(by: DeviceId, device: DeviceId): boolean {
    const knots = this.#threads.flatMap(({ id }) => this.#knots.get(`${id} ${device}`) ?? []);
    const others = [device, ...knots].flatMap(end => this.#tiedTo(end)).filter(one => one !== device);
    return others.length > 0 ? others.includes(by) : by === this.#founder && by !== device;
  }
  /** What holds its person together: to take one out names all of it. */
  threadsOf(device: DeviceId): readonly string[] {
    const person = this.#tied.get(device);
    return this.#threads
      .filter(thread => this.#endsOf(thread).some(end => person?.has(end) === true))
      .map(({ id }) => id);
  }

  #tiedTo(end: string): readonly DeviceId[] {
    const all = this.#tied.get(end);
    if (all === undefined) return [];
    const devices = new Set(this.#threads.flatMap(({ ends, isToCode }) => (isToCode ? ends[0] : ends)));
    return [...devices].filter(device => all.has(device)).sort();
  }
  #cut({ id, device, ended, by }: Cut): void {
    const named = new Set(ended);
    const threads = this.#threads.filter(thread => named.has(thread.id));
    const isOneOfThem = by !== device && this.#tie(threads).get(by)?.has(device) === true;
    if (!isOneOfThem && by !== this.#founder) return;
    for (const thread of threads)
      if (this.#endsOf(thread).includes(device)) this.#knots.set(`${thread.id} ${device}`, id);
  }
  #endsOf({ id, ends }: Thread): readonly string[] {
    return ends.map(device => this.#knots.get(`${id} ${device}`) ?? device);
  }
  #tie(threads: readonly Thread[]): Tied {
    const tied = new Map<string, Set<string>>();
    for (const thread of threads) {
      const all = new Set(this.#endsOf(thread).flatMap(end => [end, ...(tied.get(end) ?? [])]));
      for (const end of all) tied.set(end, all);
    }
    return tied;
  }
}

/** A booking that another device than its own has given up. */
export interface Release {
  readonly by: DeviceId;
  /** As it called itself. */
  readonly who: string;
  /** By its clock. */
  readonly wallMs: number;
}
/** Undefined: nobody has signed that. */
export function readRelease(requestId: string, value: Uint8Array, readable: Readable): Release | undefined {
  const { statement, signers } = readSigned(value, readable) ?? {};
  const [by] = signers ?? [];
  if (statement?.type !== 'released' || statement.wish !== requestId || by === undefined) return undefined;
  return { by, who: statement.who, wallMs: statement.wallMs };
}

interface SignedStatement {
  readonly id: string;
  readonly statement: Statement;
  /** Those whose signatures hold. */
  readonly signers: ReadonlySet<DeviceId>;
}
function readSigned(value: Uint8Array, readable: Readable): SignedStatement | undefined {
  const { crypto, spaceId, holds, writers } = readable;
  const decoded = decodePersonRecord(value);
  if (!decoded.ok) return undefined;
  const { statement, signatures } = decoded.value;
  const message = messageOf(crypto, spaceId, statement);
  const isKept = readable.kept?.has(statementIdOf(message)) === true;
  const counting = signatures.filter(
    ({ deviceKey }) =>
      isKept ||
      writers?.has(toHex(deviceKey)) !== false ||
      deviceIdOf(crypto, deviceKey) === codeIn(statement),
  );
  const signers = signersOf(crypto, message, counting, holds);
  return { id: statementIdOf(message), statement, signers };
}
