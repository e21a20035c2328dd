/**
 * A page's Markdown as people see it, for reading and exports. It differs from the stored Markdown in two
 * ways. Tables have their moved rows and columns in the displayed order. And where people replaced a word
 * concurrently, all competing versions are there, not only the stored one.
 */
import type { DocumentId } from '../../base/ids.ts';
import type { Text } from '../../crdt/text/text.ts';
import { ordered, tableOrders } from '../tables/order.ts';
import { diffText } from '../text-diff.ts';
import {
  isDrawable,
  openConflicts,
  versionTexts,
  deletedVersion,
  type Conflict,
  type ConflictSession,
} from './conflicts.ts';

export interface ShownMarkdown {
  readonly text: string;
  /** Maps an offset in `text` to the page's own text. Within a table it is approximate. */
  readonly toStored: (at: number) => number;
  /**
   * Each word with competing versions, in the order of `text`: where it begins there, what stands there, and
   * what is stored.
   */
  readonly values: () => { readonly from: number; readonly shown: string; readonly stored: string }[];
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
  const values: ReturnType<ShownMarkdown['values']> = [];
  for (const conflict of conflicts.filter(one => isDrawable(page, one))) {
    const [, before = '', held = '', after = ''] =
      /^(\s*)([^]*?)(\s*)$/.exec(stored.slice(conflict.from, conflict.to)) ?? [];
    const versions = versionTexts(conflict).map(version => decorate(version || deletedVersion));
    // Competing addresses of a link have to be visible.
    const address = /\]\([^)\n]*$/.exec(stored.slice(end, conflict.from))?.[0] ?? '';
    const start = conflict.from - address.length;
    text += stored.slice(end, start);
    const from = text.length;
    text += address.replace('](', '] (');
    text += before + versions.join(held.includes('\n') ? ' /\n' : ' / ') + after;
    end = conflict.to;
    // A delimiter between punctuation and a letter closes nothing, so a word joiner goes before it.
    if (/[\p{P}\p{S}]$/u.test(text.slice(-2)) && /^[*~]+[\p{L}\p{N}]/u.test(stored.slice(end, end + 8)))
      text += '\u2060';
    values.push({ from, shown: text.slice(from), stored: stored.slice(start, end) });
    joints.push({ shown: text.length, stored: end });
  }
  const mapped = (at: number, from: 'shown' | 'stored', to: 'shown' | 'stored'): number => {
    const joint = joints.findLast(one => one[from] <= at);
    return joint ? joint[to] + at - joint[from] : at;
  };
  const orders = tableOrders(page).map(order => ({ ...order, from: mapped(order.from, 'stored', 'shown') }));
  text += stored.slice(end);
  // A noncharacter in place of a value's first one shows where the reordering of its table takes it.
  const drawnAt = (at: number): number =>
    ordered(`${text.slice(0, at)}\uffff${text.slice(at + 1)}`, orders).indexOf('\uffff');
  return {
    text: ordered(text, orders),
    toStored: at => mapped(at, 'shown', 'stored'),
    values: () =>
      values.map(value => ({ ...value, from: drawnAt(value.from) })).sort((a, b) => a.from - b.from),
  };
}

export const exportedMarkdown = (session: ConflictSession, documentId: DocumentId): string =>
  shownMarkdown(session.pageOf(documentId).crdt(), openConflicts(session, documentId)).text;

/** `edited` with the stored version in place of each competing value that it has unchanged from an export. */
export function withStoredVersions(page: Text, conflicts: readonly Conflict[], edited: string): string {
  if (conflicts.length === 0) return edited;
  const { text: exported, values } = shownMarkdown(page, conflicts);
  const changes = diffText(exported, edited);
  let text = edited;
  for (const { from, shown, stored } of values().reverse()) {
    let at = from;
    for (const change of changes) if (change.to <= at) at += change.insert.length - (change.to - change.from);

    const next = text.charAt(at + shown.length);
    const goesOn = /[\p{L}\p{N}]/u.test(next) && next !== exported.charAt(from + shown.length);
    if (text.startsWith(shown, at) && !goesOn)
      text = text.slice(0, at) + stored + text.slice(at + shown.length);
  }
  return text;
}
