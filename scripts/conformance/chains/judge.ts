/** The chain tables of 3FS: the next chain, what one replica may become, and what to send a returning one. */
import { whatToSend, type KeyVersions } from '../../../src/toolkit/replication/primary-backup/catch-up.ts';
import {
  nextChain,
  replicaStates,
  type Health,
  type ReplicaState,
} from '../../../src/toolkit/replication/primary-backup/view.ts';
import type { JudgeCases } from '../cases.ts';
import { compare, type Difference } from '../stories.ts';

const healths: readonly Health[] = ['offline', 'online', 'up-to-date'];
const theirName = (state: ReplicaState): string => (state === 'last-serving' ? 'lastsrv' : state);

interface Replica {
  readonly id: number;
  readonly state: ReplicaState;
  readonly health: Health;
}
interface Piece {
  readonly chain: number;
  readonly committed: number;
  readonly pending: number;
}
type Row =
  | { readonly chain: readonly string[]; readonly next: readonly string[] }
  | { readonly state: string; readonly says: string; readonly mayBecome: readonly string[] }
  | { readonly here?: Piece | null; readonly there?: Piece | null };

export const judgeChains: JudgeCases = (file, text) => {
  if (/\.jsonl(\.gz)?$/.test(file))
    return text.split('\n').flatMap((line, at) => {
      if (line.trim() === '') return [];
      const difference = judgeRow(line, JSON.parse(line) as Row);
      return [difference && { ...difference, line: at + 1 }];
    });
  const data = JSON.parse(text) as object;
  const rows = Array.isArray(data) ? data : Object.values(data).find(Array.isArray);
  if (rows === undefined) throw new Error('a file without a list of rows');
  return (rows as Row[]).map(row => judgeRow(text, row));
};

function judgeRow(text: string, row: Row): Difference | undefined {
  if ('next' in row) {
    const actual = next(row.chain.map(replicaOf)).map(({ id, state }) => `${id} ${theirName(state)}`);
    return compare(text, row, row.next, actual);
  }
  if ('mayBecome' in row) {
    const { state, health } = replicaOf(`0 ${row.state} ${row.says}`);
    return compare(text, row, row.mayBecome.toSorted(), mayBecome(state, health));
  }
  if (!('here' in row || 'there' in row))
    throw new Error('a row without "next", "mayBecome", "here" or "there"');
  const names = { send: 'send', remove: 'remove there', nothing: 'nothing' };
  // The expected action is the one field whose value names an action.
  const expected = Object.values(row as object).find(value =>
    Object.values(names).includes(value as string),
  ) as unknown;
  return compare(text, row, expected, names[whatToSend(versionsOf(row.here), versionsOf(row.there))]);
}

const versionsOf = (piece: Piece | null | undefined): KeyVersions | undefined =>
  piece ? { view: piece.chain, committed: piece.committed, pending: piece.pending } : undefined;

function replicaOf(text: string): Replica {
  const [id, name, says] = text.split(' ');
  const state = replicaStates.find(one => theirName(one) === name);
  const health = healths.find(one => one === says);
  if (state === undefined || health === undefined) throw new Error(`an unknown replica "${text}"`);
  return { id: Number(id), state, health };
}
const next = (chain: readonly Replica[]) =>
  nextChain(chain, id => chain.find(replica => replica.id === id)?.health ?? 'offline');

/** Beside one other replica of any kind. The table includes pairs that no valid chain has. */
function mayBecome(state: ReplicaState, health: Health): string[] {
  const own = { id: 1, state, health };
  const others = replicaStates.flatMap(other => healths.map(says => ({ id: 2, state: other, health: says })));
  const after = others.flatMap(other => [...next([own, other]), ...next([other, own])]);
  return [...new Set(after.filter(({ id }) => id === own.id).map(member => theirName(member.state)))].sort();
}
