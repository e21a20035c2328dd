/**
 * A page's two requests to `/ring`, where the server sends a **bell**: a push notification that its recipient
 * has prepared (bell.ts). `server`: any address beside it, such as that of the signaling socket.
 */
import { backoffMs } from '../../base/backoff.ts';

/** As for the mailbox: nothing is gained by giving up sooner. */
const answerWithinMs = 60_000;
const ringBackoff = { firstMs: 2000, maxMs: 60_000 };

/** `busy`: it may work later. `gone`: the subscription has ended. `refused`: the service does not accept this server. */
export type ServiceOutcome = 'sent' | 'busy' | 'gone' | 'refused';

/** Public keys, in base64url. */
export interface PushKeys {
  readonly vapidKey: string;
  /** The key to which bells are encrypted. The name is sent. */
  readonly sealingKey: string;
}

const urlOf = (server: string): URL => new URL('ring', server.replace(/^ws/, 'http'));

export async function pushKeysOf(server: string): Promise<PushKeys | 'not-offered' | 'unreachable'> {
  try {
    const answer = await fetch(urlOf(server), {
      redirect: 'error',
      signal: AbortSignal.timeout(answerWithinMs),
    });
    if (answer.status === 204 || answer.status === 404) return 'not-offered';
    return answer.ok ? ((await answer.json()) as PushKeys) : 'unreachable';
  } catch {
    return 'unreachable';
  }
}

/** Undefined if the server does not answer. */
export const postBell = (server: string, bell: string): Promise<Response | undefined> =>
  fetch(urlOf(server), {
    method: 'POST',
    body: bell,
    keepalive: true,
    redirect: 'error',
    signal: AbortSignal.timeout(answerWithinMs),
  }).catch(() => undefined);

/**
 * False if it is worth another try. The server logs a bell that it refuses for good: its sender could do
 * nothing about that.
 */
export async function ring(server: string, bell: string): Promise<boolean> {
  const answer = await postBell(server, bell);
  return answer !== undefined && answer.status < 429 && answer.status !== 408;
}

/** For a page without jobs. It ends with the page. */
export async function ringUntilAccepted(server: string, bell: string): Promise<void> {
  for (let failures = 0; !(await ring(server, bell)); failures++)
    await new Promise(resolve => setTimeout(resolve, backoffMs(ringBackoff, failures)));
}
