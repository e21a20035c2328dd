/** Items in the order of their keys’ code units, for those who read that order after every change. */
import { lastWhere } from './search.ts';

export class SortedItems<Item> {
  readonly keys: string[] = [];
  /** In the order of `keys`. */
  readonly items: Item[] = [];

  get(key: string): Item | undefined {
    const at = this.#placeOf(key);
    return this.keys[at] === key ? this.items[at] : undefined;
  }

  /** `undefined` deletes the key. Returns whether anything has changed. Keys that come in order cost O(1). */
  set(key: string, item: Item | undefined): boolean {
    const { keys, items } = this;
    const at = this.#placeOf(key);
    const isKnown = keys[at] === key;
    if (Object.is(isKnown ? items[at] : undefined, item)) return false;
    if (item === undefined) {
      keys.splice(at, 1);
      items.splice(at, 1);
    } else if (isKnown) items[at] = item;
    else if (at === keys.length) {
      keys.push(key);
      items.push(item);
    } else {
      keys.splice(at, 0, key);
      items.splice(at, 0, item);
    }
    return true;
  }

  /** Where `key` is, or would be inserted. */
  #placeOf(key: string): number {
    const { keys } = this;
    return lastWhere(keys.length, at => (keys[at] as string) < key) + 1;
  }
}
