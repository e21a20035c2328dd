/**
 * The interface that every kind of document implements. Its folder has a `kind.ts`, which is always loaded,
 * and names two parts that are loaded on demand: `content.ts` and `screen.ts`.
 */
import type { TimeSpan } from '../../base/time-span.ts';
import type { LitElement, TemplateResult } from 'lit';
import type { DocumentId } from '../../base/ids.ts';
import type { OpId } from '../../crdt/context.ts';
import type { Party } from '../../workspace/model/agreed.ts';
import type { Fact } from '../../workspace/changes/read-changes.ts';
import type { Part } from './search-parts.ts';
import type { ContentSession, SpaceSession } from '../session/space-session.ts';
import type { ValuesSession } from '../session/document-session.ts';
import type { IconName } from '../../ui/all-icons.ts';
import type { Table } from '../../workspace/export/tables.ts';

export interface Kind {
  /** Its position in menus: the smallest comes first. */
  readonly order: number;
  /** In menus: its name alone, and the label for creating one. */
  readonly name: string;
  readonly command: string;
  /** Further search terms for it. */
  readonly also: string;
  readonly icon: IconName;
  /** What a document is called until someone names it. */
  readonly untitled: string;
  /** The same in exports and in storage, whatever the language. */
  readonly storedUntitled: string;
  /** A spreadsheet can show it: `asTables` of its content. */
  readonly hasRows: boolean;
  /** It needs the width: in a narrow window People closes for it. */
  readonly isWide?: boolean;
  readonly content: () => Promise<Content>;
  /** Undefined: the editor shows it, which is already loaded. */
  readonly screen: (() => Promise<{ readonly screen: Screen }>) | undefined;
}

/** How people commit to an item. Stored notices contain it. */
export type Verb = 'booked' | 'voted for';

/** The items of a document that is a tree of titled nodes: cards, answers, slots. */
export interface Items {
  /** The name of the tree. */
  readonly tree: string;
  /** A tree whose top-level nodes are renamed, deleted and restored as items are: a board's fields. */
  readonly secondTree?: string;
  /** It has two levels. */
  readonly isNested?: boolean;
  /** What an item holds beside its title, as lines of text. It may be deleted. */
  contents(session: ContentSession, documentId: DocumentId, node: OpId): readonly string[];
  /** Absent if nobody commits to an item. */
  readonly agreed?: {
    readonly verb: Verb;
    /** Who has committed to the item with this key or, without one, to any item. */
    parties(session: ContentSession, documentId: DocumentId, key: string | undefined): readonly Party[];
  };
}

/** An upcoming date or task of this person. */
export interface Upcoming {
  /** As in `partsOf`. */
  readonly key: string;
  /** Empty: the document itself. */
  readonly title: string;
  readonly state: string;
  /** Orders the list. */
  readonly atMs: number;
}

/** Moves dates by a number of calendar days. Times of day stay as they are on the wall clock. */
export interface DayShift {
  span<Span extends TimeSpan>(span: Span): Span;
  /** As `2027-01-02`. */
  day(day: string): string;
}

/** A table is a board that opens as one. */
export type Variant = 'table';

export interface Content {
  readonly items?: Items;
  /** Fills a new document. */
  begin(values: ValuesSession, variant?: Variant): void;
  /** Fills the new document `to` with what people put into `from`, without their votes, bookings and ticks. */
  copy(session: ContentSession, from: DocumentId, to: DocumentId, shift?: DayShift): void;
  /** The days of its dates, as `2027-01-02`. */
  daysOf?(session: ContentSession, documentId: DocumentId): readonly string[];
  /** `title`: its name. */
  asMarkdown(session: ContentSession, documentId: DocumentId, title: string): string;
  /** The Markdown to print, if that differs. */
  asPaper?(session: ContentSession, documentId: DocumentId, title: string, pagesBy?: PagesBy): string;
  upcoming?(session: ContentSession, documentId: DocumentId): readonly Upcoming[];
  /**
   * Its tables, the most detailed one last: programs get only that one. Undefined: it is no document
   * of rows.
   */
  asTables?(session: ContentSession, documentId: DocumentId): readonly Table[];
  /**
   * For other programs, and to bring it back: what people see, without any history. The form is in
   * docs/protocols/documents-as-json.md.
   */
  asJson(session: ContentSession, documentId: DocumentId): Readonly<Record<string, unknown>>;
  /** The text by which the search finds it, besides its name. */
  partsOf(session: ContentSession, documentId: DocumentId): readonly Part[];
}

export interface Shown {
  readonly session: SpaceSession;
  readonly documentId: DocumentId;
  readonly title: string;
}
/** One element, usually a `DocumentScreen`. */
export type Screen = (shown: Shown) => TemplateResult;
export interface DocumentElement extends LitElement {
  /** Scrolls to a search result, by the key that `partsOf` gave it. `opens`: also opens it, if it can be. */
  reveal?(key: string, opens?: boolean): void;
  /** Marks the items that others have changed since the person last saw them. */
  markUnseen?(facts: readonly Fact[]): void;
}

/** What each printed page of a sheet is for. */
export type PagesBy = 'name' | 'day';
