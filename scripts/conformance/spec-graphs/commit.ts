/**
 * Walks the real `AtomicCommit` through the state graphs of TwoPhase.tla and TCommit.tla. From one
 * representative of each state it tries every vote, every delivery of anything ever sent, every
 * timeout and every restart. Each step must be an edge of the graph or change nothing, and the walk
 * must take every edge.
 */
import { AtomicCommit } from '../../../src/consensus/commit/atomic-commit.ts';
import {
  changeCommits,
  type CommitEffect,
  type CommitRecord,
} from '../../../src/consensus/commit/journal.ts';
import { decodeCommitMessage } from '../../../src/consensus/commit/messages.ts';
import type { Comparison, SpecGraph } from './graph.ts';

interface TwoPhaseState {
  readonly participants: readonly string[];
  readonly coordinator: string;
  readonly heard: readonly number[];
  readonly messages: readonly string[];
}
export type CommitGraph = SpecGraph<TwoPhaseState> | SpecGraph<readonly string[]>;

export function isCommit(graph: SpecGraph<unknown>): graph is CommitGraph {
  const [first] = graph.states;
  if (Array.isArray(first)) return first.every(state => state === 'working');
  return (
    Object.keys(first ?? {})
      .sort()
      .join() === 'coordinator,heard,messages,participants'
  );
}

/** Member 1 coordinates, and the specification's participant `n` is member `n + 2`. */
const id = '1.1';
const timeoutMs = 10;

type Input =
  | { readonly type: 'begin' | 'timeout' | 'restart' | 'persisted' | 'yes' | 'no' }
  | { readonly type: 'receive'; readonly from: number; readonly bytes: Uint8Array };

/** A member after some inputs. It cannot be copied, so each successor replays them from the start. */
class Member {
  readonly sent: { readonly to: number; readonly bytes: Uint8Array; readonly says: string }[] = [];
  readonly status;
  /** The coordinator's commit record is on its way to the disk. Other writes complete at once. */
  readonly isWriting;
  outcome: string | undefined = undefined;
  /** The votes that the coordinator has counted, kept across its restarts. */
  heard: readonly number[] = [];
  readonly #make: (input: Input) => Member;
  readonly #next = new Map<string, Member>();

  constructor(member: number, size: number, phases: 2 | 3, inputs: readonly Input[]) {
    this.#make = input => new Member(member, size, phases, [...inputs, input]);
    const disk = new Map<string, CommitRecord>();
    const participants = Array.from({ length: size }, (_, n) => n + 2);
    let nowMs = 0;
    const start = () =>
      new AtomicCommit({ id: member, phases, timeoutMs, clock: { monotonicMs: () => nowMs } }, disk.values());
    let core = start();
    let write: Extract<CommitEffect, { type: 'persist' }> | undefined;
    const persist = (): void => {
      const done = write;
      write = undefined;
      for (const change of done?.changes ?? []) changeCommits(disk, change);
      if (done !== undefined) run(core.persisted(done.token));
    };
    const run = (effects: readonly CommitEffect[]): void => {
      for (const effect of effects) {
        if (effect.type === 'decided') this.outcome = effect.outcome;
        if (effect.type === 'send') this.sent.push({ ...effect, says: says(effect.bytes) });
        if (effect.type !== 'persist') continue;
        write = effect;
        if (!effect.changes.some(({ record }) => record?.type === 'coordinated')) persist();
      }
    };
    for (const input of inputs) {
      const wasVoting = core.status(id)?.state === 'voting';
      if (input.type === 'begin')
        run(core.begin(new Map(participants.map(to => [to, Uint8Array.of()]))).effects);
      else if (input.type === 'receive') run(core.receive(input.from, input.bytes));
      else if (input.type === 'persisted') persist();
      else if (input.type === 'yes' || input.type === 'no') run(core.vote(id, input.type === 'yes'));
      else if (input.type === 'restart') {
        [core, write] = [start(), undefined];
        run(core.tick());
      } else
        // A coordinator asks for votes three times before it gives up.
        for (let times = wasVoting ? 3 : 1; times > 0; times--) {
          nowMs += timeoutMs;
          run(core.tick());
        }
      const status = core.status(id);
      if (wasVoting && status !== undefined)
        this.heard = participants.filter(
          one => status.state !== 'voting' || !status.waitingFor.includes(one),
        );
    }
    this.status = core.status(id)?.state;
    this.isWriting = write !== undefined;
  }
  after(input: Input): Member {
    const key = input.type === 'receive' ? `${input.from} ${input.bytes.join()}` : input.type;
    const next = this.#next.get(key) ?? this.#make(input);
    this.#next.set(key, next);
    return next;
  }
}

