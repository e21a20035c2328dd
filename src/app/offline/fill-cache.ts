/** Has the service worker fetch the rest of the app once the page is idle, until it has it all. */
import { offlineCopy } from '../session/offline-copy.ts';

/** The page is idle when nobody has typed or pointed for this long, … */
const pauseMs = 2000;
/** … but someone who never pauses needs the offline copy too. */
const waitMaxMs = 30_000;
/** Also covers a worker that the browser ends halfway, which never answers. */
const retryMs = 15_000;

function idle(): Promise<void> {
  const listening = new AbortController();
  return new Promise<void>(resolve => {
    let timer = setTimeout(resolve, pauseMs);
    setTimeout(resolve, waitMaxMs);
    const restart = (): void => {
      clearTimeout(timer);
      timer = setTimeout(resolve, pauseMs);
    };
    for (const type of ['keydown', 'pointerdown'])
      addEventListener(type, restart, { capture: true, passive: true, signal: listening.signal });
  }).finally(() => listening.abort());
}

export async function fillCacheWhenIdle(): Promise<void> {
  const registration = await navigator.serviceWorker.ready;
  await idle();
  const complete = new AbortController();
  const ask = (): void => {
    const { port1, port2 } = new MessageChannel();
    port1.onmessage = ({ data: isComplete }: MessageEvent<boolean>) => {
      port1.close();
      if (!isComplete) return;
      clearInterval(timer);
      complete.abort();
      offlineCopy.resolve(true);
    };
    registration.active?.postMessage({ type: 'fill' }, [port2]);
  };
  const timer = setInterval(ask, retryMs);
  addEventListener('online', ask, { signal: complete.signal });
  ask();
}
