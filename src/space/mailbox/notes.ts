/**
 * What a device stores about a space's mailboxes: its upload keys, and what the parts (uploads) that it has
 * read hold. Without the notes it fetches everything again, and its earlier parts can no longer be merged.
 * They also have the devices' acknowledgements, with or without a mailbox.
 */
import { fromBase64Url, toBase64Url } from '../../base/bytes.ts';
import type { Summary } from '../../services/mailbox/listing.ts';
import type { UploadKey } from '../../services/mailbox/ports.ts';
import { ignoreExpected } from '../runtime/failures.ts';
import type { SpaceRuntime } from '../runtime/space-runtime.ts';
import type { MailboxAdapter } from './ports.ts';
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
  /** Each device's current one, in base64url. */
  readonly acknowledgements?: readonly string[];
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
      acknowledgements = [],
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
        acknowledgements: acknowledgements.filter(one => typeof one === 'string'),
      };
  } catch {
    // Unreadable notes count as none.
  }
  return { version: 1, keys: {}, name: '', parts: [] };
}

const idsOf = (parts: readonly [string, Summary][]): string[] => parts.map(([id]) => id);

const acknowledgementsIn = (text: string | undefined): Uint8Array[] =>
  (notesOf(text).acknowledgements ?? []).flatMap(one => fromBase64Url(one) ?? []);

export class MailboxNotes {
  readonly #adapter: NotesAdapter;
  readonly #keys = new Map<string, UploadKey>();
  /** Settles when the last update has ended. A file takes one at a time. */
  #updated: Promise<unknown> = Promise.resolve();
  #isClosed = false;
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
    await this.#update(text => {
      const notes = notesOf(text);
      const before = notes.name === name ? notes.before : { name: notes.name, ids: idsOf(notes.parts) };
      return JSON.stringify({ ...notes, name, parts, readersParts, before });
    });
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
    const stored = await this.#update(text => JSON.stringify({ ...notesOf(text), earlier }));
    if (stored !== undefined) this.#earlier = JSON.stringify(earlier);
  }

  async acknowledgements(): Promise<Uint8Array[]> {
    return acknowledgementsIn(await this.#adapter.notes.read().catch(ignoreExpected));
  }

  /** Resolves with what is stored then, or with undefined if the disk refuses. */
  async updateAcknowledgements(
    change: (stored: readonly Uint8Array[]) => readonly Uint8Array[],
  ): Promise<Uint8Array[] | undefined> {
    const stored = await this.#update(text => {
      const acknowledgements = change(acknowledgementsIn(text)).map(bytes => toBase64Url(bytes));
      return JSON.stringify({ ...notesOf(text), acknowledgements });
    });
    return stored === undefined ? undefined : acknowledgementsIn(stored);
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
    const { keys } = notesOf(await this.#update(withKey));
    const key = await this.#adapter.importUploadKey(keys[name] ?? made);
    this.#keys.set(name, key);
    return key;
  }

  /** Nothing is written once this has resolved, so the space can be deleted. */
  async close(): Promise<void> {
    this.#isClosed = true;
    await this.#updated;
  }

  /** Resolves with undefined if the disk refuses. */
  #update(change: (text: string | undefined) => string): Promise<string | undefined> {
    const updated = this.#updated.then(() =>
      this.#isClosed ? undefined : this.#adapter.notes.update(change).catch(ignoreExpected),
    );
    this.#updated = Promise.allSettled([updated]);
    return updated;
  }
}

interface LoadedNotes {
  readonly adapter: MailboxAdapter;
  readonly notes: MailboxNotes;
}
const loaded = new WeakMap<SpaceRuntime, LoadedNotes>();

/** The same for all services of a runtime. Rejects if the adapter's code does not load. */
export async function loadNotes(runtime: SpaceRuntime): Promise<LoadedNotes> {
  const adapter = loaded.get(runtime)?.adapter ?? (await runtime.platform.load.mailbox(runtime.spaceId));
  const shared = loaded.get(runtime) ?? { adapter, notes: new MailboxNotes(adapter) };
  loaded.set(runtime, shared);
  if (runtime.state === 'closed') await shared.notes.close();
  return shared;
}

export async function closeNotes(runtime: SpaceRuntime): Promise<void> {
  await loaded.get(runtime)?.notes.close();
}
