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
import { addToReview, targetKey, type NoticeCode, type Target } from './review.ts';

/** One booking or one vote. */
export interface Party {
  /** Unique among those of one node: a booking request's id, or the device of a ballot. */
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
const agreedTo = (verb: string): string => `, which you ${verb}.`;

/** What a notice says, after the name of its author. */
export interface Notice {
  /** In English, for versions that do not know the code. */
  readonly text: string;
  readonly code: NoticeCode;
}

const changing =
  (action: string, request = '') =>
  (from: string, to: string, verb = ''): Notice => ({
    text: `${action} ${quoted(from)}${agreedTo(verb)} It is now ${quoted(to)}.${request}`,
    code: [action, verb, from, to],
  });
const concerning =
  (action: string) =>
  (title: string, verb = ''): Notice => ({
    text: `${action} ${quoted(title)}${agreedTo(verb)}`,
    code: [action, verb, title],
  });

export const notices = {
  renamed: changing('renamed'),
  changed: changing('changed'),
  moved: changing('moved', ' Please answer again.'),
  deleted: concerning('deleted'),
  restored: concerning('restored'),
};

/** Leaves a notice in Review for each of the parties' devices. Guests see the change on their own page. */
export function notifyParties(
  catalogue: Document,
  parties: readonly Party[],
  notice: Notice & { readonly target: Target; readonly author: DeviceId },
): void {
  for (const to of new Set(parties.map(({ deviceId }) => deviceId).filter(id => !isGuestId(id))))
    addToReview(catalogue, { ...notice, key: `${targetKey(notice.target)} ${to}`, type: 'notice', to });
}
