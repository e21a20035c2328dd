/**
 * Builds the view, the copy of a document that is published for guests, from the guest link's entry and the
 * document. Only what is named here and in poll.ts and sheet.ts is published (GUEST1).
 */
import { fromHex, toHex } from '../../base/bytes.ts';
import type { Decisions } from '../../services/bookings/booking-sheet.ts';
import type { Document } from '../../crdt/document/document.ts';
import type { Curves } from '../../sync/access/curves.ts';
import { cleanTitle } from '../../base/values.ts';
import { isAnswerableKind } from '../../base/document-kinds.ts';
import { assertNever } from '../../base/assert.ts';
import type { Directory } from '../../workspace/model/people.ts';
import { derive, subjectOf, type LinkKeys } from '../../services/guest-links/keys.ts';
import { guestLimits } from '../../services/guest-links/limits.ts';
import {
  fits,
  membersReceiptKey,
  receiptKeyOf,
  type Content,
  type PageNode,
  type Receipt,
  type View,
} from '../../services/guest-links/view.ts';
import { withoutInvitations } from './invitations.ts';
import { entryOf, type GuestLink } from '../../services/guest-links/links.ts';
import { showPoll } from './poll.ts';
import { hasRoom, readGuests, type Guest } from '../../services/guest-links/records.ts';
import { showSheet } from './sheet.ts';

export interface Shown {
  readonly content: Content;
  /** Members' undecided requests. */
  readonly members?: Receipt;
  readonly receiptOf: (guest: Guest, title: string) => Omit<Receipt, 'revision'>;
}
/** Why a document cannot be shown to guests. */
export type Unfit = 'too-large' | 'tally' | 'kind';

/** A page as it was when a member chose to publish it. Pinned: stored by field name. */
export interface PageCopy {
  readonly title: string;
  readonly nodes: readonly PageNode[];
  readonly atMs: number;
  /** A hash of its text, to tell whether it has changed since. */
  readonly hash: string;
}

export function pageCopyOf(catalogue: Document, id: string): PageCopy | undefined {
  try {
    return (JSON.parse(entryOf(catalogue, id).get('page') as string) as PageCopy | null) ?? undefined;
  } catch {
    return undefined;
  }
}

export const linkKeysOf = (id: string, secret: Uint8Array): LinkKeys => ({
  secret: derive('link', secret),
  publisher: fromHex(id),
});
export const inboxSecretOf = (secret: Uint8Array): Uint8Array => derive('inbox', secret);

export interface ViewSource {
  readonly link: GuestLink;
  readonly secret: Uint8Array;
  readonly catalogue: Document;
  readonly document: Document;
  readonly page: PageCopy | undefined;
  readonly directory: Directory;
  readonly decisions: Decisions;
  readonly curves: Curves;
  /** What guests see now. */
  readonly published: View | undefined;
  readonly read: View['read'];
  readonly bells: readonly string[];
  readonly nowMs: number;
}

/** The ways to show it, the most complete first. */
function show(
  { link, catalogue, document, page, directory, decisions, published, nowMs }: ViewSource,
  guests: readonly Guest[],
): Iterable<Shown> | Unfit {
  const kind = catalogue.map('documents').map(link.documentId).get('kind');
  if (isAnswerableKind(kind))
    switch (kind) {
      case 'poll':
        return showPoll(document, link, guests, directory, published);
      case 'bookings':
        return showSheet(document, link, guests, directory, decisions, nowMs);
      default:
        return assertNever(kind);
    }
  if (page === undefined) return 'kind';
  if (JSON.stringify(page).length > guestLimits.pageLength) return 'too-large';
  return [{ content: { kind: 'page', nodes: page.nodes, atMs: page.atMs }, receiptOf: () => ({}) }];
}

/** The view of an unfit document says only that it is paused (GUEST13). */
export function viewOf(source: ViewSource): { readonly view: View; readonly unfit?: Unfit } {
  const { link, secret, catalogue, document, page, curves, read, bells, nowMs } = source;
  const title = cleanTitle(page?.title ?? catalogue.map('documents').map(link.documentId).get('title'));
  const paused: View = {
    sequence: nowMs,
    atMs: nowMs,
    subject: subjectOf(link.documentId),
    inboxKey: toHex(curves.encryptionKeyOf(inboxSecretOf(secret))),
    title: withoutInvitations(title),
    invitation: link.invitation && withoutInvitations(link.invitation),
    language: link.language,
    showsNames: link.showsNames,
    isFull: !hasRoom(document),
    content: { kind: 'paused' },
    receipts: {},
    read,
  };
  // By id, since the order of arrival would tell whose each is.
  const guests = readGuests(document).sort((a, b) => (a.id < b.id ? -1 : 1));
  const ways = show(source, guests);
  if (typeof ways === 'string') return { view: paused, unfit: ways };
  for (const shown of ways) {
    const receipts = guests.map((guest): [string, Receipt] => [
      receiptKeyOf(guest.id),
      {
        revision: guest.revision,
        ...(guest.isRemoved ? { isRemoved: true } : shown.receiptOf(guest, title)),
      },
    ]);
    if (shown.members) receipts.push([membersReceiptKey, shown.members]);
    const view = {
      ...paused,
      ...withoutInvitations({ content: shown.content, receipts: Object.fromEntries(receipts) }),
      ...(shown.content.kind === 'sheet' && bells.length > 0 && { bells }),
    };
    if (fits(view)) return { view };
  }
  return { view: paused, unfit: 'too-large' };
}
