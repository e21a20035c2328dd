/** Keeps the links to a page right while this person edits its title or its headings. */
import { Transaction, type Extension, type Text } from '@codemirror/state';
import { ViewPlugin, type ViewUpdate } from '@codemirror/view';
import type { DocumentId } from '../../base/ids.ts';
import { relabel } from '../../workspace/editing/relabel.ts';
import { HeadingLinks, mayHaveHeading, type LinkedHeading } from '../../workspace/model/heading-links.ts';
import { titleOf, titleUnits } from '../../workspace/model/titles.ts';
import { titleChanged } from '../links/relabel.ts';
import { entriesOf, headingOf, type LinkSession } from '../links/targets.ts';
import { extentOf } from './markup/complete-edit.ts';
import { pagePosition } from '../../space/codemirror/held-changes.ts';
import type { TextAnchor } from '../../workspace/model/stored-anchor.ts';

/** The headings are read again once nobody has edited one for this long. */
const pauseMs = 1000;

const linesAround = (doc: Text, from: number, to: number): string =>
  doc.sliceString(doc.lineAt(from).from, doc.line(Math.min(doc.lines, doc.lineAt(to).number + 1)).to);

function touchesHeading({ changes, startState, newDoc }: Transaction): boolean {
  let found = false;
  changes.iterChangedRanges((fromA, toA, fromB, toB) => {
    found ||=
      mayHaveHeading(linesAround(startState.doc, fromA, toA)) ||
      mayHaveHeading(linesAround(newDoc, fromB, toB));
  });
  return found;
}

class Rewording {
  readonly #session: LinkSession;
  readonly #documentId: DocumentId;
  readonly #unsubscribe: () => void;
  /** The headings as links know them. What a heading reads while it is being typed is never among them. */
  #settled: readonly LinkedHeading[];
  /** Headings may have changed since, and this device has edited the page. */
  #isStale = false;
  #isEditedHere = false;
  /** A position in the line in which this person is typing. */
  #typedAt: number | undefined;
  /** Where this person has edited since. */
  readonly #ownEdits: TextAnchor[] = [];
  #timer: number | undefined;

  constructor(session: LinkSession, documentId: DocumentId) {
    this.#session = session;
    this.#documentId = documentId;
    this.#settled = this.#links().all();
    // To the editor, *Put back* and a restored version are edits from elsewhere.
    this.#unsubscribe = session.subscribeDocuments((id, changed) => {
      this.#isEditedHere ||= id === documentId && changed?.type === 'text' && changed.local;
    });
  }

  #links(): HeadingLinks {
    return new HeadingLinks(this.#session, this.#documentId);
  }

  update({ transactions, state, focusChanged }: ViewUpdate): void {
    let isDone = focusChanged;
    for (const transaction of transactions.filter(({ docChanged }) => docChanged)) {
      const isOwn = transaction.annotation(Transaction.remote) !== true;
      this.#typedAt &&= transaction.changes.mapPos(this.#typedAt, -1);
      this.#isEditedHere ||= isOwn;
      if (isOwn) this.#followTitle(transaction);
      if (!touchesHeading(transaction)) continue;
      this.#isStale = true;
      if (isOwn) this.#noteOwn(transaction);
      const isKey = ['input.type', 'delete.backward', 'delete.forward'].some(one =>
        transaction.isUserEvent(one),
      );
      if (isKey) this.#typedAt ??= transaction.state.doc.lineAt(transaction.newSelection.main.head).from;
      else isDone ||= isOwn;
      window.clearTimeout(this.#timer);
      this.#timer = window.setTimeout(() => this.#paused(), pauseMs);
    }
    const line = this.#typedAt === undefined ? undefined : state.doc.lineAt(this.#typedAt);
    const { head } = state.selection.main;
    if (isDone || (line && (head < line.from || head > line.to))) this.#finish();
  }

  destroy(): void {
    this.#unsubscribe();
    this.#finish();
  }

  #noteOwn({ changes, state }: Transaction): void {
    const page = this.#session.pageOf(this.#documentId);
    changes.iterChangedRanges((_from, _to, from) => {
      const at = Math.min(pagePosition(state, state.doc.lineAt(from).from), page.crdt().length);
      this.#ownEdits.push(page.anchorOf(at, at));
    });
  }

  #followTitle({ changes, startState, newDoc }: Transaction): void {
    if (extentOf(changes).from >= titleUnits) return;
    const [before = '', after = ''] = [startState.doc, newDoc].map(doc => titleOf(doc.iterLines()));
    const documentId = this.#documentId;
    const isNamedByLine = () =>
      entriesOf(this.#session).some(one => one.documentId === documentId && !one.title);
    if (before !== after && isNamedByLine()) titleChanged(this.#session, { documentId }, before, after);
  }

  /** The tab may be closed before the caret leaves the heading. */
  #paused(): void {
    if (this.#typedAt === undefined) this.#finish();
    else this.#links().keep(this.#settled);
  }

  #finish(): void {
    window.clearTimeout(this.#timer);
    this.#typedAt = undefined;
    if (!this.#isStale) return;
    this.#isStale = false;
    // The editor allows no edit during its update.
    queueMicrotask(() => {
      const page = this.#session.pageOf(this.#documentId);
      const before = this.#isEditedHere ? this.#settled : [];
      if (this.#isEditedHere) this.#links().keep(before);
      const links = this.#links();
      this.#settled = links.all();
      this.#isEditedHere = false;
      // If every device that sees a rewording rewrote the labels, each would insert the new title.
      const own = new Set(this.#ownEdits.splice(0).flatMap(anchor => page.positionOf(anchor)?.from ?? []));
      const reworded = before.map(({ anchor, title }) => ({ title, now: links.at(anchor) }));
      const [session, documentId] = [this.#session, this.#documentId];
      for (const { title, now } of reworded) {
        if (now === undefined || now.title === title || ![...own].some(at => now.from <= at && at <= now.to))
          continue;
        const isTarget = (part: string): boolean =>
          part !== '' && headingOf(session, documentId, part)?.slug === now.slug;
        relabel(session, { documentId, isTarget, before: title, after: now.title });
      }
    });
  }
}

export const rewording = (session: LinkSession, documentId: DocumentId): Extension =>
  ViewPlugin.define(() => new Rewording(session, documentId));
