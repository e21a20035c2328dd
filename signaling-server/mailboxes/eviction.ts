/** Which mailboxes a store deletes when a put needs their room (MAIL5). Both stores choose with this. */

/** What a put needs. Bytes are as the limits count them. */
export interface RoomNeeded {
  /** The put's own mailbox, which is never deleted for it. */
  readonly name: string;
  readonly payer: string;
  /** The most that the payer, and all payers, may have stored for the put to fit. */
  readonly payerBytesMax: number;
  readonly hostBytesMax: number;
  /** Only a mailbox that was last visited before this may go. */
  readonly idleBeforeMs: number;
}

export interface IdleMailbox {
  readonly name: string;
  readonly bytes: number;
}

/**
 * The idle mailboxes, or those that `payer` alone has stored. The longest idle comes first, and recovery codes'
 * pointers come after all others.
 */
export type ListIdle<Idle> = (payer: string | undefined) => AsyncIterable<Idle> | Iterable<Idle>;

/**
 * The first idle mailboxes that make the room: for the payer's quota first, and then for the host's limit.
 * Undefined if all of them would not, since a put that is refused must cost nobody their copy.
 */
export async function chooseEvicted<Idle extends IdleMailbox>(
  needed: RoomNeeded,
  used: { readonly payerBytes: number; readonly hostBytes: number },
  listIdle: ListIdle<Idle>,
): Promise<Idle[] | undefined> {
  const chosen = new Map<string, Idle>();
  let freedBytes = 0;
  for (const [payer, excessBytes] of [
    [needed.payer, used.payerBytes - needed.payerBytesMax],
    [undefined, used.hostBytes - needed.hostBytesMax],
  ] as const) {
    if (freedBytes >= excessBytes) continue;
    for await (const idle of listIdle(payer)) {
      if (idle.name === needed.name || chosen.has(idle.name)) continue;
      chosen.set(idle.name, idle);
      freedBytes += idle.bytes;
      if (freedBytes >= excessBytes) break;
    }
    if (freedBytes < excessBytes) return undefined;
  }
  return [...chosen.values()];
}
