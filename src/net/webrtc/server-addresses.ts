/**
 * Addresses of signaling servers, and how a link names them (docs/protocols/link.md).
 *
 * A server hands out the app at some address, which may have a path, and takes sockets at `signal` beside it.
 * So the link `…/s#` names that server implicitly. Further servers stand in the query, since the fragment has
 * no room for them: released programs refuse a longer one.
 */

/** Each one costs a joiner another socket. */
const serversMax = 4;
/** Nothing in it needs an escape in a link, a page or a header. */
const SERVER = /^wss?:\/\/[\w.:[\]-]{1,260}(?:\/[\w.~-]{1,64}){0,8}\/signal$/;

/** Of what came from outside, the addresses of servers, once each. */
export function serversAmong(received: readonly unknown[]): string[] {
  const servers = received.filter(
    (url): url is string => typeof url === 'string' && SERVER.test(url) && URL.canParse(url),
  );
  return [...new Set(servers)].slice(0, serversMax);
}

/** The server that hands out the page or link at `address`. */
export function serverBeside(address: string): string {
  return new URL('signal', address).href.replace(/^http/, 'ws');
}

/** `search`: a link's query, with its `?`. */
export function serversInQuery(search: string): string[] {
  return serversAmong(new URLSearchParams(search).getAll('via'));
}

/** Empty if there are no servers to name. */
export function queryOf(servers: readonly string[]): string {
  return serversAmong(servers)
    .map((url, at) => `${at === 0 ? '?' : '&'}via=${url}`)
    .join('');
}

/** Every server that an invitation names. */
export function serversOfLink({ origin, pathname, search }: URL): string[] {
  const named = serversInQuery(search);
  const beforeS = /^(.*\/)s\/?$/.exec(pathname)?.[1];
  // An invitation to static files has no `s`, and no server is beside them.
  if (beforeS === undefined && named.length > 0) return named;
  return [...new Set([serverBeside(origin + (beforeS ?? pathname)), ...named])];
}
