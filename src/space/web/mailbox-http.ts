/** One request to a server's mailboxes, by `fetch`. Never rejects. */
import { concatBytes } from '../../base/bytes.ts';
import { protocolVersion } from '../../base/protocol-version.ts';
import {
  answerBytesMax,
  decodeAnswer,
  encodeRequest,
  expiryHeader,
  fileLimitHeader,
  type Request,
  keptDaysHeader,
  limitHeader,
  mailboxPath,
  versionHeader,
} from '../../services/mailbox/messages.ts';
import type { MailboxFailure, Reply } from '../../services/mailbox/ports.ts';

export type Fetch = (url: URL, init: RequestInit) => Promise<Response>;

/** A request ends if nothing arrives for this long. A page of parts takes minutes on a slow connection. */
const stallMs = 60_000;
/** A browser lets a request outlive its page only if it is shorter than 64 KiB. */
const keepaliveBytesMax = 60_000;

/** What a proxy, or a server of another protocol version, may return instead of an answer. */
function failureOf({ status, headers }: Response): MailboxFailure {
  const version = parseInt(headers.get(versionHeader) ?? '', 10);
  if (version > protocolVersion) return 'must-update';
  if (version < protocolVersion) return 'server-outdated';
  if (status === 413) return 'too-large';
  if (status === 429) return 'rate';
  return status === 200 || status >= 500 || status === 408 ? 'unreachable' : 'not-offered';
}

/** `server`: the address of its signaling socket. */
export async function requestOf(
  server: string,
  request: Request,
  closing: AbortSignal,
  send: Fetch = fetch,
): Promise<Reply> {
  const body = encodeRequest(request);
  const keepalive = request.type === 'put' && body.length < keepaliveBytesMax;
  const stop = new AbortController();
  const abort = (): void => stop.abort();
  let timer = setTimeout(abort, stallMs);
  const progressed = (): void => {
    clearTimeout(timer);
    timer = setTimeout(abort, stallMs);
  };
  if (!keepalive) closing.addEventListener('abort', abort);
  try {
    const url = new URL(mailboxPath, server.replace(/^ws/, 'http'));
    const { signal } = stop;
    const response = await send(url, { method: 'POST', body, keepalive, redirect: 'error', signal });
    const answer = decodeAnswer(await bodyOf(response, progressed));
    const bytesMax = parseInt(response.headers.get(limitHeader) ?? '', 10);
    const fileBytesMax = parseInt(response.headers.get(fileLimitHeader) ?? '', 10);
    const keptDays = parseFloat(response.headers.get(keptDaysHeader) ?? '');
    return answer.ok
      ? {
          ...answer.value,
          ...(bytesMax >= 0 && { bytesMax }),
          ...(fileBytesMax >= 0 && { fileBytesMax }),
          ...(keptDays >= 0 && { keptDays, expires: response.headers.get(expiryHeader) === 'fixed' }),
        }
      : { type: 'refused', reason: failureOf(response) };
  } catch {
    return { type: 'refused', reason: 'unreachable' };
  } finally {
    clearTimeout(timer);
    closing.removeEventListener('abort', abort);
  }
}

/** Empty if it is longer than any answer. */
async function bodyOf({ body }: Response, progressed: () => void): Promise<Uint8Array> {
  const reader = body?.getReader();
  const chunks: Uint8Array[] = [];
  for (let length = 0; length <= answerBytesMax;) {
    const chunk = (await reader?.read())?.value;
    if (chunk === undefined) return concatBytes(...chunks);
    progressed();
    chunks.push(chunk);
    length += chunk.length;
  }
  await reader?.cancel();
  return new Uint8Array();
}
