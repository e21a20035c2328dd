/** What the connection doctor says about each of the page's servers. Pure. */
import type { ServerFault } from '../../net/webrtc/server-check.ts';
import type { SyncStatus } from '../../replica/status.ts';
import { duration } from '../../ui/format.ts';
import type { Step } from './doctor.ts';

export interface CheckedServer {
  readonly url: string;
  /** The page came from there. */
  readonly isOwn: boolean;
  /** How many milliseconds a socket took to open, or why none did. */
  readonly found: number | ServerFault;
}

type Words = Required<Pick<Step, 'title' | 'detail' | 'action'>>;

/** `server`: what it is called at the beginning of a sentence. `origin`: the page's. */
function faultWords(
  { url, isOwn }: CheckedServer,
  fault: ServerFault,
  origin: string,
  server: string,
): Words {
  const address = url.replace(/^ws/, 'http');
  if (fault === 'host' && isOwn)
    return {
      title: `${server} refuses this page`,
      detail: 'The proxy in front of it changes the Host header, so it takes this page for a foreign one.',
      action: 'Have the proxy pass the header on. With nginx: proxy_set_header Host $http_host;',
    };
  switch (fault) {
    case 'host':
    case 'origin':
      return {
        title: `${server} refuses this page`,
        detail: `It isn’t set up for pages of ${origin}.`,
        action: `Start it with --origin ${origin}`,
      };
    case 'upgrade':
      return {
        title: `${server} takes no connection`,
        detail:
          'It answers, but the WebSocket doesn’t open: something in between blocks it, or drops its Upgrade header.',
        action:
          'Check that the proxy in front of it passes that header on. Some office networks block WebSockets.',
      };
    case 'full':
      return {
        title: `${server} is too busy`,
        detail: 'It has reached a limit, in all or for your address.',
        action: 'Peerloom keeps trying. Behind a proxy, start the server with --trusted-hops 1.',
      };
    case 'behind-proxy':
      return {
        title: `${server} doesn’t answer`,
        detail:
          'The proxy in front of it answers, but can’t reach it. People already connected stay connected.',
        action: 'Start the server again. Until then, people can join through Share, Trouble connecting?',
      };
    case 'no-server':
      return {
        title: `${server} isn’t at its address`,
        detail: `Something else answers at ${address}.`,
        action:
          'Have the proxy pass that address on. For a host of plain files, write the app with --static.',
      };
    case 'certificate':
      return {
        title: `${server} has a certificate that doesn’t fit`,
        detail: 'It has expired, is for another name, or this device doesn’t trust its issuer.',
        action: `Open ${address} in a new tab: the browser says which. Then renew or replace the certificate.`,
      };
    case 'silent': {
      const isSecure = url.startsWith('wss:');
      const which = isOwn ? 'The server this page came from' : 'It';
      return {
        title: `${server} doesn’t answer`,
        detail: `${which} isn’t there${isSecure ? ', or its certificate doesn’t fit' : ''}. People already connected stay connected.`,
        action: `${isSecure ? `Open ${address} in a new tab: the browser says which. Meanwhile` : 'Start the server again. Until then'}, people can join through Share, Trouble connecting?`,
      };
    }
  }
}

/** `servers`: undefined while they are being asked. */
export function serverSteps(
  { signaling, online }: Pick<SyncStatus, 'signaling' | 'online'>,
  servers: readonly CheckedServer[] | undefined,
  origin: string,
): Step[] {
  const key = 'meeting';
  if (!online)
    return [{ key, state: 'unneeded', title: 'Server', detail: 'Not asked while the network is off.' }];
  if (servers === undefined) return [{ key, state: 'checking', title: 'Server', detail: 'Asking…' }];
  if (servers.length === 0)
    return [
      {
        key,
        state: 'failed',
        title: 'This page has no server that it can use',
        detail: 'It came over https, and names only servers without a certificate.',
        action: 'Write the app again, with --also and an address that begins with wss:',
      },
    ];
  return servers.map((one): Step => {
    const { url, found } = one;
    const server = servers.length === 1 ? 'The server' : `The server ${new URL(url).host}`;
    if (typeof found === 'number')
      return { key, state: 'ok', title: `${server} answers`, detail: `It answered in ${duration(found)}.` };
    // One server is enough.
    return {
      key,
      state: signaling === 'connected' ? 'warning' : 'failed',
      ...faultWords(one, found, origin, server),
    };
  });
}
