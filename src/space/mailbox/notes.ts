/**
 * What a device stores about a space's mailboxes: its upload keys, and what the parts (uploads) that it has
 * read hold. Without the notes it fetches everything again, and its earlier parts can no longer be merged.
 */
import type { Summary } from '../../services/mailbox/listing.ts';
import type { UploadKey } from '../../services/mailbox/ports.ts';
import { ignoreExpected } from '../runtime/failures.ts';
import type { EarlierMailbox } from '../../services/mailbox/handover.ts';

/** One text, which all tabs of the device share. */
interface NotesStore {
  read(): Promise<string | undefined>;
  /** Atomic. Resolves with the text once it is stored. */
  update(change: (text: string | undefined) => string): Promise<string>;
}

/** `owner`: the public key in hex. `secret`: PKCS #8 in base64url. */
type StoredKey = Readonly<Record<'owner' | 'secret', string>>;

export interface NotesAdapter {
  readonly notes: NotesStore;
  newUploadKey(): Promise<StoredKey>;
  importUploadKey(key: StoredKey): Promise<UploadKey>;
}

/** Pinned: stored by field name. */
interface Notes {
  readonly version: 1;
  /** By the mailbox's name. */
  readonly keys: Readonly<Record<string, StoredKey>>;
  /** The mailbox that `parts` are of. */
  readonly name: string;
  readonly parts: [string, Summary][];
  /** Those of the readers' mailbox beside it. */
  readonly readersParts?: [string, Summary][];
  /** The mailbox before it, and the ids of its parts of which the log had everything. */
  readonly before?: { readonly name: string; readonly ids: readonly string[] } | undefined;
  /** By name. Versions before 1.2 drop it, and then all are checked again. */
  readonly earlier?: [string, EarlierMailbox][];
}

function notesOf(text: string | undefined): Notes {
  try {
    const {
      version,
      keys,
      name,
      parts,
      readersParts = [],
      before,
      earlier = [],
    } = JSON.parse(text ?? '') as Notes;
    const isSound =
      (version as number) === 1 &&
      [...parts, ...readersParts].every(([, { runs }]) => runs.every(run => run.to > 0));
    if (isSound)
      return {
        version,
        keys: { ...keys },
        name,
        parts,
        readersParts,
        before,
        earlier: earlier.filter(Array.isArray),
      };
  } catch {
    // Unreadable notes count as none.
  }
  return { version: 1, keys: {}, name: '', parts: [] };
}

const idsOf = (parts: readonly [string, Summary][]): string[] => parts.map(([id]) => id);

export class MailboxNotes {
  readonly #adapter: NotesAdapter;
  readonly #keys = new Map<string, UploadKey>();
  #stored = '';
  /** As last read or stored, in JSON. */
  #earlier: string | undefined;

  constructor(adapter: NotesAdapter) {
    this.#adapter = adapter;
  }

  async summaries(name: string): Promise<Required<Pick<Notes, 'parts' | 'readersParts'>>> {
    const notes = notesOf(await this.#adapter.notes.read().catch(ignoreExpected));
    const { parts = [], readersParts = [] } = notes.name === name ? notes : {};
    return { parts, readersParts };
  }

  async storeSummaries(
    name: string,
    parts: [string, Summary][],
    readersParts: [string, Summary][],
  ): Promise<void> {
    const ids = idsOf([...parts, ...readersParts]).join();
    if (ids === this.#stored) return;
    this.#stored = ids;
    await this.#adapter.notes
      .update(text => {
        const notes = notesOf(text);
        const before = notes.name === name ? notes.before : { name: notes.name, ids: idsOf(notes.parts) };
        return JSON.stringify({ ...notes, name, parts, readersParts, before });
      })
      .catch(ignoreExpected);
  }

  /** The parts that this device has read in that mailbox, if it is one of the last two. */
  async readIn(name: string): Promise<readonly string[]> {
    const notes = notesOf(await this.#adapter.notes.read().catch(ignoreExpected));
    if (notes.name === name) return idsOf(notes.parts);
    return notes.before?.name === name ? notes.before.ids : [];
  }

  async earlierMailboxes(): Promise<[string, EarlierMailbox][]> {
    const { earlier = [] } = notesOf(await this.#adapter.notes.read().catch(ignoreExpected));
    this.#earlier = JSON.stringify(earlier);
    return earlier;
  }

  async storeEarlierMailboxes(earlier: [string, EarlierMailbox][]): Promise<void> {
    if (JSON.stringify(earlier) === this.#earlier) return;
    const stored = await this.#adapter.notes
      .update(text => JSON.stringify({ ...notesOf(text), earlier }))
      .catch(ignoreExpected);
    if (stored !== undefined) this.#earlier = JSON.stringify(earlier);
  }

  /** If the disk refuses a new key, it serves this tab alone: a full disk must not stop uploads. */
  async uploadKey(name: string): Promise<UploadKey> {
    const known = this.#keys.get(name);
    if (known !== undefined) return known;
    const made = await this.#adapter.newUploadKey();
    const withKey = (text: string | undefined): string => {
      const notes = notesOf(text);
      return JSON.stringify({ ...notes, keys: { [name]: made, ...notes.keys } });
    };
    const { keys } = notesOf(await this.#adapter.notes.update(withKey).catch(ignoreExpected));
    const key = await this.#adapter.importUploadKey(keys[name] ?? made);
    this.#keys.set(name, key);
    return key;
  }
}
