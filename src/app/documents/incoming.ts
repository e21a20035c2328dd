/** The types of an import: the documents to be written, and the warnings and refusals to report. */
import type { DocumentId } from '../../base/ids.ts';
import type { SheetReply } from '../../base/sheet-reply.ts';
import type { Dated } from '../../base/time-span.ts';
import type { Cells } from '../../workspace/model/board.ts';
import type { FieldDefinition } from '../../workspace/model/board-fields.ts';
import type { CardValues } from '../../workspace/model/card-values.ts';
import type { ListForm, ListItem } from './list.ts';
import type { ParsedRows } from './table-rows.ts';
import type { GuestReply } from '../../services/guest-links/answer.ts';
import type { SlotValues } from '../../services/bookings/slot-values.ts';

/** A picture in the text, which gets its address once it is stored. */
export interface PictureInText {
  /** Its file's path, or its whole `data:` address. */
  readonly source: string;
  /** Its alt text, in Markdown. */
  readonly label: string;
  /** The fallback text if the picture cannot be read. */
  readonly instead: string;
  /** It is no picture, and is attached as a file. */
  readonly isFile?: true;
}
export type Piece = string | PictureInText;

/** The file's text in one encoding that it may have. */
export interface Reading {
  /** As `TextDecoder` calls it. */
  readonly encoding: string;
  /** Its most telling line, cut to a readable length. */
  readonly sample: string;
}

/** A file that the user picked or dropped, with its folders as far as the browser reports them. */
export interface Brought {
  readonly path: string;
  /** Undefined: the browser could not open it. */
  readonly file: Blob | undefined;
}

export interface IncomingSlot extends SlotValues {
  readonly title: string;
  readonly kind: 'slot' | 'seats' | 'tickets';
  readonly places: number;
  readonly when?: Dated;
  readonly isPooled?: boolean;
  /** Confirmed ones first, then those that were asked for, then the waiting list. */
  readonly requests?: readonly IncomingRequest[];
}

export interface IncomingRequest {
  readonly name: string;
  /** 0: any. */
  readonly place: number | 'waiting-list';
  readonly wallMs?: number | undefined;
  readonly reply: SheetReply;
}

export interface SheetContent {
  readonly kind: 'bookings';
  readonly slots: readonly IncomingSlot[];
  readonly description?: string;
  readonly question?: string;
  readonly sharesReplies?: boolean;
  readonly limit?: number;
  readonly hasOfflineSignUp?: boolean;
  readonly isClosed?: boolean;
}

export interface PollContent {
  readonly kind: 'poll';
  readonly by: 'votes' | 'tally';
  readonly several: boolean;
  readonly description?: string;
  readonly answers: readonly { readonly title: string; readonly count: number; readonly when?: Dated }[];
  /** Their replies are by the index of an answer. */
  readonly voters?: readonly { readonly name: string; readonly replies: ReadonlyMap<number, GuestReply> }[];
  /** `winner`: the index of an answer, or -1. */
  readonly closing?: { readonly winner: number };
  readonly comments?: readonly IncomingComment[];
}

export interface IncomingComment {
  readonly name: string;
  readonly wallMs: number;
  readonly text: string;
}

export interface IncomingThread {
  readonly quote: string;
  /** In the text without its addresses (link-addresses.ts). Undefined: the quote is no longer on the page. */
  readonly range: { readonly from: number; readonly to: number } | undefined;
  readonly isResolved: boolean;
  readonly comments: readonly IncomingComment[];
}

/** An attached file, as an export lists it. */
export interface ListedAttachment {
  readonly name: string;
  readonly type: string;
  readonly folder: IncomingFolder;
}

export interface BoardContent {
  readonly kind: 'board';
  readonly isTable?: boolean;
  readonly fields?: readonly FieldDefinition[];
  readonly columns: readonly { readonly title: string; readonly cards: readonly IncomingCard[] }[];
}

/** The folders above a document, from the top. Equal keys name the same folder. */
export type IncomingFolder = readonly { readonly key: string; readonly title: string }[];

