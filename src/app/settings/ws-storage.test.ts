import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { page, userEvent } from 'vitest/browser';
import type { DocumentId } from '../../base/ids.ts';
import { addDocument, readCatalogue, removeDocument } from '../../workspace/model/catalogue.ts';
import { purge } from '../../workspace/model/folders.ts';
import { accessibilityFaults, faultsInTheme } from '../testing/axe.ts';
import { openSession } from '../testing/session.ts';
import { takenSentence } from './strings.ts';
import type { WsStorage } from './ws-storage.ts';
import './ws-storage.ts';
import { blobOf } from '../export/save-file.ts';

let element: WsStorage;

const ownBackup = async (): Promise<File> =>
  new File([await blobOf((await element.session!.storage.wholeSpace())!.file)], 'backup.peerloom');

beforeEach(async () => {
  element = document.createElement('ws-storage');
  element.session = await openSession('words');
  document.body.append(element);
  await page.getByText('Storage and more').click();
});
afterEach(() => {
  element.remove();
  document.documentElement.style.removeProperty('color-scheme');
});

test.each(['light', 'dark'])(
  'accessibility, %s: used, not protected, backup and file',
  { tags: 'rest' },
  async scheme => {
    document.documentElement.style.setProperty('color-scheme', scheme);
    await page.viewport(390, 780);
    await expect.element(page.getByText('The browser may clear it')).toBeVisible();
    expect(await faultsInTheme(scheme)).toEqual([]);
    expect(document.documentElement.scrollWidth).toBeLessThanOrEqual(390);
  },
);

test('a warning with advice appears only in browsers that delete storage after seven days without a visit', async () => {
  const words = page.getByText('Safari deletes this copy');
  await expect.element(page.getByText('The browser may clear it')).toBeVisible();
  expect(words.query()).toBeNull();
  const vendor = vi.spyOn(Navigator.prototype, 'vendor', 'get').mockReturnValue('Apple Computer, Inc.');
  element.requestUpdate();
  await expect.element(words).toBeVisible();
  await expect.element(page.getByText('home screen or Dock')).toBeVisible();
  vendor.mockRestore();
});

test('keyboard: requesting persistent storage announces the browser’s answer', async () => {
  await expect.element(page.getByRole('button', { name: 'Ask the browser' })).toBeVisible();
  await userEvent.keyboard('{Tab}{Enter}');
  await expect.element(page.getByText('The browser didn’t agree.')).toBeVisible();
});

test('a file that is read in: what became of it is said, in words for each refusal', async () => {
  const input = page.getByLabelText('Restore from a file');
  await userEvent.upload(input, await ownBackup());
  await expect.element(page.getByText('You already have everything in that file.')).toBeVisible();
  const refusals = ['not-a-backup', 'newer-version', 'another-space', 'seal', 'incomplete'] as const;
  const said = refusals.map((reason): string => takenSentence({ ok: false, reason, added: 2 }));
  expect(new Set(said).size).toBe(refusals.length);
  expect(takenSentence({ ok: true, added: 1 })).toBe('1 change added. Nothing was replaced.');
});

test(
  'a backup offers its link, and one of another space asks for that space’s',
  { tags: 'rest' },
  async () => {
    const saved: string[] = [];
    vi.spyOn(HTMLAnchorElement.prototype, 'click').mockImplementation(function (this: HTMLAnchorElement) {
      saved.push(this.download);
    });
    await page.getByRole('button', { name: 'Back up this space' }).click();
    await expect.element(page.getByText('Nobody can open it without the link')).toBeVisible();
    await page.getByRole('button', { name: 'Save the link' }).click();
    expect(saved).toEqual([
      expect.stringMatching(/^words \d{4}-\d\d-\d\d\.peerloom$/),
      expect.stringMatching(/^words \d{4}-\d\d-\d\d link\.txt$/),
    ]);
    const { storage } = element.session!;
    vi.spyOn(storage, 'importFile').mockResolvedValue({ ok: false, reason: 'another-space', added: 0 });
    const carry = vi.spyOn(storage, 'carry').mockResolvedValue('other-link');
    await userEvent.upload(page.getByLabelText('Restore from a file'), new File(['x'], 'other.peerloom'));
    await page.getByRole('textbox', { name: 'Link of that space' }).fill('https://example.org/s#abc');
    expect(await accessibilityFaults()).toEqual([]);
    await userEvent.keyboard('{Enter}');
    await expect.element(page.getByText('needs the link that its space had')).toBeVisible();
    expect(carry).toHaveBeenCalledWith(expect.any(File), 'https://example.org/s#abc');
    vi.restoreAllMocks();
  },
);

test('an incomplete backup says so, and has another name than a whole one', async () => {
  const click = vi.spyOn(HTMLAnchorElement.prototype, 'click').mockReturnValue();
  vi.spyOn(element.session!.storage, 'wholeSpace').mockResolvedValue({ file: new Blob(['x']), missing: 32 });
  await page.getByRole('button', { name: 'Back up this space' }).click();
  await expect
    .element(page.getByText('This file is incomplete: this device can’t read 32 changes'))
    .toBeVisible();
  expect((click.mock.contexts[0] as HTMLAnchorElement).download).toMatch(/\d\.incomplete\.peerloom$/);
  vi.restoreAllMocks();
});

test('[WHO9] a backup offers what was emptied from the trash, but not what was erased', async () => {
  const session = element.session!;
  const erased = 'ab'.repeat(16) as DocumentId;
  session.catalogue.transact(catalogue => {
    addDocument(catalogue, erased, 'board', '');
    for (const id of [session.firstPage, erased]) {
      removeDocument(catalogue, id, { name: 'Kim', wallMs: 0 });
      purge(catalogue, id);
    }
  });
  await userEvent.upload(page.getByLabelText('Restore from a file'), await ownBackup());
  await page.getByRole('button', { name: 'Restore “' }).click();
  await expect.element(page.getByText('“words” is back in the list.')).toBeVisible();
  expect(readCatalogue(session.catalogue.document, session.firstPage).removed).toMatchObject([
    { documentId: erased },
  ]);
});
