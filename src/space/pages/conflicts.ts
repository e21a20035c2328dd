/**
 * Competing versions: what several people wrote concurrently in place of the same word, number or cell. The
 * text stores one of them, and an entry of the Review panel holds all, until someone picks. The editor draws
 * the others after the stored one. docs/protocols/app-documents.md has the stored form.
 */
import { toHex, utf8 } from '../../base/bytes.ts';
import { isId, type DeviceId, type DocumentId } from '../../base/ids.ts';
import type { OpId } from '../../crdt/context.ts';
import { parseOpId } from '../../crdt/parse-op-id.ts';
import type { KnownText } from '../../crdt/text/deleted-text.ts';
import type { Text } from '../../crdt/text/text.ts';
import type { TextTransaction } from '../../crdt/undo/text-transaction.ts';
import type { Value } from '../../crdt/value.ts';
import type { Document } from '../../crdt/document/document.ts';
import { nobleCrypto } from '../../base/crypto.ts';

export interface ConflictSession {
  readonly catalogue: { readonly document: Document };
  pageOf(documentId: DocumentId): { crdt(): Text };
}

export interface ConflictVersion {
  readonly author: DeviceId | undefined;
  /** Markdown. Empty for a deletion. */
  readonly text: string;
}

export interface Conflict {
  readonly key: string;
  /** The keys of all entries for this conflict. */
  readonly keys: readonly string[];
  readonly documentId: DocumentId;
  /** A character inside the conflict, which may be deleted. */
  readonly anchor: OpId;
  readonly from: number;
  readonly to: number;
  /** The first is what the text holds, unless that `isSplice`. */
  readonly versions: readonly ConflictVersion[];
  /** The characters of each version that was typed as a word of its own. Entries up to version 1.2 have none. */
  readonly typed: readonly (readonly KnownText[])[];
  /** Release 1.0 found this conflict, and left all sides' characters in the text. */
  readonly isSplice: boolean;
}

export const conflictType = 'versions';
/** Written by version 1.0, which closes its entries upon any deletion in their range. */
const spliceType = 'replacement';

/** The distinct versions as they are displayed, each on one line. */
export const versionTexts = ({ versions, isSplice }: Conflict): string[] => [
  ...new Set(versions.map(({ text }) => (isSplice ? text : text.replaceAll('\n', ' ')).trim())),
];

export const deletedVersion = '(deleted)';

/** The Markdown that is drawn after the stored version. */
export const versionsBehind = (conflict: Conflict): string =>
  conflict.isSplice
    ? ''
    : versionTexts(conflict)
        .map((text, n) => (n === 0 && text !== '' ? '' : text || deletedVersion))
        .join(' / ');

const overwrittenFlag = (key: string): string =>
  `settled1 ${toHex(nobleCrypto.sha256(utf8(key)).subarray(0, 8))}`;

export const isOverwritten = (text: Text, key: string): boolean =>
  text.extras?.marks.latestIn({ id: null, assoc: -1 }, { id: null, assoc: 1 }, overwrittenFlag(key))
    ?.value === true;

/**
 * Hides these entries by flags (marks over the whole text), which are sent and undone with the edit. Closing
 * the entries would be final.
 */
export function markOverwritten(transaction: TextTransaction, keys: readonly string[]): void {
  for (const key of keys)
    if (!isOverwritten(transaction.text, key)) transaction.flag(overwrittenFlag(key), true);
}

const listOf = (value: Value | undefined): readonly Value[] =>
  Array.isArray(value) ? (value as readonly Value[]) : [];
const idOf = (value: Value | undefined): string | undefined =>
  typeof value === 'string' && isId(value) ? value : undefined;

const decodeCharacters = (value: Value): KnownText[] =>
  listOf(value)
    .map(listOf)
    .flatMap(([key, text]) => {
      const id = parseOpId(key);
      return id && typeof text === 'string' && /^.$/u.test(text) ? [{ id, text }] : [];
    });

function isSubsequence(part: string, whole: string): boolean {
  let matched = 0;
  for (const unit of whole.split('')) if (unit === part[matched]) matched++;
  return matched === part.length;
}

const isWordUnit = (unit: string): boolean =>
  /[\p{L}\p{M}\p{N}]/u.test(unit) && !/[\p{sc=Han}\p{sc=Hiragana}\p{sc=Katakana}\p{sc=Thai}]/u.test(unit);

