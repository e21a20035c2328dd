/**
 * The page's entry. These few lines start loading everything that opening a space waits for. start.ts goes on
 * from there, and loads the screens and the replica.
 */
import { arrive } from './runtime/arrival.ts';
import { endFirstProgress, showFirstProgress } from './runtime/first-progress.ts';
import { appRoot } from './session/app-root.ts';
import { load, preload } from './chunks.ts';
import { importChunk } from '../ui/import-chunk.ts';
import { loadLanguage, loadLocaleData } from '../ui/language.ts';

const root = document.querySelector<HTMLElement>('#app') ?? document.body;

async function main(): Promise<void> {
  // The Lab is a separate page, which a static file server serves only under its file name.
  const lab = /^#\/lab(\/.*)?$/.exec(location.hash);
  if (lab !== null) {
    location.replace(`${appRoot}lab.html#${lab[1] ?? ''}`);
    return;
  }
  // Modules build their tables of text when they are evaluated, so every chunk waits for the language.
  const language = loadLanguage();
  Object.assign(globalThis, { peerloomImport: (path: string) => language.then(() => importChunk(path)) });
  const arrival = arrive();
  if (arrival.type === 'opening' && arrival.isJoiner) showFirstProgress();
  // In the order in which they are needed. A joiner's connection takes many round trips after its code has
  // loaded, and the mailbox's text has to be checked and stored. The editor loads meanwhile.
  if (arrival.type === 'opening') {
    const engine = load.documentEngine().catch(() => undefined);
    if (arrival.isJoiner) {
      const links = load.links().catch(() => undefined);
      // A browser has six connections, so the first request to the mailbox goes before the other chunks.
      await Promise.race([links, arrival.underWay]);
      preload('mailbox', 'packs', 'editor');
      await links;
      await engine;
    }
  }
  const starting = import('./start.ts');
  if (arrival.type === 'opening') preload('editor');
  await language;
  // The first screen formats a number, and this thread is idle while the chunks load. A joiner's is not: its
  // commit Worker reads the locale data.
  if (arrival.type !== 'opening' || !arrival.isJoiner) loadLocaleData();
  const { start } = await starting;
  start(root, arrival);
}

main().catch((error: unknown) => {
  console.error(error);
  endFirstProgress();
  // Every browser that the build targets has this. An older one cannot parse the screens that would say so.
  root.textContent =
    'canParse' in URL
      ? 'Peerloom did not load completely. Reload the page to try again.'
      : 'This browser is too old for Peerloom. Update it, or on an iPhone or iPad update the system to iOS 18.4 or newer.';
});
