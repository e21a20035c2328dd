/**
 * Erasing history starts a new generation of logs (src/space/erasure/SPEC.md). Each generation has a range
 * of incarnations, so a batch shows where it belongs without a new field. The lower half of a range is for
 * counting, and the upper half for incarnations that are picked at random.
 */
import type { BatchHeader } from './batch.ts';

/** Above every incarnation of released versions, which include times in milliseconds. */
const firstErased = 2 ** 42;
const half = 2 ** 31;
/** Keeps incarnations below `counterMax`. */
export const generationMax = 60_000;

export const generationOf = ({ incarnation }: Pick<BatchHeader, 'incarnation'>): number =>
  Math.max(0, 1 + Math.floor((incarnation - firstErased) / (2 * half)));

/** For generations from 1 on, like the next. */
export const countedIncarnation = (generation: number, count: number): number =>
  firstErased + (generation - 1) * 2 * half + (count % half);

export const pickedIncarnation = (generation: number, chance: number): number =>
  countedIncarnation(generation, chance % (half / 2)) + half;
