/**
 * The Lab's entry. The first picture is a recording that the build made: it is asked for here,
 * beside the page that shows it.
 */
import '../../ui/fonts.css';
import '../../ui/tokens.css';
import '../../ui/theme.ts';
import { catalogue } from 'virtual:lab-catalogue';
import { importChunk } from '../../ui/import-chunk.ts';
import { addressIn } from './address.ts';

Object.assign(globalThis, { peerloomImport: importChunk });

async function main(): Promise<void> {
  const address = addressIn(location.hash);
  const entry = address.type === 'story' ? catalogue.find(({ id }) => id === (address.id ?? id)) : undefined;
  const picture = entry && fetch(entry.recording);
  // start.ts sees a failure of either, and reports it.
  picture?.catch(() => undefined);
  entry?.load().catch(() => undefined);
  const { start } = await import('./start.ts');
  await start(document.body, catalogue, picture);
}

main().catch((error: unknown) => {
  console.error(error);
  document.body.textContent = 'The Lab did not load completely. Reload the page to try again.';
});
