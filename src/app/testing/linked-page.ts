/** One page on two replicas. They merge when a test says so, as they do in the product. */
import type { TextChange, TextOp } from '../../crdt/text/messages.ts';
import { Text } from '../../crdt/text/text.ts';
import type { Profile } from '../../replica/peers/profile.ts';
import { PlainPage } from './plain-page.ts';
import { replica } from './plain-status.ts';

export class LinkedPage extends PlainPage {
  readonly #merged: Text;
  readonly #profile: Profile;
  #unsent: TextOp[] = [];

  /** `number`: the number of its replica, from 1. */
  constructor(number: number) {
    super();
    this.#merged = new Text(replica(number), { next: 0 });
    this.#profile = { name: `Writer ${String(number)}`, colour: number };
  }
  override edit(changes: readonly TextChange[]): void {
    super.edit(changes);
    this.#note(changes);
  }
  override transact(...edit: Parameters<PlainPage['transact']>): readonly TextChange[] {
    const changes = super.transact(...edit);
    this.#note(changes);
    return changes;
  }
  #note(changes: readonly TextChange[]): void {
    for (const { from, to, insert } of changes) {
      if (to > from) this.#unsent.push(...this.#merged.localDelete(from, to - from));
      if (insert !== '') this.#unsent.push(...this.#merged.localInsert(from, insert));
    }
  }
  /** Sends the other replica everything that was written here since the last time. */
  sendTo(other: LinkedPage): void {
    const applied = other.#merged.apply(this.#unsent);
    this.#unsent = [];
    if (!applied.ok) throw new Error(applied.reason);
    if (applied.changes.length > 0) other.receive(applied.changes, this.#profile);
  }
  /** The engine's text, which must be what the page says. */
  merged(): string {
    return this.#merged.toString();
  }
}
