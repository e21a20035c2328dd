/**
 * Derives which devices belong to one person. A person is a set of device keys: there is no account, and no
 * name that someone could claim. Pure: the same store gives the same persons on every device.
 *
 * Each *same* statement is an edge (a **thread**) between two devices, and a person is a connected component.
 * Removing a device by deleting its edges would split the component. So a placeholder node (a **knot**)
 * replaces it:
 *
 *     phone ── laptop ── tablet     the laptop is removed     phone ── ○ ── tablet     laptop
 *
 * Threads count in any order, so one that is written again after it was cut stays cut. Removals count in the
 * order of the Raft log: of two devices that remove each other, the first wins. A removal names the threads
 * that it is about, so one that was signed by a stranger does not begin to count when that device joins the
 * person.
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
  /** Verifies a signature. */
  readonly holds: (signed: Signed) => boolean;
  /**
   * In a restricted space, the keys in hex whose signatures count. A statement has no date, so what a removed
   * device signed before the key rotation cannot be distinguished from what it signs now and has another
   * device bring in.
   */
  readonly writers?: ReadonlySet<string> | undefined;
  /** The ids of statements that count all the same, since the key rotation has preserved them (LOCK36). */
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
/** The connected component of each device and knot. */
type Tied = ReadonlyMap<string, ReadonlySet<string>>;

export class Persons {
  /** Asked, and not answered. */
  readonly questions: readonly Question[];
  readonly #founder: DeviceId | undefined;
  readonly #threads: readonly Thread[];
  /** The knot that replaces a removed device at the end of a thread. */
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

  /** The devices of this device's person; itself alone if no statement names it. */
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
  /** Whether one device may remove another from its person. */
  canRemove(by: DeviceId, device: DeviceId): boolean {
    return this.of(device).length > 1 && (by === this.#founder || (by !== device && this.isSame(by, device)));
  }
  /**
   * Whether one device may cancel what another has booked: any other of its person's, also once it was
   * removed, and the founder where there is none.
   */
  canRelease(by: DeviceId, device: DeviceId): boolean {
    const knots = this.#threads.flatMap(({ id }) => this.#knots.get(`${id} ${device}`) ?? []);
    const others = [device, ...knots].flatMap(end => this.#tiedTo(end)).filter(one => one !== device);
    return others.length > 0 ? others.includes(by) : by === this.#founder && by !== device;
  }
  /** The threads of its person: a removal names all of them. */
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
