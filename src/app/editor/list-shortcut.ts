/** The space that makes a list of a typed `-` or `1.` is an undo step of its own, which gives the typed text back. */
import type { Transaction } from '@codemirror/state';
import { changesForPage } from '../../space/codemirror/held-changes.ts';
import { marksOf } from '../../workspace/text/line-marks.ts';
import type { PageSession } from '../session/document-session.ts';
import { textStartOf } from './block-marks.ts';

/** Writes the text with a backslash, and deletes that in the next step. False for any other transaction. */
export function writeListShortcut(page: PageSession, transaction: Transaction): boolean {
  if (!transaction.isUserEvent('input.type')) return false;
  const [change, ...more] = changesForPage(transaction);
  if (change?.insert !== ' ' || change.from < change.to || more.length > 0) return false;
  const { head } = transaction.newSelection.main;
  const line = transaction.newDoc.lineAt(head);
  const { sign, gap, content } = marksOf(line.text.slice(0, head - line.from));
  const isNew =
    sign !== '' && gap === ' ' && content === '' && line.text.charAt(head - line.from - 2) === sign.at(-1);
  if (!isNew || textStartOf(transaction.state, line) < head) return false;
  const at = change.from - 1;
  page.transact(edit => {
    edit.replace(change.from, change.to, ' ');
    edit.replace(at, at, '\\');
    edit.closeGroup();
    edit.replace(at, at + 1);
    // The caret goes to the last change of an undo, so the space is written anew too.
    const space = edit.idAt(change.from);
    edit.replace(change.from, change.from + 1);
    edit.insertBehind(change.from, ' ', space);
    edit.closeGroup();
  }, true);
  return true;
}
