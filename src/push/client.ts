/** A page's two requests to `/ring`. `server`: any address beside it, such as that of the signaling socket. */

/** Public keys, in base64url. */
export interface PushKeys {
  readonly vapidKey: string;
  readonly sealingKey: string;
}

const urlOf = (server: string): URL => new URL('ring', server.replace(/^ws/, 'http'));

export async function pushKeysOf(server: string): Promise<PushKeys | 'not-offered' | 'unreachable'> {
  try {
    const answer = await fetch(urlOf(server), { redirect: 'error' });
    if (answer.status === 204 || answer.status === 404) return 'not-offered';
    return answer.ok ? ((await answer.json()) as PushKeys) : 'unreachable';
  } catch {
    return 'unreachable';
  }
}

/** Resolves with whether the server has answered. Nothing says whether anybody was notified. */
export const ring = (server: string, bell: string): Promise<boolean> =>
  fetch(urlOf(server), { method: 'POST', body: bell, keepalive: true, redirect: 'error' }).then(
    ({ status }) => status < 429,
    () => false,
  );
