/** Finds the lines and tables that were edited concurrently, and reads their weaves from the text and the log. */
import type { DocumentId } from '../../../base/ids.ts';
import type { OpId } from '../../../crdt/context.ts';
import type { TextOp } from '../../../crdt/text/messages.ts';
import type { Text } from '../../../crdt/text/text.ts';
import { clocksOf } from '../../../replica/log/concurrent-batches.ts';
import type { Replica } from '../../../replica/replica.ts';
import { pipesIn } from '../../editor/table-cells.ts';
import { olderInserts } from './older-inserts.ts';
import { roundsOf, type Char, type Edit } from './weave.ts';
import { textOpsIn, type Batches } from '../../../replica/documents/text-ops.ts';

export type Log = Replica;

/** A longer run of edited lines is left as it merged. */
const weaveUnitsMax = 100_000;

export function editsIn(window: Batches, log: Log): ReadonlyMap<DocumentId, readonly Edit[]> {
  const texts = new Map<DocumentId, Edit[]>();
  const clocks = clocksOf(window);
  for (const [order, batch] of window.entries())
    for (const [documentId, ops] of textOpsIn(batch, log)) {
      const [edits, clock] = [texts.get(documentId) ?? [], clocks[order]];
      if (clock !== undefined) edits.push({ replicaId: batch.replicaId, clock, order, ops });
      texts.set(documentId, edits);
    }
  return texts;
}

export const isUndo = ({ ops }: Edit): boolean => ops.some(({ type }) => type === 'restore');

/** The first character that an operation inserts or deletes, and how many. */
const charsOf = (op: TextOp): readonly [OpId, number] =>
  op.type === 'delete' ? [op.target, op.length] : [op.id, op.type === 'insert' ? op.text.length : 0];

/** Unlike `Text.indexOf`, it does not follow a character that was restored. */
function positionOf(
  { tree: { agents, blocks, runs } }: Text,
  { replicaId, counter }: OpId,
  offset: number,
): number | undefined {
  const run = agents.find(replicaId, counter + offset);
  if (run < 0) return undefined;
  return blocks.startOf(run) + (runs.visible[run] === 0 ? 0 : counter + offset - (runs.start[run] ?? 0));
}

interface Region {
  readonly from: number;
  to: number;
  readonly edits: Set<Edit>;
}

/** Insertions of table rows with the same text by several replicas, as when they made the same repair. */
function repeatedRows(edits: readonly Edit[]): { readonly edit: Edit; readonly id: OpId }[] {
  const rows = edits.flatMap(edit =>
    edit.ops.flatMap(op =>
      op.type === 'insert' && op.text.startsWith('\n|') ? [{ edit, id: op.id, text: op.text }] : [],
    ),
  );
  const authors = new Map<string, Set<string>>();
  for (const { edit, text } of rows)
    authors.set(text, (authors.get(text) ?? new Set<string>()).add(edit.replicaId));
  return rows.filter(({ text }) => (authors.get(text)?.size ?? 0) > 1);
}

/** The lines that the edits touch, each with the whole of its table. */
function regionsOf(text: Text, whole: string, edits: readonly Edit[]): Region[] {
  const start = (at: number): number => (at === 0 ? 0 : whole.lastIndexOf('\n', at - 1) + 1);
  const end = (at: number): number => (whole.includes('\n', at) ? whole.indexOf('\n', at) : whole.length);
  // Text that was written into a first column which someone else removed stands before the first pipe.
  const isRow = (at: number): boolean => whole[start(at)] === '|' || whole[end(at) - 1] === '|';
  const touched = edits.flatMap(edit =>
    edit.ops.map(charsOf).flatMap(([id, length]) => {
      const [from, to] = [positionOf(text, id, 0), positionOf(text, id, length - 1)];
      if (length === 0 || from === undefined || to === undefined) return [];
      return [{ edit, from: Math.min(from, to), to: Math.min(whole.length, Math.max(from, to) + 1) }];
    }),
  );
  // A repair moves a row that a paragraph has cut off back into its table. Copies of that row are
  // recognized only if its old place is in the same region.
  for (const { edit, id } of repeatedRows(edits)) {
    const from = positionOf(text, id, 0);
    if (from === undefined) continue;
    const to = edit.ops
      .flatMap(op => (op.type === 'delete' ? (positionOf(text, op.target, 0) ?? []) : []))
      .sort((a, b) => a - b)
      .find(at => at > from && !isRow(at));
    if (to !== undefined) touched.push({ edit, from, to });
  }
  const regions: Region[] = [];
  for (const one of touched.sort((a, b) => a.from - b.from)) {
    let region = regions.at(-1);
    if (region === undefined || one.from > region.to) {
      let from = start(one.from);
      while (from > (region?.to ?? 0) && isRow(from - 1)) from = start(from - 1);
      if (region === undefined || from > region.to)
        regions.push((region = { from, to: -1, edits: new Set() }));
    }
    region.edits.add(one.edit);
    if (one.to <= region.to) continue;
    region.to = end(one.to);
    while (region.to < whole.length && isRow(region.to + 1)) region.to = end(region.to + 1);
  }
  return regions;
}

