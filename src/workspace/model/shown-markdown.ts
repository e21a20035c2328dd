/** A page as people see it, for reading and exports: tables in their drawn order, and every competing version. */
import type { DocumentId } from '../../base/ids.ts';
import type { Text } from '../../crdt/text/text.ts';
import { ordered, tableOrders } from '../../space/tables/order.ts';
import { isDrawable, openConflicts, versionTexts, type Conflict, type ConflictSession } from './conflicts.ts';

export const deletedVersion = '(deleted)';

export interface ShownMarkdown {
  readonly text: string;
  /** Maps an offset in `text` to the page's own text. Within a table it is approximate. */
  readonly toStored: (at: number) => number;
}

export function shownMarkdown(
  page: Text,
  conflicts: readonly Conflict[],
  decorate = (version: string): string => version,
): ShownMarkdown {
  const stored = page.toString();
  let text = '';
  let end = 0;
  /** Where the two texts are the same again. */
  const joints = [{ shown: 0, stored: 0 }];
  for (const conflict of conflicts.filter(one => isDrawable(page, one))) {
    const [, before = '', held = '', after = ''] =
      /^(\s*)([^]*?)(\s*)$/.exec(stored.slice(conflict.from, conflict.to)) ?? [];
    const versions = versionTexts(conflict).map(version => decorate(version || deletedVersion));
    // Competing addresses of a link have to be visible.
    text += stored.slice(end, conflict.from).replace(/\]\((?=[^)\n]*$)/, '] (');
    text += before + versions.join(held.includes('\n') ? ' /\n' : ' / ') + after;
    end = conflict.to;
    // A delimiter between punctuation and a letter closes nothing, so a word joiner goes before it.
    if (/[\p{P}\p{S}]$/u.test(text.slice(-2)) && /^[*~]+[\p{L}\p{N}]/u.test(stored.slice(end, end + 8)))
      text += '\u2060';
    joints.push({ shown: text.length, stored: end });
  }
  const mapped = (at: number, from: 'shown' | 'stored', to: 'shown' | 'stored'): number => {
    const joint = joints.findLast(one => one[from] <= at);
    return joint ? joint[to] + at - joint[from] : at;
  };
  const orders = tableOrders(page).map(order => ({ ...order, from: mapped(order.from, 'stored', 'shown') }));
  return { text: ordered(text + stored.slice(end), orders), toStored: at => mapped(at, 'shown', 'stored') };
}

export const exportedMarkdown = (session: ConflictSession, documentId: DocumentId): string =>
  shownMarkdown(session.pageOf(documentId).crdt(), openConflicts(session, documentId)).text;
