/**
 * Overwrites deleted content inside stored Yjs updates (format v1; `../yjs/update-log.ts`). Yjs could drop it
 * by merging them, but the app and the always-on copy rewrite their logs for an erasure too, and neither has
 * Yjs. Content keeps its length, so the updates keep their structure and their positions in the lists. The deleted
 * keys of remaining maps become hashes (`../yjs/erased-keys.ts`).
 */
import { concatBytes, toHex, utf8 } from '../../base/bytes.ts';
import { decode, Writer, type Reader } from '../../base/codec.ts';
import { opKey } from '../../crdt/context.ts';
import type { Document } from '../../crdt/document/document.ts';
import type { Value } from '../../crdt/value.ts';
import { erasedKeyOf, updatesMap } from '../yjs/names.ts';
import { hiddenStructs, rangeAt, type ItemId, type Struct } from './yjs-structs.ts';

type IsDeleted = (id: ItemId) => boolean;
type Deletion = Pick<Struct, 'client' | 'clock' | 'end'>;
/** One for each item that holds or held a subdocument. */
export type Subdocuments = readonly { readonly guid: string; readonly isRemoved: boolean }[];

/** The structs that are no items. */
const collected = 0;
const skipped = 10;
const space = 0x20;
const keyDecoder = new TextDecoder('utf-8', { ignoreBOM: true });
const anyDepthMax = 1000;
/** A character for each length in UTF-8. */
const blanks = ['', ' ', '\u00a0', '\u2002', '\u{e0020}'].map(utf8);

/** What the document's update lists hold. Lists of anything else are left out. */
export function readYjs(document: Document) {
  const updates = [...updatesIn(document)].flatMap(update => {
    const read = decode(update.bytes, reader => new UpdateReader(update.bytes, reader, () => false).read());
    return read.ok ? { ...update, ...read.value } : [];
  });
  const structs = updates.flatMap(update => update.structs);
  const deletions = updates.flatMap(update => update.deletions);
  const { hidden, placeOf } = hiddenStructs(structs, testOf(deletions));
  const isDeleted = testOf([...deletions, ...hidden]);
  const subdocuments: Subdocuments = updates
    .flatMap(({ guids }) => guids)
    .map(([guid, id]) => ({ guid, isRemoved: isDeleted(id) }));
  const lastIds = structs.map(({ client, end }): ItemId => [client, end - 1]);
  /** The hashes of the keys that some map has. */
  const liveKeys = new Set(lastIds.flatMap(id => (isDeleted(id) ? [] : (placeOf(id)?.key ?? []))));
  return { updates, structs, isDeleted, subdocuments, liveKeys, placeOf };
}

/** The entries of the document's update lists, by their ids. */
export const yjsEntriesOf = (document: Document): (readonly [string, Value])[] =>
  [...updatesIn(document)].flatMap(({ parts, names }) => [
    ...names,
    ...parts.map(({ key, head, body }) => [key, concatBytes(head, body)] as const),
  ]);

/** The same, blanked. */
export function blankYjs(document: Document): Map<string, Value> {
  const { updates, isDeleted, liveKeys, placeOf } = readYjs(document);
  const blanked = new Map<string, Value>();
  for (const { bytes, parts, names, structs } of updates) {
    const read = decode(bytes, reader => new UpdateReader(bytes, reader, isDeleted).read());
    const dead = (read.ok ? read.value.keys : []).filter(({ hash }) => !liveKeys.has(hash));
    // A part takes the keys that begin in it.
    let [from, end, next] = [0, 0, 0];
    for (const { key, head, body } of parts) {
      const writer = new Writer().bytes(head);
      end += body.length;
      for (let field = dead[next]; field !== undefined && field.from < end; field = dead[++next]) {
        writer.bytes(bytes.subarray(from, field.from)).varString(field.hash);
        from = field.to;
      }
      blanked.set(key, writer.bytes(bytes.subarray(from, (from = Math.max(from, end)))).finish());
    }
    const isHeldBack = structs.some(({ client, clock }) => placeOf([client, clock]) === undefined);
    for (const [id, keys] of isHeldBack ? [] : names)
      blanked.set(
        id,
        keys.filter(key => liveKeys.has(erasedKeyOf(key))),
      );
  }
  return blanked;
}

