/** Why a space cannot be shown, in words, and a next step if there is one. */
export interface Failure {
  readonly title: string;
  readonly reason: string;
  /** What helps most comes first. */
  readonly ways?: readonly Remedy[];
}

export type Remedy =
  | { readonly label: string; readonly run: () => void }
  /** A link that opens the same space in another browser. */
  | { readonly copy: string };

const reload = (label = 'Try again'): Remedy => ({ label, run: () => location.reload() });

/** Why what someone was sent did not invite them, and what to ask for. */
const askForInvitation =
  'Did someone send it to you? Ask them for an invitation instead. They can press Share and copy the link.';

/**
 * The first versions that can make, store and read the keys that a device signs with
 * (src/storage/indexeddb/device-keys.ts).
 */
const browsers = 'Chrome or Edge 137, Firefox 136, Safari 18.4, or anything newer';

/** The fragment names no space. `own` leads to the person's own spaces. */
export function invalidLink(own: Remedy): Failure {
  return {
    title: 'This link is incomplete',
    reason: 'Email and chat apps sometimes cut long links. Ask for it again and copy the whole line.',
    ways: [own],
  };
}

export function newerLink(): Failure {
  return {
    title: 'This link is from a newer version',
    reason: 'Reload to get that version. This tab keeps your invitation.',
    ways: [reload('Reload')],
  };
}

export function leadsNowhere(own: Remedy): Failure {
  return { title: 'There’s nothing at this address', reason: askForInvitation, ways: [own] };
}

/** The address of a page in a space that this device does not have. */
export function notOnThisDevice(own: Remedy): Failure {
  return {
    title: 'This page isn’t on this device',
    reason: `This address only works for people who already have the space. ${askForInvitation}`,
    ways: [own],
  };
}

/** The address asks for the person's own spaces or settings, and there are none. */
export function noSpaces(own: Remedy): Failure {
  return {
    title: 'There are no spaces on this device yet',
    reason: `This address shows the spaces of the device you open it on. ${askForInvitation}`,
    ways: [own],
  };
}

/** `stay` goes on here all the same; undefined: that is impossible. */
export function inProgram(program: string, link: string, stay: (() => void) | undefined): Failure {
  return {
    title: 'Open this in your browser',
    reason: `You’re in the browser inside ${program}. What you write here stays in that app, and can disappear with it. Choose “Open in browser” in its menu, or copy the link and paste it into your own browser.`,
    ways: [{ copy: link }, ...(stay === undefined ? [] : [{ label: 'Continue here', run: stay }])],
  };
}

/**
 * The browser lacks something without which nothing works. `missing`: its names, as people would
 * look them up.
 */
export function unsupported(
  missing: readonly string[],
  link: string,
  device: Pick<Navigator, 'userAgent' | 'maxTouchPoints'> = navigator,
): Failure {
  // An iPad calls itself a Mac.
  const isIpad = /iPad|Macintosh/.test(device.userAgent) && device.maxTouchPoints > 1;
  if (isIpad || device.userAgent.includes('iPhone'))
    return {
      title: `Update this ${isIpad ? 'iPad' : 'iPhone'} to use Peerloom`,
      reason: `It needs ${isIpad ? 'iPadOS' : 'iOS'} 18.4 or newer, without Lockdown Mode: see Settings, General, Software Update. Another browser won’t help, since they all use Safari’s engine. (Missing here: ${missing.join(', ')}.)`,
      ways: [{ copy: link }],
    };
  return {
    title: 'Peerloom doesn’t run in this browser',
    reason: `It needs ${browsers}. Copy the link and open it there. (Missing here: ${missing.join(', ')}.)`,
    ways: [{ copy: link }],
  };
}

/** `link`: of an invitation that could be opened elsewhere. */
export function storageFailed(detail: string, link?: string): Failure {
  const said = detail === '' ? '' : ` The browser says: “${withoutFullStop(detail)}”.`;
  return {
    title: 'Peerloom can’t save on this device',
    reason: `The disk may be full, another tab may be updating, or the browser blocks storage for this site or in private windows.${said}`,
    ways: [reload(), ...(link === undefined ? [] : [{ copy: link }])],
  };
}

/** This ends on its own: then the same screen shows the space. */
export function updateBlocked(): Failure {
  return {
    title: 'An older version is still open',
    reason:
      'Another tab runs an older version of Peerloom. Close or reload that tab, and this one continues. Nothing is lost.',
  };
}

/** This ends on its own too. */
export function storageBusy(): Failure {
  return {
    title: 'Waiting for this browser’s storage',
    reason:
      'A Peerloom tab in the background may have been paused while saving. Switch to that tab once, or close it, and this one continues.',
  };
}

export function keysRefused(link: string): Failure {
  return {
    title: 'This browser can’t store Peerloom’s keys',
    reason:
      'Peerloom signs your changes with a private key, and the browser refuses to save it. Leave private browsing, restart or update this device, or open the link on another one.',
    ways: [reload(), { copy: link }],
  };
}

export function openingFailed(detail: string): Failure {
  return {
    title: 'The space didn’t open',
    reason: `Nothing on this device was changed. The reason: ${withoutFullStop(detail)}.`,
    ways: [reload()],
  };
}

/** Some browsers end their messages with a full stop, others do not. */
function withoutFullStop(words: string): string {
  return words.trim().replace(/\.+$/, '');
}

/** What people press on such a screen, and what became of a link that was to be copied. */
export const failureWords = {
  copy: 'Copy link',
  copied: 'Link copied.',
  refused: 'The browser refused to copy. Copy this link yourself:',
  link: 'Link',
  ownSpace: 'Go to my space',
  newSpace: 'Start a space of my own',
  tooManyTabs: 'it’s open in too many tabs of this browser. Close one of them',
} as const;
