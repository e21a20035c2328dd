/** The parts of a session that show what other devices do. There are none in a component test, so it sets them. */
import type { DeviceId, ReplicaId } from '../../base/ids.ts';
import type { WishState } from '../../replica/raft-group/client.ts';
import type { RaftGroupView, RecoveryRefusal } from '../../replica/raft-group/view.ts';
import { LocalRaftGroup } from '../runtime/local-raft-group.ts';
import { NetworkLevers } from '../runtime/network-levers.ts';
import type { LectureState } from '../session/lecture-state.ts';
import type { LastMinute, LectureSession, NetworkReading, PassedBatch } from '../session/network-session.ts';
import type { PersonSession } from '../session/raft-group-session.ts';
import { device, replica } from './plain-status.ts';

export class StagedNetwork extends NetworkLevers {
  reading: NetworkReading = {
    fingerprint: Uint8Array.from({ length: 32 }, (_, n) => (n * 73 + 0x5a) & 0xff),
    clock: new Map([[replica(0), 3]]),
    clocks: new Map(),
    roots: new Map(),
    links: new Map(),
    neighbours: new Map(),
    tabIndexes: new Map(),
  };
  readonly delays: (readonly [ReplicaId, number])[] = [];
  readonly #readers = new Set<(passed: PassedBatch) => void>();

  override read(): NetworkReading {
    return this.reading;
  }
  override setDelay(replicaId: ReplicaId, delayMs: number): void {
    this.delays.push([replicaId, delayMs]);
    const link = this.reading.links.get(replicaId) ?? { inBytes: 0, outBytes: 0 };
    const links = new Map(this.reading.links).set(replicaId, { ...link, delayMs });
    this.reading = { ...this.reading, links };
  }
  minute: LastMinute = { passed: [], traced: [], ends: new Map() };
  override lastMinute(): LastMinute {
    return this.minute;
  }
  override subscribeBatches(notify: (passed: PassedBatch) => void): () => void {
    this.#readers.add(notify);
    return () => this.#readers.delete(notify);
  }
  pass(passed: PassedBatch): void {
    for (const notify of this.#readers) notify(passed);
  }
}

/** A test sets the others' lecture states. */
export class StagedLecture implements LectureSession {
  readonly others = new Map<ReplicaId, LectureState | undefined>();
  announced: LectureState | undefined;
  company: ReadonlySet<ReplicaId> | undefined;
  states(): ReadonlyMap<ReplicaId, LectureState | undefined> {
    return this.others;
  }
  announce(state: LectureState | undefined): void {
    this.announced = state;
  }
  keepTo(company: ReadonlySet<ReplicaId> | undefined): void {
    this.company = company;
  }
}

/** A test sets who owns which device. It records its calls. */
export class StagedPersons implements PersonSession {
  ours: readonly DeviceId[] = [device(0)];
  /** The devices of each other person. */
  theirs: readonly (readonly DeviceId[])[] = [];
  asker: DeviceId | undefined;
  readonly releases = new Map<string, string>();
  readonly calls: string[] = [];
  readonly #changed: () => void;

  constructor(changed: () => void) {
    this.#changed = changed;
  }
  #record(call: string): Promise<void> {
    this.calls.push(call);
    this.#changed();
    return Promise.resolve();
  }
  readonly of = (one: DeviceId): readonly DeviceId[] =>
    [this.ours, ...this.theirs].find(person => person.includes(one)) ?? [one];
  answer(isSame: boolean): Promise<void> {
    this.asker = undefined;
    return this.#record(isSame ? 'yes' : 'no');
  }
  ask(asked: DeviceId): Promise<void> {
    return this.#record(`ask ${String(parseInt(asked, 16))}`);
  }
  canTakeOut(one: DeviceId): boolean {
    return one !== device(0) && this.ours.includes(one);
  }
  takeOut(lost: DeviceId): Promise<void> {
    this.ours = this.ours.filter(one => one !== lost);
    return this.#record(`lost ${String(parseInt(lost, 16))}`);
  }
  async release(requestId: string, who: string): Promise<Uint8Array> {
    this.releases.set(requestId, who);
    await this.#record(`release ${requestId}`);
    return Uint8Array.of(1);
  }
  tracesOf(requests: readonly { readonly name: string; readonly who: string }[]): readonly string[] {
    return requests.flatMap(({ name, who }) => {
      const by = this.releases.get(name);
      return by === undefined ? [] : [`${who} had it. Released by ${by}`];
    });
  }
}

/** Three voters, whose decisions a test sets. */
export class StagedRaftGroup extends LocalRaftGroup {
  current: RaftGroupView | undefined = undefined;
  readonly requests = new Map<string, WishState>();
  readonly placesOf = new Map<string, Map<number, string>>();
  /** True: there is room only for what has bookings already. */
  isFull = false;
  refusal: RecoveryRefusal | undefined = { reason: 'not-needed' };
  recovered = 0;
  readonly #readers = new Set<() => void>();

  override view(): RaftGroupView | undefined {
    return this.current;
  }
  show(view: RaftGroupView): void {
    this.current = view;
    this.#notify();
  }
  #notify(): void {
    for (const notify of this.#readers) notify();
  }
  override subscribe(notify: () => void): () => void {
    this.#readers.add(notify);
    return () => this.#readers.delete(notify);
  }
  override decisionOf(requestId: string): WishState | undefined {
    return this.requests.get(requestId);
  }
  override hasRoom(resource: string): boolean {
    return !this.isFull || this.placesOf.has(resource);
  }
  override owners(resource: string): ReadonlyMap<number, string> {
    return this.placesOf.get(resource) ?? new Map<number, string>();
  }
  #persons: StagedPersons | undefined;
  override get persons(): StagedPersons | undefined {
    return this.#persons;
  }
  override loadPersons(): Promise<StagedPersons> {
    this.#persons ??= new StagedPersons(() => this.#notify());
    return Promise.resolve(this.#persons);
  }
  isFounder = false;
  override canRelease(one: DeviceId | undefined): boolean {
    return this.isFounder && one !== undefined && !this.ours.includes(one);
  }
  override agreed(): number {
    return this.current?.voters.length ?? 0;
  }
  wasRestored = false;
  override get isRestored(): boolean {
    return this.wasRestored;
  }
  override recoverable(): RecoveryRefusal | undefined {
    return this.refusal;
  }
  override takeOver(): Promise<RecoveryRefusal | undefined> {
    this.recovered++;
    return Promise.resolve(this.refusal);
  }
}
