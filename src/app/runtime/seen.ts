/**
 * Monotonic reads across a reload: remembers what this tab has shown, because the page must not go back. The
 * tab's disk may lack others' latest edits, which were on the screen before they were stored. A peer that has
 * them sends them again, and until then the page says that something is missing.
 *
 * It is stored in the tab's session storage, which outlives a reload and ends with the tab.
 */
import { fromBase64Url, toBase64Url } from '../../base/bytes.ts';
import type { SpaceId } from '../../base/ids.ts';
import type { Replica } from '../../replica/replica.ts';
import {
  afterRead,
  afterWrite,
  decodeSessionToken,
  encodeSessionToken,
  missingFrom,
  newSession,
  type SessionToken,
} from '../../sync/session-token.ts';

export class Seen {
  readonly #key: string;
  readonly #replica: Replica;
  /** What was seen before and is not all here yet. */
  #before: SessionToken;
  #stored = '';

  constructor(spaceId: SpaceId, replica: Replica) {
    // What was shown under an earlier key may no longer count, and then never comes back.
    const under = replica.gate === undefined ? '' : `/${toBase64Url(replica.gate.keyHash)}`;
    this.#key = `peerloom/seen/${spaceId}${under}${replica.gate?.isBehind ? '/behind' : ''}`;
    this.#replica = replica;
    this.#before = read(this.#key);
  }

  /** How many changes this tab has shown before and does not have now. */
  get missing(): number {
    return missingFrom(this.#before, clock => this.#replica.lacks(clock));
  }

  /** The person goes on with what is here: a new session begins. */
  forget(): void {
    this.#before = newSession;
    this.persist();
  }

  /** Of our own edits, only stored ones count: no peer could bring back the others. */
  persist(): void {
    const { clock, durableClock, replicaId } = this.#replica;
    const reads = new Map(clock);
    reads.delete(replicaId);
    const shown = afterWrite(afterRead(this.#before, reads), replicaId, durableClock.get(replicaId) ?? 0);
    if (this.missing === 0) this.#before = newSession;
    const text = toBase64Url(encodeSessionToken(shown));
    if (text === this.#stored) return;
    this.#stored = text;
    try {
      sessionStorage.setItem(this.#key, text);
    } catch {
      // Without storage a reload starts a new session.
    }
  }
}

function read(key: string): SessionToken {
  try {
    const bytes = fromBase64Url(sessionStorage.getItem(key) ?? '');
    const token = bytes && decodeSessionToken(bytes);
    return token?.ok === true ? token.value : newSession;
  } catch {
    return newSession;
  }
}
