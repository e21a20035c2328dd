/** UI strings of the connection diagnostics about each of the page's servers. Pure. */
import type { ServerFault } from '../../net/webrtc/server-check.ts';
import type { SyncStatus } from '../../replica/status.ts';
import { duration } from '../../ui/format.ts';
import type { Step } from './doctor-strings.ts';
import { t } from '../../ui/messages.ts';

export interface CheckedServer {
  readonly url: string;
  /** The page came from there. */
  readonly isOwn: boolean;
  /** How many milliseconds a socket took to open, or why none did. */
  readonly found: number | ServerFault;
}

type Strings = Required<Pick<Step, 'title' | 'detail' | 'action'>>;

/** `isNamed`: the page has several servers, so titles say which. `origin`: the page's. */
function faultStrings(
  { url, isOwn }: CheckedServer,
  fault: ServerFault,
  origin: string,
  isNamed: boolean,
): Strings {
  const { host } = new URL(url);
  const address = url.replace(/^ws/, 'http');
  if (fault === 'host' && isOwn)
    return {
      title: t(
        'doctor.server.fault.title',
        'The server{isNamed, select, true { {host}} other {}} refuses this page',
        { isNamed, host },
      ),
      detail: t(
        'doctor.server.fault.detail',
        'The proxy in front of it changes the Host header, so it takes this page for a foreign one.',
      ),
      action: t(
        'doctor.server.fault.action',
        'Have the proxy pass the header on. With nginx: proxy_set_header Host $http_host;',
      ),
    };
  switch (fault) {
    case 'host':
    case 'origin':
      return {
        title: t(
          'doctor.server.fault.origin.title',
          'The server{isNamed, select, true { {host}} other {}} refuses this page',
          { isNamed, host },
        ),
        detail: t('doctor.server.fault.origin.detail', 'It isn’t set up for pages of {origin}.', { origin }),
        action: t('doctor.server.fault.origin.action', 'Start it with --origin {origin}', { origin }),
      };
    case 'upgrade':
      return {
        title: t(
          'doctor.server.fault.upgrade.title',
          'The server{isNamed, select, true { {host}} other {}} takes no connection',
          { isNamed, host },
        ),
        detail: t(
          'doctor.server.fault.upgrade.detail',
          'It answers, but the WebSocket doesn’t open: something in between blocks it, or drops its Upgrade header.',
        ),
        action: t(
          'doctor.server.fault.upgrade.action',
          'Check that the proxy in front of it passes that header on. Some office networks block WebSockets.',
        ),
      };
    case 'full':
      return {
        title: t(
          'doctor.server.fault.full.title',
          'The server{isNamed, select, true { {host}} other {}} is too busy',
          { isNamed, host },
        ),
        detail: t('doctor.server.fault.full.detail', 'It has reached a limit, in all or for your address.'),
        action: t(
          'doctor.server.fault.full.action',
          'Peerloom keeps trying. Behind a proxy, start the server with --trusted-hops 1.',
        ),
      };
    case 'behind-proxy':
      return {
        title: t(
          'doctor.server.fault.behindProxy.title',
          'The server{isNamed, select, true { {host}} other {}} doesn’t answer',
          { isNamed, host },
        ),
        detail: t(
          'doctor.server.fault.behindProxy.detail',
          'The proxy in front of it answers, but can’t reach it. People already connected stay connected.',
        ),
        action: t(
          'doctor.server.fault.behindProxy.action',
          'Start the server again. Until then, people can use Sync with a device nearby, in the status.',
        ),
      };
    case 'no-server':
      return {
        title: t(
          'doctor.server.fault.noServer.title',
          'The server{isNamed, select, true { {host}} other {}} isn’t at its address',
          { isNamed, host },
        ),
        detail: t('doctor.server.fault.noServer.detail', 'Something else answers at {address}.', { address }),
        action: t(
          'doctor.server.fault.noServer.action',
          'Have the proxy pass that address on. For a host of plain files, write the app with --static.',
        ),
      };
    case 'certificate':
      return {
        title: t(
          'doctor.server.fault.certificate.title',
          'The server{isNamed, select, true { {host}} other {}} has a certificate that doesn’t fit',
          { isNamed, host },
        ),
        detail: t(
          'doctor.server.fault.certificate.detail',
          'It has expired, is for another name, or this device doesn’t trust its issuer.',
        ),
        action: t(
          'doctor.server.fault.certificate.action',
          'Open {address} in a new tab: the browser says which. Then renew or replace the certificate.',
          { address },
        ),
      };
    case 'silent': {
      const isSecure = url.startsWith('wss:');

      return {
        title: t(
          'doctor.server.fault.silent.title',
          'The server{isNamed, select, true { {host}} other {}} doesn’t answer',
          { isNamed, host },
        ),
        detail: t(
          'doctor.server.fault.silent.detail',
          '{isOwn, select, true {The server this page came from} other {It}} isn’t there{isSecure, select, true {, or its certificate doesn’t fit} other {}}. People already connected stay connected.',
          { isOwn, isSecure },
        ),
        action: isSecure
          ? t(
              'doctor.server.fault.silent.openInNew',
              'Open {address} in a new tab: the browser says which. Meanwhile, people can use Sync with a device nearby, in the status.',
              { address },
            )
          : t(
              'doctor.server.fault.silent.startServerAgain',
              'Start the server again. Until then, people can use Sync with a device nearby, in the status.',
            ),
      };
    }
  }
}

/** `servers`: undefined while they are being probed. */
export function serverSteps(
  { signaling, online }: Pick<SyncStatus, 'signaling' | 'online'>,
  servers: readonly CheckedServer[] | undefined,
  origin: string,
): Step[] {
  const key = 'meeting';
  if (!online)
    return [
      {
        key,
        state: 'unneeded',
        title: t('doctor.server.server', 'Server'),
        detail: t('doctor.server.notAskedWhile', 'Not asked while the network is off.'),
      },
    ];
  if (servers === undefined)
    return [
      {
        key,
        state: 'checking',
        title: t('doctor.server.server', 'Server'),
        detail: t('doctor.server.asking', 'Asking…'),
      },
    ];
  if (servers.length === 0)
    return [
      {
        key,
        state: 'failed',
        title: t('doctor.server.pageHasNo', 'This page has no server that it can use'),
        detail: t(
          'doctor.server.cameOverHttps',
          'It came over https, and names only servers without a certificate.',
        ),
        action: t(
          'doctor.server.action',
          'Write the app again, with --also and an address that begins with wss:',
        ),
      },
    ];
  return servers.map((one): Step => {
    const { url, found } = one;
    const { host } = new URL(url);
    const isNamed = servers.length > 1;
    if (typeof found === 'number')
      return {
        key,
        state: 'ok',
        title: t(
          'doctor.server.serverAnswers',
          'The server{isNamed, select, true { {host}} other {}} answers',
          { isNamed, host },
        ),
        detail: t('doctor.server.answeredIn', 'It answered in {duration}.', {
          duration: duration(found),
        }),
      };
    // One server is enough.
    return {
      key,
      state: signaling === 'connected' ? 'warning' : 'failed',
      ...faultStrings(one, found, origin, isNamed),
    };
  });
}
