/**
 * Converts this tab's last minute into a Lab recording, so that one space-time diagram can draw both. It
 * contains only what was sent, received or reported here.
 *
 * A tab knows only its own times. An event at the other end of a link is placed half a round trip away.
 * Nothing confirms that a message has arrived there: it counts as arrived when something is received from
 * there later, and as lost after three seconds of silence.
 */
import type { ReplicaId } from '../../../base/ids.ts';
import type { DeviceIndex } from '../../../recording/experiment.ts';
import type { Fault, Knot, Knowledge, Message, Recording } from '../../../recording/recording.ts';
import { describeMessage } from '../../../recording/message-strings.ts';
import { nameOf } from '../../../ui/names.ts';
import type { LastMinute } from '../../session/network-session.ts';
import type { SpaceSession } from '../../session/space-session.ts';
import { leaderOf } from '../panes/leads.ts';
import { knotsIn } from './knots.ts';
import { lineTo, stateAt, type LineChange } from './lines.ts';
import { tapedMs } from '../../session/tape.ts';
import { strings as sentences } from './strings.ts';
import { englishName } from '../../../base/stored-names.ts';

/** As in the Lab. */
const underWayMaxMs = 3000;
/** Until the first round trip is known. */
const firstOneWayMs = 20;

type Decoded = ReturnType<typeof describeMessage>;
export type Source = Pick<SpaceSession, 'network' | 'status' | 'people' | 'group'>;

/** The other end of a link. */
interface Line {
  readonly device: DeviceIndex;
  readonly name: string;
  readonly oneWayMs: number;
  readonly changes: readonly LineChange[];
}

export class LiveRecorder {
  /** The devices of the last recording, for exports, which do not depend on the language. */
  storedNames: readonly string[] = [];
  /** The replica of each lane of the last recording. */
  lanes: readonly ReplicaId[] = [];
  readonly #source: Source;
  /** Each message is read once, and not twice a second. */
  readonly #decoded = new WeakMap<Uint8Array, Decoded>();
  /** The Raft leaders seen since the first read. */
  readonly #led: { readonly by: ReplicaId; readonly term: number; readonly atMs: number }[] = [];

  constructor(source: Source) {
    this.#source = source;
  }

