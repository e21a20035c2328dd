/**
 * The **view**: everything that a guest link shows (GUEST1), and its encrypted form (GUEST3). Members publish
 * it on the server. Guests send their answers to an **inbox** there, and find the outcome in a later view, as
 * a **receipt**.
 */
import { deflateSync, inflateSync } from 'fflate';
import { concatBytes, utf8 } from '../../base/bytes.ts';
import { mailboxAccessBytesMax } from '../../base/limits.ts';
import type { Part } from '../mailbox/messages.ts';
import type { TimeSpan } from '../../base/time-span.ts';
import type { GuestRequest } from './answer.ts';
import { derive, encrypt, signatureBytes, decrypt, type LinkKeys, type Tools } from './keys.ts';

/** A page or a member that meets a higher one says that it must be updated. Earlier ones only lack optional fields. */
const viewVersion = 2;

export interface Item {
  readonly id: string;
  /** Without its time. */
  readonly label: string;
  readonly when?: TimeSpan;
}

export interface Slot extends Item {
  readonly places: number;
  readonly free: number;
  /** Only if places are numbered. */
  readonly takenSeats?: readonly number[];
  readonly names: readonly string[];
  /** Shared replies (GUEST20). With `names` there is one for each name, which may be empty. */
  readonly replies?: readonly string[] | undefined;
  /** How many are on its waiting list. */
  readonly waiting?: number | undefined;
  /**
   * It is outside the window of offered slots, and listed only because a guest has asked for it (GUEST22).
   */
  readonly isOutside?: true | undefined;
}

/** What a view leaves out for lack of room (GUEST13). */
export interface Reach {
  /** How many choices or coming slots. */
  readonly more: number;
  /** When the last offered slot starts, if later ones follow as time passes. */
  readonly untilMs?: number | undefined;
}

/**
 * `refused`: by a rule of the sheet, or a limit on all guests (GUEST6). `cancelled`: by a member. `conflict`: two Raft
 * leaders, before and after a takeover, have given its place to two people.
 */
export type RequestState = 'received' | 'confirmed' | 'taken' | 'refused' | 'cancelled' | 'conflict';

export interface ReceivedRequest extends GuestRequest {
  readonly state: RequestState;
  /** Why it is `refused`, if by the limit per person, or since its seat no longer exists. */
  readonly reason?: 'limit' | 'places' | undefined;
  /** While it is `received`: how many undecided requests before it may get its place (GUEST18). */
  readonly ahead?: number | undefined;
  /** While it is on the waiting list, from 1. Its state is then `received` (GUEST23). */
  readonly position?: number | undefined;
  /** The id of its slot now, if that is another. */
  readonly shownAs?: string;
  /** The title that its guest saw, if the slot was changed or deleted since. */
  readonly was?: string | undefined;
}

/** A stored answer without its name, from which a guest can continue on any device. */
export interface Receipt {
  readonly revision: number;
  readonly isRemoved?: true;
  /** A letter for each item: a `GuestReply`, or `-`. Absent if the link shows only totals (GUEST1). */
  readonly replies?: string;
  readonly requests?: readonly ReceivedRequest[];
  /**
   * The choices of a poll that were renamed since this answer or, without `item`, deleted. One with `nodes`
   * concerns only a guest who has replied to one of those.
   */
  readonly changes?:
    | readonly { readonly was: string; readonly item?: string; readonly nodes?: readonly string[] }[]
    | undefined;
  /** The document's title at the time, if it was another. */
  readonly titleWas?: string | undefined;
}

export interface PollContent {
  readonly kind: 'poll';
  readonly description: string;
  readonly choice: 'one' | 'several' | 'dates';
  readonly isClosed: boolean;
  /** Why a closed poll has no chosen item. `counting`: its last answers are not in yet (GUEST6). */
  readonly undecided?: 'counting' | 'tie' | undefined;
  readonly items: readonly (Item & {
    readonly yes: number;
    readonly maybe: number;
    readonly isChosen?: true;
    /** The ids of equal dates that this item stands for. Only where receipts have no `replies`. */
    readonly duplicates?: readonly string[];
  })[];
  /** How many people have answered. Versions up to 1.3 did not say. */
  readonly answered?: number | undefined;
  readonly people: readonly (readonly [name: string, replies: string])[];
  /** The link shows names, but they do not fit. */
  readonly lacksNames?: true | undefined;
  readonly reach?: Reach | undefined;
}