/** The keys that `merged` has again and holds as hashes. Updates up to version 2.0 do not name the keys that they overwrite. */
export function unnamedYjsKeys(before: Document, merged: Document): string[] {
  const { updates, liveKeys } = readYjs(merged);
  const hashed = new Set(
    updates.flatMap(({ keys }) => keys.map(({ name }) => name)).filter(name => liveKeys.has(name)),
  );
  for (const { names } of updates)
    for (const key of [...names.values()].flat()) hashed.delete(erasedKeyOf(key));
  const known = hashed.size === 0 ? [] : readYjs(before).updates.flatMap(({ keys }) => keys);
  return [...new Set(known.flatMap(({ name, hash }) => (name !== hash && hashed.has(hash) ? name : [])))];
}

function* updatesIn(document: Document) {
  const lists = document.map(updatesMap);
  for (const writer of lists.keys().filter(key => /^[\w-]{12}$/.test(key))) {
    const list = lists.list(writer);
    const parts: { key: string; head: Uint8Array; body: Uint8Array }[] = [];
    let names = new Map<string, string[]>();
    for (const [at, entry] of list.toArray().entries()) {
      if (Array.isArray(entry))
        names.set(
          opKey(list.idAt(at)),
          entry.filter(key => typeof key === 'string'),
        );
      if (!(entry instanceof Uint8Array)) continue;
      const headBytes = 1 + entry.findIndex(byte => byte < 0x80);
      parts.push({
        key: opKey(list.idAt(at)),
        head: entry.subarray(0, headBytes),
        body: entry.subarray(headBytes),
      });
      const isLast = (entry[0] ?? 0) % 2 === 0;
      if (!isLast) continue;
      yield { bytes: concatBytes(...parts.map(({ body }) => body)), parts: parts.splice(0), names };
      names = new Map();
    }
    // Names that a move has added belong to no update. This is an empty one.
    if (names.size > 0) yield { bytes: new Uint8Array(2), parts: [], names };
  }
}

/** The ranges may overlap. */
function testOf(deletions: readonly Deletion[]): IsDeleted {
  const byClient = new Map<number, { readonly clock: number; readonly end: number }[]>();
  for (const { client, clock, end } of deletions.toSorted((a, b) => a.clock - b.clock)) {
    const ranges = byClient.get(client) ?? [];
    ranges.push({ clock, end: Math.max(end, ranges.at(-1)?.end ?? 0) });
    byClient.set(client, ranges);
  }
  return ([client, clock]) => rangeAt(clock, byClient.get(client)) !== undefined;
}

/** Follows `readClientsStructRefs` of Yjs and `readAny` of lib0, and blanks `bytes` in place. */
class UpdateReader {
  readonly #bytes: Uint8Array;
  readonly #reader: Reader;
  readonly #isDeleted: IsDeleted;
  readonly #structs: Struct[] = [];
  readonly #guids: (readonly [guid: string, id: ItemId])[] = [];
  /** Where the keys of remaining maps lie, with their lengths. */
  readonly #keys: { name: string; hash: string; from: number; to: number }[] = [];
  #client = 0;
  #clock = 0;

  constructor(bytes: Uint8Array, reader: Reader, isDeleted: IsDeleted) {
    this.#bytes = bytes;
    this.#reader = reader;
    this.#isDeleted = isDeleted;
  }

