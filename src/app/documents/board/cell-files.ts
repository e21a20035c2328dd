/**
 * Photos and files in cells. As on a page, a photo becomes a picture, which every device has, and anything else an
 * attached file. Until its cell is written a picture is a `data:` address, so an unsent form shares none.
 */
import { cleanTitle } from '../../../base/values.ts';
import { isFile, type CellFile, type CellValue } from '../../../workspace/model/cells.ts';
import { load } from '../../chunks.ts';
import { imageInfo } from '../../images/image-info.ts';
import { ImageStore } from '../../images/image-store.ts';
import type { SpaceSession } from '../../session/space-session.ts';

/** Opens the browser's chooser, or the camera. */
export function chooseFile(source: 'camera' | 'any', chosen: (file: File) => void): void {
  const input = Object.assign(document.createElement('input'), { type: 'file' });
  if (source === 'camera') {
    input.accept = 'image/*';
    input.setAttribute('capture', 'environment');
  }
  input.addEventListener('change', () => input.files?.[0] && chosen(input.files[0]));
  input.click();
}

/** Undefined if it could not be added, which `ws-adding` then shows. */
export async function readCellFile(session: SpaceSession, file: File): Promise<CellFile | undefined> {
  const name = cleanTitle(file.name);
  const shrunk = file.type.startsWith('image/')
    ? await (await import('../../images/shrink.ts')).shrink(file)
    : undefined;
  const [bytes, secondPart] = shrunk?.ok === true && !shrunk.isStilled ? shrunk.parts : [];
  if (bytes !== undefined && secondPart === undefined)
    return {
      name,
      address: `data:${imageInfo(bytes)?.type ?? ''};base64,${btoa(Array.from(bytes, byte => String.fromCharCode(byte)).join(''))}`,
    };
  const added = await (await load.attachments()).addFile(session, file);
  return added && { name, address: added.address };
}

export function withPictureStored(
  session: SpaceSession,
  value: CellValue | undefined,
): CellValue | undefined {
  if (!isFile(value) || !value.address.startsWith('data:')) return value;
  const bytes = Uint8Array.from(atob(value.address.slice(value.address.indexOf(',') + 1)), byte =>
    byte.charCodeAt(0),
  );
  return { name: value.name, address: new ImageStore(session).put(bytes) };
}
