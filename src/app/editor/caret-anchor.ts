/**
 * Ties the caret to the character that its owner typed or selected last. A position is not enough: when an
 * automatic repair after a merge, or another person, deletes that character, the position lies at the end of
 * someone else's word, and the next keystroke would go into that person's sentence.
 */
import { Transaction } from '@codemirror/state';
import type { EditorView } from '@codemirror/view';
import type { OpId } from '../../crdt/context.ts';
import type { TextChange } from '../../crdt/text/messages.ts';
import { pointBefore, positionOf, previousPoint } from '../../crdt/text/points.ts';
import { ROOT } from '../../crdt/text/runs.ts';
import type { Text } from '../../crdt/text/text.ts';
import { changesForPage, heldOf } from '../../space/codemirror/held-changes.ts';
import { positionOfCharacter } from '../../space/tables/labels.ts';
import type { PageSession } from '../session/document-session.ts';
import { rejoinLineEnd } from '../../workspace/merge/markup/line-ends.ts';
import { keepTyping } from './markup/typing-state.ts';
import { drawnVersions } from './shown.ts';
import { moveTarget } from './transfer/record-moves.ts';
import { marksOf } from '../../workspace/text/line-marks.ts';

/**
 * For Enter at the end of a line: the line's last character, deleted ones included. Whatever others write among its
 * tombstones meanwhile, such as over the same placeholder, then stays on that line.
 */
function lineEndBefore(text: Text, { from, insert }: TextChange): OpId | undefined {
  const isEnter = insert.startsWith('\n') && marksOf(insert.trimStart()).content === '';
  if (!isEnter || from === 0 || !/^[^\n|]\n?$/.test(text.slice(from - 1, from + 1))) return undefined;
  const { tree } = text;
  const next = pointBefore(tree, from);
  if (next) return positionOf(previousPoint(tree, next)).id ?? undefined;
  const last = tree.lastOf(ROOT);
  return tree.idAt(last, (tree.runs.length[last] ?? 1) - 1);
}

export class CaretAnchor {
  readonly #page: PageSession;
  #anchor: OpId | undefined;
  /** The positions of others' line breaks that have arrived since the last `follow`. */
  #lineBreaks: number[] = [];

  constructor(page: PageSession) {
    this.#page = page;
  }

  /**
   * Writes an insertion after the tombstone that it continues, such as that of one's own word which lost to a
   * concurrent replacement (a competing version). False if there is no such tombstone.
   */
  write(transaction: Transaction): boolean {
    if (!transaction.isUserEvent('input') || transaction.isUserEvent('input.table')) return false;
    if (transaction.annotation(moveTarget)) return false;
    const page = this.#page;
    const [change, ...more] = changesForPage(transaction);
    if (change === undefined || more.length > 0 || change.from < change.to || change.insert.includes('|'))
      return false;
    // A word that was begun after a competing version must not jump after that version.
    const anchor = this.#anchor;
    const lastTyped = anchor !== undefined && anchor.replicaId === page.replicaId ? anchor.counter : 0;
    const ownVersions = transaction.startState
      .facet(drawnVersions)
      .flatMap(({ typed }) => typed.flatMap(version => version.at(-1)?.id ?? []))
      .filter(({ replicaId, counter }) => replicaId === page.replicaId && counter >= lastTyped);
    const candidates = [lineEndBefore(page.crdt(), change) ?? [], ownVersions, anchor ?? []].flat();
    const tombstone = candidates.find(id => {
      const position = positionOfCharacter(page.crdt(), id);
      return position?.isShown === false && position.at === change.from;
    });
    if (tombstone === undefined) return false;
    const isApart = transaction.isUserEvent('input.paste');
    page.transact(edit => {
      if (isApart) edit.closeGroup();
      edit.insertBehind(change.from, change.insert, tombstone);
      if (isApart) edit.closeGroup();
    }, true);
    return true;
  }

  /** Call it once the page and the view have the transaction. */
  note(transaction: Transaction): void {
    const { changes, docChanged, startState, state } = transaction;
    const { main } = state.selection;
    this.#lineBreaks = this.#lineBreaks.map(at => changes.mapPos(at, 1));
    if (transaction.annotation(Transaction.remote) === true)
      changes.iterChanges((_fromA, _toA, from, _to, inserted) => {
        if (inserted.lines > 1) this.#lineBreaks.push(from + inserted.line(1).length);
      });
    else if (docChanged || !main.eq(startState.selection.main)) {
      const text = this.#page.crdt();
      const isTyping = ['input.type', 'input.complete', 'delete.backward'].some(event =>
        transaction.isUserEvent(event),
      );
      const isTied = (isTyping || !main.empty) && text.length === state.doc.length;
      this.#anchor = (isTied ? text.relativePosition(main.to, -1).id : undefined) ?? undefined;
    }
  }

  /**
   * Call it after others' edits, outside an update. A word that an input method is composing must not move,
   * so those edits are held back meanwhile.
   */
  follow(view: EditorView): void {
    const page = this.#page;
    const text = page.crdt();
    if (heldOf(view.state) !== undefined || text.length !== view.state.doc.length) return;
    for (const id of this.#lineBreaks.splice(0).flatMap(at => text.relativePosition(at, 1).id ?? []))
      rejoinLineEnd(page, page, id);
    const id = this.#anchor;
    if (id === undefined || positionOfCharacter(text, id)?.isShown !== false) return;
    const { state } = view;
    const anchor = text.indexOf({ id, assoc: -1 });
    if (
      anchor === undefined ||
      heldOf(state) ||
      !state.selection.main.empty ||
      anchor === state.selection.main.head
    )
      return;
    view.dispatch({
      selection: { anchor },
      effects: keepTyping(state, anchor),
      annotations: Transaction.remote.of(true),
    });
  }
}
