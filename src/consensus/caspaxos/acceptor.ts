/**
 * What one member has promised and accepted for one register. Pure: a step gives the next state and
 * the answer, which leaves once the state is on disk.
 */
import { equalBytes } from '../../base/bytes.ts';
import { compareBallots, isFast, laterBallot, noBallot, type Ballot } from './ballot.ts';

export interface Acceptance {
  readonly promised: Ballot;
  readonly accepted: Ballot;
  /** Undefined as long as nothing was accepted. */
  readonly value: Uint8Array | undefined;
}
export const nothingAccepted: Acceptance = { promised: noBallot, accepted: noBallot, value: undefined };

export type AcceptorAnswer =
  | {
      readonly type: 'promise';
      readonly ballot: Ballot;
      readonly accepted: Ballot;
      readonly value: Uint8Array | undefined;
    }
  /** `promised`: the next ballot, if the proposer asked for that promise too and got it. */
  | { readonly type: 'accepted'; readonly ballot: Ballot; readonly promised: Ballot }
  | { readonly type: 'refused'; readonly ballot: Ballot; readonly conflict: Ballot };

export interface AcceptorStep {
  readonly state: Acceptance;
  readonly answer: AcceptorAnswer;
}

/** The highest ballot that binds the acceptor. Accepting implies a promise. */
export const boundTo = ({ promised, accepted }: Acceptance): Ballot => laterBallot(promised, accepted);

export function prepare(state: Acceptance, ballot: Ballot): AcceptorStep {
  const bound = boundTo(state);
  const order = compareBallots(ballot, bound);
  // In a classic ballot the proposer asks for promises before it proposes, so this prepare has arrived late.
  const isLate = order === 0 && !isFast(ballot) && compareBallots(state.accepted, ballot) === 0;
  if (order < 0 || isLate) return { state, answer: { type: 'refused', ballot, conflict: bound } };
  const { accepted, value } = state;
  return {
    state: order === 0 ? state : { ...state, promised: ballot },
    answer: { type: 'promise', ballot, accepted, value },
  };
}

/** `next` is promised to the same proposer at once, which saves its next change a round trip. */
export function accept(state: Acceptance, ballot: Ballot, value: Uint8Array, next?: Ballot): AcceptorStep {
  if (compareBallots(ballot, state.accepted) === 0 && state.value !== undefined) {
    // A ballot has one value. A repeat changes nothing.
    if (!equalBytes(value, state.value))
      return { state, answer: { type: 'refused', ballot, conflict: ballot } };
    return { state, answer: { type: 'accepted', ballot, promised: state.promised } };
  }
  const bound = boundTo(state);
  if (compareBallots(ballot, bound) < 0)
    return { state, answer: { type: 'refused', ballot, conflict: bound } };
  const promised = next !== undefined && compareBallots(next, ballot) > 0 ? next : state.promised;
  return {
    state: { promised, accepted: ballot, value },
    answer: { type: 'accepted', ballot, promised },
  };
}
