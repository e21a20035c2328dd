/** The Worker in which a page's tunnels run (in-worker.ts). */
import { sendingFirst } from '../send-first.ts';
import type { ToTunnel } from './tunnel-messages.ts';
import { Tunnels } from './tunnels.ts';

/** A Worker that ended at once would reset its sockets instead of closing them. */
const closingMs = 1_000;

const tunnels = new Tunnels(
  (url, first) => sendingFirst(new WebSocket(url), first),
  message => self.postMessage(message),
);

self.onmessage = ({ data }: MessageEvent<ToTunnel | 'close'>) => {
  if (data !== 'close') {
    tunnels.obey(data);
    return;
  }
  tunnels.close();
  setTimeout(() => self.close(), closingMs);
};
