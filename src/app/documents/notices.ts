/** Renders a stored notice in the page's language, by its code. */
import { withLocalDates } from '../../ui/wall-dates.ts';
import type { ReviewEntry } from '../../workspace/model/review.ts';
import { recordedTitle } from './dates/local-dates.ts';
import { strings } from './notice-strings.ts';
import { ruleStrings } from './poll/rule-strings.ts';

const actions = ['renamed', 'changed', 'moved', 'deleted', 'restored'] as const;
const rules = ['several', 'single', 'tally', 'votes'] as const;

/** A notice without a code, or with one of a later version, is shown as its English sentence. */
export function shownNotice({ text, code = [] }: Pick<ReviewEntry, 'text' | 'code'>): string {
  const [kind, detail = '', from = '', to = ''] = code;
  if (kind === 'displaced') return strings.displaced(detail);
  const rule = rules.find(one => kind === 'rule' && one === detail);
  if (rule !== undefined) return `${strings.rules[rule]} ${ruleStrings[rule].effect}`;
  const action = actions.find(one => one === kind);
  if (action !== undefined)
    return strings[action](detail === 'booked', recordedTitle(from), recordedTitle(to));
  return withLocalDates(text);
}
