/**
 * The pictures of a space. Each is a document of its own that holds one value, and the document's
 * id is the hash of that value. So anybody who has the name of a picture can check that it is the
 * right one, and two people who paste the same picture paste one (docs/adr/0020).
 */
import { toHex } from '../../base/bytes.ts';
import { isId, type DocumentId } from '../../base/ids.ts';
import { imageBytesMax, imageEdgeMax, imagesAwaitedMax } from '../../base/limits.ts';
import { nobleCrypto } from '../../base/crypto.ts';
import type { SpaceSession } from '../session/space-session.ts';
import { imageInfo, type ImageInfo } from './image-info.ts';

/** How a page names a picture. */
const scheme = 'peerloom:';

/** The id in a picture's address; undefined: the picture is elsewhere, or nowhere. */
export function imageIdOf(address: string): DocumentId | undefined {
  if (!address.startsWith(scheme)) return undefined;
  const id = address.slice(scheme.length);
  return isId(id) ? (id as DocumentId) : undefined;
}
export function addressOf(id: DocumentId): string {
  return `${scheme}${id}`;
}

export function imageIdFor(bytes: Uint8Array): DocumentId {
  return toHex(nobleCrypto.hashParts('peerloom image', [bytes]).subarray(0, 16)) as DocumentId;
}

export interface StoredImage {
  readonly bytes: Uint8Array<ArrayBuffer>;
  readonly info: ImageInfo;
}

type Documents = Pick<SpaceSession, 'valuesOf' | 'subscribeDocuments'>;

export class ImageStore {
  readonly #session: Documents;
  readonly #urls = new Map<DocumentId, string>();
  /** Asked for and not here yet: each is an empty document until it arrives. */
  readonly #awaited = new Set<DocumentId>();
  /** Asked for while too many others are awaited. */
  readonly #later = new Set<DocumentId>();

  constructor(session: Documents) {
    this.#session = session;
  }

  /**
   * Stores a picture and returns the name that a page uses for it. `bytes`: in one of our formats, and at
   * most `imageBytesMax`.
   */
  put(bytes: Uint8Array): string {
    const id = imageIdFor(bytes);
    if (this.get(id) === undefined)
      this.#session.valuesOf(id).transact(document => {
        document.root.set('bytes', bytes);
      });
    this.#awaited.delete(id);
    this.#later.delete(id);
    return addressOf(id);
  }

  /**
   * Undefined: the picture is not here yet, does not match its name, or is nothing that we show.
   */
  get(id: DocumentId): StoredImage | undefined {
    if (!this.#awaited.has(id) && this.#awaited.size >= imagesAwaitedMax) {
      this.#later.add(id);
      return undefined;
    }
    this.#awaited.add(id);
    const value = this.#session.valuesOf(id).document.root.get('bytes');
    if (!(value instanceof Uint8Array) || value.length > imageBytesMax || imageIdFor(value) !== id)
      return undefined;
    const info = imageInfo(value);
    if (info === undefined || Math.max(info.width, info.height) > imageEdgeMax) return undefined;
    this.#awaited.delete(id);
    return { bytes: new Uint8Array(value), info };
  }

  /** An address for an `img`, valid as long as the page lives. */
  url(id: DocumentId): string | undefined {
    const known = this.#urls.get(id);
    if (known !== undefined) return known;
    const image = this.get(id);
    if (image === undefined) return undefined;
    const url = URL.createObjectURL(new Blob([image.bytes], { type: image.info.type }));
    this.#urls.set(id, url);
    return url;
  }

  /** Called when a picture that was asked for has arrived. */
  subscribe(notify: (id: DocumentId) => void): () => void {
    return this.#session.subscribeDocuments(id => {
      if (this.#later.delete(id)) this.#awaited.add(id);
      if (this.#awaited.has(id)) notify(id);
    });
  }

  close(): void {
    for (const url of this.#urls.values()) URL.revokeObjectURL(url);
    this.#urls.clear();
  }
}
