/** Tries a socket to each of the page's servers and, where none opens, finds out why. */
import type { SignalingState } from '../../net/transport.ts';
import { faultOf, type ServerFault } from '../../net/webrtc/server-check.ts';
import { questionDeadlineMs } from '../../net/webrtc/server-round-trips.ts';
import type { SyncStatus } from '../../replica/status.ts';
import { appRoot } from '../session/app-root.ts';
import { othersAmong, pageServers } from '../session/page-servers.ts';
import { scriptUrl } from '../../ui/trusted.ts';
import type { Step } from './doctor-strings.ts';
import { serverSteps, type CheckedServer } from './server-strings.ts';

const timeoutMs = (): number => questionDeadlineMs(pageServers());

export class ServerChecks {
  readonly #changed: () => void;
  #servers: readonly CheckedServer[] | undefined;
  #asking: { readonly signaling: SignalingState } | undefined;

  constructor(changed: () => void) {
    this.#changed = changed;
  }

  /** Probes the first time, and whenever the tab has found or lost its servers since. */
  steps(status: Pick<SyncStatus, 'signaling' | 'online'>): Step[] {
    const { signaling, online } = status;
    if (!online) this.forget();
    else if (this.#asking?.signaling !== signaling) void this.#ask(signaling);
    return serverSteps(status, this.#servers, location.origin);
  }

  /** The first fault that is more specific than an unreachable server. */
  cause(status: Pick<SyncStatus, 'signaling' | 'online'>): Step | undefined {
    const steps = this.steps(status);
    const isTelling = ({ found }: CheckedServer) => typeof found === 'string' && found !== 'silent';
    return steps[this.#servers?.findIndex(isTelling) ?? -1];
  }

  forget(): void {
    this.#asking = this.#servers = undefined;
  }

  async #ask(signaling: SignalingState): Promise<void> {
    const asking = (this.#asking = { signaling });
    this.#servers = undefined;
    const servers = await Promise.all(pageServers().map(check));
    if (this.#asking !== asking) return;
    this.#servers = servers;
    this.#changed();
  }
}

async function check(url: string): Promise<CheckedServer> {
  const isOwn = othersAmong([url]).length === 0;
  const beganMs = performance.now();
  if (await opens(url)) return { url, isOwn, found: performance.now() - beganMs };
  const fault = await faultOf(url, location.origin, AbortSignal.timeout(timeoutMs()));
  return { url, isOwn, found: fault === 'silent' && isOwn ? await ownFault() : fault };
}

function opens(url: string): Promise<boolean> {
  return new Promise(resolve => {
    const socket = new WebSocket(url);
    const timer = setTimeout(() => socket.close(), timeoutMs());
    socket.onopen = socket.onclose = ({ type }: Event) => {
      clearTimeout(timer);
      resolve(type === 'open');
      socket.close();
    };
  });
}

/**
 * A page from the browser's cache opens without a warning when its server's certificate has expired.
 * Only the attempt to register a service worker tells that from a dead server, by the kind of its
 * error. The script does not exist, so none is ever registered.
 */
async function ownFault(): Promise<ServerFault> {
  if (!('serviceWorker' in navigator) || navigator.serviceWorker.controller === null) return 'silent';
  const error = await Promise.race([
    navigator.serviceWorker.register(scriptUrl(`${appRoot}assets/none.js`)).catch((error: unknown) => error),
    new Promise(resolve => setTimeout(resolve, timeoutMs())),
  ]);
  return error instanceof DOMException && error.name === 'SecurityError' ? 'certificate' : 'silent';
}
