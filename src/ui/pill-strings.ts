/**
 * UI strings for the status pill, the sync indicator in the top bar. Pure. Its labels are everyday verbs;
 * each says what is true now, never more. The strings of its details, and of the notices under the bar, load
 * later: evidence-strings.ts, app/status/notice-strings.ts.
 */
import { assertNever } from '../base/assert.ts';
import type { Keeping, SyncStatus } from '../replica/status.ts';
import type { IconName } from './icons.ts';
import { nameOf } from './names.ts';
import type { Copies } from '../replica/peers/devices.ts';
import { t } from './messages.ts';

/** The hue of a state. `calm` is the text colour: there is nothing to worry about, and nothing to promise. */
export type Tone = 'safe' | 'waiting' | 'broken' | 'calm';

export interface PillStrings {
  readonly icon: IconName;
  readonly tone: Tone;
  readonly word: string;
  /** What follows the dot, quieter; empty if the label says it all. */
  readonly detail: string;
  /** It says that nobody else is online, and nothing more urgent. */
  readonly isAlone?: boolean;
}

/** What the pill reads of `LockState` (src/space/access/api.ts), which lies above this folder. */
interface AccessStatus {
  readonly leftOut: object | undefined;
  readonly leftBehind: { readonly name: string; readonly acceptedBy: string | undefined } | undefined;
}
interface SpaceState {
  readonly isReader?: boolean;
  readonly lock?: AccessStatus | undefined;
}

export function onDevices({ holding, known }: Copies): string {
  return t('pill.onDevices', 'on {holding} of {known, plural, one {# device} other {# devices}}', {
    holding,
    known,
  });
}

/**
 * `joining`: the space was opened by an invitation, nothing is here yet, and nobody is reached yet.
 */
export function pillStrings(
  status: SyncStatus,
  joining = false,
  { isReader, lock }: SpaceState = {},
): PillStrings {
  const { pill } = status;
  const idle =
    isReader === true
      ? t('pill.idle.youReadYour', 'you read your copy')
      : t('pill.idle.nothingSend', 'nothing to send');
  if (lock?.leftOut !== undefined && pill.type !== 'not-kept' && pill.type !== 'together')
    return {
      icon: 'alone',
      tone: 'waiting',
      word: t('pill.noAccess', 'No access'),
      detail: t('pill.needsNewLink', 'needs a new link'),
    };
  if (lock?.leftBehind !== undefined && pill.type !== 'not-kept') {
    const { name, acceptedBy } = lock.leftBehind;
    if (acceptedBy !== undefined)
      return {
        icon: 'alone',
        tone: 'waiting',
        word: t('pill.othersLeftCopy', 'The others left this copy'),
        detail: t('pill.needsNewLink', 'needs a new link'),
      };
    if (pill.type === 'alone')
      return {
        icon: 'alone',
        tone: 'waiting',
        word: t('pill.continuedWithoutDevice', '{name} continued without this device', {
          name: nameOf(name),
        }),
        detail: '',
      };
  }
  if (joining && (pill.type === 'only-here' || pill.type === 'alone')) {
    return {
      icon: 'search',
      tone: 'calm',
      word: t('pill.lookingForOthers', 'Looking for the others…'),
      detail: '',
    };
  }
  const { verification } = status;
  if (verification.type === 'promised' && pill.type !== 'not-kept' && pill.type !== 'offline')
    return {
      icon: 'keeping',
      tone: verification.isStalled ? 'waiting' : 'calm',
      word: t('pill.notYetVerifiedLabel', 'Not yet verified'),
      detail: verification.isStalled
        ? t('pill.waitingForHistory', 'waiting for history')
        : t('pill.gettingHistory', 'getting history'),
    };
  switch (pill.type) {
    case 'not-kept':
      return {
        icon: 'warning',
        tone: 'broken',
        word: notSaved(pill.reason),
        detail: '',
      };
    case 'offline':
      return pill.changes === 0
        ? { icon: 'offline', tone: 'calm', word: offlineTitle, detail: idle }
        : {
            icon: 'offline',
            tone: 'calm',
            word: t(
              'pill.offline.offlineChangeChanges',
              'Offline · {changes, plural, one {{changes} change} other {{changes} changes}} saved here',
              { changes: pill.changes },
            ),
            detail: '',
          };
    case 'only-here':
      if (pill.keeping) return keepingStrings;
      return {
        icon: 'single',
        tone: 'safe',
        word: t('pill.onlyHere.word', 'Saved on this device'),
        detail: '',
      };
    case 'alone':
      if (status.keeping.type === 'keeping') return keepingStrings;
      return pill.changes === 0
        ? {
            icon: 'alone',
            tone: 'calm',
            isAlone: true,
            word: t('pill.alone.word', 'Nobody else online'),
            detail: idle,
          }
        : {
            icon: 'alone',
            tone: 'waiting',
            isAlone: true,
            word: t('pill.alone.word', 'Nobody else online'),
            detail: t(
              'pill.alone.detail',
              '{changes, plural, one {{changes} change} other {{changes} changes}} to send',
              { changes: pill.changes },
            ),
          };
    case 'together':
      if (pill.keeping) return keepingStrings;
      return {
        icon: 'kept',
        tone: 'safe',
        word: t('pill.together.word', 'Saved'),
        detail: onDevices(pill),
      };
    default:
      return assertNever(pill);
  }
}

const keepingStrings: PillStrings = {
  icon: 'keeping',
  tone: 'calm',
  word: t('pill.keeping.word', 'Saving…'),
  detail: '',
};

/** The heading of the pill's details. */
export const evidenceTitle = t('pill.evidenceTitle', 'Where your work is');

export const offlineTitle = t('pill.offline.offline', 'Offline');

export type NotKeptReason = Extract<Keeping, { type: 'not-kept' }>['reason'];

function notSaved(reason: NotKeptReason): string {
  switch (reason) {
    case 'full':
      return t('pill.notSaved.full', 'Not saved: this disk is full');
    case 'outdated':
      return t('pill.notSaved.outdated', 'Not saved: a newer version is open in another tab');
    case 'cleared':
      return t('pill.notSaved.cleared', 'Not saved: the browser cleared the storage');
    case 'closed':
      return t('pill.notSaved.closed', 'Not saved: the browser closed the storage');
    case 'disconnected':
    case 'failed':
      return t('pill.notSaved.failed', 'Not saved: the disk doesn’t answer');
    case 'crowded':
      return t('pill.notSaved.crowded', 'Not saved: this space is full');
    default:
      return assertNever(reason);
  }
}
