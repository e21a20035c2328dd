/** A fake page, without a replica. It checks the edits, so a binding that drifts fails at once. */
import type { IdRange, TextChange } from '../../crdt/text/messages.ts';
import { pageChangesOf, type PageChange } from '../../workspace/changes/pages/page-changes.ts';
import { shownPositions, type ShownPosition } from '../../crdt/text/shown-positions.ts';
import { Text } from '../../crdt/text/text.ts';
import type { TextEdit } from '../../crdt/undo/text-edit.ts';
import { TextTransaction } from '../../crdt/undo/text-transaction.ts';
import { TextUndo } from '../../crdt/undo/text-undo.ts';
import type { Copies } from '../../replica/peers/devices.ts';
import type {
  PageHistory,
  PageSession,
  PageVersion,
  PastMoment,
  TextAnchor,
  Written,
} from '../session/document-session.ts';
import type { Profile } from '../../replica/peers/profile.ts';
import type { RemoteCursor } from '../../space/codemirror/bound-text.ts';
import { periodsOf } from '../history/periods.ts';
import { replica } from './plain-status.ts';

export function applyChanges(text: string, changes: readonly TextChange[]): string {
  return changes.reduce((now, { from, to, insert }) => {
    if (from < 0 || to < from || to > now.length)
      throw new RangeError(`change ${String(from)}–${String(to)} is outside the text`);
    return now.slice(0, from) + insert + now.slice(to);
  }, text);
}

function checked(text: string, changes: readonly TextChange[]): readonly TextChange[] {
  applyChanges(text, changes);
  return changes;
}

/** Every edit is a moment of its own. */
class PlainHistory implements PageHistory {
  readonly isRead = true;
  readonly start = 0;
  readonly texts: string[] = [];
  readonly past: PastMoment[] = [];
  restored: number | undefined;
  note(text: string, profile: Profile, self: boolean, wallMs = Date.now()): void {
    this.texts.push(text);
    this.past.push({ replicaId: replica(self ? 0 : profile.colour), profile, self, wallMs });
  }
  read(): Promise<void> {
    return Promise.resolve();
  }
  moments(): readonly PastMoment[] {
    return this.past;
  }
  textAt(count: number): string {
    return this.texts[count - 1] ?? '';
  }
  /** One change that covers everything that differs. */
  changes(from: number, to: number): readonly TextChange[] {
    const [before, after] = [this.textAt(from), this.textAt(to)];
    const shorter = Math.min(before.length, after.length);
    let start = 0;
    while (start < shorter && before[start] === after[start]) start++;
    let end = 0;
    while (end < shorter - start && before.at(-1 - end) === after.at(-1 - end)) end++;
    return [{ from: start, to: before.length - end, insert: after.slice(start, after.length - end) }];
  }
  authorAt(): Promise<PastMoment | undefined> {
    const last = this.past.at(-1);
    return Promise.resolve(last && { ...last, copies: this.copiesAt(this.past.length) });
  }
  copies: Copies | undefined;
  copiesAt(count: number): Copies | undefined {
    return count > 0 && count <= this.past.length ? this.copies : undefined;
  }
  versionAt(count: number): Promise<PageVersion> {
    return Promise.resolve(new Map([[replica(0), count]]));
  }
  versionText(version: PageVersion): string | undefined {
    return this.texts[(version.get(replica(0)) ?? 0) - 1];
  }
  tableOrdersAt(): [] {
    return [];
  }
  pageChanges(from: number, to: number | PageVersion): PageChange[] {
    if (typeof to !== 'number' || from > to) return [];
    const before = this.textAt(from);
    const id = { replicaId: replica(0), counter: 0 };
    return this.changes(from, to).flatMap(change =>
      pageChangesOf(new Text(replica(0), { next: 0 }), [
        { id, text: before.slice(0, change.from), was: true, is: true },
        { id, text: before.slice(change.from, change.to), was: true, is: false },
        { id: { replicaId: replica(1), counter: 0 }, text: change.insert, was: false, is: true },
        { id, text: before.slice(change.to), was: true, is: true },
      ]),
    );
  }
  deletedWith(): [] {
    return [];
  }
  restoreVersion(version: PageVersion): boolean {
    return this.restore(version.get(replica(0)) ?? 0);
  }
  restore(count: number): boolean {
    this.restored = count;
    return true;
  }
}

let stamps = 0;
export const stamp = () => ({ wallMs: ++stamps, logical: 0 });

