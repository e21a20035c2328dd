/**
 * The one list of the kinds of document. It is here because erasing history and guest links need it, and may not
 * import the models. Code that differs by kind uses a `Record` or an exhaustive `switch` over these types, so a
 * new kind fails to compile wherever it lacks an entry.
 */

/** As the catalogue stores them. */
export const knownKinds = ['page', 'board', 'poll', 'bookings'] as const;
/** The kinds of document that this version knows. */
export type DocumentKind = (typeof knownKinds)[number];

interface Traits {
  /** Guests can answer it through a link, and members can answer for them. */
  readonly isAnswerable: boolean;
  /** A list or table that is pasted or dropped on it adds items. */
  readonly takesLists: boolean;
  /** Its parts are cards, not headings: links lead to them, and the changed ones are marked. */
  readonly hasCards: boolean;
}

const traits = {
  page: { isAnswerable: false, takesLists: false, hasCards: false },
  board: { isAnswerable: false, takesLists: true, hasCards: true },
  poll: { isAnswerable: true, takesLists: true, hasCards: false },
  bookings: { isAnswerable: true, takesLists: true, hasCards: false },
} as const satisfies Record<DocumentKind, Traits>;

type KindWith<Trait extends keyof Traits> = {
  [Kind in DocumentKind]: (typeof traits)[Kind][Trait] extends true ? Kind : never;
}[DocumentKind];

export type AnswerableKind = KindWith<'isAnswerable'>;
export type ListKind = KindWith<'takesLists'>;
/** It can have a guest link. A page's link shows a copy. */
export type GuestLinkKind = AnswerableKind | 'page';

/** These accept any stored value: a newer version may have written it. */
export const isKnownKind = (kind: unknown): kind is DocumentKind => knownKinds.includes(kind as DocumentKind);
export const isAnswerableKind = (kind: unknown): kind is AnswerableKind =>
  isKnownKind(kind) && traits[kind].isAnswerable;
export const isListKind = (kind: unknown): kind is ListKind => isKnownKind(kind) && traits[kind].takesLists;
export const hasCards = (kind: unknown): boolean => isKnownKind(kind) && traits[kind].hasCards;
export const isGuestLinkKind = (kind: unknown): kind is GuestLinkKind =>
  kind === 'page' || isAnswerableKind(kind);
