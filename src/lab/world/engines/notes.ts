/** Records what can be seen of a consensus group: messages, events, and what each member knows. */
import { nobody } from '../../../consensus/member.ts';
import type { DeviceIndex } from '../../../recording/experiment.ts';
import type { Knot, Knowledge, Message, Work } from '../../../recording/recording.ts';
import { fieldsOf } from '../fields.ts';
import type { Group, GroupDevice, GroupWatch } from './group.ts';
import type { Mark, LabEngine, MemberState } from './member.ts';

type Open = { -readonly [Field in keyof Message]: Message[Field] };

/** Empty values for the fields that only whole replicas have. */
const noReplica = {
  ...{ votedFor: undefined, reachable: 0, phi: [], clock: [] },
  ...{ status: '', text: '', lastWritten: undefined },
};
type Known = Omit<Knowledge, 'device' | 'atMs'>;

export class Notes implements GroupWatch {
  readonly messages: Open[] = [];
  readonly knots: Knot[] = [];
  readonly knowledge: Knowledge[] = [];
  readonly writes: Work['writes'][number][] = [];
  readonly #engine: LabEngine;
  readonly #groupOf: () => Group;
  readonly #marks = new Map<DeviceIndex, string>();
  readonly #stands = new Map<DeviceIndex, string>();
  readonly #known = new Map<DeviceIndex, { readonly known: Knowledge; readonly seen: string }>();

  /** `groupOf` is a function, since the group is created after this observer. */
  constructor(engine: LabEngine, groupOf: () => Group) {
    this.#engine = engine;
    this.#groupOf = groupOf;
  }
  get #nowMs(): number {
    return this.#groupOf().nowMs;
  }

  note(device: DeviceIndex, kind: Knot['kind'], words: string): void {
    this.knots.push({ device, atMs: this.#nowMs, kind, words });
  }
  marked(device: DeviceIndex, { kind, words, label, whom = nobody }: Mark): void {
    const about = whom === nobody ? undefined : this.#groupOf().deviceOf(whom);
    this.knots.push({
      ...{ device, atMs: this.#nowMs, kind, words },
      ...(about === undefined ? {} : { about }),
      ...(label === undefined ? {} : { label }),
    });
  }

  sent(
    from: DeviceIndex,
    to: DeviceIndex,
    bytes: Uint8Array,
    isLost: boolean,
  ): (isDelivered: boolean) => void {
    const { kind, words, stands, content = bytes } = this.#engine.describe(bytes, this.#groupOf().nameOf);
    const sentMs = this.#nowMs;
    const message: Open = {
      from,
      to,
      kind,
      words,
      fields: fieldsOf(content),
      bytes: bytes.length,
      sentMs,
      arrivedMs: undefined,
      isLost,
    };
    this.messages.push(message);
    if (stands !== undefined && this.#stands.get(from) !== stands.words) {
      this.#stands.set(from, stands.words);
      this.marked(from, stands);
    }
    return isDelivered => {
      if (isDelivered) message.arrivedMs = this.#nowMs;
      else message.isLost = true;
    };
  }
  wrote(device: DeviceIndex): void {
    this.writes.push({ device, atMs: this.#nowMs });
  }

  after({ index, member }: GroupDevice): void {
    if (member === undefined) return;
    const seen = member.see();
    const { mark } = seen;
    if (mark !== undefined && this.#marks.get(index) !== mark.words) {
      this.#marks.set(index, mark.words);
      this.marked(index, mark);
    }
    const written = JSON.stringify(seen);
    const before = this.#known.get(index);
    if (before?.seen === written && before.known.isUp) return;
    this.#know(index, written, this.#knownIn(seen, before?.known.entries ?? []));
  }
  stopped({ index }: GroupDevice): void {
    this.note(index, 'stops', 'crashes');
    this.#marks.delete(index);
    const before = this.#known.get(index);
    if (before !== undefined)
      this.#know(index, '', { ...before.known, isUp: false, role: 'none', leader: undefined });
  }

  #knownIn(
    { leader, voters, role, term, firstIndex, entries, committed, own, owners }: MemberState,
    before: Knowledge['entries'],
  ): Known {
    const group = this.#groupOf();
    return {
      ...noReplica,
      isUp: true,
      role,
      leader: leader === nobody ? undefined : group.deviceOf(leader),
      term,
      firstIndex,
      // The same list as long as its content is the same, so that a recording has it once.
      entries: isSame(before, entries) ? before : entries,
      committed,
      voters: voters.flatMap(voter => group.deviceOf(voter) ?? []),
      own,
      ...(owners === undefined ? {} : { owners }),
    };
  }
  #know(device: DeviceIndex, seen: string, known: Known): void {
    const now = { ...known, device, atMs: this.#nowMs };
    this.#known.set(device, { known: now, seen });
    // Of several states at one moment, the last counts.
    const last = this.knowledge.at(-1);
    if (last?.device === device && last.atMs === now.atMs) this.knowledge.pop();
    this.knowledge.push(now);
  }
}

const isSame = (one: Knowledge['entries'], other: Knowledge['entries']): boolean =>
  one.length === other.length &&
  one.every((entry, at) => {
    const [now, before] = [entry, other[at]];
    return now?.words === before?.words && now?.term === before?.term && now?.name === before?.name;
  });