export class PlainPage implements PageSession {
  /** Called after every change, no matter who made it. */
  onChange: () => void = () => undefined;
  readonly history = new PlainHistory();
  readonly edits: (readonly TextChange[])[] = [];
  selection: { readonly anchor: number; readonly head: number } | undefined;
  readonly #text: Text;
  readonly #undo: TextUndo;
  #cursors: readonly RemoteCursor[] = [];
  readonly #readers = new Set<(changes: readonly TextChange[], author: Profile | undefined) => void>();
  readonly #cursorReaders = new Set<() => void>();

  /** A `Text` is used as it is. */
  constructor(text: string | Text = '') {
    this.#text = typeof text === 'string' ? new Text(replica(0), { next: 0 }, { stamp }) : text;
    this.#undo = new TextUndo(this.#text);
    if (typeof text === 'string') this.#text.localInsert(0, text);
  }
  written(): Written {
    const { past } = this.history;
    return {
      people: new Set(past.map(({ replicaId }) => replicaId)).size,
      changes: periodsOf(past).length,
    };
  }
  text(): string {
    return this.#text.toString();
  }
  start(length: number): string {
    return this.text().slice(0, length);
  }
  edit(changes: readonly TextChange[], isApart = false): void {
    this.edits.push(changes);
    if (isApart) this.#undo.closeGroup();
    for (const { from, to, insert } of checked(this.text(), changes)) {
      if (to > from) this.#undo.localDelete(from, to - from, performance.now());
      if (insert !== '') this.#undo.localInsert(from, insert, performance.now());
    }
    if (isApart) this.#undo.closeGroup();
    this.history.note(this.text(), { name: 'Yoko', colour: 1 }, true);
    this.onChange();
  }
  crdt(): Text {
    return this.#text;
  }
  transact(edits: (transaction: TextTransaction) => void, isShown = false): readonly TextChange[] {
    const transaction = new TextTransaction(this.#text, this.#undo, performance.now());
    edits(transaction);
    const { ops, changes } = transaction;
    if (ops.length === 0) return [];
    if (isShown) this.edits.push(changes);
    if (!isShown) for (const notify of this.#readers) notify(changes, undefined);
    this.onChange();
    return changes;
  }
  replace(from: number, to: number, insert: string): void {
    const changes = [{ from, to, insert }];
    this.edit(changes);
    for (const notify of this.#readers) notify(changes, undefined);
  }
  insertUntracked(at: number, insert: string): void {
    this.#text.localInsert(at, insert);
    for (const notify of this.#readers) notify([{ from: at, to: at, insert }], undefined);
    this.onChange();
  }
  revert(which: 'undo' | 'redo'): readonly TextChange[] {
    const changes = this.#undo[which]()?.changes ?? [];
    this.onChange();
    return changes;
  }
  revertEdit(edit: TextEdit, isUndoable: boolean): TextEdit | undefined {
    const taken = this.#undo.takeBack(edit, isUndoable ? performance.now() : undefined);
    if (taken !== undefined) for (const notify of this.#readers) notify(taken.changes, undefined);
    this.onChange();
    return taken?.edit;
  }
  shownPositions(ids: readonly IdRange[]): readonly ShownPosition[] {
    return shownPositions(this.#text, ids);
  }
  anchorOf(from: number, to: number): TextAnchor {
    return { start: this.#text.relativePosition(from, 1), end: this.#text.relativePosition(to, -1) };
  }
  positionOf({ start, end }: TextAnchor): { from: number; to: number } | undefined {
    const [from, to] = [this.#text.indexOf(start), this.#text.indexOf(end)];
    return from === undefined || to === undefined ? undefined : { from, to: Math.max(from, to) };
  }
  /** Someone else edits. */
  receive(changes: readonly TextChange[], author?: Profile): void {
    for (const { from, to, insert } of checked(this.text(), changes)) {
      if (to > from) this.#text.localDelete(from, to - from);
      if (insert !== '') this.#text.localInsert(from, insert);
    }
    if (author !== undefined) this.history.note(this.text(), author, false);
    this.onChange();
    for (const notify of this.#readers) notify(changes, author);
  }
  setCursors(cursors: readonly RemoteCursor[]): void {
    this.#cursors = cursors;
    for (const notify of this.#cursorReaders) notify();
  }
  subscribe(notify: (changes: readonly TextChange[], author: Profile | undefined) => void): () => void {
    this.#readers.add(notify);
    return () => this.#readers.delete(notify);
  }
  select(selection: { readonly anchor: number; readonly head: number } | undefined): void {
    this.selection = selection;
  }
  cursors(): readonly RemoteCursor[] {
    return this.#cursors;
  }
  subscribeCursors(notify: () => void): () => void {
    this.#cursorReaders.add(notify);
    return () => this.#cursorReaders.delete(notify);
  }
}
