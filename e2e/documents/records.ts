/** A survey's table, for the tests and pictures that need one. */
import { expect, type Page } from '@playwright/test';

export const sightings = `Species,When,Site,Count,Ringed,Remarks
Curlew,2027-01-05 10:38,Saltings,35,yes,
Oystercatcher,2027-01-07 07:19,Sluice,1240,,"one flock, counted in tens"
Redshank,2027-01-08 11:04,Saltings,96,,
Bar-tailed godwit,2027-01-08 15:27,North marsh,86,,
Curlew,2027-01-10 08:24,Saltings,56,yes,"yellow ring, left leg"
Little egret,2027-01-10 09:12,Saltings,7,,feeding on the tide line
`;

export async function importFile(
  page: Page,
  file: { name: string; mimeType: string; buffer: Buffer },
): Promise<void> {
  await page.getByRole('button', { name: 'New document' }).click();
  const chooser = page.waitForEvent('filechooser');
  await page.getByRole('menuitem', { name: 'Import…' }).click();
  await (await chooser).setFiles(file);
}

export async function importCsv(page: Page, text: string): Promise<void> {
  await importFile(page, { name: 'Sightings.csv', mimeType: 'text/csv', buffer: Buffer.from(text) });
  await page.getByRole('button', { name: /^Add \d+ rows/ }).click();
  await expect(page.getByRole('grid')).toBeVisible();
}

export async function addField(page: Page, name: string, type: string, setting?: string): Promise<void> {
  await page.getByRole('button', { name: 'Add a field…' }).click();
  const dialog = page.getByRole('dialog', { name: 'New field' });
  await dialog.getByRole('textbox', { name: 'Name' }).fill(name);
  await dialog.getByRole('combobox', { name: 'Type' }).selectOption(type);
  if (setting !== undefined) await dialog.getByRole('checkbox', { name: setting }).check();
  await dialog.getByRole('button', { name: 'Add', exact: true }).click();
  await expect(page.getByRole('columnheader', { name })).toBeAttached();
}

/** A picture of one colour, as a file. */
export async function photoOf(page: Page, colour: string) {
  const url = await page.evaluate(fillStyle => {
    const canvas = document.createElement('canvas');
    Object.assign(canvas.getContext('2d')!, { fillStyle }).fillRect(0, 0, canvas.width, canvas.height);
    return canvas.toDataURL();
  }, colour);
  return { name: `${colour}.png`, mimeType: 'image/png', buffer: Buffer.from(url.split(',')[1]!, 'base64') };
}
