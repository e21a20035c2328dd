/**
 * A relay whose tunnels run in a Worker. The commit Worker then hands a keystroke straight to it. On the
 * page's thread it would wait until the page has drawn what was typed.
 */
import { Relay } from './relay.ts';
import type { FromTunnel } from './tunnel-messages.ts';

/** `start` starts relay.worker.ts. */
export function relayInWorker(start: () => Worker): Relay {
  return new Relay((notify, failed) => {
    const worker = start();
    worker.onmessage = ({ data }: MessageEvent<FromTunnel>) => notify(data);
    worker.onerror = failed;
    return {
      obey: message => worker.postMessage(message, message.type === 'outbox' ? [message.port] : []),
      close: () => worker.postMessage('close'),
    };
  });
}