function says(bytes: Uint8Array): string {
  const message = decodeCommitMessage(bytes);
  if (!message.ok) throw new Error(message.reason);
  const { value } = message;
  if (value.type === 'vote') return value.yes ? 'yes' : 'no';
  return value.type === 'decision' ? value.outcome : value.type;
}

/** Indexed by member id minus one. */
type Group = readonly Member[];

function* stepsFrom(group: Group): Iterable<Group> {
  const give = (from: Group, at: number, ...inputs: readonly Input[]): Group =>
    from.with(
      at,
      inputs.reduce((member, input) => member.after(input), from[at] as Member),
    );
  const deliverLast = (from: Group, at: number): Group => {
    const last = from[at]?.sent.findLast(({ to }) => at === 0 || to === 1);
    return last ? give(from, last.to - 1, { type: 'receive', from: at + 1, bytes: last.bytes }) : from;
  };
  for (const [at, member] of group.entries()) {
    for (const type of ['timeout', 'restart', 'persisted'] as const) yield give(group, at, { type });
    for (const { to, bytes, says } of member.sent) {
      const delivered = give(group, to - 1, { type: 'receive', from: at + 1, bytes });
      if (says !== 'prepare') yield delivered;
      else for (const type of ['yes', 'no'] as const) yield give(delivered, to - 1, { type });
    }
    // A participant asks, and hears the answer: the only way to learn of a presumed abort.
    if (member.status === 'prepared')
      yield deliverLast(deliverLast(give(group, at, { type: 'timeout' }), at), 0);
  }
}

function specStateOf([coordinator, ...participants]: Group): TwoPhaseState {
  const { outcome, status, heard, sent } = coordinator as Member;
  // Presumed abort: having no record is the decision, and the standing answer to anybody who asks.
  const hasAborted = outcome === 'abort' || (outcome === undefined && status === undefined);
  return {
    participants: participants.map(({ status = 'working' }) =>
      status === 'precommitted' ? 'prepared' : status,
    ),
    coordinator: outcome === 'commit' ? 'committed' : hasAborted ? 'aborted' : 'init',
    heard: heard.map(member => member - 2),
    messages: [
      ...(hasAborted ? ['abort'] : []),
      ...(sent.some(({ says }) => says === 'commit') ? ['commit'] : []),
      ...participants.flatMap((one, n) =>
        one.sent.some(({ says }) => says === 'yes') ? [`prepared ${n}`] : [],
      ),
    ],
  };
}

function nameOf(state: TwoPhaseState | readonly string[]): string {
  if (!('coordinator' in state)) return state.join();
  return [state.participants, state.coordinator, state.heard.toSorted(), state.messages.toSorted()].join(
    '; ',
  );
}

/** TwoPhase.tla describes two phases; TCommit.tla describes what any atomic commit looks like from outside. */
export function compareCommit(graph: CommitGraph): Comparison {
  const [first = []] = graph.states;
  const isOutside = !('coordinator' in first);
  const size = (isOutside ? first : first.participants).length;
  const names = graph.states.map(nameOf);
  const edges = new Set(
    graph.edges.flatMap(([from, , to]) => (from === to ? [] : [`${names[from]} → ${names[to]}`])),
  );
  const differences = [];
  const [states, steps] = [new Set<string>(), new Set<string>()];
  for (const phases of isOutside ? ([2, 3] as const) : ([2] as const)) {
    steps.clear();
    const start = Array.from(
      { length: size + 1 },
      (_, at) => new Member(at + 1, size, phases, at === 0 ? [{ type: 'begin' }] : []),
    );
    const seen = new Set<string>();
    const open: { readonly group: Group; readonly name: string }[] = [];
    const visit = (group: Group): string => {
      const state = specStateOf(group);
      const name = nameOf(isOutside ? state.participants : state);
      const key = `${nameOf(state)} ${group[0]?.isWriting} ${group.map(({ status }) => status).join()}`;
      if (!seen.has(key)) open.push({ group, name });
      seen.add(key);
      states.add(name);
      return name;
    };
    visit(start);
    for (const { group, name } of open)
      for (const next of stepsFrom(group)) {
        const to = visit(next);
        if (to !== name) steps.add(`${name} → ${to}`);
      }
    for (const step of steps)
      if (!edges.has(step))
        differences.push({ expected: 'no such step', actual: `${phases} phases: ${step}` });
    for (const step of edges)
      if (!steps.has(step))
        differences.push({ expected: `${phases} phases: ${step}`, actual: 'no such step' });
  }
  return { differences, states: states.size, steps: steps.size };
}
