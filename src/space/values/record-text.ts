/** Leads a handle to the text of a record's field, which the first edit converts if it is a plain string. */
import type { Container } from '../../crdt/document/container.ts';
import type { Document } from '../../crdt/document/document.ts';
import { registerKind, textKind } from '../../crdt/document/kinds.ts';
import { erasedNameOf } from '../../replica/documents/erased-names.ts';
import { firstStamp, writeCell } from './cells.ts';
import { editedCopy, insertShared, mergeRivals } from './converted-text.ts';
import type { CollectionHost } from './collection.ts';
import { PathBinding } from './path-binding.ts';
import { seedOf, type Seed } from './seeds.ts';
import { storedKeyOf } from './slots.ts';

/** @internal */
export class RecordTextBinding extends PathBinding {
  readonly #host: CollectionHost;
  readonly #record: PathBinding;
  readonly #field: string;
  /** What the schema shows while the field is absent. */
  readonly #default: () => unknown;

  constructor(host: CollectionHost, record: PathBinding, field: string, byDefault: () => unknown) {
    super(record.host, record, field, textKind.code);
    this.#host = host;
    this.#record = record;
    this.#field = field;
    this.#default = byDefault;
  }

  get #seed(): Seed {
    const { kind, base } = this.slot;
    const shown = kind === undefined ? this.#default() : base;
    return seedOf(typeof shown === 'string' ? shown : '');
  }

  /** Stores what the field shows in a text. Undefined if it is stored so. */
  get #conversion(): ((document: Document, text: Container) => void) | undefined {
    const { kind, cell } = this.slot;
    if (kind === 'text') return cell?.rivals && ((document, text) => mergeRivals(document, text, cell));
    const seed = this.#seed;
    return (document, text) => insertShared(document, text, seed);
  }

  override get container(): Container {
    const conversion = this.#conversion;
    if (conversion === undefined) return super.container;
    return editedCopy(this.slot.kind === 'text' ? super.container : undefined, conversion);
  }

  override transact(edits: () => void): undefined {
    const conversion = this.#conversion;
    if (conversion === undefined) {
      super.transact(edits);
      return;
    }
    this.#host.atomically(() => {
      this.#host.undo.without(() => {
        this.#writeCell();
        conversion(this.document, super.container);
      });
      edits();
    });
  }

  #writeCell(): void {
    const { kind, cell } = this.slot;
    const record = this.#record.container;
    const isUsed = (key: string): boolean =>
      [key, erasedNameOf(key)].some(one => record.child(one, textKind.code)?.edited);
    let attempt = 0;
    while (isUsed(storedKeyOf(this.#field, String(attempt)))) attempt++;
    const stamp =
      cell?.rivals?.findLast(({ value }) => typeof value === 'string')?.stamp ?? cell?.stamp ?? firstStamp;
    const text = kind === 'text' && cell ? cell : { value: this.#seed, generation: String(attempt) };
    writeCell(this.document, record.ensureChild(this.#field, registerKind.code), {
      ...text,
      type: 'text',
      stamp,
      isRanked: true,
    });
  }
}
