/** The browser makers' push services: which they are, how they are called, and what their answers mean (RFC 8030). */
import { nodeFetch } from '../../src/net/node-webrtc/node-fetch.ts';
import type { Bell } from '../../src/services/push/bell.ts';
import type { ServiceOutcome } from '../../src/services/push/client.ts';

/** Chromium outside its stable channel uses jmt17. */
const pushHosts =
  /^(?:fcm\.googleapis\.com|jmt17\.google\.com|updates\.push\.services\.mozilla\.com|[\w-]+\.push\.apple\.com|[\w-]+\.notify\.windows\.com)$/;

/** Strangers name the endpoint, so this list is all that keeps the server from calling into its own network. */
export const isPushService = ({ protocol, host, username, password }: URL): boolean =>
  protocol === 'https:' && pushHosts.test(host) && username + password === '';

/** Apple answers 403 to such a contact. */
export const isLocalContact = (contact: string): boolean => /[@.](?:localhost|local)$/i.test(contact);

const answerWithinMs = 10_000;
const ttlSeconds = 3 * 24 * 3600;

export interface ServiceAnswer {
  readonly outcome: ServiceOutcome;
  /** Absent if the service was not reached. */
  readonly status?: number;
  readonly retryAfterMs?: number | undefined;
}

function outcomeOf({ ok, status }: Response): ServiceOutcome {
  if (ok) return 'sent';
  if (status === 404 || status === 410) return 'gone';
  // Microsoft's service throttles with 406.
  return [406, 408, 429].includes(status) || status >= 500 ? 'busy' : 'refused';
}

/** The header has seconds, or a date. */
function retryAfterMsOf({ headers }: Response): number | undefined {
  const text = headers.get('retry-after') ?? '';
  const ms = /^\d+$/.test(text) ? 1000 * Number(text) : Date.parse(text) - Date.now();
  return Number.isNaN(ms) ? undefined : ms;
}

/** Never rejects. */
export async function callService(
  { endpoint, message }: Bell,
  authorization: string,
): Promise<ServiceAnswer> {
  const headers = {
    authorization,
    'content-encoding': 'aes128gcm',
    'content-type': 'application/octet-stream',
    ttl: String(ttlSeconds),
    // A dozing Android phone defers anything less.
    urgency: 'high',
  };
  try {
    const signal = AbortSignal.timeout(answerWithinMs);
    const answer = await nodeFetch(new URL(endpoint), {
      method: 'POST',
      headers,
      body: new Uint8Array(message),
      redirect: 'manual',
      signal,
    });
    await answer.body?.cancel();
    return { outcome: outcomeOf(answer), status: answer.status, retryAfterMs: retryAfterMsOf(answer) };
  } catch {
    return { outcome: 'busy' };
  }
}
