/** Notices are stored as English sentences, which older versions show. This recognises them, to translate them. */
import type { RuleChange } from '../../workspace/model/poll.ts';
import { ruleNotices } from './poll/rule-notices.ts';
import { ruleWords } from './poll/rule-words.ts';
import type { notices } from '../../workspace/model/agreed.ts';
import { words } from './notice-words.ts';
import { recordedTitle } from './dates/local-dates.ts';

const aboutItem =
  /^(renamed|changed|moved|deleted|restored) “(.*?)”, which you (booked|voted for)\.(?: It is now “(.*)”\.(?: Please answer again\.)?)?$/;

/** Written by merge/write-repair.ts. */
const aboutText = /^wrote “(.*)” while someone else changed that place too\.$/s;

const titleOf = (stored = ''): string => recordedTitle(stored === 'Untitled' ? '' : stored);

/** A notice of an unknown form is returned as it is. */
export function shownNotice(stored: string): string {
  const rule = (Object.keys(ruleNotices) as RuleChange[]).find(change => ruleNotices[change] === stored);
  if (rule !== undefined) return `${words.rules[rule]} ${ruleWords[rule].effect}`;
  const [, text] = aboutText.exec(stored) ?? [];
  if (text !== undefined) return words.displaced(text);
  const [, action, from, verb, to] = aboutItem.exec(stored) ?? [];
  return action === undefined
    ? stored
    : words[action as keyof typeof notices](verb === 'booked', titleOf(from), titleOf(to));
}
