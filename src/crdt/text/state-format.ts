/**
 * What the bytes of a text's state mean (docs/protocols/text-state.md), and what remains of them after
 * reading. A run is a chain of characters with consecutive ids, and its agent is its author (runs.ts).
 */
import type { ReplicaId } from '../../base/ids.ts';
import type { Runs } from './runs.ts';

export const textStateVersion = 1;

/** Bit 0 of a header: shown. */
export const VISIBLE = 1;
/** Bits 1 and 2: how the run hangs, as in `runs.ts`. `ODD`: the column of odd positions says it. */
export const HANG_SHIFT = 1;
export const ODD = 3;
/** Bit 3: it has one left child. */
export const LEFT_CHILD = 8;
/** Bits 4 to 7: characters, or 0 if the column of lengths says so. */
export const LENGTH_SHIFT = 4;
export const lengthInlineMax = 15;

/** How many runs a chunk of a loaded index has: half a full one. */
export const loadedChunkRuns = 64;

/** The runs of one replica by counter. */
export interface Order {
  /** In chunks. */
  readonly chunks: number[][];
  /** The counter after the last one. */
  readonly end: number;
}

/** The checked contents of the bytes. */
export interface StateColumns {
  /** Sorted, so indexes in it compare like ids. */
  readonly replicas: readonly ReplicaId[];
  /** In text order, after the root. The agent of the `n`-th replica, counted from 1, is `n`. */
  readonly runs: Runs;
  readonly text: string;
  /** Whether `text` may have surrogates. */
  readonly astral: boolean;
  /** By replica. */
  readonly orders: readonly Order[];
  /** Deleted surrogate pairs: alternately the agent and the counter of the high half. */
  readonly pairs: readonly number[];
  /** What `marks-codec.ts` wrote; empty if there is nothing. */
  readonly extras: Uint8Array;
}
