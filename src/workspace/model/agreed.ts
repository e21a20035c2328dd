/**
 * The title that something had when a person booked it or voted for it. A rename is visible as a
 * difference from the present title, even if the person who renamed it had not yet seen the
 * booking, or used an older version.
 */
import { isGuestId, type DeviceId } from '../../base/ids.ts';
import type { OpId } from '../../crdt/context.ts';
import type { Document } from '../../crdt/document/document.ts';
import { cleanTitle, keyOf } from '../../base/values.ts';
import { encodePerson, type Directory, type PersonRef } from './people.ts';
import { addToReview, targetKey, type Target } from './review.ts';

/** One booking or one vote. */
export interface Party {
  /** Unique among those of one node: the name of a wish, or the device of a ballot. */
  readonly id: string;
  readonly deviceId: DeviceId;
  readonly name: string;
}

/** Without a node: the title of the document. */
export const subjectOf = (node: OpId | undefined): string => (node === undefined ? 'title' : keyOf(node));

/** Records the title that a party sees as they book or vote. */
export function recordAgreed(
  document: Document,
  node: OpId | undefined,
  partyId: string,
  title: string,
): void {
  const titles = document.map('agreed').map(subjectOf(node));
  if (titles.get(partyId) !== title) titles.set(partyId, title);
}

/** The title that a party saw, if that is recorded and is not `title`. */
export function formerTitle(
  document: Document,
  node: OpId | undefined,
  partyId: string,
  title?: string,
): string | undefined {
  const agreed = cleanTitle(document.map('agreed').map(subjectOf(node)).get(partyId));
  return agreed === '' || agreed === title ? undefined : agreed;
}

interface Rename {
  readonly node: OpId | undefined;
  readonly from: string;
  readonly to: string;
  readonly by: PersonRef;
}

export function recordRename(
  document: Document,
  { node, from, to, by }: Rename,
  parties: readonly Party[],
  directory: Directory,
): void {
  const titles = document.map('agreed').map(subjectOf(node));
  for (const { id, deviceId } of parties)
    if (directory.isSame(deviceId, by.deviceId)) recordAgreed(document, node, id, to);
    // Older versions record no title.
    else if (cleanTitle(titles.get(id)) === '') recordAgreed(document, node, id, from);
  document.map('renamed').set(subjectOf(node), [to, encodePerson(by)]);
}

export const quoted = (title: string): string => `“${title || 'Untitled'}”`;
const agreedTo = (verb = ''): string => `, which you ${verb}.`;

/** The texts of notices. They are stored, and shown after the name of their author. */
export const notices = {
  renamed: (from: string, to: string, verb?: string): string =>
    `renamed ${quoted(from)}${agreedTo(verb)} It is now ${quoted(to)}.`,
  changed: (from: string, to: string, verb?: string): string =>
    `changed ${quoted(from)}${agreedTo(verb)} It is now ${quoted(to)}.`,
  moved: (from: string, to: string, verb?: string): string =>
    `moved ${quoted(from)}${agreedTo(verb)} It is now ${quoted(to)}. Please answer again.`,
  deleted: (title: string, verb?: string): string => `deleted ${quoted(title)}${agreedTo(verb)}`,
  restored: (title: string, verb?: string): string => `restored ${quoted(title)}${agreedTo(verb)}`,
};

/** Leaves a notice in Review for each of the parties' devices. Guests see the change on their own page. */
export function notifyParties(
  catalogue: Document,
  parties: readonly Party[],
  notice: { readonly target: Target; readonly author: DeviceId; readonly text: string },
): void {
  for (const to of new Set(parties.map(({ deviceId }) => deviceId).filter(id => !isGuestId(id))))
    addToReview(catalogue, { ...notice, key: `${targetKey(notice.target)} ${to}`, type: 'notice', to });
}
