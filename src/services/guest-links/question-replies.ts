/** A guest's replies to a sheet's question (GUEST20), which are a field of their answer. */
import { fromHex } from '../../base/bytes.ts';
import { plainLine } from '../../base/plain-line.ts';
import { noReply, type SheetReply } from '../../base/sheet-reply.ts';
import { guestLimits } from './limits.ts';

/** By the `since` of a request. A reply without text is one that was emptied. */
export type QuestionReplies = Readonly<Record<number, SheetReply>>;

interface Request {
  readonly since: number;
}

const cleanReply = (text: string): string =>
  plainLine(
    text
      .replace(/\s+/g, ' ')
      .slice(0, guestLimits.replyLength)
      .replace(/\p{Cs}/gu, ''),
  );

/**
 * The replies to these requests in a stranger's answer, or undefined if it has none. `given` is its field
 * `questionReplies`. Versions 1.3 to 1.5 wrote them into the keys of `pollReplies` instead.
 */
export function readQuestionReplies(
  requests: readonly Request[],
  given: QuestionReplies | undefined,
  pollReplies: Readonly<Record<string, unknown>>,
): QuestionReplies | undefined {
  if (requests.length === 0) return undefined;
  const all = given ?? decodeReplies(Object.keys(pollReplies));
  const replies = requests.flatMap(({ since }): [number, SheetReply][] => {
    const { text, isShared, question }: { text: string; isShared: unknown; question?: unknown } =
      all[since] ?? noReply;
    const reply = { text: cleanReply(text), isShared: isShared === true };
    if (typeof question === 'string' && /^\w{1,7}$/.test(question)) return [[since, { ...reply, question }]];
    return reply.text === '' ? [] : [[since, reply]];
  });
  return replies.length === 0 ? undefined : Object.fromEntries(replies);
}

/** The form is in docs/protocols/guest-links.md. */
function decodeReplies(keys: string[]): QuestionReplies {
  const pieces = keys.sort().map(key => key.slice(2));
  const body = new TextDecoder().decode(fromHex(pieces.join('')));
  const lines = body.split('\n');
  const replies: Record<number, SheetReply> = {};
  for (const [, since = '', text = ''] of body.matchAll(/^(\d+) (.*)$/gm))
    replies[Number(since)] = { text, isShared: lines.includes(`+${since}`) };
  for (const [, sign, since, question] of body.matchAll(/^([=*])(\d+) (\w{1,7})$/gm)) {
    const { text } = replies[Number(since)] ?? noReply;
    replies[Number(since)] = { text, isShared: sign === '*', question };
  }
  return replies;
}
