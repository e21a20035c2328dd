/** A member's or a guest's reply to a sheet's question. */
export interface SheetReply {
  /** Empty if there is none. */
  readonly text: string;
  /** Its author was told that guests would see it. No other reply is ever published (GUEST20). */
  readonly isShared: boolean;
  /** `questionTagOf` the question that its author saw. Versions up to 1.4 record none. */
  readonly question?: string | undefined;
}

export const noReply: SheetReply = { text: '', isShared: false };

/** A short name for a question's wording (FNV-1a). */
export function questionTagOf(question: string): string {
  let hash = 0x811c9dc5;
  for (let at = 0; at < question.length; at++) hash = Math.imul(hash ^ question.charCodeAt(at), 0x01000193);
  return (hash >>> 0).toString(36);
}

/**
 * Whether a reply answers the present question (GUEST29). `sameTags`: its earlier spellings, with `''` for replies
 * without a tag. Undefined if the question has never changed.
 */
export const answers = (reply: SheetReply, question: string, sameTags: readonly string[] = ['']): boolean =>
  reply.question === questionTagOf(question) || sameTags.includes(reply.question ?? '');
