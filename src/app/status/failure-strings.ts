/** UI strings for why a space cannot be shown, with a next step if there is one. */
import { wholeListOf } from '../../ui/format.ts';
import { t } from '../../ui/messages.ts';

export interface Failure {
  readonly title: string;
  readonly reason: string;
  /** An error's own text, shown under Details. */
  readonly details?: string;
  /** What helps most comes first. */
  readonly ways?: readonly Remedy[];
}

export type Remedy =
  | { readonly label: string; readonly run: () => void }
  /** A link that opens the same space in another browser. */
  | { readonly copy: string };

const reload = (label = t('failure.reload', 'Try again')): Remedy => ({
  label,
  run: () => location.reload(),
});

/** Why what someone was sent did not invite them, and what to ask for. */
const askForInvitation = t(
  'failure.askForInvitation',
  'Did someone send it to you? Ask them for an invitation instead. They can press Share and copy the link.',
);

/**
 * The first versions that can make, store and read the keys that a device signs with
 * (src/storage/indexeddb/device-keys.ts).
 */
const versions = { chrome: '137', firefox: '136', safari: '18.4' };

/** The fragment names no space. `own` leads to the person's own spaces. */
export function invalidLink(own: Remedy): Failure {
  return {
    title: t('failure.invalidLink.title', 'This link is incomplete'),
    reason: t(
      'failure.invalidLink.reason',
      'Email and chat apps sometimes cut long links. Ask for it again and copy the whole line.',
    ),
    ways: [own],
  };
}

export function newerLink(): Failure {
  return {
    title: t('failure.newerLink.title', 'This link is from a newer version'),
    reason: t('failure.newerLink.reason', 'Reload to get that version. This tab keeps your invitation.'),
    ways: [reload(t('failure.newerLink.ways', 'Reload'))],
  };
}

export function leadsNowhere(own: Remedy): Failure {
  return {
    title: t('failure.leadsNowhere.title', 'There’s nothing at this address'),
    reason: askForInvitation,
    ways: [own],
  };
}

/** The address of a page in a space that this device does not have. */
export function notOnThisDevice(own: Remedy): Failure {
  return {
    title: t('failure.notOnThisDevice.title', 'This page isn’t on this device'),
    reason: t(
      'failure.notOnThisDevice.reason',
      'This address only works for people who already have the space. {askForInvitation}',
      { askForInvitation },
    ),
    ways: [own],
  };
}

/** The address asks for the person's own spaces or settings, and there are none. */
export function noSpaces(own: Remedy): Failure {
  return {
    title: t('failure.noSpaces.title', 'There are no spaces on this device yet'),
    reason: t(
      'failure.noSpaces.reason',
      'This address shows the spaces of the device you open it on. {askForInvitation}',
      { askForInvitation },
    ),
    ways: [own],
  };
}

/** `stay` goes on here all the same; undefined: that is impossible. */
export function inProgram(program: string, link: string, stay: (() => void) | undefined): Failure {
  return {
    title: t('failure.inProgram.title', 'Open this in your browser'),
    reason: t(
      'failure.inProgram.reason',
      '{program, select, Google {You’re in the browser inside the Google app.} unknown {You’re in the browser inside another app.} other {You’re in the browser inside {program}.}} What you write here stays in that app, and can disappear with it. Choose “Open in browser” in its menu, or copy the link and paste it into your own browser.',
      { program },
    ),
    ways: [
      { copy: link },
      ...(stay === undefined
        ? []
        : [{ label: t('failure.inProgram.ways.label', 'Continue here'), run: stay }]),
    ],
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
      title: t('failure.unsupported.updateUsePeerloom', 'Update this {device} to use Peerloom', {
        device: isIpad ? 'iPad' : 'iPhone',
      }),
      reason: t(
        'failure.unsupported.reason.needsOrNewer',
        'It needs {system} 18.4 or newer, without Lockdown Mode: see Settings, General, Software Update. Another browser won’t help, since they all use Safari’s engine. (Missing here: {missing}.)',
        { system: isIpad ? 'iPadOS' : 'iOS', missing: wholeListOf(missing, 'comma') },
      ),
      ways: [{ copy: link }],
    };
  return {
    title: t('failure.unsupported.peerloomDoesntRun', 'Peerloom doesn’t run in this browser'),
    reason: t(
      'failure.unsupported.reason.needsChromeOr',
      'It needs Chrome or Edge {chrome}, Firefox {firefox}, Safari {safari}, or anything newer. Copy the link and open it there. (Missing here: {missing}.)',
      {
        chrome: versions.chrome,
        firefox: versions.firefox,
        safari: versions.safari,
        missing: wholeListOf(missing, 'comma'),
      },
    ),
    ways: [{ copy: link }],
  };
}

/** `link`: of an invitation that could be opened elsewhere. */
export function storageFailed(details: string, link?: string): Failure {
  return {
    title: t('failure.storageFailed.title', 'Peerloom can’t save on this device'),
    reason: t(
      'failure.storageFailed.reason',
      'The disk may be full, another tab may be updating, or the browser blocks storage for this site or in private windows.',
    ),
    details,
    ways: [reload(), ...(link === undefined ? [] : [{ copy: link }])],
  };
}

/** This ends on its own: then the same screen shows the space. */
export function updateBlocked(): Failure {
  return {
    title: t('failure.updateBlocked.title', 'An older version is still open'),
    reason: t(
      'failure.updateBlocked.reason',
      'Another tab runs an older version of Peerloom. Close or reload that tab, and this one continues. Nothing is lost.',
    ),
  };
}

/** This ends on its own too. */
export function storageBusy(): Failure {
  return {
    title: t('failure.storageBusy.title', 'Waiting for this browser’s storage'),
    reason: t(
      'failure.storageBusy.reason',
      'A Peerloom tab in the background may have been paused while saving. Switch to that tab once, or close it, and this one continues.',
    ),
  };
}

export function keysRefused(link: string): Failure {
  return {
    title: t('failure.keysRefused.title', 'This browser can’t store Peerloom’s keys'),
    reason: t(
      'failure.keysRefused.reason',
      'Peerloom signs your changes with a private key, and the browser refuses to save it. Leave private browsing, restart or update this device, or open the link on another one.',
    ),
    ways: [reload(), { copy: link }],
  };
}

export function openingFailed(details: string): Failure {
  return {
    title: t('failure.openingFailed.title', 'The space didn’t open'),
    reason: t('failure.openingFailed.reason', 'Nothing on this device was changed.'),
    details,
    ways: [reload()],
  };
}

export function tooManyTabs(): Failure {
  return {
    ...openingFailed(''),
    reason: t(
      'failure.tooManyTabs.reason',
      'Nothing on this device was changed. The reason: it’s open in too many tabs of this browser. Close one of them.',
    ),
  };
}

/** The buttons of such a screen, and the result of copying a link. */
export const failureStrings = {
  copy: t('failure.copy', 'Copy link'),
  copied: t('failure.copied', 'Link copied.'),
  refused: t('failure.refused', 'The browser refused to copy. Copy this link yourself:'),
  link: t('failure.link', 'Link'),
  ownSpace: t('failure.ownSpace', 'Go to my space'),
  newSpace: t('failure.newSpace', 'Start a space of my own'),
} as const;
