/**
 * Every state that acceptors and proposers of src/consensus/caspaxos can reach with a few ballots
 * and values, beside the state graph of the specification. A step that changes nothing is none.
 */
import { utf8 } from '../../../src/base/bytes.ts';
import {
  accept,
  boundTo,
  nothingAccepted,
  prepare,
  type Acceptance,
} from '../../../src/consensus/caspaxos/acceptor.ts';
import { classicQuorum, type Ballot } from '../../../src/consensus/caspaxos/ballot.ts';
import { valueToGoOnFrom, type Promised } from '../../../src/consensus/caspaxos/choice.ts';
import type { Comparison, Difference, SpecGraph } from './graph.ts';

interface SpecState {
  readonly promised: readonly number[];
  readonly acceptedIn: readonly number[];
  readonly accepted: readonly (string | null)[];
  readonly messages: readonly string[];
}

export function isPaxos(graph: SpecGraph<unknown>): graph is SpecGraph<SpecState> {
  const fields = Object.keys(graph.states[0] ?? {});
  return fields.includes('promised') && fields.includes('acceptedIn');
}

interface Promise {
  readonly by: number;
  readonly said: Promised;
}
/** All that was ever sent stays on its way, as in the specification. */
interface State {
  readonly acceptors: readonly Acceptance[];
  readonly asked: ReadonlySet<number>;
  readonly promises: ReadonlyMap<number, readonly Promise[]>;
  readonly proposed: ReadonlyMap<number, string>;
  readonly messages: ReadonlySet<string>;
}
interface Step {
  readonly label: string;
  readonly to: State;
}

/** The specification counts ballots from 0, each of a proposer of its own. */
const ballotOf = (number: number): Ballot => ({ round: number + 1, proposer: 1 });
const numberOf = ({ round }: Ballot): number => round - 1;
const decoder = new TextDecoder();
const told = (value: Uint8Array | undefined): string | null =>
  value === undefined ? null : decoder.decode(value);

export function compareWithSpec(graph: SpecGraph<SpecState>): Comparison {
  const { ballots, values } = usedIn(graph);
  const differences: Difference[] = [];
  const wanted = new Map<string, Set<string>>();
  const names = graph.states.map(nameOf);
  for (const name of names) wanted.set(name, new Set());
  for (const [from, label, to] of graph.edges)
    if (from !== to) wanted.get(names[from] ?? '')?.add(`${label} → ${names[to] ?? ''}`);

  const first: State = {
    acceptors: (graph.states[0]?.promised ?? []).map(() => nothingAccepted),
    asked: new Set(),
    promises: new Map(),
    proposed: new Map(),
    messages: new Set(),
  };
  const seen = new Set([nameOf(stateTold(first))]);
  const open = [first];
  let steps = 0;
  for (let state = open.pop(); state !== undefined; state = open.pop()) {
    const name = nameOf(stateTold(state));
    const expected = wanted.get(name);
    const found = new Set<string>();
    for (const { label, to } of stepsFrom(state, ballots, values)) {
      const next = nameOf(stateTold(to));
      if (next === name) continue;
      found.add(`${label} → ${next}`);
      if (seen.has(next)) continue;
      seen.add(next);
      open.push(to);
    }
    steps += found.size;
    for (const step of found)
      if (expected?.has(step) !== true) differences.push({ expected: 'no such step', actual: step });
    for (const step of expected ?? [])
      if (!found.has(step)) differences.push({ expected: step, actual: 'no such step' });
  }
  for (const name of names)
    if (!seen.has(name)) differences.push({ expected: name, actual: 'never reached' });
  return { differences, states: seen.size, steps };
}

function usedIn({ edges }: SpecGraph<SpecState>) {
  const ballots = new Set<number>();
  const values = new Set<string>();
  for (const [, label] of edges) {
    const [what, ballot, value] = label.split(' ');
    if (what === 'prepare' || what === 'propose') ballots.add(Number(ballot));
    if (what === 'propose' && value !== undefined) values.add(value);
  }
  return { ballots: [...ballots].sort(), values: [...values].sort() };
}

function* stepsFrom(state: State, ballots: readonly number[], values: readonly string[]): Iterable<Step> {
  for (const ballot of ballots) {
    const asked = new Set(state.asked).add(ballot);
    yield { label: `prepare ${ballot}`, to: { ...state, asked, messages: also(state, `1a ${ballot}`) } };
    for (const by of state.acceptors.keys()) yield* promiseOf(state, by, ballot);
    for (const value of mayBeProposed(state, ballot, values))
      yield {
        label: `propose ${ballot} ${value}`,
        to: {
          ...state,
          proposed: new Map(state.proposed).set(ballot, value),
          messages: also(state, `2a ${ballot} ${value}`),
        },
      };
    for (const by of state.acceptors.keys()) yield* acceptanceOf(state, by, ballot);
  }
}

function* promiseOf(state: State, by: number, ballot: number): Iterable<Step> {
  const before = state.acceptors[by];
  if (before === undefined || !state.asked.has(ballot)) return;
  const { state: after, answer } = prepare(before, ballotOf(ballot));
  if (answer.type !== 'promise') return;
  const { accepted, value } = answer;
  const promises = state.promises.get(ballot) ?? [];
  const said = `1b ${ballot} ${by} ${numberOf(accepted)} ${told(value) ?? '-'}`;
  yield {
    label: `promise ${by} ${ballot}`,
    to: {
      ...state,
      acceptors: state.acceptors.with(by, after),
      promises: state.messages.has(said)
        ? state.promises
        : new Map(state.promises).set(ballot, [...promises, { by, said: { accepted, value } }]),
      messages: also(state, said),
    },
  };
}

function* acceptanceOf(state: State, by: number, ballot: number): Iterable<Step> {
  const [before, value] = [state.acceptors[by], state.proposed.get(ballot)];
  if (before === undefined || value === undefined) return;
  const { state: after, answer } = accept(before, ballotOf(ballot), utf8(value));
  if (answer.type !== 'accepted') return;
  yield {
    label: `accept ${by} ${ballot} ${value}`,
    to: {
      ...state,
      acceptors: state.acceptors.with(by, after),
      messages: also(state, `2b ${ballot} ${by} ${value}`),
    },
  };
}

/** From each quorum of promises that a proposer may have heard. */
function mayBeProposed(state: State, ballot: number, values: readonly string[]): ReadonlySet<string> {
  const all = state.promises.get(ballot) ?? [];
  const proposed = new Set<string>();
  if (state.proposed.has(ballot)) return proposed;
  for (let heard = 1; heard < 2 ** all.length; heard++) {
    const promises = all.filter((_, n) => (heard & (1 << n)) !== 0).map(({ said }) => said);
    if (promises.length !== classicQuorum(state.acceptors.length)) continue;
    const value = told(valueToGoOnFrom(promises, state.acceptors.length));
    for (const one of value === null ? values : [value]) proposed.add(one);
  }
  return proposed;
}

const also = ({ messages }: State, message: string): ReadonlySet<string> => new Set(messages).add(message);

function stateTold({ acceptors, messages }: State): SpecState {
  return {
    promised: acceptors.map(one => numberOf(boundTo(one))),
    acceptedIn: acceptors.map(({ accepted }) => numberOf(accepted)),
    accepted: acceptors.map(({ value }) => told(value)),
    messages: [...messages],
  };
}
const nameOf = ({ promised, acceptedIn, accepted, messages }: SpecState): string =>
  JSON.stringify([promised, acceptedIn, accepted, [...messages].sort()]);
