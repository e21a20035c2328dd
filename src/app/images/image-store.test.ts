import { expect, test } from 'vitest';
import type { DocumentId } from '../../base/ids.ts';
import { imagesAwaitedMax } from '../../base/limits.ts';
import { PlainValues } from '../testing/plain-values.ts';
import { ImageStore, imageIdFor } from './image-store.ts';

/** Only the head of a picture: the tests here read nothing more. */
function picture(n: number): Uint8Array {
  const bytes = new Uint8Array(32);
  bytes.set(new TextEncoder().encode('\0PNG\r\n\x1a\n\0\0\0\0IHDR'));
  bytes[0] = 0x89;
  new DataView(bytes.buffer).setUint32(16, 1 + n);
  new DataView(bytes.buffer).setUint32(20, 1);
  return bytes;
}

class Documents {
  readonly kept = new Map<DocumentId, PlainValues>();
  #notify: (id: DocumentId) => void = () => undefined;
  valuesOf(id: DocumentId): PlainValues {
    let values = this.kept.get(id);
    if (values === undefined) this.kept.set(id, (values = new PlainValues()));
    return values;
  }
  subscribeDocuments(notify: (id: DocumentId) => void): () => void {
    this.#notify = notify;
    return () => undefined;
  }
  bring(bytes: Uint8Array): void {
    const id = imageIdFor(bytes);
    this.valuesOf(id).document.root.set('bytes', bytes);
    this.#notify(id);
  }
}

const many = Array.from({ length: 2 * imagesAwaitedMax }, (_, n) => picture(n));

test('a page shows all its pictures, however many', () => {
  const documents = new Documents();
  const imageStore = new ImageStore(documents);
  for (const bytes of many) imageStore.put(bytes);
  expect(many.filter(bytes => imageStore.get(imageIdFor(bytes)) === undefined)).toEqual([]);
});

test('names of missing pictures create few documents, and each picture is shown once it arrives', () => {
  const documents = new Documents();
  const imageStore = new ImageStore(documents);
  const told: DocumentId[] = [];
  imageStore.subscribe(id => told.push(id));
  for (const bytes of many) expect(imageStore.get(imageIdFor(bytes))).toBeUndefined();
  expect(documents.kept.size).toBe(imagesAwaitedMax);
  for (const bytes of many.toReversed()) documents.bring(bytes);
  expect(new Set(told)).toEqual(new Set(many.map(imageIdFor)));
  expect(many.filter(bytes => imageStore.get(imageIdFor(bytes)) === undefined)).toEqual([]);
});