  read() {
    const reader = this.#reader;
    this.#repeat(() => {
      const structs = reader.varUint(reader.left);
      [this.#client, this.#clock] = [reader.varUint(), reader.varUint()];
      this.#repeat(() => this.#struct(), structs);
    });
    const deletions: Deletion[] = [];
    this.#repeat(() => {
      const client = reader.varUint();
      this.#repeat(() => {
        const clock = reader.varUint();
        deletions.push({ client, clock, end: clock + reader.varUint() });
      });
    });
    return { structs: this.#structs, guids: this.#guids, keys: this.#keys, deletions };
  }

  #repeat(read: () => unknown, count = this.#reader.varUint(this.#reader.left)): void {
    for (let left = count; left > 0; left--) read();
  }
  #field(length = this.#reader.varUint(this.#reader.left)): Uint8Array {
    const { at } = this.#reader;
    this.#reader.bytes(length);
    return this.#bytes.subarray(at, at + length);
  }
  #isNextDeleted(): boolean {
    return this.#isDeleted([this.#client, this.#clock++]);
  }

  #id(): ItemId {
    return [this.#reader.varUint(), this.#reader.varUint()];
  }

  #struct(): void {
    const reader = this.#reader;
    const info = reader.byte();
    const content = info & 0x1f;
    const clock = this.#clock;
    const isItem = content !== collected && content !== skipped;
    const position = isItem ? this.#position(info) : {};
    if (isItem && content !== 1) this.#content(content);
    else this.#clock += reader.varUint();
    if (content !== skipped)
      this.#structs.push({ client: this.#client, clock, end: this.#clock, ...position });
  }

  #position(info: number): Partial<Struct> {
    const left = (info & 0x80) === 0 ? undefined : this.#id();
    const right = (info & 0x40) === 0 ? undefined : this.#id();
    if (left ?? right) return { left, right };
    const parent = this.#reader.varUint() === 1 ? toHex(this.#field()) : this.#id();
    if ((info & 0x20) === 0) return { parent };
    const from = this.#reader.at;
    const field = this.#field();
    const name = keyDecoder.decode(field);
    const hash = erasedKeyOf(name);
    if (typeof parent === 'object' && this.#isDeleted(parent)) field.fill(space);
    else this.#keys.push({ name, hash, from, to: this.#reader.at });
    return { parent, key: hash };
  }

  #content(content: number): void {
    const id: ItemId = [this.#client, this.#clock];
    switch (content) {
      case 2:
        this.#repeat(() => this.#json());
        break;
      case 3:
        this.#fill(this.#field(), this.#isNextDeleted());
        break;
      case 4:
        this.#string();
        break;
      case 5: // an embed
        this.#json();
        break;
      case 6: // a format
        this.#fill(this.#field(), this.#isDeleted(id));
        this.#json();
        break;
      case 7: // a type; XML elements and hooks have a name
        if ([3, 5].includes(this.#reader.varUint())) this.#fill(this.#field(), this.#isDeleted(id));
        this.#clock++;
        break;
      case 8:
        this.#repeat(() => this.#any(this.#isNextDeleted()));
        break;
      case 9: // a subdocument; its guid stays, by which the next erasure finds late edits of it
        this.#guids.push([this.#reader.varString(this.#reader.left), id]);
        this.#any(this.#isNextDeleted());
        break;
      default:
        this.#reader.fail('unknown content');
    }
  }

  #fill(field: Uint8Array, isDeleted: boolean, byte = space): void {
    if (isDeleted) field.fill(byte);
  }

  #string(): void {
    const field = this.#field();
    for (let at = 0; at < field.length;) {
      const blank = blanks[Math.max(1, Math.clz32(~((field[at] ?? 0) << 24)))];
      if (blank === undefined || at + blank.length > field.length) this.#reader.fail('malformed string');
      if (this.#isNextDeleted()) field.set(blank, at);
      // Clocks count UTF-16 units.
      if (blank.length === 4) this.#clock++;
      at += blank.length;
    }
  }

  /** Leaves `true`, `false` and `null`, and empties the rest. */
  #json(): void {
    const field = this.#field();
    const first = String.fromCharCode(field[0] ?? 0);
    if (!this.#isNextDeleted()) return;
    if ('"[{'.includes(first)) field.fill(space, 1, -1);
    else if (/[-\d]/.test(first)) field.fill(space).set(utf8('0'));
  }

  #any(isDeleted: boolean, depth = 0): void {
    const tag = this.#reader.byte();
    if (tag < 116 || tag > 127 || depth > anyDepthMax) this.#reader.fail('malformed value');
    // Bytes and strings, arrays and objects, floats and bigints, integers. The other tags have no content.
    if (tag === 116 || tag === 119) this.#fill(this.#field(), isDeleted);
    else if (tag === 117 || tag === 118)
      this.#repeat(() => {
        if (tag === 118) this.#fill(this.#field(), isDeleted);
        this.#any(isDeleted, depth + 1);
      });
    else if (tag >= 122 && tag <= 124) this.#fill(this.#field(tag === 124 ? 4 : 8), isDeleted, 0);
    else if (tag === 125)
      for (let more = 0x80; more !== 0;) {
        const field = this.#field(1);
        this.#fill(field, isDeleted, (more = (field[0] ?? 0) & 0x80));
      }
  }
}
