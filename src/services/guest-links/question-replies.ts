/**
 * A guest's replies to a sheet's question (GUEST20). Writers before 1.3 store only the fields of an answer that they
 * know. So the text travels in the keys of `replies`, which they keep, and use only for polls.
 */
import { fromHex, toHex, utf8 } from '../../base/bytes.ts';
import { plainLine } from '../../base/plain-line.ts';
import { noReply, type SheetReply } from '../../base/sheet-reply.ts';
import type { GuestAnswer } from './answer.ts';
import { guestLimits } from './limits.ts';

/** By the `since` of a request. */
export type QuestionReplies = ReadonlyMap<number, SheetReply>;

const cleanReply = (text: string): string =>
  plainLine(
    text
      .replace(/\s+/g, ' ')
      .slice(0, guestLimits.replyLength)
      .replace(/\p{Cs}/gu, ''),
  );

/**
 * A key is its index in two hex digits, and seven bytes of the lines `SINCE TEXT`, padded with line breaks. A shared
 * reply also has the line `+SINCE`. Version 1.3 skips that line, so whatever it rewrites is private.
 *
 * A reply that names its question has the line `=SINCE TAG` instead, or `*SINCE TAG` if it is shared. Version 1.4 skips
 * both, so it publishes no such reply under another question. That line alone is a reply that was emptied.
 */
export function encodeReplies(replies: QuestionReplies): GuestAnswer['replies'] {
  const lines = [...replies].flatMap(([since, { text, isShared, question }]) => {
    const said = cleanReply(text) === '' ? [] : [`${String(since)} ${cleanReply(text)}`];
    if (question !== undefined) return [...said, `${isShared ? '*' : '='}${String(since)} ${question}`];
    return isShared && said.length > 0 ? [...said, `+${String(since)}`] : said;
  });
  const pieces = toHex(utf8(lines.join('\n'))).match(/.{1,14}/g) ?? [];
  return Object.fromEntries(
    pieces.map((piece, at) => [at.toString(16).padStart(2, '0') + piece.padEnd(14, '0a'), 'n']),
  );
}

/** The replies of an answer that `parseAnswer` has accepted. */
export function decodeReplies({ replies }: Pick<GuestAnswer, 'replies'>): QuestionReplies {
  const pieces = Object.keys(replies)
    .sort()
    .map(key => key.slice(2));
  const body = new TextDecoder().decode(fromHex(pieces.join('')));
  const lines = body.split('\n');
  const replyBySince = new Map<number, SheetReply>(
    [...body.matchAll(/^(\d+) (.*)$/gm)].map(([, since = '', text = '']) => [
      Number(since),
      { text: cleanReply(text), isShared: lines.includes(`+${since}`) },
    ]),
  );
  for (const [, sign, since, question] of body.matchAll(/^([=*])(\d+) (\w{1,7})$/gm)) {
    const { text } = replyBySince.get(Number(since)) ?? noReply;
    replyBySince.set(Number(since), { text, isShared: sign === '*', question });
  }
  return replyBySince;
}

/** The `replies` of an answer with these requests, of which the last may be new. */
export function repliesFor(
  requests: GuestAnswer['requests'],
  earlier: Pick<GuestAnswer, 'replies'>,
  added: QuestionReplies = new Map(),
): GuestAnswer['replies'] {
  const known = new Map([...decodeReplies(earlier), ...added]);
  return encodeReplies(new Map(requests.map(({ since }) => [since, known.get(since) ?? noReply])));
}
