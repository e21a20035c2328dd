/**
 * Finds the lines that a merge or an undo may have damaged, and reads their weaves from the text and the log.
 * A **weave** has the lines' characters, deleted ones included, each with the edits that inserted and deleted
 * it (weave.ts).
 */
import { linesOf } from '../markup/lines.ts';
import type { DocumentId } from '../../../base/ids.ts';
import { runsOf } from '../../../crdt/text/deleted-text.ts';
import { idAt } from '../../../crdt/text/id-range.ts';
import type { TextOp } from '../../../crdt/text/messages.ts';
import type { Text } from '../../../crdt/text/text.ts';
import { hasPersonalEdit } from '../../../replica/documents/automatic-edits.ts';
import { clocksOf } from '../../../replica/log/concurrent-batches.ts';
import type { Replica } from '../../../replica/replica.ts';
import { positionOfCharacter } from '../../../space/tables/labels.ts';
import { marksOf, prefixOf } from '../../text/line-marks.ts';
import { fenceOf, withContext } from '../markup/layout.ts';
import { readRoles } from '../markup/read.ts';
import { textOf, unitsOf } from '../markup/roles.ts';
import type { TextSpan } from '../../../space/codemirror/composition.ts';
import { charsOf, isUndo, roundsOf, unreadable, type Char, type Edit } from './weave.ts';
import { olderInserts } from './older-inserts.ts';
import { textOpsIn, carriedOpsIn, type Batches } from '../../../replica/documents/text-ops.ts';

/** A longer run of edited lines is left as it merged. */
const weaveUnitsMax = 100_000;

/** Reading the letters of a larger deletion back could mean reading a page's whole history. */
const deletedUnitsMax = 20_000;

const deletionsIn = (ops: readonly TextOp[]) => ops.filter(op => op.type === 'delete');

/** Leaves out a large deletion. Its characters count as deleted before all edits that are examined. */
const withoutLargeDeletion = (ops: readonly TextOp[]): readonly TextOp[] =>
  deletionsIn(ops).reduce((sum, { length }) => sum + length, 0) > deletedUnitsMax
    ? ops.filter(({ type }) => type !== 'delete')
    : ops;

export function editsIn(window: Batches, log: Replica): ReadonlyMap<DocumentId, readonly Edit[]> {
  const texts = new Map<DocumentId, Edit[]>();
  for (const [order, clock] of clocksOf(window).entries()) {
    const batch = window[order] as Batches[number];
    const origin = { replicaId: batch.replicaId, clock, order, wallMs: batch.stamp.wallMs };
    for (const [id, ops] of textOpsIn(batch, log)) {
      const edit = { ...origin, ops: withoutLargeDeletion(ops), isAutomatic: !hasPersonalEdit(batch, id) };
      if (!texts.get(id)?.push(edit)) texts.set(id, [edit]);
    }
  }
  return texts;
}

interface Region {
  readonly from: number;
  to: number;
  readonly edits: Set<Edit>;
}

