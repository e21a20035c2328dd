/** Defers loading the keyboard shortcuts and their dialogs (tools.ts). */
import { afterOpening, whenLoaded } from '../chunks.ts';
import { isLetter } from '../../ui/letter-key.ts';

/** A page that is never idle gets its keyboard shortcuts after this long. */
const restMs = 2000;

/**
 * Loads the keyboard shortcuts when the page is idle. `palette` opens the palette for people who ask for it
 * before that, while `host` is on the screen.
 */
export function loadToolsSoon(host: Element, palette: () => void): void {
  const early = (event: KeyboardEvent): void => {
    if (event.defaultPrevented || !host.isConnected) return;
    if (!isLetter(event, 'K') || !(event.ctrlKey || event.metaKey) || event.altKey) return;
    event.preventDefault();
    palette();
  };
  addEventListener('keydown', early);
  const begin = (): void => void whenLoaded('tools').then(() => removeEventListener('keydown', early));
  afterOpening(() => {
    if ('requestIdleCallback' in window) window.requestIdleCallback(begin, { timeout: restMs });
    else setTimeout(begin, restMs);
  });
}
