/** Turns the snapshot of a collection's stored form into its records. */
import { collectionKeys, liveIds } from './collection-layout.ts';

type Fields = Readonly<Record<string, unknown>>;

/** @internal */
export class RecordsCache {
  #stored: unknown;
  #records: readonly Fields[] = [];
  #byId = new Map<string, { readonly fields: unknown; readonly record: Fields }>();

  /** `stored`: the snapshot of the collection's map. */
  read(stored: Fields): readonly Fields[] {
    const { [collectionKeys.order]: order, [collectionKeys.deleted]: deleted } = stored;
    if (stored === this.#stored) return this.#records;
    const last = this.#byId;
    this.#byId = new Map();
    const records = liveIds(order as unknown[], Array.isArray(deleted) ? deleted : []).map(id => {
      const fields = (
        stored[collectionKeys.records] as Readonly<Record<string, Fields>> | null | undefined
      )?.[id];
      const known = last.get(id);
      const record =
        known !== undefined && known.fields === fields ? known.record : Object.freeze({ ...fields, id });
      this.#byId.set(id, { fields, record });
      return record;
    });
    const isSame =
      this.#stored !== undefined &&
      records.length === this.#records.length &&
      records.every((record, at) => record === this.#records[at]);
    if (!isSame) this.#records = Object.freeze(records);
    this.#stored = stored;
    return this.#records;
  }
}
