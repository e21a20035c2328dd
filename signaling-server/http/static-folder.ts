/**
 * `--static DIR`: the app as a folder for any host of plain files. Its servers are written into the page,
 * since a file of settings would cost every visitor a round trip before the first socket.
 */
import { cp, readdir, readFile, writeFile } from 'node:fs/promises';
import { basename, join, resolve } from 'node:path';
import { PageSettings, type HostLinks } from './page-settings.ts';

/** In this order, and after all else: a folder that is being served never names a missing file. */
const lastFiles = ['device.html', 'guest.html', 'index.html', 'sw.js'];

/**
 * Rejects with a readable message. An earlier version in the folder is replaced; its scripts stay, since open
 * tabs may still ask for them.
 */
export async function writeStaticFolder(
  distDir: string,
  folder: string,
  servers: readonly string[],
  links: HostLinks = {},
): Promise<void> {
  const textOf = (dir: string) => readFile(join(dir, 'index.html'), 'utf8').catch(() => '');
  if ((await textOf(distDir)) === '') throw new Error('The app is not built yet: run "npm run build".');
  const isEmpty = (await readdir(folder).catch(() => [])).length === 0;
  if (!isEmpty && !/<meta name="peerloom-signaling"[^>]* data-static/.test(await textOf(folder)))
    throw new Error(`--static: ${resolve(folder)} holds other files. Name a new or an empty folder.`);
  const settings = new PageSettings(servers, { isStatic: true, links });
  await cp(distDir, folder, { recursive: true, filter: path => !lastFiles.includes(basename(path)) });
  const built = await readdir(distDir);
  for (const name of lastFiles.filter(one => built.includes(one)))
    await writeFile(join(folder, name), settings.into(name, await readFile(join(distDir, name))));
}
