/**
 * The Lab's entry. The first picture is a recording that the build made: it is asked for here,
 * beside the page that shows it.
 */
import '../../ui/fonts.css';
import '../../ui/tokens.css';
import '../../ui/theme.ts';
import { recordings } from 'virtual:lab-recordings';
import { addressIn } from './address.ts';

async function main(): Promise<void> {
  const address = addressIn(location.hash);
  const place =
    address.type === 'tale' ? recordings[address.id ?? Object.keys(recordings)[0] ?? ''] : undefined;
  const picture = place === undefined ? undefined : fetch(place);
  // start.ts sees and says it.
  picture?.catch(() => undefined);
  const { start } = await import('./start.ts');
  await start(document.body, recordings, picture);
}

main().catch((error: unknown) => {
  console.error(error);
  document.body.textContent = 'The Lab did not load completely. Reload the page to try again.';
});
