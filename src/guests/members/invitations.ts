/** Keeps whatever opens a space out of what guests see (GUEST1). People paste invitations into welcome pages. */
import { decodeLinkFragment } from '../../base/space-keys.ts';

const mark = '[invitation left out]';

/** By its first bytes, since a title may have cut off so little of it that the rest can be guessed. */
const beginsInvitation = (fragment: string): boolean =>
  // A vault's keep link.
  /^Ag[M-P]/.test(fragment) ||
  Array.from({ length: 100 }).some(
    (_, length) => decodeLinkFragment(fragment.slice(0, 4).padEnd(length, 'A')).ok,
  );

function opensSpace(word: string): boolean {
  // A mail program's redirect escapes the address, perhaps twice.
  const plain = word
    .replace(/%(?:25)*([0-7][\da-f])/gi, (_, hex: string) => String.fromCharCode(parseInt(hex, 16)))
    .replace(/guest\.html#[\w-]+/g, '');
  const addsDeviceOrRecovers = /#\/settings\/add\/\w{16}|(?:[\da-f]{4}-){8}[\da-f]{4}/i.test(plain);
  return addsDeviceOrRecovers || (plain.match(/\bA[\w-]{15,}/g) ?? []).some(beginsInvitation);
}

/** In every string of `value`, which is JSON. */
export const withoutInvitations = <Value>(value: Value): Value =>
  JSON.parse(JSON.stringify(value), (_, part: unknown) =>
    typeof part === 'string' ? part.replace(/[!-~]{17,}/g, word => (opensSpace(word) ? mark : word)) : part,
  ) as Value;
