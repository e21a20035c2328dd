/**
 * Encodes and decodes a moment of an experiment as a link's fragment. A visitor who opens it gets the same
 * run and sees the same moment, or is told why not.
 *
 *     fragment = base64url( version (1)  checksum (4)  deflated: hash of the run (8)  moment (ms)  experiment )
 *
 * Version 2 adds protocols with their settings, and the step `ask`. A link that needs neither is written as
 * version 1, which older Labs can open.
 */
import { deflateSync, inflateSync } from 'fflate';
import { concatBytes, fromBase64Url, toBase64Url } from '../base/bytes.ts';
import { decode, Writer, type Reader } from '../base/codec.ts';
import { crc32c } from '../storage/crc32c.ts';
import { readWritten, writeExperiment } from './experiment-codec.ts';
import type { Experiment } from './experiment.ts';
import { forMsMax, readExperiment } from './read-experiment.ts';
import type { Recording } from './recording.ts';

const versionMax = 2;
const hashBytes = 8;
/** In place of a hash: the experiment comes from a space, and nobody has run it yet. */
export const notPlayed = '00'.repeat(hashBytes);
/** A longer fragment is refused. */
const fragmentMax = 100_000;
/** So is one that would inflate to more. */
const inflatedMax = 100_000;

export interface Linked {
  readonly experiment: Experiment;
  /** The moment that was shown. */
  readonly atMs: number;
  /** The hash of the run that was shown: see `isPlayedAlike`; `notPlayed` if there was none. */
  readonly hash: string;
}
export type OpenedLink =
  | ({ readonly type: 'moment' } & Linked)
  /** Cut off, or changed on its way. */
  | { readonly type: 'damaged' }
  /** Made by a later version of the Lab. */
  | { readonly type: 'newer' }
  /** Intact, but not an experiment that can be run. */
  | { readonly type: 'refused'; readonly reason: string };

export function linkTo({ experiment, atMs, hash }: Linked): string {
  const writer = new Writer().id(hash).varUint(Math.round(atMs));
  writeExperiment(writer, experiment);
  const deflated = deflateSync(writer.finish(), { level: 9 });
  const sum = new Uint8Array(4);
  new DataView(sum.buffer).setUint32(0, crc32c(deflated));
  return toBase64Url(concatBytes(Uint8Array.of(versionMax), sum, deflated));
}

export function openLink(fragment: string): OpenedLink {
  const bytes = fragment.length > fragmentMax ? undefined : fromBase64Url(fragment);
  const [first] = bytes ?? [];
  if (bytes === undefined || first === undefined || first === 0) return { type: 'damaged' };
  if (first > versionMax) return { type: 'newer' };
  const deflated = bytes.subarray(5);
  if (bytes.length < 5 || new DataView(bytes.buffer).getUint32(1) !== crc32c(deflated))
    return { type: 'damaged' };
  const inflated = inflate(deflated);
  const read = inflated && decode(inflated, readLinked);
  if (read?.ok !== true) return { type: 'damaged' };
  const { hash, atMs, written } = read.value;
  const validated = readExperiment(written);
  if (!validated.ok) return { type: 'refused', reason: validated.reason };
  return { type: 'moment', experiment: validated.experiment, atMs, hash };
}

/** Whether today's code gives the run that the link's maker saw. */
export const isPlayedAlike = ({ hash }: Pick<Linked, 'hash'>, recording: Pick<Recording, 'hash'>): boolean =>
  hash === recording.hash;

function readLinked(reader: Reader) {
  return { hash: reader.id(hashBytes), atMs: reader.varUint(forMsMax), written: readWritten(reader) };
}

/** Anyone who computes a checksum can put anything after it. */
function inflate(bytes: Uint8Array): Uint8Array | undefined {
  try {
    const out = inflateSync(bytes, { out: new Uint8Array(inflatedMax) });
    return out.length < inflatedMax ? out : undefined;
  } catch {
    return undefined;
  }
}
