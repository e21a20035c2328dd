/** The options of `openSpace`. They are checked before anything is opened, so that an error names its cause. */
import { checkKnown, checkType } from '../base/arguments.ts';

/** The options of `openSpace` that a browser and Node have in common. */
export interface SpaceOptions {
  /**
   * The space's link, as `space.link` or the app's Share gives it. Without a link or a name, a new space begins.
   */
  readonly link?: string | undefined;
  /**
   * Any name, which only this folder or browser knows. Opens the space of that name. If there is none, the space of
   * `link` gets the name, or else a new one.
   */
  readonly name?: string | undefined;
  /**
   * Addresses of signaling servers, such as `wss://loom.example.org/signal`. Without any, the space
   * reaches only the other tabs of its browser. `serversOf(link)` returns those that a link names.
   */
  readonly signaling?: readonly string[] | undefined;
  /** The address of your own app, at which `space.link` then points. */
  readonly appUrl?: string | undefined;
  /** Joins the space's Raft group, so that `space.store` can be used. */
  readonly store?: boolean | undefined;
  /**
   * Uses a mailbox on one of those servers. `true` switches it on unless a member has switched it off;
   * `'if-on'` leaves that to the members.
   */
  readonly mailbox?: boolean | 'if-on' | undefined;
  /**
   * By default a space follows a key change or a restored disk in place. With `false` it stops syncing then, and
   * sets `status.mustReopen`.
   */
  readonly autoReopen?: boolean | undefined;
  /** Aborts the opening; `close` ends the space. */
  readonly signal?: AbortSignal | undefined;
}

const isUrl = (value: unknown, scheme: RegExp): boolean =>
  typeof value === 'string' && URL.canParse(value) && scheme.test(new URL(value).protocol);

const commonOptions = ['link', 'name', 'signaling', 'appUrl', 'store', 'mailbox', 'autoReopen', 'signal'];

/**
 * `own`: the names of the options that only this platform has.
 * @internal
 */
export function checkOptions(options: Readonly<Record<string, unknown>>, own: readonly string[]): void {
  const { link, name, signaling = [], appUrl, mailbox } = options;
  checkKnown('openSpace()', options, [...commonOptions, ...own]);
  if (link !== undefined && typeof link !== 'string')
    throw new TypeError(`link must be a string or undefined; got ${link === null ? 'null' : typeof link}`);
  if (name !== undefined && (typeof name !== 'string' || name === ''))
    throw new TypeError(`name must be a string that is not empty; got ${JSON.stringify(name)}`);
  for (const flag of ['store', 'autoReopen', 'moved']) checkType(flag, options[flag] ?? false, 'boolean');
  if (mailbox !== 'if-on' && typeof (mailbox ?? false) !== 'boolean')
    throw new TypeError(`mailbox must be true, false or 'if-on'; got ${JSON.stringify(mailbox)}`);
  if (!Array.isArray(signaling))
    throw new TypeError(
      `signaling must be an array, such as ['wss://loom.example.org/signal']; got ${typeof signaling}`,
    );
  // Browsers also open WebSockets to http: and https: addresses.
  const at = signaling.findIndex(url => !isUrl(url, /^(?:ws|http)s?:$/));
  if (at >= 0)
    throw new TypeError(
      `signaling[${String(at)}] must be an address such as wss://loom.example.org/signal; got ${JSON.stringify(signaling[at])}`,
    );
  if (mailbox === true && signaling.length === 0)
    throw new TypeError('the option mailbox needs a server; name one in the option signaling');
  if (appUrl !== undefined && !isUrl(appUrl, /^https?:$/))
    throw new TypeError('appUrl must be an address that begins with https:// or http://');
}
