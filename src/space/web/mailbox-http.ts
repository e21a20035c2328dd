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

/** By default, a request ends if nothing arrives for this long. */
const stallMs = 60_000;
const watchEveryMs = 250;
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

/** `server`: the address of its signaling socket. `silenceMs`: as in `Send` of transfers.ts. */
export async function requestOf(
  server: string,
  request: Request,
  closing: AbortSignal,
  send: Fetch = fetch,
  silenceMs = (): number => stallMs,
): Promise<Reply> {
  const body = encodeRequest(request);
  const keepalive = request.type === 'put' && body.length < keepaliveBytesMax;
  const stop = new AbortController();
  const abort = (): void => stop.abort();
  const chunks: Uint8Array[] = [];
  // It counts ticks, so the time in which the page was frozen or busy is no silence.
  let silentMs = 0;
  const timer = setInterval(() => {
    silentMs += watchEveryMs;
    if (silentMs >= silenceMs()) abort();
  }, watchEveryMs);
  if (!keepalive) closing.addEventListener('abort', abort);
  try {
    const url = new URL(mailboxPath, server.replace(/^ws/, 'http'));
    const { signal } = stop;
    const response = await send(url, { method: 'POST', body, keepalive, redirect: 'error', signal });
    const reader = response.body?.getReader();
    for (let length = 0; length <= answerBytesMax;) {
      silentMs = 0;
      const chunk = (await reader?.read())?.value;
      if (chunk === undefined) break;
      chunks.push(chunk);
      length += chunk.length;
    }
    await reader?.cancel();
    const answer = decodeAnswer(concatBytes(...chunks));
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
    return {
      type: 'refused',
      reason: 'unreachable',
      arrived: concatBytes(...chunks),
      wasSilent: stop.signal.aborted,
    };
  } finally {
    clearInterval(timer);
    closing.removeEventListener('abort', abort);
  }
}
