/**
 * `fetch` for Node that also connects over a slow line (NET172). The global `fetch` has no option for the time of an
 * address. It is used while the default time is enough, so that a program's proxy settings keep applying.
 */
import { once } from 'node:events';
import http, { type IncomingMessage } from 'node:http';
import https from 'node:https';
import { getDefaultAutoSelectFamilyAttemptTimeout } from 'node:net';
import { Readable } from 'node:stream';
import { AddressDeadline } from './address-deadline.ts';

/** A `Response` with one of these may not have a body. */
const statusesWithoutBody = [204, 205, 304];

/** Follows no redirect on a slow line, so `init.redirect` must be `manual` or `error`. */
export async function nodeFetch(url: URL, init: RequestInit): Promise<Response> {
  const deadline = AddressDeadline.of(url);
  if (deadline.ms > getDefaultAutoSelectFamilyAttemptTimeout()) return fetchWithin(deadline, url, init);
  try {
    return await fetch(url, init);
  } catch (error) {
    deadline.noteFailedFetch(error);
    throw error;
  }
}

async function fetchWithin(deadline: AddressDeadline, url: URL, init: RequestInit): Promise<Response> {
  const asked = new Request(url, init);
  const body = new Uint8Array(await asked.arrayBuffer());
  const options = {
    method: asked.method,
    headers: Object.fromEntries(asked.headers),
    signal: init.signal ?? undefined,
    autoSelectFamilyAttemptTimeout: deadline.ms,
  };
  const request = (url.protocol === 'https:' ? https : http).request(url, options);
  request.once('socket', socket => deadline.watch(socket));
  // After the headers, the body's stream reports a failure.
  request.on('error', () => undefined);
  request.end(body);
  try {
    const [answer] = (await once(request, 'response')) as [IncomingMessage];
    if (asked.redirect === 'error' && answer.headers.location !== undefined)
      throw new Error('unexpected redirect');
    return responseOf(answer);
  } catch (cause) {
    request.destroy();
    throw new TypeError('fetch failed', { cause });
  }
}

function responseOf(answer: IncomingMessage): Response {
  const { statusCode: status = 0, headersDistinct } = answer;
  const headers = new Headers();
  for (const [name, values = []] of Object.entries(headersDistinct)) headers.set(name, values.join(', '));
  if (!statusesWithoutBody.includes(status))
    return new Response(Readable.toWeb(answer) as ReadableStream, { status, headers });
  answer.resume();
  return new Response(null, { status, headers });
}