export type Content =
  /** `start`: where its own text begins, after its front matter. */
  | { readonly kind: 'page'; readonly pieces: readonly Piece[]; readonly start: number }
  | { readonly kind: 'list'; readonly items: readonly ListItem[]; readonly form?: ListForm | undefined }
  /** It becomes a list once its layout is known. `isUnnamed`: a title above its header may name it. */
  | ({ readonly kind: 'table'; readonly isUnnamed: boolean } & ParsedRows)
  | BoardContent
  | PollContent
  | SheetContent;

export interface IncomingCard extends CardValues {
  /** What links name it by: its key in an export, and then the alias that its import gives it. */
  readonly key?: string | undefined;
  readonly title: string;
  readonly note: string;
  /** Only if the note has pictures or files, which get their addresses once they are stored. */
  readonly notePieces?: readonly Piece[];
  readonly tags: readonly string[];
  readonly people: readonly string[];
  readonly comments?: readonly IncomingComment[];
  readonly cells?: Cells;
  /** By the id of a field: the source of its photo, which gets its address once it is stored. */
  readonly photos?: Readonly<Record<string, string>>;
}

export type SkippedPart =
  | 'equations'
  | 'charts'
  | 'headers'
  | 'tracked-deletions'
  | 'hidden-text'
  | 'encrypted-text'
  | 'comments'
  | 'board-description';
export type NamedPart =
  | 'damaged-file'
  | 'hidden-columns'
  | 'hidden-rows'
  | 'unreadable-cells'
  | 'hidden-sheet'
  | 'chart'
  | 'damaged-sheet'
  | 'long-sheet'
  | 'web-parts'
  | 'link-parts'
  | 'invalid-formulas'
  | 'included-files';

/** A warning about an imported file. */
export type Flaw =
  | { readonly type: 'lost-links'; readonly count: number }
  | { readonly type: 'damaged-letters' }
  | { readonly type: 'pictures-unreadable'; readonly count: number }
  /** Pictures of a web page that are on other sites, and have become links. */
  | { readonly type: 'pictures-elsewhere'; readonly count: number }
  /** Pictures of a web page that only the program that wrote it could show. */
  | { readonly type: 'pictures-missing'; readonly count: number }
  /** A part of the file that has no counterpart here, such as "equations". */
  | { readonly type: 'skipped'; readonly what: SkippedPart }
  /** The same for parts that have names, such as sheets. */
  | { readonly type: 'skipped-named'; readonly what: NamedPart; readonly names: readonly string[] }
  | { readonly type: 'trello-files' }
  | { readonly type: 'trello-comments' }
  /** A sentence already translated on the main thread. Workers send none. */
  | { readonly type: 'remark'; readonly text: string }
  /** More people voted or booked than a document has guests, so they are on a page of their own. */
  | { readonly type: 'as-text'; readonly what: 'votes' | 'bookings' };

export interface IncomingDocument {
  readonly documentId: DocumentId;
  /** Empty for a page without a title. */
  readonly title: string;
  readonly path: string;
  readonly folder: IncomingFolder;
  readonly content: Content;
  readonly flaws: readonly Flaw[];
  readonly threads?: readonly IncomingThread[] | undefined;
  /** Those of another program's page. Only the main thread has the typesetter to check them. */
  readonly formulas?: readonly string[];
}

/** Why a file was left out. strings.ts says what would have worked. */
export type Reason =
  | 'hidden'
  | 'binary'
  | 'too-long'
  | 'too-many'
  | 'web-page'
  | 'word-processor'
  | 'spreadsheet'
  | 'unused-picture'
  | 'twin-table'
  | 'other-program'
  | 'foreign-data'
  | 'newer-version'
  | 'broken-archive'
  | 'huge-archive'
  | 'nested-archive'
  | 'unreadable'
  | 'damaged'
  | 'locked'
  | 'locked-or-old'
  | 'unknown-compression'
  | 'too-large'
  | 'too-many-rows'
  | 'empty'
  | 'attachment'
  | 'not-loaded'
  | 'no-room'
  | 'encoding-unknown';

export interface LeftOut {
  readonly path: string;
  readonly reason: Reason;
}

/** Asks in which encoding a text reads right; undefined: in none. */
export type AskEncoding = (path: string, readings: readonly Reading[]) => Promise<string | undefined>;
