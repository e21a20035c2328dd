/** Keeps the links to a page right while this person rewords its title or a heading. */
import { Transaction, type Extension } from '@codemirror/state';
import { ViewPlugin, type ViewUpdate } from '@codemirror/view';
import type { DocumentId } from '../../base/ids.ts';
import { pagePosition } from '../../space/codemirror/held-changes.ts';
import { titleOf, titleUnits } from '../../workspace/model/titles.ts';
import { headingsOf } from '../../workspace/text/headings.ts';
import { extentOf, nodeAround } from './markup/complete-edit.ts';
import { relabel } from '../../workspace/editing/relabel.ts';
import { titleChanged } from '../links/relabel.ts';
import { entriesOf, headingOf, headingsIn, recordSlug, type LinkSession } from '../links/targets.ts';

/** A heading that is being edited. */
interface Reworded {
  /** Where it begins. */
  at: number;
  /** Its title and slug before the first keystroke. Absent if it is only being written. */
  readonly former?: { readonly title: string; readonly slug: string };
}

class Rewording {
  readonly #session: LinkSession;
  readonly #documentId: DocumentId;
  #open: Reworded | undefined;
  #pagePosition = 0;

  constructor(session: LinkSession, documentId: DocumentId) {
    this.#session = session;
    this.#documentId = documentId;
  }

  update({ transactions, state, focusChanged }: ViewUpdate): void {
    for (const transaction of transactions) {
      if (!transaction.docChanged) continue;
      if (transaction.annotation(Transaction.remote) !== true) this.#edited(transaction);
      if (this.#open) this.#open.at = transaction.changes.mapPos(this.#open.at, -1);
    }
    const open = this.#open;
    if (open === undefined) return;
    const line = state.doc.lineAt(open.at);
    this.#pagePosition = pagePosition(state, line.to);
    const { head } = state.selection.main;
    if (head < line.from || head > line.to || focusChanged) this.#finish();
  }
  destroy(): void {
    this.#finish();
  }

  #edited({ changes, startState, newDoc }: Transaction): void {
    const { from, to } = extentOf(changes);
    if (from < titleUnits) {
      const [before = '', after = ''] = [startState.doc, newDoc].map(doc => titleOf(doc.iterLines()));
      const documentId = this.#documentId;
      const isNamedByLine = () =>
        entriesOf(this.#session).some(one => one.documentId === documentId && !one.title);
      if (before !== after && isNamedByLine()) titleChanged(this.#session, { documentId }, before, after);
    }
    const line = startState.doc.lineAt(from);
    // Lines are deleted or moved, and the heading that stands here next is another one.
    if (to > line.to) {
      this.#open = undefined;
      return;
    }
    if (this.#open && startState.doc.lineAt(this.#open.at).from === line.from) return;
    this.#finish();
    const isHeading = nodeAround(startState, line.to, /Heading/) !== undefined;
    const former = isHeading
      ? headingsOf(startState.sliceDoc(0, Math.min(startState.doc.length, line.to + 200))).find(
          one => line.from <= one.from && one.from <= line.to,
        )
      : undefined;
    this.#open = { at: line.from, ...(former && { former }) };
  }

  #finish(): void {
    const former = this.#open?.former;
    const at = this.#pagePosition;
    this.#open = undefined;
    if (former === undefined) return;
    const session = this.#session;
    const documentId = this.#documentId;
    // The editor allows no edit during its update.
    queueMicrotask(() => {
      const headings = headingsIn(session, documentId);
      const now = headings.find(({ from, to }) => from <= at && at <= to + 1);
      if (now === undefined || now.title === former.title) return;
      if (now.slug !== former.slug) recordSlug(session, documentId, former.slug, now.from);
      const isTarget = (part: string): boolean =>
        part !== '' && headingOf(session, documentId, part)?.slug === now.slug;
      relabel(session, { documentId, isTarget, before: former.title, after: now.title });
    });
  }
}

export const rewording = (session: LinkSession, documentId: DocumentId): Extension =>
  ViewPlugin.define(() => new Rewording(session, documentId));
