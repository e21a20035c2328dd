/** What is said below the bar if something is or was wrong with what is saved here. */
import { assertNever } from '../../base/assert.ts';
import type { NotKeptReason } from '../../ui/pill-words.ts';
import { changesOf } from '../../ui/quantities.ts';
import type { NoticeText } from './notice-text.ts';

/** What this tab has shown before a reload and has not got back yet. */
export function missingSentences(
  missing: number,
  connected: boolean,
): { readonly title: string; readonly body: string } {
  const title = `${changesOf(missing)} you saw here before ${missing === 1 ? 'is' : 'are'} not back yet.`;
  return {
    title,
    body: connected ? 'They’re on their way.' : 'They come back when someone who has them is online.',
  };
}

/** Everything that the browser had kept of the space is gone. */
export const lostSentences = {
  title: 'This browser lost its copy of this space.',
  body: 'Get it back from someone who has it, or from a backup.',
} as const;

/** What this device's own disk had lost and others gave back. */
export function takenBackSentence(takenBack: number): { readonly title: string; readonly body: string } {
  return {
    title: `This device had lost ${changesOf(takenBack)} of yours.`,
    body: `Your other devices or other people still had ${takenBack === 1 ? 'it, and it’s' : 'them, and they’re'} back.`,
  };
}

/** What happened, and what to do. `since`: a time of day. */
export function notKeptSentences(reason: NotKeptReason, since: string): NoticeText {
  const title = `Not saved: what you typed since ${since} is in this tab only.`;
  const reload = 'Copy it, then reload this tab.';
  const retries = 'Peerloom keeps trying.';
  switch (reason) {
    case 'full':
      return [title, 'Free up some space: this device’s disk is full.', retries];
    case 'outdated':
      return [
        title,
        reload,
        'A newer version of Peerloom is open in another tab. Everything you wrote before is safe.',
      ];
    case 'closed':
      return [title, reload, 'The browser closed the storage.'];
    case 'disconnected':
    case 'failed':
      return [title, 'This device’s disk doesn’t answer.', retries];
    case 'crowded':
      return [
        title,
        'Copy it into a new space.',
        'This space has reached its limit of devices, so new ones can’t write in it.',
      ];
    default:
      return assertNever(reason);
  }
}

/** What people press below the bar. */
export const words = {
  goOn: 'Continue without them',
  close: 'Close',
  copyText: 'Copy the text',
  copied: 'Copied',
  copyRefused: 'The browser refused to copy. Select the text and copy it.',
} as const;

export const slowedSentences = {
  title: 'Changes take longer right now.',
  body: 'The server has reached its limit, but nothing is lost.',
};
