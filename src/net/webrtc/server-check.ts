/**
 * Why a signaling server accepts no socket. A WebSocket that does not open says nothing, so the same address
 * is asked over http, where the server says what it would do (signaling-server/http/hosting-faults.ts).
 */

export type ServerFault =
  /** It would accept the socket, so something on the way drops it. */
  | 'upgrade'
  /** It welcomes pages of its own host only, and the Host header is not the page's. */
  | 'host'
  /** It has a list of origins, without the page's. */
  | 'origin'
  | 'full'
  /** A proxy answers in its place. */
  | 'behind-proxy'
  /** Something else is at this address. */
  | 'no-server'
  /** Node says so. A browser does not tell a page, and there it counts as `silent`. */
  | 'certificate'
  | 'silent';

const verdicts = new Map<string, ServerFault>([
  ['peerloom: welcome\n', 'upgrade'],
  ['peerloom: host\n', 'host'],
  ['peerloom: origin\n', 'origin'],
  ['peerloom: full\n', 'full'],
  ['Not now.\n', 'full'],
  // Servers that do not know the question.
  ['Not found.\n', 'upgrade'],
]);

/** Call it for a socket that did not open. `origin`: the page's; a program has none. */
export async function faultOf(
  url: string,
  origin: string | undefined,
  signal: AbortSignal,
  send: (url: URL, init: RequestInit) => Promise<Response> = fetch,
): Promise<ServerFault> {
  try {
    const asked = new URL(url.replace(/^ws/, 'http'));
    if (origin !== undefined) asked.searchParams.set('origin', origin);
    const answer = await send(asked, { cache: 'no-store', redirect: 'manual', signal });
    // Ours are one short line, and say their length.
    const isShort = Number(answer.headers.get('content-length') ?? Infinity) < 64;
    if (!isShort) await answer.body?.cancel();
    const verdict = isShort ? verdicts.get(await answer.text()) : undefined;
    return verdict ?? (answer.status >= 500 ? 'behind-proxy' : 'no-server');
  } catch (error) {
    const { cause } = error as { readonly cause?: { readonly code?: unknown } };
    return /CERT|LEAF_SIGNATURE/.test(String(cause?.code)) ? 'certificate' : 'silent';
  }
}
