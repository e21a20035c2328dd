/**
 * What a device stores about a space's mailboxes: its upload keys, and what the parts that it has read
 * hold. Without the notes it fetches everything again, and its earlier parts can no longer be merged.
 */
import { fromBase64Url, toBase64Url, toHex } from '../../base/bytes.ts';
import type { Summary } from '../../mailbox/exchange.ts';
import type { UploadKey } from '../../mailbox/ports.ts';
import { signEd25519 } from '../../net/webrtc/ed25519.ts';

/** One text, which all tabs of the device share. */
export interface NotesStore {
  read(): Promise<string | undefined>;
  /** Atomic. Resolves with the text once it is stored. */
  update(change: (text: string | undefined) => string): Promise<string>;
}

interface Notes {
  readonly version: 1;
  /** By the mailbox's name. `secret`: PKCS #8 in base64url. */
  readonly keys: Readonly<Record<string, { readonly owner: string; readonly secret: string }>>;
  /** The mailbox that `parts` are of. */
  readonly name: string;
  readonly parts: [string, Summary][];
}

function notesOf(text: string | undefined): Notes {
  try {
    const { version, keys, name, parts } = JSON.parse(text ?? '') as Notes;
    const isSound = (version as number) === 1 && parts.every(([, { runs }]) => runs.every(run => run.to > 0));
    if (isSound) return { version, keys: { ...keys }, name, parts };
  } catch {
    // Notes that cannot be read are none.
  }
  return { version: 1, keys: {}, name: '', parts: [] };
}

export class MailboxNotes {
  readonly #store: NotesStore;
  readonly #keys = new Map<string, UploadKey>();
  #kept = '';

  constructor(store: NotesStore) {
    this.#store = store;
  }

  async summaries(name: string): Promise<[string, Summary][]> {
    const notes = notesOf(await this.#store.read().catch(() => undefined));
    return notes.name === name ? notes.parts : [];
  }

  async keepSummaries(name: string, parts: [string, Summary][]): Promise<void> {
    const ids = parts.map(([id]) => id).join();
    if (ids === this.#kept) return;
    this.#kept = ids;
    await this.#store
      .update(text => JSON.stringify({ ...notesOf(text), name, parts }))
      .catch(() => undefined);
  }

  /** If the disk refuses a new key, it serves this tab alone: a full disk must not stop uploads. */
  async uploadKey(name: string): Promise<UploadKey> {
    const known = this.#keys.get(name);
    if (known !== undefined) return known;
    const { subtle } = crypto;
    const pair = await subtle.generateKey('Ed25519', true, ['sign']);
    const made = {
      owner: toHex(new Uint8Array(await subtle.exportKey('raw', pair.publicKey))),
      secret: toBase64Url(new Uint8Array(await subtle.exportKey('pkcs8', pair.privateKey))),
    };
    const withKey = (text: string | undefined): string => {
      const notes = notesOf(text);
      return JSON.stringify({ ...notes, keys: { [name]: made, ...notes.keys } });
    };
    const { owner, secret } =
      notesOf(await this.#store.update(withKey).catch(() => undefined)).keys[name] ?? made;
    const bytes = fromBase64Url(secret) ?? new Uint8Array();
    const privateKey = await subtle.importKey('pkcs8', bytes, 'Ed25519', false, ['sign']);
    const key = { owner, sign: (message: Uint8Array) => signEd25519(privateKey, message) };
    this.#keys.set(name, key);
    return key;
  }
}
