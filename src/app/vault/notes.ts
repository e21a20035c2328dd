/**
 * What this device notes about its vault, in `localStorage`, where all its tabs see it. Where the
 * browser refuses that, the notes last as long as the tab.
 */
import { fromBase64Url, toBase64Url } from '../../base/bytes.ts';
import type { ReplicaId } from '../../base/ids.ts';
import type { Notes } from '../../space/vault/keeper.ts';
import { keyBytes } from '../../services/vault/link.ts';
import { notesKeyOf } from './vault-watch.ts';

/** Pinned: stored by field name. */
export interface DeviceNotes extends Notes {
  /** The mark of the storage key under which the links were last saved here. */
  readonly saved?: string | undefined;
}

/** Pinned: stored by field name. */
interface Stored {
  readonly pending?: string;
  readonly drawn?: { readonly mark: string; readonly key: string };
  readonly receipt?: {
    names: string[];
    clock: [ReplicaId, number][];
    mark: string;
    wallMs: number;
    store?: { epochId: string; revision: number; bytes: number };
  };
  readonly saved?: string;
}

export class LocalNotes {
  readonly #key: string;
  readonly #changed: () => void;
  /** Only while the browser refuses to store them. */
  #unkept: DeviceNotes | undefined;

  /** `changed`: also called when another tab changes them. */
  constructor(spaceId: string, changed: () => void) {
    this.#key = notesKeyOf(spaceId);
    this.#changed = changed;
    addEventListener('storage', ({ key }) => {
      if (key === this.#key) changed();
    });
  }

  /** Notes that cannot be read are none. */
  get(): DeviceNotes {
    try {
      return this.#unkept ?? notesOf(JSON.parse(localStorage.getItem(this.#key) ?? '{}') as Stored);
    } catch {
      return {};
    }
  }

  set(changed: DeviceNotes): void {
    const notes = { ...this.get(), ...changed };
    const text = JSON.stringify(notes, (_name, value: unknown) =>
      value instanceof Uint8Array ? toBase64Url(value) : value instanceof Map ? [...value] : value,
    );
    try {
      if (text === '{}') localStorage.removeItem(this.#key);
      else localStorage.setItem(this.#key, text);
      this.#unkept = undefined;
    } catch {
      this.#unkept = notes;
    }
    this.#changed();
  }
}

/** Throws if they are malformed. */
function notesOf({ pending, drawn, receipt, saved }: Stored): DeviceNotes {
  return {
    pending: pending === undefined ? undefined : keyOf(pending),
    drawn: drawn && { mark: drawn.mark, key: keyOf(drawn.key) },
    receipt: receipt && { ...receipt, names: [...receipt.names], clock: new Map(receipt.clock) },
    saved,
  };
}

function keyOf(text: string): Uint8Array {
  const key = fromBase64Url(text);
  if (key?.length !== keyBytes) throw new TypeError('not a key');
  return key;
}
