/** What the pill rests on, one line for each thing. Pure. */
import { assertNever } from '../../base/assert.ts';
import type { Verification } from '../../replica/disk/snapshot-proof.ts';
import type { SyncStatus } from '../../replica/status.ts';
import { behindWords, copiesWords, protectedWords } from './copy-words.ts';
import type { IconName } from '../../ui/all-icons.ts';
import type { SessionView } from '../session/session-controller.ts';
import { notKeptReason } from '../../ui/pill-words.ts';
import type { Tone } from '../../ui/pill-words.ts';
import { changesOf } from '../../ui/quantities.ts';

/** One line of evidence behind the pill. */
export interface Evidence {
  readonly key: 'copies' | 'mailbox' | 'disk' | 'proof' | 'damage' | 'network' | 'server';
  readonly icon: IconName;
  readonly tone: Tone;
  readonly label: string;
  readonly sentence: string;
  /** All is well with it, so it is folded away. */
  readonly isDetail?: boolean;
}

type Seen = Pick<SessionView, 'calm' | 'networkSwitch' | 'devices' | 'isProtected' | 'missing'> &
  Partial<Pick<SessionView, 'isReader' | 'mailbox'>>;

export function evidence(view: Seen): readonly Evidence[] {
  const { calm, isReader = false, mailbox } = view;
  return [
    copiesEvidence(view),
    ...(mailbox?.isOn === true
      ? [{ key: 'mailbox', icon: 'signaling', label: 'Encrypted copy', ...mailbox.evidence } as const]
      : []),
    { ...diskEvidence(view, isReader), isDetail: calm.keeping.type !== 'not-kept' },
    ...verificationEvidence(calm.verification),
    ...(calm.lost > 0 ? [damageEvidence(calm.lost)] : []),
    networkEvidence(calm, view.networkSwitch, isReader),
    { ...serverEvidence(calm), isDetail: calm.signaling !== 'unreachable' },
  ];
}

function copiesEvidence({ calm, devices, missing, mailbox }: Seen): Evidence {
  const { holding, known, coming } = calm.copies;
  // "Only on this device" would contradict the next line.
  if (known === 1 && missing === 0 && mailbox?.isOn === true)
    return {
      key: 'copies',
      icon: 'devices',
      tone: 'calm',
      label: 'No other device has joined yet.',
      sentence: '',
    };
  const isAll = missing === 0 && holding === known;
  const names = new Map(devices.others.map(({ key, profile }) => [key, profile.name]));
  const behind = coming > 0 ? [] : calm.devices.filter(({ lacks }) => lacks !== 0);
  return {
    key: 'copies',
    icon: 'devices',
    tone: coming > 0 || known === 1 ? 'calm' : isAll ? 'safe' : 'waiting',
    label: copiesWords(calm.copies, missing),
    sentence:
      known === 1
        ? 'Share it or back it up to have a second copy.'
        : behindWords(behind.map(({ deviceId, lacks }) => ({ name: names.get(deviceId) ?? '', lacks }))),
  };
}

function diskEvidence({ calm: { keeping }, isProtected, devices }: Seen, isReader: boolean): Evidence {
  const saved = isReader ? 'It keeps a copy for you to read.' : 'Everything you wrote is saved.';
  const clearing = isProtected
    ? 'The browser won’t clear it.'
    : 'The browser may clear it when space runs low.';
  const line = { key: 'disk', icon: 'disk', label: 'This device' } as const;
  switch (keeping.type) {
    case 'kept':
      return {
        ...line,
        tone: 'safe',
        sentence: `${saved} ${clearing} ${protectedWords(devices.others)}`.trim(),
      };
    case 'keeping':
      return { ...line, tone: 'calm', sentence: `Saving ${changesOf(keeping.changes)}.` };
    case 'not-kept':
      return {
        ...line,
        tone: 'broken',
        sentence: `Not saved, because ${notKeptReason(keeping.reason)}. ${changesOf(keeping.changes)} exist in this tab only, and nobody else gets them.`,
      };
    default:
      return assertNever(keeping);
  }
}

/** The page is shown as it was saved. It is checked against the log while people write. */
function verificationEvidence(verification: Verification): Evidence[] {
  if (verification.type === 'verified') return [];
  const line = { key: 'proof', icon: 'disk', tone: 'calm', label: 'Not yet verified' } as const;
  if (verification.type === 'promised')
    return [
      {
        ...line,
        sentence: `You see the space as another device has it. Peerloom has checked ${String(verification.done)} of ${changesOf(verification.of)} behind it${verification.isStalled ? ', and waits for a device that has the rest' : ''}. Until then, this device doesn’t count as a copy.`,
      },
    ];
  if (verification.type === 'refuted')
    return [
      {
        ...line,
        sentence: 'The saved page doesn’t match the changes behind it. Peerloom is rebuilding it from those.',
      },
    ];
  const { type, done, of } = verification;
  const progress = `${String(done)} of ${changesOf(of)}`;
  return [
    {
      ...line,
      sentence:
        type === 'reading'
          ? `You see the page as it was saved last. Peerloom has read ${progress} behind it, and connects to others after that.`
          : `You see the page as it was saved last. Peerloom has checked ${progress} behind it.`,
    },
  ];
}

/** Everything else can be read and written as usual. */
function damageEvidence(lost: number): Evidence {
  return {
    key: 'damage',
    icon: 'disk',
    tone: 'broken',
    label: 'Damage',
    sentence: `This device can’t read ${changesOf(lost)} it had saved. They come back when a device that has them is online.`,
  };
}

function networkEvidence({ online }: SyncStatus, isSwitchedOn: boolean, isReader: boolean): Evidence {
  const then = isReader ? 'New changes arrive' : 'Keep writing: your changes are sent';
  const line = { key: 'network', label: 'Network' } as const;
  if (online)
    return { ...line, icon: 'online', tone: 'safe', sentence: 'Switch it off to work offline in this tab.' };
  return {
    ...line,
    icon: 'offline',
    tone: 'waiting',
    sentence: isSwitchedOn
      ? `This device is offline. ${then} when it’s back online.`
      : `You switched it off in this tab. ${then} when you switch it on.`,
  };
}

function serverEvidence({ signaling }: SyncStatus): Evidence {
  const line = { key: 'server', icon: 'signaling', label: 'Server' } as const;
  switch (signaling) {
    case 'connected':
      return { ...line, tone: 'safe', sentence: 'Connected. It helps your devices find each other.' };
    case 'connecting':
      return { ...line, tone: 'calm', sentence: 'Connecting…' };
    case 'unreachable':
      return {
        ...line,
        tone: 'waiting',
        sentence: 'The server doesn’t answer; trying again. People already connected stay connected.',
      };
    case 'off':
      return { ...line, tone: 'calm', sentence: 'Not connected while the network is off.' };
    default:
      return assertNever(signaling);
  }
}