export interface SheetContent {
  readonly kind: 'sheet';
  readonly description?: string | undefined;
  /** Asked with each booking. */
  readonly question?: string | undefined;
  /** Which replies answer `question`: see `answers` in base/sheet-reply.ts. */
  readonly sameTags?: readonly string[] | undefined;
  /** Guests see the replies, and must be told so before they answer (GUEST20). */
  readonly sharesReplies?: true | undefined;
  /** Replies are shared, but they do not fit. */
  readonly lacksReplies?: true | undefined;
  /** No new requests (BOOK6). */
  readonly isClosed?: true | undefined;
  /** Bookings per guest. */
  readonly limit: number;
  readonly items: readonly Slot[];
  /** The link shows names, but they do not fit. */
  readonly lacksNames?: true | undefined;
  readonly reach?: Reach | undefined;
  /** The limit on all guests' requests that is reached. No new one is accepted. */
  readonly exhausted?: 'requests' | 'requestsOpen' | undefined;
}

/** Text, or an element. `detail`: the address of a link, the first number of a list, a class of technical.css, a code block's language, or MathML's attributes as a query string. */
export type PageNode = string | readonly [tag: string, children: readonly PageNode[], detail?: string];

export type Content =
  | PollContent
  | SheetContent
  | { readonly kind: 'page'; readonly nodes: readonly PageNode[]; readonly atMs: number }
  | { readonly kind: 'paused' };

/** What the link's maker has chosen to say about who invites (GUEST24). */
export interface Invitation {
  readonly line: string;
  /** The maker's name, if the line has it. */
  readonly name?: string | undefined;
}

/** Pinned: stored by field name. */
export interface View {
  /** Above that of the view before. It starts at the time, so it also grows if the host loses that view. */
  readonly sequence: number;
  /** By the publisher's clock. */
  readonly atMs: number;
  /** The same for all links to one document, so that a guest keeps their key. */
  readonly subject: string;
  /** X25519, in hex. */
  readonly inboxKey: string;
  readonly title: string;
  readonly invitation?: Invitation | undefined;
  /** The language of the link's maker. A page starts in it if the browser asks for none of ours. */
  readonly language?: string | undefined;
  readonly showsNames: boolean;
  /** No further guest is accepted. */
  readonly isFull: boolean;
  readonly content: Content;
  /** By `receiptKeyOf`. */
  readonly receipts: Readonly<Record<string, Receipt>>;
  /** `marksOf` the inbox, as far as the publisher had read it. */
  readonly read: readonly string[];
  /** Prepared push notifications for the devices that decide a sheet's requests (src/services/push). */
  readonly bells?: readonly string[];
}

/** No answer can change. A closed sheet still accepts cancellations. */
export const isClosed = ({ content }: View): boolean => content.kind === 'poll' && content.isClosed;

export const labelIn = (view: View | undefined, slot: string): string | undefined =>
  view?.content.kind === 'sheet' ? view.content.items.find(({ id }) => id === slot)?.label : undefined;

/** The receipt that lists members' undecided requests. */
export const membersReceiptKey = 'members';
export const receiptKeyOf = (guestId: string): string => guestId.slice(-14);
/** Enough of the latest parts' ids to count the answers that wait. */
export const marksOf = (parts: readonly Part[]): string[] =>
  parts.slice(-300).map(({ id }) => id.slice(0, 5));

/** The rest of a part is for the signature and the encryption's overhead. */
const packedBytesMax = mailboxAccessBytesMax - 256;
const pack = (view: View): Uint8Array => deflateSync(utf8(JSON.stringify(view)));
export const fits = (view: View): boolean => pack(view).length <= packedBytesMax;

const signed = ({ curves }: Tools, publishingKey: Uint8Array, body: Uint8Array): Uint8Array =>
  concatBytes(curves.sign(publishingKey, derive('view', body)), body);

export const encryptView = async (
  tools: Tools,
  { secret }: LinkKeys,
  publishingKey: Uint8Array,
  view: View,
): Promise<Uint8Array> => signed(tools, publishingKey, await encrypt(tools, secret, pack(view), viewVersion));

/** An ending is a view without a body. */
export const endingOf = (tools: Tools, publishingKey: Uint8Array): Uint8Array =>
  signed(tools, publishingKey, new Uint8Array());

export async function openView(
  tools: Tools,
  { secret, publisher }: LinkKeys,
  bytes: Uint8Array,
): Promise<View | 'ended' | 'newer' | 'damaged'> {
  try {
    const body = bytes.subarray(signatureBytes);
    if (!tools.curves.verify(publisher, derive('view', body), bytes.subarray(0, signatureBytes)))
      return 'damaged';
    if (body.length === 0) return 'ended';
    if ((body[0] ?? 0) > viewVersion) return 'newer';
    return JSON.parse(new TextDecoder().decode(inflateSync(await decrypt(tools, secret, body)))) as View;
  } catch {
    return 'damaged';
  }
}
