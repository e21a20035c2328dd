/**
 * Detects in-app browsers, in which a link that is tapped in a chat opens. What such a browser stores is
 * separate from the person's own browser, and goes with the program, or sooner.
 *
 * No browser says so, but most programs put their name into the user agent. Of the others, Android's web view
 * calls itself `wv`, and Apple's leaves out `Safari/`, as an app on the home screen does. This is a guess, so
 * it keeps nobody out.
 */

const programs: readonly (readonly [string, RegExp])[] = [
  ['Instagram', /\bInstagram\b/],
  ['Messenger', /\bFB(?:AN|_IAB)\/(?:Messenger|Orca)/i],
  ['Facebook', /\bFB(?:AN|AV|_IAB)\/|\bMetaIAB\b/],
  ['Threads', /\bBarcelona\b/],
  ['TikTok', /TikTok|musical_ly|Bytedance/i],
  ['LinkedIn', /\bLinkedInApp\b/],
  ['Snapchat', /\bSnapchat\b/],
  ['WeChat', /\bMicroMessenger\//],
  ['WhatsApp', /\b(?:WhatsApp|WAiOS|WA4A)\//],
  ['LINE', /\bLine\/\d/],
  ['KakaoTalk', /\bKAKAOTALK\b/],
  ['X', /\bTwitter(?:Android| for )/],
  ['Reddit', /\bReddit\//],
  ['Pinterest', /\bPinterest\//],
  ['Google', /\bGSA\//],
];
/** `inProgram` in status/failure-strings.ts has a sentence for this value. */
const unnamed = 'unknown';

/** What marks such a page, apart from the user agent. */
export interface Surroundings {
  readonly userAgent: string;
  /** Opened from the home screen, in a window of its own. */
  readonly isInstalled: boolean;
  /** Telegram adds objects to the page, and nothing to the user agent. */
  readonly isTelegram: boolean;
}

/** The name of the program whose browser this is; undefined: an ordinary browser. */
export function programAround({ userAgent, isInstalled, isTelegram }: Surroundings): string | undefined {
  if (isInstalled) return undefined;
  if (isTelegram) return 'Telegram';
  const [named] = programs.find(([, pattern]) => pattern.test(userAgent)) ?? [];
  if (named !== undefined) return named;
  const isWebView =
    /Android.*; wv\)/.test(userAgent) ||
    (userAgent.includes('AppleWebKit/') && !userAgent.includes('Safari/'));
  return isWebView ? unnamed : undefined;
}

/** WebKit deletes a site's storage after seven days of use without a visit. Every browser on an iPhone is WebKit. */
export const forgetsAfterAWeek = ({ userAgent, isInstalled }: Surroundings): boolean =>
  !isInstalled && userAgent.includes('AppleWebKit/') && !/Chrom(?:e|ium)\//.test(userAgent);

export function surroundings(): Surroundings {
  return {
    userAgent: navigator.userAgent,
    isInstalled:
      (navigator as { standalone?: boolean }).standalone === true ||
      matchMedia('(display-mode: standalone), (display-mode: fullscreen), (display-mode: minimal-ui)')
        .matches,
    isTelegram: 'TelegramWebview' in globalThis || 'TelegramWebviewProxy' in globalThis,
  };
}
