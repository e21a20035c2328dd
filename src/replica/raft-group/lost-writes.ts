/**
 * What one epoch (one life of the Raft group) has written to `space.store` and another lacks, and how that is
 * reported in the store of the one that counts (docs/protocols/agreement.md). The lost values are stored beside
 * the program's keys and never in their place, so no part of a transaction is applied.
 */
import { equalBytes, utf8 } from '../../base/bytes.ts';
import { decode, Writer } from '../../base/codec.ts';
import {
  commandBytesMax,
  counterMax,
  storeBytesMax,
  storeKeyBytesMax,
  transactionOpsMax,
} from '../../base/limits.ts';
import { prefixRange } from '../../consensus/machine/client-transaction.ts';
import {
  transaction,
  type Operation,
  type Transaction,
  type Version,
} from '../../consensus/machine/commands.ts';
import type { Machine } from '../../consensus/machine/machine.ts';
import {
  appPrefix,
  conflictPrefix,
  deliveredPrefix,
  headPrefix,
  reportedPrefix,
  systemKeysPrefix,
} from './store-keys.ts';

/** They coordinate clients, and hold nothing that a program has written. */
const bookkeeping = [headPrefix, reportedPrefix, deliveredPrefix, 'store/turn/', 'store/waiter/'];
/** Programs fill half of the store, and the history that they keep an eighth. */
const liveBytesMax = (storeBytesMax * 3) / 4;
/** Leaves room for the head, the cursor and its comparison. One write of a program always fits. */
const reportBytesMax = commandBytesMax - 2048;
const operationBytes = 8;

export interface LostWrite {
  /** In which it was committed. */
  readonly epochId: string;
  readonly revision: number;
  readonly key: string;
  /** Undefined if the key was deleted. */
  readonly value: Uint8Array | undefined;
}

function versionsIn(machine: Machine, prefix: string): readonly Version[] {
  const read = machine.range(prefixRange(prefix));
  return read.ok ? read.items : [];
}
/** Whether anything was ever committed to the store. */
export const hasCommits = (machine: Machine): boolean => versionsIn(machine, headPrefix).length > 0;

/** The last of those commits. */
export function lastCommitOf(machine: Machine): Pick<LostWrite, 'epochId' | 'revision'> | undefined {
  const head = versionsIn(machine, headPrefix)
    .toSorted((a, b) => a.revision - b.revision)
    .at(-1);
  return head && { epochId: head.key.slice(headPrefix.length), revision: head.revision };
}

const isSame = (a: Uint8Array | undefined, b: Uint8Array | undefined): boolean =>
  a === undefined || b === undefined ? a === b : equalBytes(a, b);
const byPosition = (a: Position, b: Position): number =>
  a.revision - b.revision || Number(a.key > b.key) - Number(a.key < b.key);

/** The last write of each key that `winner` lacks and in which it differs, ascending by revision and key. */
export function lostWrites(loser: Machine, winner: Machine): readonly LostWrite[] {
  const heads = versionsIn(loser, headPrefix).toSorted((a, b) => a.revision - b.revision);
  // Each commit puts the head of its epoch, so both have every commit up to this revision.
  const shared = Math.max(
    0,
    ...heads.map(({ key, revision }) => Math.min(revision, winner.get(key)?.revision ?? 0)),
  );
  // A takeover also keeps entries that were never committed, in whose place the loser may have others.
  const isReplaced = ({ key, revision, value }: Version): boolean => {
    const then = winner.range({ from: key, to: `${key}\0` }, { revision });
    const version = then.ok ? then.items[0] : winner.get(key);
    if (version === undefined || version.revision > revision) return then.ok;
    return !isSame(version.value, value);
  };
  const written = [...versionsIn(loser, appPrefix), ...versionsIn(loser, systemKeysPrefix)].filter(
    version =>
      !bookkeeping.some(prefix => version.key.startsWith(prefix)) &&
      (version.revision > shared || isReplaced(version)) &&
      !isSame(version.value, winner.get(version.key)?.value),
  );
  // Their revisions are compacted, so they count as part of the last commit.
  const deleted = versionsIn(winner, appPrefix)
    .filter(({ key, createdRevision }) => createdRevision <= shared && loser.get(key) === undefined)
    .map(({ key }) => ({ key, value: undefined, revision: heads.at(-1)?.revision ?? 0 }));
  return [...written, ...deleted].sort(byPosition).map(({ key, value, revision }) => {
    const head = heads.find(one => one.revision >= revision) ?? heads.at(-1);
    return { epochId: head?.key.slice(headPrefix.length) ?? '', revision, key, value };
  });
}

/** How far the writes of one epoch have been reported. */
type Position = Pick<LostWrite, 'revision' | 'key'>;

function cursorOf(winner: Machine, epochId: string): Position {
  const bytes = winner.get(reportedPrefix + epochId)?.value ?? new Uint8Array(0);
  const read = decode(bytes, reader => ({
    revision: reader.varUint(counterMax),
    key: reader.varString(storeKeyBytesMax),
  }));
  return read.ok ? read.value : { revision: 0, key: '' };
}

/** A conflict that the loser had not settled keeps its name. */
const conflictKeyOf = ({ epochId, key }: LostWrite): string =>
  key.startsWith(conflictPrefix) ? key : `${conflictPrefix}${epochId}/${key}`;
const bytesOf = (write: LostWrite): number =>
  utf8(conflictKeyOf(write)).length + (write.value?.length ?? 0) + operationBytes;

/**
 * The next command that reports `writes` in the epoch `winnerId`. `done`: any member has reported them all.
 * `full`: the rest waits until earlier conflicts are dismissed.
 */
export function nextReport(
  writes: readonly LostWrite[],
  winner: Machine,
  winnerId: string,
): Transaction | 'done' | 'full' {
  const cursors = new Map<string, Position>();
  const batch: LostWrite[] = [];
  let bytes = 0;
  for (const write of writes) {
    const cursor = cursors.get(write.epochId) ?? cursorOf(winner, write.epochId);
    cursors.set(write.epochId, cursor);
    // Only a modified client writes a key that is too long for its report.
    if (byPosition(write, cursor) <= 0 || utf8(conflictKeyOf(write)).length > storeKeyBytesMax) continue;
    bytes += bytesOf(write);
    const isFull = batch.length === transactionOpsMax - 2 || bytes > reportBytesMax;
    if (batch[0] !== undefined && (isFull || batch[0].epochId !== write.epochId)) break;
    batch.push(write);
  }
  const last = batch.at(-1);
  if (last === undefined) return 'done';
  if (winner.bytes.live + commandBytesMax > liveBytesMax) return 'full';
  const cursorKey = reportedPrefix + last.epochId;
  const nothing = new Uint8Array(0);
  const put = (key: string, value: Uint8Array = nothing): Operation => ({ type: 'put', key, value });
  // The comparison keeps two members from reporting a conflict again after a program has dismissed it.
  return transaction(
    [{ type: 'revision', key: cursorKey, revision: winner.get(cursorKey)?.revision ?? 0 }],
    [
      ...batch.map(write => put(conflictKeyOf(write), write.value)),
      put(cursorKey, new Writer().varUint(last.revision).varString(last.key).finish()),
      put(headPrefix + winnerId),
    ],
  );
}
