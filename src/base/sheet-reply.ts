/** A member's or a guest's reply to a sheet's question. */
export interface SheetReply {
  /** Empty if there is none. */
  readonly text: string;
  /** Its author was told that guests would see it. No other reply is ever published (GUEST20). */
  readonly isShared: boolean;
}

export const noReply: SheetReply = { text: '', isShared: false };
