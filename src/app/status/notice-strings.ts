/** UI strings for the notices below the top bar about problems with this device's storage. */
import { assertNever } from '../../base/assert.ts';
import type { NotKeptReason } from '../../ui/pill-strings.ts';
import type { NoticeText } from './notice-text.ts';
import { t } from '../../ui/messages.ts';

/** What this tab has shown before a reload and has not got back yet. */
export function missingSentences(
  missing: number,
  connected: boolean,
): { readonly title: string; readonly body: string } {
  const title = t(
    'status.missing.title',
    '{missing, plural, one {{missing} change} other {{missing} changes}} you saw here before {missing, plural, one {is} other {are}} not back yet.',
    { missing },
  );
  return {
    title,
    body: connected
      ? t('status.missing.body.theyreOnTheir', 'They’re on their way.')
      : t('status.missing.body.theyComeBack', 'They come back when someone who has them is online.'),
  };
}

/** Everything that the browser had stored of the space is gone. */
export const lostSentences = {
  title: t('status.lost.title', 'This browser lost its copy of this space.'),
  body: t('status.lost.body', 'Get it back from someone who has it, or from a backup.'),
} as const;

/** What this device's own disk had lost and others gave back. */
export function takenBackSentence(takenBack: number): { readonly title: string; readonly body: string } {
  return {
    title: t(
      'status.takenBack.title',
      'This device had lost {takenBack, plural, one {{takenBack} change} other {{takenBack} changes}} of yours.',
      { takenBack },
    ),
    body: t(
      'status.takenBack.body',
      'Your other devices or other people still had {takenBack, plural, one {it, and it’s} other {them, and they’re}} back.',
      { takenBack },
    ),
  };
}

/** What happened, and what to do. `since`: a time of day. */
export function notKeptSentences(reason: Exclude<NotKeptReason, 'cleared'>, since: string): NoticeText {
  const title = t('status.notKept.title', 'Not saved: what you typed since {since} is in this tab only.', {
    since,
  });
  const reload = t('status.notKept.reload', 'Copy it, then reload this tab.');
  const retries = t('status.notKept.retries', 'Peerloom keeps trying.');
  switch (reason) {
    case 'full':
      return [title, t('status.notKept.full', 'Free up some space: this device’s disk is full.'), retries];
    case 'outdated':
      return [
        title,
        reload,
        t(
          'status.notKept.outdated',
          'A newer version of Peerloom is open in another tab. Everything you wrote before is safe.',
        ),
      ];
    case 'closed':
      return [title, reload, t('status.notKept.closed', 'The browser closed the storage.')];
    case 'disconnected':
    case 'failed':
      return [title, t('status.notKept.failed', 'This device’s disk doesn’t answer.'), retries];
    case 'crowded':
      return [
        title,
        t('status.notKept.crowded.copyIntoNew', 'Copy it into a new space.'),
        t(
          'status.notKept.crowded.spaceHasReached',
          'This space has reached its limit of devices, so new ones can’t write in it.',
        ),
      ];
    default:
      return assertNever(reason);
  }
}

/** The notices' buttons. */
export const strings = {
  goOn: t('status.goOn', 'Continue without them'),
  close: t('status.close', 'Close'),
  copyText: t('status.copyText', 'Copy the text'),
  copied: t('status.copied', 'Copied'),
  copyRefused: t('status.copyRefused', 'The browser refused to copy. Select the text and copy it.'),
} as const;

export const slowedSentences = {
  title: t('status.slowed.title', 'Changes take longer right now.'),
  body: t('status.slowed.body', 'The server has reached its limit, but nothing is lost.'),
};
