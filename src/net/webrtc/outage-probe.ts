/**
 * During an outage, asks over HTTP whether a WebSocket is worth opening. Browsers delay a WebSocket
 * to an address that has failed (RFC 6455, 7.2.3). Firefox's delay grows with each failure, up to a
 * minute, and is shared by all tabs. HTTP requests are not delayed.
 */

/** The next poll waits this long for the last. A lost SYN is sent again after 1 and 3 s, and then ever more seldom. */
const pollMs = 4000;
/** A request goes on beside later ones, for a slow line. Four overlap at most, of a browser's six connections. */
const requestMsMax = 20_000;
/**
 * To a page, another origin that answers without CORS headers looks like one that is down. So a
 * socket is tried all the same after this many silent polls, then after twice as many, …
 */
const silentPollsFirst = 8;
/** … up to about two and a half minutes, after which Firefox has forgotten the last failure. */
const silentPollsMax = 64;

export class OutageProbe {
  /** Whether the last poll ended with an answer of the server. */
  hasAnswered = false;
  readonly #url: URL;
  /** An answer has come that no poll has reported yet. */
  #isAnswerNew = false;
  #silentPolls = 0;
  #silentPollsAllowed = silentPollsFirst;
  /** The page's content security policy allows sockets to this server, but no requests. */
  #isForbidden = false;

  /** Undefined unless `failed` is a browser's own socket: nothing delays any other. */
  static of(failed: WebSocket): OutageProbe | undefined {
    // `instanceof` would also hold for a class that has replaced the global one.
    const isNative = Object.prototype.toString.call(failed) === '[object WebSocket]';
    return 'location' in globalThis && isNative ? new OutageProbe(failed.url) : undefined;
  }

  private constructor(socketUrl: string) {
    this.#url = new URL(socketUrl.replace(/^ws/, 'http'));
  }

  /** Never rejects. */
  async isWorthDialling(): Promise<boolean> {
    if (this.#isForbidden) return true;
    const { origin } = this.#url;
    const listening = new AbortController();
    const onViolation = ({ blockedURI }: SecurityPolicyViolationEvent): void => {
      this.#isForbidden ||= blockedURI.startsWith(origin);
    };
    addEventListener('securitypolicyviolation', onViolation, { signal: listening.signal });
    // The event may come after the rejection.
    setTimeout(() => listening.abort(), pollMs);
    if (!this.#isAnswerNew)
      await Promise.race([this.#ask(), new Promise(resolve => setTimeout(resolve, pollMs))]);
    this.hasAnswered = this.#isAnswerNew;
    this.#isAnswerNew = false;
    if (this.hasAnswered) return true;
    if (origin === location.origin || ++this.#silentPolls < this.#silentPollsAllowed) return false;
    this.#silentPolls = 0;
    this.#silentPollsAllowed = Math.min(2 * this.#silentPollsAllowed, silentPollsMax);
    return true;
  }

  async #ask(): Promise<void> {
    try {
      const signal = AbortSignal.timeout(requestMsMax);
      const { status } = await fetch(this.#url, {
        method: 'HEAD',
        cache: 'no-store',
        redirect: 'manual',
        signal,
      });
      // Otherwise a proxy answers for a server that is down.
      if (status < 502 || status > 504) this.#isAnswerNew = true;
    } catch {
      // Silent.
    }
  }
}
