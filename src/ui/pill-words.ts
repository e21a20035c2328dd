/**
 * What the pill says. Pure. Its words are verbs that people use; each says what is true now, never
 * more. What is said below it, and in the notices under the bar, loads later: evidence-words.ts,
 * app/status/notice-words.ts.
 */
import { assertNever } from '../base/assert.ts';
import type { Keeping, SyncStatus } from '../replica/status.ts';
import type { IconName } from './icons.ts';
import { nameOf } from './names.ts';
import type { Copies } from '../replica/peers/devices.ts';
import { changesOf, countOf } from './quantities.ts';

/** The hue of a state. `calm` is ink: there is nothing to worry about, and nothing to promise. */
export type Tone = 'safe' | 'waiting' | 'broken' | 'calm';

export interface PillWords {
  readonly icon: IconName;
  readonly tone: Tone;
  readonly word: string;
  /** What follows the dot, quieter; empty if the word says it all. */
  readonly detail: string;
}

/** What the pill reads of `LockState` (src/space/locks/locks.ts), which lies above this folder. */
interface LockStanding {
  readonly leftOut: object | undefined;
  readonly leftBehind: { readonly name: string; readonly acceptedBy: string | undefined } | undefined;
}
interface Standing {
  readonly isReader?: boolean;
  readonly lock?: LockStanding | undefined;
}

export function onDevices({ holding, known }: Copies): string {
  return `on ${String(holding)} of ${countOf(known, 'device')}`;
}

/**
 * `joining`: the space was opened by an invitation, nothing is here yet, and nobody is reached yet.
 */
export function pillWords(status: SyncStatus, joining = false, { isReader, lock }: Standing = {}): PillWords {
  const { pill } = status;
  const idle = isReader === true ? 'you read your copy' : 'nothing to send';
  if (lock?.leftOut !== undefined && pill.type !== 'not-kept' && pill.type !== 'together')
    return { icon: 'alone', tone: 'waiting', word: 'No access', detail: 'needs a new link' };
  if (lock?.leftBehind !== undefined && pill.type !== 'not-kept') {
    const { name, acceptedBy } = lock.leftBehind;
    if (acceptedBy !== undefined)
      return {
        icon: 'alone',
        tone: 'waiting',
        word: 'The others left this copy',
        detail: 'needs a new link',
      };
    if (pill.type === 'alone')
      return {
        icon: 'alone',
        tone: 'waiting',
        word: `${nameOf(name)} continued without this device`,
        detail: '',
      };
  }
  if (joining && (pill.type === 'only-here' || pill.type === 'alone')) {
    return { icon: 'search', tone: 'calm', word: 'Looking for the others…', detail: '' };
  }
  const { verification } = status;
  const isUnproven = verification.type === 'reading' || verification.type === 'refuted';
  if (isUnproven && (pill.type === 'only-here' || pill.type === 'alone')) {
    return status.keeping.type === 'keeping'
      ? keepingWords
      : { icon: 'keeping', tone: 'calm', word: 'Saved', detail: 'not yet verified' };
  }
  if (verification.type === 'promised' && pill.type !== 'not-kept' && pill.type !== 'offline')
    return {
      icon: 'keeping',
      tone: verification.isStalled ? 'waiting' : 'calm',
      word: 'Not yet verified',
      detail: verification.isStalled ? 'waiting for history' : 'getting history',
    };
  switch (pill.type) {
    case 'not-kept':
      return {
        icon: 'warning',
        tone: 'broken',
        word: `Not saved: ${notKeptReason(pill.reason)}`,
        detail: '',
      };
    case 'offline':
      return pill.changes === 0
        ? { icon: 'offline', tone: 'waiting', word: 'Offline', detail: idle }
        : {
            icon: 'offline',
            tone: 'waiting',
            word: `Offline · ${changesOf(pill.changes)} saved here`,
            detail: '',
          };
    case 'only-here':
      if (pill.keeping) return keepingWords;
      return { icon: 'single', tone: 'safe', word: 'Saved on this device', detail: '' };
    case 'alone':
      if (status.keeping.type === 'keeping') return keepingWords;
      return pill.changes === 0
        ? { icon: 'alone', tone: 'calm', word: 'Nobody else online', detail: idle }
        : {
            icon: 'alone',
            tone: 'waiting',
            word: 'Nobody else online',
            detail: `${changesOf(pill.changes)} to send`,
          };
    case 'together':
      if (pill.keeping) return keepingWords;
      return {
        icon: 'kept',
        tone: 'safe',
        word: 'Saved',
        detail: onDevices(pill),
      };
    default:
      return assertNever(pill);
  }
}

const keepingWords: PillWords = { icon: 'keeping', tone: 'calm', word: 'Saving…', detail: '' };

/** Stands above what the pill rests on. */
export const evidenceTitle = 'Where your work is';

export type NotKeptReason = Extract<Keeping, { type: 'not-kept' }>['reason'];

export function notKeptReason(reason: NotKeptReason): string {
  switch (reason) {
    case 'full':
      return 'this disk is full';
    case 'outdated':
      return 'a newer version is open in another tab';
    case 'closed':
      return 'the browser closed the storage';
    case 'disconnected':
    case 'failed':
      return 'the disk doesn’t answer';
    case 'crowded':
      return 'this space is full';
    default:
      return assertNever(reason);
  }
}
