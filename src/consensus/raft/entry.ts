/**
 * What a replicated log is made of: entries, each at one index with the term of the leader that
 * made it, and the snapshot that stands for all entries up to an index (Ongaro's thesis, figure 3.1
 * and chapter 5).
 *
 * Entries are values: anyone may keep one, and nobody changes it. So a message, the unstable part
 * of the log and the store share the very same objects, and nothing is copied between a proposal
 * and its application.
 */
import type { MemberId } from '../member.ts';
import type { Configuration, ConfigurationChange } from './configuration.ts';

/** `(term, index)` name one entry in all logs: Raft's log matching property. */
export interface EntryId {
  readonly term: number;
  readonly index: number;
}

/** What a proposal asks for: an entry that no leader has given an index yet. */
export type Proposal =
  | { readonly type: 'normal'; readonly data: Uint8Array }
  | { readonly type: 'configuration'; readonly change: ConfigurationChange };

/** An entry of the Raft log. */
export type Entry = Proposal & EntryId;

/**
 * Gives a proposal its term and index. It copies field by field because spreading takes several times as
 * long, and this runs for every entry.
 */
export function entryOf(proposal: Proposal, term: number, index: number): Entry {
  return proposal.type === 'normal'
    ? { type: 'normal', data: proposal.data, term, index }
    : { type: 'configuration', change: proposal.change, term, index };
}

/** The state after all entries up to `index`, as the state machine wrote it. */
export interface Snapshot extends EntryId {
  readonly configuration: Configuration;
  readonly data: Uint8Array;
}

/**
 * This must be on disk before a message that builds on it leaves (thesis, section 3.8). The commit
 * index only makes a restart quicker.
 */
export interface HardState {
  readonly term: number;
  readonly votedFor: MemberId;
  readonly commitIndex: number;
}

const noData = new Uint8Array(0);
/** A leader's first entry. It commits what earlier leaders left (thesis, section 3.6.2). */
export const emptyProposal: Proposal = { type: 'normal', data: noData };

/**
 * The bytes that a proposal adds to a log, for limits: the payload alone. The empty entry, and the
 * one that leaves a joint configuration, count 0, so they are never refused.
 */
export function payloadBytes(entry: Proposal): number {
  if (entry.type === 'normal') return entry.data.length;
  const { changes, context } = entry.change;
  return 8 * changes.length + (context?.length ?? 0);
}

/** Term, index, type and lengths, about as long as the codec writes them. */
const entryOverheadBytes = 16;

/** Bytes an entry takes in a message or in the store, for limits. */
export function entryBytes(entry: Entry): number {
  return entryOverheadBytes + payloadBytes(entry);
}

/**
 * The longest prefix within `bytesMax`, but at least one entry: one that is too large alone must
 * still get through.
 */
export function limitBytes(
  entries: readonly Entry[],
  bytesMax: number,
  bytesOf: (entry: Entry) => number,
): readonly Entry[] {
  if (bytesMax === Infinity) return entries;
  let bytes = 0;
  for (let n = 0; n < entries.length; n++) {
    bytes += bytesOf(entries[n] as Entry);
    if (bytes > bytesMax && n > 0) return entries.slice(0, n);
  }
  return entries;
}

export function sumBytes<T>(entries: readonly T[], bytesOf: (entry: T) => number): number {
  let bytes = 0;
  for (const entry of entries) bytes += bytesOf(entry);
  return bytes;
}
