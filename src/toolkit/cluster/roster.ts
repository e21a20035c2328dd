/**
 * The roster binds each member number to one device key and one disk, for good. If two devices could act as
 * member 1, or one that has lost its disk, quorums would no longer intersect.
 *
 * A member stores the first complete roster that it receives, and announces its hash, the cluster's id. The
 * cluster is founded once all have announced the same. A majority would not do: with two claimants of one
 * number, each roster could find one.
 */
import { toHex, utf8 } from '../../base/bytes.ts';
import { nobleCrypto } from '../../base/crypto.ts';
import type { Hello } from './wire.ts';

export interface Identity {
  readonly deviceKey: string;
  readonly nonce: string;
}
/** Pinned: stored by field name. */
export interface StoredRoster {
  readonly settings: string;
  /** At founding, as hashed in `settings`. Version 1.0 did not store it. */
  readonly timeoutMs?: number;
  readonly own: Identity;
  /** Member 1 first. */
  readonly members?: readonly Identity[];
  readonly isFounded?: true;
}

export const hashOf = (data: unknown): string => toHex(nobleCrypto.sha256(utf8(JSON.stringify(data))));

export class Roster {
  /** What the disk has. */
  stored: StoredRoster;
  id: string | undefined;
  readonly #member: number;
  readonly #size: number;
  readonly #heard = new Map<number, Identity & Pick<Hello, 'id'>>();

  constructor(member: number, size: number, stored: StoredRoster) {
    this.#member = member;
    this.#size = size;
    this.stored = stored;
    this.persisted(stored);
  }

  get hello(): Hello {
    const { settings, own } = this.stored;
    return { type: 'hello', from: this.#member, nonce: own.nonce, settings, id: this.id };
  }
  keyOf(member: number): string | undefined {
    return this.stored.members?.[member - 1]?.deviceKey;
  }

  /** Returns false if the sender and this member cannot be in one cluster. */
  receive({ from, nonce, settings, id }: Hello, deviceKey: string): boolean {
    if (settings !== this.stored.settings || from === this.#member || from < 1 || from > this.#size)
      return false;
    const known = this.stored.members?.[from - 1];
    if (known && (known.deviceKey !== deviceKey || known.nonce !== nonce || (id ?? this.id) !== this.id))
      return false;
    this.#heard.set(from, { deviceKey, nonce, id });
    return true;
  }

  /** The next state to store, if enough has been heard. */
  next(): StoredRoster | undefined {
    const { stored } = this;
    if (this.#heard.size < this.#size - 1) return undefined;
    if (stored.members !== undefined)
      return [...this.#heard.values()].every(({ id }) => id === this.id)
        ? { ...stored, isFounded: true }
        : undefined;
    const members = Array.from({ length: this.#size }, (_, at) => {
      const { deviceKey, nonce } = this.#heard.get(at + 1) ?? stored.own;
      return { deviceKey, nonce };
    });
    return { ...stored, members };
  }
  persisted(stored: StoredRoster): void {
    this.stored = stored;
    this.id =
      stored.members && hashOf([stored.settings, ...stored.members.map(one => one.deviceKey + one.nonce)]);
  }
}
