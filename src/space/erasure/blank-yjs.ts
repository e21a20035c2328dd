/**
 * Overwrites deleted content inside stored Yjs updates (format v1; `../yjs/update-log.ts`). Yjs could drop it
 * by merging them, but the app and the always-on copy rewrite their logs for an erasure too, and neither has
 * Yjs. Every length stays, so the updates keep their structure and their positions in the lists.
 */
import { concatBytes, utf8 } from '../../base/bytes.ts';
import { decode, type Reader } from '../../base/codec.ts';
import { opKey } from '../../crdt/context.ts';
import type { Document } from '../../crdt/document/document.ts';

/** Whether the item at this clock of this client is deleted. */
type IsDeleted = (client: number, clock: number) => boolean;
type Deletion = readonly [client: number, from: number, to: number];

const space = 0x20;
const anyDepthMax = 1000;
/** A character for each length in UTF-8. */
const blanks = ['', ' ', '\u00a0', '\u2002', '\u{e0020}'].map(utf8);

/** The entries of the document's update lists, by their ids. Lists of anything else are left out. */
export function blankYjs(document: Document): Map<string, Uint8Array> {
  const deleted = new Map<number, Deletion[]>();
  const updates = [...updatesIn(document)].filter(({ bytes }) => {
    const read = decode(bytes, reader => new UpdateReader(bytes, reader, () => false).read());
    for (const one of read.ok ? read.value : [])
      if (deleted.get(one[0])?.push(one) === undefined) deleted.set(one[0], [one]);
    return read.ok;
  });
  const tests = new Map([...deleted].map(([client, ranges]) => [client, testOf(ranges)]));
  const blanked = new Map<string, Uint8Array>();
  for (const { bytes, parts } of updates) {
    decode(bytes, reader =>
      new UpdateReader(bytes, reader, (client, clock) => tests.get(client)?.(clock) === true).read(),
    );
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

/** A binary search over ranges that may overlap. */
function testOf(ranges: Deletion[]): (clock: number) => boolean {
  let end = 0;
  const ends = ranges.sort((a, b) => a[1] - b[1]).map(([, , to]) => (end = Math.max(end, to)));
  return clock => {
    let [low, high] = [0, ranges.length];
    while (low < high) {
      const middle = (low + high) >> 1;
      if ((ranges[middle]?.[1] ?? 0) <= clock) low = middle + 1;
      else high = middle;
    }
    return clock < (ends[low - 1] ?? 0);
  };
}

/** Follows `readClientsStructRefs` of Yjs and `readAny` of lib0, and blanks `bytes` in place. */
class UpdateReader {
  readonly #bytes: Uint8Array;
  readonly #reader: Reader;
  readonly #isDeleted: IsDeleted;
  #client = 0;
  #clock = 0;

  constructor(bytes: Uint8Array, reader: Reader, isDeleted: IsDeleted) {
    this.#bytes = bytes;
    this.#reader = reader;
    this.#isDeleted = isDeleted;
  }

  /** Returns the update's delete set. */
  read(): Deletion[] {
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
        const from = reader.varUint();
        deletions.push([client, from, from + reader.varUint()]);
      });
    });
    return deletions;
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
    return this.#isDeleted(this.#client, this.#clock++);
  }

  #struct(): void {
    const reader = this.#reader;
    const info = reader.byte();
    const [content, origins] = [info & 0x1f, (info >> 7) + ((info >> 6) & 1)];
    const isItem = content !== 0 && content !== 10;
    if (isItem) this.#repeat(() => reader.varUint(), 2 * origins);
    if (isItem && origins === 0) {
      // The parent's name or id, and the key in it.
      if (reader.varUint() === 1) this.#field();
      else this.#repeat(() => reader.varUint(), 2);
      if ((info & 0x20) !== 0) this.#field();
    }
    if (isItem && content !== 1) this.#content(content);
    else this.#clock += reader.varUint();
  }

  #content(content: number): void {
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
        this.#field();
        this.#json();
        break;
      case 7: // a type; XML elements and hooks have a name
        if ([3, 5].includes(this.#reader.varUint())) this.#field();
        this.#clock++;
        break;
      case 8:
        this.#repeat(() => this.#any(this.#isNextDeleted()));
        break;
      case 9: // a subdocument
        this.#field();
        this.#any(false);
        this.#clock++;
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
