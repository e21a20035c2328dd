/**
 * Gathers what changed in which value, in the order in which it happened. Consecutive changes of
 * one value are joined.
 */
import type { MapChange } from '../map/messages.ts';
import type { Container } from './container.ts';
import { kindName, type LeafChange } from './kinds.ts';
import { pathOf, type DocumentChange } from './messages.ts';

export class ChangeLog {
  readonly #parts: { readonly container: Container; readonly changes: (LeafChange | MapChange)[] }[] = [];

  add(container: Container, changes: readonly (LeafChange | MapChange)[]): void {
    if (changes.length === 0) return;
    const last = this.#parts[this.#parts.length - 1];
    if (last?.container === container) {
      for (const change of changes) last.changes.push(change);
    } else this.#parts.push({ container, changes: [...changes] });
  }

  /**
   * `container` has become present, or is no longer present. That is a change of the map around it.
   */
  notePresence(container: Container): void {
    const { parent, id } = container;
    if (parent !== undefined) this.add(parent, [{ key: id.key, kind: id.kind, present: container.present }]);
  }

  /** Returns a function that drops what is added from now on. */
  savepoint(): () => void {
    const [parts, changes = 0] = [this.#parts.length, this.#parts.at(-1)?.changes.length];
    return () => {
      this.#parts.length = parts;
      this.#parts.at(-1)?.changes.splice(changes);
    };
  }

  finish(): readonly DocumentChange[] {
    return this.#parts.map(({ container, changes }) => ({
      path: pathOf(container.id),
      kind: kindName(container.id.kind),
      changes,
    }));
  }
}