  /** Every time is monotonic, as `nowMs` is. `labels` name the lanes as the other panes do. */
  read(nowMs: number, labels: ReadonlyMap<ReplicaId, string> = new Map()): Recording {
    this.#noteLeader(nowMs);
    const beginsMs = Math.max(0, nowMs - tapedMs);
    const { network, status, people } = this.#taken(beginsMs);
    const names = unlike(
      people.map(
        ({ self, profile, replicaId }) =>
          labels.get(replicaId) ?? (self ? sentences.you : nameOf(profile.name)),
      ),
    );
    this.lanes = people.map(({ replicaId }) => replicaId);
    this.storedNames = unlike(people.map(({ self, profile }) => (self ? 'You' : englishName(profile.name))));
    const lines = new Map<ReplicaId, Line>();
    for (const [device, { self, replicaId }] of people.entries()) {
      if (self) continue;
      const peer = status.peers.find(one => one.replicaId === replicaId);
      const now = { online: status.online || status.isLocalOnly === true, linkOn: peer?.linkOn !== false };
      const changes = lineTo(replicaId, network.passed, network.ends, now, beginsMs);
      const oneWayMs = (peer?.roundTripMs ?? 2 * firstOneWayMs) / 2;
      lines.set(replicaId, { device, name: names[device] ?? '', oneWayMs, changes });
    }
    const indexes = new Map(people.map(({ replicaId }, device) => [replicaId, device]));
    const { messages, elections } = this.#messages(network, lines, nowMs);
    const knots = [
      ...elections,
      ...this.#leaders(indexes, names),
      ...knotsIn(network.traced, indexes, this.storedNames),
    ];
    const all = [...lines.values()];
    return {
      experiment: {
        ...{ version: 1, seed: 'life', devices: names, text: '', places: [], steps: [] },
        rules: { voters: this.#voters(indexes) },
        forMs: tapedMs,
      },
      beginsMs,
      endsMs: nowMs,
      messages,
      knots: knots.filter(({ atMs }) => atMs >= beginsMs).toSorted((a, b) => a.atMs - b.atMs),
      // The outcomes that a user saw are already on the screen beside it.
      ...{ bookings: [], writings: [], verdicts: [] },
      faults: all.flatMap(line => cutsOf(line, nowMs)),
      links: all.flatMap(({ device, changes }) =>
        changes.flatMap(change => [
          { ...change, from: 0, to: device },
          { ...change, from: device, to: 0 },
        ]),
      ),
      knowledge: [
        seen(0, beginsMs, true),
        ...all.flatMap(({ device, changes }) =>
          changes.map(({ atMs, state }) => seen(device, atMs, state !== 'none')),
        ),
      ],
      hash: '',
    };
  }

  /** This tab, and those with whom it had a link. */
  #taken(beginsMs: number) {
    const { passed, traced, ends } = this.#source.network.lastMinute();
    const network = { traced, ends, passed: passed.filter(({ atMs }) => atMs >= beginsMs) };
    const linked = new Set(network.passed.map(({ linkId }) => linkId && ends.get(linkId)));
    const people = this.#source.people().filter(({ self, replicaId }) => self || linked.has(replicaId));
    return { network, people, status: this.#source.status() };
  }

  #messages({ passed, ends }: LastMinute, lines: ReadonlyMap<ReplicaId, Line>, nowMs: number) {
    const messages: Message[] = [];
    const candidacies = new Map<string, Knot>();
    /** From the last message to the first: when the next one was received. */
    const receivedMs = new Map<Line, number>();
    for (const entry of passed.toReversed()) {
      if (entry.type !== 'sent' && entry.type !== 'heard') continue;
      const replicaId = ends.get(entry.linkId);
      const line = replicaId && lines.get(replicaId);
      if (line === undefined) continue;
      const { atMs, bytes } = entry;
      const { kind, words, candidateTerm } = this.#read(bytes);
      const { device, oneWayMs } = line;
      const isOwn = entry.type === 'sent';
      const isAnswered = (receivedMs.get(line) ?? Infinity) - atMs <= underWayMaxMs;
      const isCut = stateAt(line.changes, atMs) === 'cut';
      const isLost = isOwn && (isCut || (!isAnswered && nowMs - atMs > underWayMaxMs));
      if (!isOwn) receivedMs.set(line, atMs);
      const about = { kind, words, bytes: bytes.length, isLost };
      const arrivedMs = isAnswered && !isLost ? atMs + oneWayMs : undefined;
      if (isOwn) messages.push({ ...about, from: 0, to: device, sentMs: atMs, arrivedMs });
      else messages.push({ ...about, from: device, to: 0, sentMs: atMs - oneWayMs, arrivedMs: atMs });
      if (candidateTerm !== undefined)
        // A candidate asks several peers, and its first request is visited last here.
        candidacies.set(`${String(isOwn ? 0 : device)} ${String(candidateTerm)}`, {
          device: isOwn ? 0 : device,
          atMs: isOwn ? atMs : atMs - oneWayMs,
          kind: 'asks-for-votes',
          sentence: isOwn ? sentences.youAsk(candidateTerm) : sentences.asks(line.name, candidateTerm),
          words: `${isOwn ? 'ask' : 'asks'} for votes in term ${String(candidateTerm)}`,
        });
    }
    return { messages: messages.reverse(), elections: [...candidacies.values()] };
  }
  #read(bytes: Uint8Array): Decoded {
    let decoded = this.#decoded.get(bytes);
    if (decoded === undefined) this.#decoded.set(bytes, (decoded = describeMessage(bytes)));
    return decoded;
  }

  #noteLeader(nowMs: number): void {
    const statuses = this.#source.group.view()?.statuses;
    const by = leaderOf(statuses, this.#source.status().peers);
    const term = by && statuses?.get(by)?.term;
    if (by === undefined || term === undefined) return;
    const last = this.#led.at(-1);
    // A leader from before the first read did not begin then.
    if (last === undefined) this.#led.push({ by, term, atMs: -Infinity });
    else if (last.by !== by || last.term !== term) this.#led.push({ by, term, atMs: nowMs });
  }
  #voters(indexes: ReadonlyMap<ReplicaId, DeviceIndex>): readonly DeviceIndex[] {
    const voters = this.#source.group.view()?.voters ?? [];
    return voters.flatMap(({ isSelf, replicaId }) =>
      isSelf ? 0 : ((replicaId && indexes.get(replicaId)) ?? []),
    );
  }
  #leaders(indexes: ReadonlyMap<ReplicaId, DeviceIndex>, names: readonly string[]): readonly Knot[] {
    return this.#led.flatMap(({ by, term, atMs }): Knot[] => {
      const device = indexes.get(by);
      if (device === undefined) return [];
      const words = `${device === 0 ? 'lead' : 'leads'} in term ${String(term)}`;
      const sentence = device === 0 ? sentences.youLead(term) : sentences.leads(names[device] ?? '', term);
      return [{ device, atMs, kind: 'leads', words, sentence }];
    });
  }
}

/** Two people of one name, or two tabs of one person, are two timelines. */
function unlike(names: readonly string[]): readonly string[] {
  return names.map((name, at) => {
    const before = names.slice(0, at).filter(other => other === name).length;
    return before === 0 ? name : `${name} ${String(before + 1)}`;
  });
}

/** While a link is switched off here, a band says so. */
function cutsOf({ device, name, changes }: Line, nowMs: number): readonly Fault[] {
  return changes.flatMap(({ atMs, state }, at) =>
    state === 'cut'
      ? [
          {
            words: sentences.cut(name),
            devices: [0, device],
            fromMs: atMs,
            untilMs: changes[at + 1]?.atMs ?? nowMs,
          },
        ]
      : [],
  );
}

/** Of the Lab's device state, a tab knows only whether another device is present. */
function seen(device: DeviceIndex, atMs: number, isUp: boolean): Knowledge {
  return {
    ...{ device, atMs, isUp, role: 'none', leader: undefined, term: 0, votedFor: undefined },
    ...{ firstIndex: 1, entries: [], committed: 0, reachable: 0, voters: [], phi: [], clock: [] },
    ...{ status: '', text: '', lastWritten: undefined },
  };
}
