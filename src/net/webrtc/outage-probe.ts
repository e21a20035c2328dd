/**
 * During an outage, asks over HTTP whether a WebSocket is worth opening. Browsers delay a WebSocket
 * to an address that has failed (RFC 6455, 7.2.3). Firefox's delay grows with each failure, up to a
 * minute, and is shared by all tabs. They also open one socket to a server at a time (4.1), so a second one
 * would wait behind a stuck one. HTTP requests are not delayed.
 */

/** One request at a time may take this long, for a slow line. */
const patientMs = 20_000;
/**
 * To a page, another origin that answers without CORS headers looks like one that is down. So a
 * socket is tried all the same after this many silent polls, then after twice as many, …
 */
const silentPollsFirst = 8;
/** … up to about two and a half minutes, after which Firefox has forgotten the last failure. */
const silentPollsMax = 64;

export class OutageProbe {
  /** How long the server took to answer the last poll. Undefined if it has not. */
  answerMs: number | undefined;
  readonly #url: URL;
  /** The time of an answer that no poll has reported yet. */
  #newAnswerMs: number | undefined;
  #hasPatientRequest = false;
  #silentPolls = 0;
  #silentPollsAllowed = silentPollsFirst;
  /** The page's content security policy allows sockets to this server, but no requests. */
  #isForbidden = false;

  /** Undefined unless `socket` is a browser's own: nothing delays any other. */
  static of(socket: WebSocket): OutageProbe | undefined {
    // `instanceof` would also hold for a class that has replaced the global one.
    const isNative = Object.prototype.toString.call(socket) === '[object WebSocket]';
    return 'location' in globalThis && isNative ? new OutageProbe(socket.url) : undefined;
  }

  private constructor(socketUrl: string) {
    this.#url = new URL(socketUrl.replace(/^ws/, 'http'));
  }

  /** Sets `answerMs`, within `waitMs`. Never rejects. */
  async poll(waitMs: number): Promise<void> {
    if (this.#isForbidden) return;
    const listening = new AbortController();
    const onViolation = ({ blockedURI }: SecurityPolicyViolationEvent): void => {
      this.#isForbidden ||= blockedURI.startsWith(this.#url.origin);
    };
    addEventListener('securitypolicyviolation', onViolation, { signal: listening.signal });
    // The event may come after the rejection.
    setTimeout(() => listening.abort(), waitMs);
    if (this.#newAnswerMs === undefined)
      await Promise.race([this.#ask(waitMs), new Promise(resolve => setTimeout(resolve, waitMs))]);
    this.answerMs = this.#newAnswerMs;
    this.#newAnswerMs = undefined;
  }

  /** Call it once after each poll. */
  isWorthDialling(): boolean {
    if (this.#isForbidden || this.answerMs !== undefined) return true;
    if (this.#url.origin === location.origin || ++this.#silentPolls < this.#silentPollsAllowed) return false;
    this.#silentPolls = 0;
    this.#silentPollsAllowed = Math.min(2 * this.#silentPollsAllowed, silentPollsMax);
    return true;
  }

  /** Two requests overlap at most, since a browser has only six connections to a server. */
  async #ask(waitMs: number): Promise<void> {
    const isPatient = !this.#hasPatientRequest;
    const sentMs = performance.now();
    this.#hasPatientRequest = true;
    try {
      const { status } = await fetch(this.#url, {
        method: 'HEAD',
        cache: 'no-store',
        redirect: 'manual',
        signal: AbortSignal.timeout(isPatient ? patientMs : Math.ceil(waitMs)),
      });
      // Otherwise a proxy answers for a server that is down.
      if (status < 502 || status > 504) this.#newAnswerMs = performance.now() - sentMs;
    } catch {
      // Silent.
    }
    if (isPatient) this.#hasPatientRequest = false;
  }
}