/** The blocks of code. If their fences do not pair up, the whole page counts as one. */
function codeIn(whole: string): TextSpan[] {
  const blocks: TextSpan[] = [];
  const page = [{ from: 0, to: whole.length }];
  let opening: { readonly from: number; readonly fence: string } | undefined;
  for (const { index, 0: line } of whole.matchAll(/^.*(?:```|~~~).*/gm)) {
    const fence = fenceOf(line);
    if (fence === undefined) return page;
    if (opening === undefined) opening = { from: index, fence };
    else if (fence.startsWith(opening.fence)) {
      blocks.push({ from: opening.from, to: index + line.length });
      opening = undefined;
    }
  }
  return opening ? page : blocks;
}

/** The lines that the edits touch, with their context. Each region begins and ends outside code. */
function regionsOf(text: Text, whole: string, edits: readonly Edit[]): Region[] {
  const lines = linesOf(whole);
  const code = codeIn(whole);
  const codeAt = (at: number): TextSpan =>
    code.find(({ from, to }) => from <= at && at <= to) ?? { from: at, to: at };
  const touched = edits.flatMap(edit =>
    edit.ops.map(charsOf).flatMap(([id, length]) => {
      const first = positionOfCharacter(text, id)?.at;
      const last = positionOfCharacter(text, idAt(id, Math.max(0, length - 1)))?.at;
      if (length === 0 || first === undefined || last === undefined) return [];
      const { from, to } = withContext(lines, {
        from: Math.min(first, last),
        to: Math.min(whole.length, Math.max(first, last) + 1),
      });
      return { edit, from: codeAt(from).from, to: codeAt(to).to };
    }),
  );
  const regions: Region[] = [];
  for (const { edit, from, to } of touched.sort((a, b) => a.from - b.from)) {
    const region = regions.at(-1);
    if (region === undefined || from > region.to + 1) regions.push({ from, to, edits: new Set([edit]) });
    else {
      region.edits.add(edit);
      region.to = Math.max(region.to, to);
    }
  }
  return regions;
}

/** A number may have changed a list's start, and a second mark may be left from another line. */
function hasFragileMarks(line: string): boolean {
  const { quotes, sign, heading, number, content } = marksOf(line);
  const marks = [...quotes.split(' '), sign, heading, prefixOf(`${content} `)].filter(Boolean);
  return number !== undefined || marks.length > 1;
}

/** Whether something shows that may be markup, such as a tick without its box. Most deletions leave nothing of the kind, and need no weave. */
function looksDamaged(lines: string): boolean {
  const units = unitsOf(lines.replace(/^\|[ :|-]*$/gm, ''));
  const roles = readRoles(units);
  const shown = units.filter((unit, at) => !roles.has(unit) && roles.get(units[at - 1])?.type !== 'escape');
  return (
    /[*_~`[\]\\#>]|--|(?:-|\d\.)\s|^x|x$/m.test(textOf(shown)) ||
    /^ {4}|\]:|\\\\/m.test(lines) ||
    lines.split('\n').some(hasFragileMarks)
  );
}

const restoresDigits = (edit: Edit): boolean =>
  isUndo(edit) && edit.ops.some(op => op.type === 'insert' && /\p{N}/u.test(op.text));

/** Someone who paused after a space has typed on, up to another person's word. */
const reachesOthersWord = (text: Text, { ops, replicaId }: Edit): boolean =>
  ops.some(op => {
    const at =
      op.type === 'insert' ? positionOfCharacter(text, idAt(op.id, op.text.length - 1))?.at : undefined;
    if (at === undefined || !/^\S[\p{L}\p{N}]/u.test(text.slice(at, at + 2))) return false;
    return text.tree.agentOf(text.tree.blocks.locate(at + 1)).replicaId !== replicaId;
  });

export interface Weave {
  /** With every edit of the history, so each view is what its author saw. */
  readonly chars: readonly Char[];
  /** The same as if moved lines had always stood where they are. A character has the same `id` object in all three. */
  readonly unmoved: readonly Char[];
  /** As `unmoved`, with only the edits since the authors diverged. */
  readonly recent: readonly Char[];
}

/** The visible characters, and the tombstones in the runs `deleted`. An old page has millions of other tombstones. */
function charsIn(
  { tree }: Text,
  whole: string,
  { from, to }: TextSpan,
  deleted: ReadonlySet<number>,
): Char[] {
  const chars: Char[] = [];
  let run = from === 0 ? tree.blocks.nextOf(0) : tree.blocks.locate(from - 1);
  for (let at = tree.blocks.startOf(run); run >= 0 && at <= to; run = tree.blocks.nextOf(run)) {
    const visible = tree.runs.visible[run] ?? 0;
    const isShown = visible > 0;
    if (!isShown && !deleted.has(run)) continue;
    const last = Math.min(tree.runs.length[run] ?? 0, isShown ? to - at : weaveUnitsMax);
    for (let offset = Math.max(0, from - at); offset < last; offset++)
      chars.push({
        id: tree.idAt(run, offset),
        isShown,
        at: isShown ? at + offset : at,
        text: isShown ? whole.charAt(at + offset) : '',
        deletedBy: [],
      });
    at += visible;
  }
  return chars;
}

/**
 * Copies of the characters with the edits that inserted and deleted them, and without those that were deleted
 * earlier. Undefined while deleted text is being read from the disk.
 */
function woven(regions: readonly Char[][], edits: readonly Edit[], log: Replica): Char[][] | undefined {
  const copies = regions.map(chars => chars.map((char): Char => ({ ...char, deletedBy: [] })));
  const byId = new Map<string, Map<number, Char>>();
  for (const [author, own] of Map.groupBy(copies.flat(), ({ id }) => id.replicaId))
    byId.set(author, new Map(own.map(char => [char.id.counter, char])));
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
  for (const edit of edits) for (const op of edit.ops) note(op, edit);
  const weaves = copies.map(chars => chars.filter(char => char.isShown || char.deletedBy.length > 0));
  return readDeleted(weaves.flat(), log, note) ? weaves : undefined;
}

/**
 * `history`: these edits and earlier ones. `rewrite`: from unmoved-edits.ts, if edits have followed a move. Undefined
 * while deleted text is being read from the disk.
 */
export function weavesOf(
  text: Text,
  logged: readonly Edit[],
  history: () => readonly Edit[],
  log: Replica,
  rewrite?: (edits: readonly Edit[]) => readonly Edit[],
): Weave[] | undefined {
  const edits = rewrite?.(logged) ?? logged;
  const rounds = roundsOf(edits);
  // The log does not tell an undone insertion from another deletion.
  const suspects = new Set([
    ...rounds.flat(),
    ...edits.filter(edit => isUndo(edit) || edit.ops.some(({ type }) => type === 'delete')),
    ...edits.filter(edit => reachesOthersWord(text, edit)),
  ]);
  if (suspects.size === 0) return [];
  const whole = text.toString();
  const regions = regionsOf(text, whole, [...suspects]).filter(
    ({ from, to, edits: here }) =>
      to - from <= weaveUnitsMax &&
      (roundsOf([...here].sort((a, b) => a.order - b.order)).length > 0 ||
        [...here].some(edit => restoresDigits(edit) || reachesOthersWord(text, edit)) ||
        looksDamaged(whole.slice(from, to))),
  );
  if (regions.length === 0) return [];

  // A suspect is an edit that may have done damage. What came before the first one is known to all later
  // edits, and counts as the base.
  const first = regions
    .flatMap(region => [...region.edits])
    .reduce((least, { order }) => Math.min(least, order), Infinity);
  const since = rounds.find(round => round.some(({ order }) => order === first))?.[0]?.order ?? first;
  const deletions = deletionsIn(
    [...history(), ...(rewrite?.(history()) ?? logged)].flatMap(({ ops }) => ops),
  );
  const deleted = new Set(deletions.flatMap(range => runsOf(text.tree, range)).map(({ run }) => run));
  // A passage that an undo has brought back is read as a whole, with the tombstones of its originals.
  const wide = regionsOf(text, whole, [...suspects, ...history().filter(isUndo), ...(rewrite ? logged : [])]);
  // So is a moved line with its old position.
  let bare = (rewrite ? [{ from: wide[0]?.from ?? 0, to: wide.at(-1)?.to ?? 0 }] : wide)
    .flatMap(span => {
      const inside = regions.filter(({ from, to }) => span.from <= from && to <= span.to);
      return inside.length > 0 && span.to - span.from <= weaveUnitsMax ? span : inside;
    })
    .map(region => charsIn(text, whole, region, deleted));
  let all = woven(bare, history(), log);
  // A deleted fence had its partner anywhere on the page.
  const tombstones = all?.flat().filter(({ isShown }) => !isShown) ?? [];
  if (whole.length <= weaveUnitsMax && /```|~~~/.test(textOf(tombstones))) {
    bare = [charsIn(text, whole, { from: 0, to: whole.length }, deleted)];
    all = woven(bare, history(), log);
  }
  const moved = rewrite ? woven(bare, rewrite(history()), log) : all;
  const latest = edits.filter(({ order }) => order >= since);
  const recent = woven(bare, latest, log);
  if (!recent || !all || !moved) return undefined;
  return all.flatMap((chars, at) => {
    const [read = [], unmoved = []] = [chars, moved[at]].map(some => some?.filter(char => char.text !== ''));
    const weave = { chars: read, unmoved, recent: recent[at] ?? [] };
    // Lines with only one author are as that author meant them.
    const authors = new Set(
      chars.flatMap(({ id, deletedBy }) => [id, ...deletedBy].map(({ replicaId }) => replicaId)),
    );
    for (const char of weave.recent) char.text ||= unreadable;
    return authors.size > 1 ? weave : [];
  });
}

/**
 * Tombstones have no text. This walks back through memory only until it has found theirs, and decodes
 * only the batches that hold some. False if it has to wait for the disk.
 */
function readDeleted(chars: readonly Char[], log: Replica, note: (op: TextOp) => void): boolean {
  const textless = chars.filter(({ text }) => text === '').sort((a, b) => a.id.counter - b.id.counter);
  // By author, the latest last.
  const missing = Map.groupBy(textless, ({ id }) => id.replicaId);
  for (let logIndex = log.delivered.length - 1; logIndex >= 0 && missing.size > 0; logIndex--) {
    const batch = log.delivered.at(logIndex);
    if (batch === undefined) {
      const unread = [...missing.values()].flat().flatMap(({ text, id }) => (text === '' ? id : []));
      const inserts = olderInserts(log, unread);
      for (const op of inserts ?? []) note(op);
      return inserts !== undefined;
    }
    for (const op of carriedOpsIn(batch)) note(op);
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
