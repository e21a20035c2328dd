/** Attached files, as people use them. */
import { createHash, randomBytes } from 'node:crypto';
import { readFile } from 'node:fs/promises';
import type { Locator } from '@playwright/test';
import { expect } from '../support/test.ts';
import type { Writer } from '../support/writer.ts';
import type { Mesh } from '../../src/net/webrtc/mesh.ts';

export interface Sample {
  readonly name: string;
  readonly mimeType: string;
  readonly buffer: Buffer;
}

export const sample = (name: string, bytes: number): Sample => ({
  name,
  mimeType: '',
  buffer: randomBytes(bytes),
});
export const hashOf = (bytes: Uint8Array): string => createHash('sha256').update(bytes).digest('hex');

/** One second of silence. */
export function sound(name: string): Sample {
  const buffer = Buffer.alloc(44 + 8000, 128);
  buffer.write(
    'RIFF\0\0\0\0WAVEfmt \x10\0\0\0\x01\0\x01\0\x40\x1f\0\0\x40\x1f\0\0\x01\0\x08\0data\x40\x1f\0\0',
    'latin1',
  );
  buffer.writeUInt32LE(buffer.length - 8, 4);
  return { name, mimeType: 'audio/wav', buffer };
}

/** The file's box: in the open dialog if there is one, or else on the page. */
export const boxOf = ({ page }: Writer, name: string): Locator =>
  page.getByRole('group', { name, exact: true }).last();

export async function choose(
  { page }: Writer,
  open: () => Promise<void>,
  files: readonly Sample[],
): Promise<void> {
  const [chooser] = await Promise.all([page.waitForEvent('filechooser'), open()]);
  await chooser.setFiles([...files]);
}

/** At the end of the page, through the slash menu. */
export async function attach(writer: Writer, ...files: Sample[]): Promise<void> {
  await writer.loaded();
  await writer.append('\n/file');
  await choose(writer, () => writer.page.getByRole('option', { name: 'File' }).click(), files);
}

export async function bring(
  on: Locator,
  how: 'drop' | 'paste',
  name: string,
  text: string,
  type = '',
): Promise<void> {
  await on.evaluate(
    (element, { how, name, text, type }) => {
      const data = new DataTransfer();
      data.items.add(new File([text], name, { type }));
      const { left, bottom } = element.getBoundingClientRect();
      const init = {
        bubbles: true,
        cancelable: true,
        composed: true,
        clientX: left + 99,
        clientY: bottom - 9,
      };
      element.dispatchEvent(
        how === 'drop'
          ? new DragEvent(how, { ...init, dataTransfer: data })
          : new ClipboardEvent(how, { ...init, clipboardData: data }),
      );
    },
    { how, name, text, type },
  );
}

export async function saved({ page }: Writer, button: Locator): Promise<Buffer> {
  const [download] = await Promise.all([page.waitForEvent('download', { timeout: 120_000 }), button.click()]);
  return readFile(await download.path());
}
export async function downloads(writer: Writer, { name, buffer }: Sample): Promise<void> {
  expect(hashOf(await saved(writer, boxOf(writer, name).getByRole('button', { name: 'Download' })))).toBe(
    hashOf(buffer),
  );
}

export async function fromMenu(writer: Writer, name: string, item: string): Promise<void> {
  await boxOf(writer, name)
    .getByRole('button', { name: `${name}: more` })
    .click();
  await writer.page.getByRole('menuitem', { name: item }).click();
}

export async function openFiles({ page }: Writer): Promise<Locator> {
  await page.locator('ws-files-item').getByRole('button').click();
  return page.getByRole('dialog', { name: 'Files' });
}

export const statusOf = ({ page }: Writer, name: string) =>
  page.evaluate(
    async name =>
      (await globalThis.peerloom?.session.files())?.list().find(file => file.name === name)?.status,
    name,
  );
export async function has(writer: Writer, name: string): Promise<void> {
  await expect.poll(async () => (await statusOf(writer, name))?.local).toBe('here');
}

/** Delays this tab's links, so that a transfer lasts long enough to be interrupted. */
export async function slowDown({ page }: Writer, bytesPerS: number): Promise<void> {
  await page.evaluate(bytesPerS => {
    const session = globalThis.peerloom?.session;
    const { conditioner } = (session?.mesh as unknown as { inner: Mesh }).inner;
    for (const { replicaId } of session?.status().peers ?? [])
      conditioner.set(session?.replica.linkOf(replicaId) ?? '', 'both', { bandwidthBytesPerS: bytesPerS });
  }, bytesPerS);
}
