/**
 * Overwrites deleted content inside stored Yjs updates (format v1; `../yjs/update-log.ts`). Yjs could drop it
 * by merging them, but the app and the always-on copy rewrite their logs for an erasure too, and neither has
 * Yjs. Every length stays, so the updates keep their structure and their positions in the lists.
 */
import { concatBytes, toHex, utf8 } from '../../base/bytes.ts';
import { decode, type Reader } from '../../base/codec.ts';
import { opKey } from '../../crdt/context.ts';
import type { Document } from '../../crdt/document/document.ts';
import { hiddenStructs, rangeAt, type ItemId, type Struct } from './yjs-structs.ts';

type IsDeleted = (id: ItemId) => boolean;
type Deletion = Pick<Struct, 'client' | 'clock' | 'end'>;
/** One for each item that holds or held a subdocument. */
export type Subdocuments = readonly { readonly guid: string; readonly isRemoved: boolean }[];

/** The structs that are no items. */
const collected = 0;
const skipped = 10;
const space = 0x20;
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
  const isDeleted = testOf([...deletions, ...hiddenStructs(structs, testOf(deletions))]);
  const subdocuments: Subdocuments = updates
    .flatMap(({ guids }) => guids)
    .map(([guid, id]) => ({ guid, isRemoved: isDeleted(id) }));
  return { updates, structs, isDeleted, subdocuments };
}

/** The entries of the document's update lists, by their ids. */
export function blankYjs(document: Document): Map<string, Uint8Array> {
  const { updates, isDeleted } = readYjs(document);
  const blanked = new Map<string, Uint8Array>();
  for (const { bytes, parts } of updates) {
    decode(bytes, reader => new UpdateReader(bytes, reader, isDeleted).read());
    let at = 0;
    for (const { key, head, body } of parts)
      blanked.set(key, concatBytes(head, bytes.subarray(at, (at += body.length))));
  }
  return blanked;
}

function* updatesIn(document: Document) {
  const lists = document.map('updates');
  for (const writer of lists.keys().filter(key => /^[\w-]{12}$/.test(key))) {
    const list = lists.list(writer);
    const parts: { key: string; head: Uint8Array; body: Uint8Array }[] = [];
    for (const [at, entry] of list.toArray().entries()) {
      if (!(entry instanceof Uint8Array)) continue;
      const headBytes = 1 + entry.findIndex(byte => byte < 0x80);
      parts.push({
        key: opKey(list.idAt(at)),
        head: entry.subarray(0, headBytes),
        body: entry.subarray(headBytes),
      });
      const isLast = (entry[0] ?? 0) % 2 === 0;
      if (isLast) yield { bytes: concatBytes(...parts.map(({ body }) => body)), parts: parts.splice(0) };
    }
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
    return { structs: this.#structs, guids: this.#guids, deletions };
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
    const field = this.#field();
    const key = toHex(field);
    // Only a key's first entry names it. While its map exists, a later `set` takes the key from there.
    this.#fill(field, typeof parent === 'object' && this.#isDeleted(parent));
    return { parent, key };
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