/** People may have typed on at either end, or split the line. */
function wordsAround(text: Text, start: number, end: number): { from: number; to: number } {
  let from = start;
  let to = start + (/^(?:\\.|[^|\n])*/.exec(text.slice(start, end))?.[0].length ?? 0);
  while (isWordUnit(text.slice(from - 1, from))) from--;
  while (isWordUnit(text.slice(to, to + 1))) to++;
  return { from, to };
}

/** One for each entry whose characters have arrived. */
export function storedConflicts(
  session: ConflictSession,
  only?: DocumentId,
): (Conflict & { readonly isSettled: boolean })[] {
  const { document } = session.catalogue;
  const entries = document.map('review');
  return entries
    .keys()
    .filter(key => key.startsWith(only ?? ''))
    .flatMap(key => {
      const [type, page, start, end, held, stored, typed] = listOf(entries.get(key));
      const documentId = idOf(page) as DocumentId | undefined;
      const anchor = parseOpId(start);
      const last = parseOpId(end);
      const isSplice = type === spliceType;
      if ((type !== conflictType && !isSplice) || !documentId || !anchor || !last || typeof held !== 'string')
        return [];
      const crdt = session.pageOf(documentId).crdt();
      const from = crdt.indexOf({ id: anchor, assoc: 1 });
      const to = crdt.indexOf({ id: last, assoc: -1 });
      if (from === undefined || to === undefined) return [];
      const versions = listOf(stored)
        .map(listOf)
        .flatMap(([author, text]) =>
          typeof text === 'string' ? [{ author: idOf(author) as DeviceId | undefined, text }] : [],
        );
      const isEdited =
        isSplice && (to <= from || !isSubsequence(held.replace(/[*_~]/g, ''), crdt.slice(from, to)));
      const isSettled = isEdited || document.root.gSet('reviewed').has(key);
      const range = isSplice ? { from, to } : wordsAround(crdt, from, Math.max(from, to));
      return [
        {
          key,
          keys: [key],
          documentId,
          anchor,
          ...range,
          versions,
          typed: listOf(typed).map(decodeCharacters),
          isSplice,
          isSettled,
        },
      ];
    });
}

/** A conflict has several entries if devices found it with different knowledge. Every version counts. */
function joined(session: ConflictSession, first: Conflict, entries: readonly Conflict[]): Conflict {
  const to = Math.max(...entries.map(entry => entry.to));
  const isSplice = entries.every(entry => entry.isSplice);
  const text = session.pageOf(first.documentId).crdt().slice(first.from, to);
  const author = entries.flatMap(({ versions }) => versions).find(one => one.text === text)?.author;
  const all = [
    ...(isSplice ? [] : [{ author, text }]),
    ...entries.flatMap(({ versions, isSplice }) => versions.slice(isSplice ? 0 : 1)),
  ];
  /** It repeats another version, or its author went on typing. */
  const isCovered = (one: ConflictVersion, n: number): boolean =>
    all.some((other, m) =>
      other.text === one.text
        ? m < n
        : (n > 0 || isSplice) &&
          one.text !== '' &&
          one.author !== undefined &&
          other.author === one.author &&
          other.text.startsWith(one.text),
    );
  return {
    ...first,
    keys: entries.map(({ key }) => key),
    typed: entries.flatMap(({ typed }) => typed),
    to,
    isSplice,
    versions: all.filter((one, n) => !isCovered(one, n)),
  };
}

/** In text order, without overlaps. */
export function openConflicts(session: ConflictSession, only?: DocumentId): Conflict[] {
  const clusters: [Conflict, ...Conflict[]][] = [];
  const entries = storedConflicts(session, only)
    .filter(
      ({ isSettled, documentId, key }) =>
        !isSettled && !isOverwritten(session.pageOf(documentId).crdt(), key),
    )
    .sort((a, b) => a.documentId.localeCompare(b.documentId) || a.from - b.from);
  for (const entry of entries) {
    const cluster = clusters.at(-1);
    const overlaps = cluster?.some(
      one => one.documentId === entry.documentId && (entry.from < one.to || entry.from === one.from),
    );
    if (overlaps === true) cluster?.push(entry);
    else clusters.push([entry]);
  }
  return clusters
    .map(cluster => joined(session, cluster[0], cluster))
    .filter(one => versionTexts(one).length > 1);
}

/**
 * Once its text is deleted, a conflict may lie in a table's or a line's syntax. Then only Review shows it.
 */
export const isDrawable = (text: Pick<Text, 'slice'>, { from, to }: Conflict): boolean =>
  from < to || /^ [^|]?$/.test(text.slice(from - 1, to + 1));