/** Undoing an edit that others have built on can leave a ragged table, or two marks in a box. */
function isBroken(lines: string): boolean {
  const widths = (lines.match(/^\|.*/gm) ?? []).map(line => pipesIn(line).length);
  return new Set(widths).size > 1 || /\[[ xX]{2,}\]/.test(lines);
}

const isInCode = (whole: string, at: number): boolean =>
  (whole.slice(0, at).match(/^ *(?:```|~~~)/gm) ?? []).length % 2 === 1;

export interface Weave {
  readonly chars: readonly Char[];
  /** It is or has code, in which marks mean nothing. */
  readonly isCode: boolean;
}

/** Undefined while deleted text is being read from the disk. */
export function weavesOf(text: Text, edits: readonly Edit[], log: Log): Weave[] | undefined {
  const suspects = [
    ...new Set([
      ...roundsOf(edits).flat(),
      ...edits.filter(
        edit =>
          isUndo(edit) || edit.ops.some(op => op.type === 'delete' && op.length > 8) || edit.ops.length > 2,
      ),
    ]),
  ];
  if (suspects.length === 0) return [];
  const whole = text.toString();
  const regions = regionsOf(text, whole, suspects).filter(
    ({ from, to, edits: here }) =>
      to - from <= weaveUnitsMax &&
      (roundsOf([...here].sort((a, b) => a.order - b.order)).length > 0 || isBroken(whole.slice(from, to))),
  );
  if (regions.length === 0) return [];

  const byId = new Map<string, Map<number, Char>>();
  const { tree } = text;
  const weaves = regions.map(({ from, to }) => {
    const chars: Char[] = [];
    let run = from === 0 ? tree.blocks.nextOf(0) : tree.blocks.locate(from - 1);
    for (let at = tree.blocks.startOf(run); run >= 0 && at <= to; run = tree.blocks.nextOf(run)) {
      const [length = 0, visible = 0] = [tree.runs.length[run], tree.runs.visible[run]];
      const isShown = visible > 0;
      const last = Math.min(length, isShown ? to - at : weaveUnitsMax);
      for (let offset = Math.max(0, from - at); offset < last; offset++) {
        const id = tree.idAt(run, offset);
        const char = {
          id,
          isShown,
          at: isShown ? at + offset : at,
          text: isShown ? whole.charAt(at + offset) : '',
          deletedBy: [],
        };
        byId.set(id.replicaId, (byId.get(id.replicaId) ?? new Map<number, Char>()).set(id.counter, char));
        chars.push(char);
      }
      at += visible;
    }
    return { chars, isCode: isInCode(whole, from) || /^ *(?:```|~~~)/m.test(whole.slice(from, to)) };
  });

  const note = (op: TextOp, edit?: Edit): void => {
    const [{ replicaId, counter }, length] = charsOf(op);
    const known = byId.get(replicaId);
    for (let offset = 0; known && offset < Math.min(length, 10 * weaveUnitsMax); offset++) {
      const char = known.get(counter + offset);
      if (char === undefined) continue;
      if (op.type === 'insert') char.text ||= op.text.charAt(offset);
      if (edit && op.type === 'insert') char.insertedBy = edit;
      else if (edit) char.deletedBy.push(edit);
    }
  };
  // What came before the first suspect is known to all that follow, and counts as the base.
  const first = regions
    .flatMap(region => [...region.edits])
    .reduce((least, { order }) => Math.min(least, order), Infinity);
  const since =
    roundsOf(edits).find(round => round.some(({ order }) => order === first))?.[0]?.order ?? first;
  for (const edit of edits) for (const op of edit.ops) note(op, edit.order < since ? undefined : edit);
  for (const weave of weaves)
    weave.chars = weave.chars.filter(char => char.isShown || char.deletedBy.length > 0);

  if (
    !readDeleted(
      weaves.flatMap(({ chars }) => chars),
      log,
      note,
    )
  )
    return undefined;
  return weaves.filter(({ chars }) => chars.every(char => char.text !== ''));
}

/**
 * Tombstones have no text. This walks back through memory only until it has found theirs, and decodes
 * only the batches that hold some. False if it has to wait for the disk.
 */
function readDeleted(chars: readonly Char[], log: Log, note: (op: TextOp) => void): boolean {
  // By author, the latest last.
  const missing = new Map<string, Char[]>();
  for (const char of chars.filter(({ text }) => text === '').sort((a, b) => a.id.counter - b.id.counter))
    if (!missing.get(char.id.replicaId)?.push(char)) missing.set(char.id.replicaId, [char]);
  for (let place = log.delivered.length - 1; place >= 0 && missing.size > 0; place--) {
    const batch = log.delivered.at(place);
    if (batch === undefined) {
      const inserts = olderInserts(
        log,
        [...missing.values()].flat().map(({ id }) => id),
      );
      for (const op of inserts ?? []) note(op);
      return inserts !== undefined;
    }
    const author = log.readingOf(batch)?.author ?? batch.replicaId;
    const [wanted = [], { body }] = [missing.get(author), batch];
    const isHere = (): boolean =>
      body.type === 'operations' && (wanted.at(-1)?.id.counter ?? -1) >= body.firstCounter;
    if (isHere()) for (const op of [...textOpsIn(batch, log).values()].flat()) note(op);
    while (isHere()) wanted.pop();
    if (wanted.length === 0) missing.delete(author);
  }
  return true;
}
