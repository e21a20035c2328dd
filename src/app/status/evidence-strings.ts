/** UI strings for the details ("evidence") behind the status pill, one line per fact. Pure. */
import { assertNever } from '../../base/assert.ts';
import type { Verification } from '../../replica/history/history.ts';
import type { SyncStatus } from '../../replica/status.ts';
import { behindText, copiesText, protectedText } from './copy-strings.ts';
import type { IconName } from '../../ui/all-icons.ts';
import type { SessionView } from '../session/session-controller.ts';
import type { Tone } from '../../ui/pill-strings.ts';
import type { Holding } from '../../space/acknowledgements/own-changes.ts';
import { serverLine } from './holder-strings.ts';
import { t } from '../../ui/messages.ts';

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
  Partial<Pick<SessionView, 'isReader' | 'mailbox'>> & {
    /** What the mailbox last had of this device's changes, if there are any. */
    readonly onServer?: Holding | undefined;
    /** The people are listed, each with what they have. */
    readonly listsPeople?: boolean;
  };

export function evidence(view: Seen): readonly Evidence[] {
  const { calm, isReader = false, missing } = view;
  return [
    {
      ...copiesEvidence(view),
      isDetail: calm.pill.type === 'offline' && calm.copies.known > 1 && missing === 0,
    },
    ...mailboxEvidence(view),
    { ...diskEvidence(view, isReader), isDetail: calm.keeping.type !== 'not-kept' },
    ...verificationEvidence(calm.verification),
    ...(calm.lost > 0 ? [damageEvidence(calm.lost)] : []),
    networkEvidence(view),
    { ...serverEvidence(calm), isDetail: calm.signaling !== 'unreachable' },
  ];
}

/** Being offline is no fault, and this is all that is said about it. Undefined in any other state. */
export function offlineSentence({ calm: { pill }, networkSwitch, isReader }: Seen): string | undefined {
  if (pill.type !== 'offline') return undefined;
  if (isReader === true || pill.changes === 0)
    return t(
      'evidence.offline.idle',
      'You have the space on this device. New changes arrive when you {networkSwitch, select, true {reconnect} other {switch the network on}}.',
      { networkSwitch },
    );
  return t(
    'evidence.offline.changes',
    '{count, plural, one {Your newest change is saved on this device. It is} other {Your # newest changes are saved on this device. They are}} sent when you {networkSwitch, select, true {reconnect} other {switch the network on}}.',
    { count: pill.changes, networkSwitch },
  );
}

function mailboxEvidence({ calm, mailbox, onServer }: Seen): Evidence[] {
  if (mailbox?.isOn !== true) return [];
  const line = { key: 'mailbox', icon: 'signaling', label: t('evidence.server.label', 'Server') } as const;
  const had = onServer && serverLine(onServer, Date.now());
  if (!calm.online) {
    const sentence = had ?? t('evidence.mailbox.keeps', 'Keeps an encrypted copy');
    return [{ ...line, tone: onServer?.type === 'all' ? 'safe' : 'calm', sentence }];
  }
  const isSilent = mailbox.failure === 'unreachable' && mailbox.localError === undefined && !mailbox.isCutOff;
  return [
    had !== undefined && isSilent
      ? { ...line, tone: 'waiting', sentence: had }
      : { ...line, ...mailbox.evidence },
  ];
}

function copiesEvidence({ calm, devices, missing, mailbox, listsPeople }: Seen): Evidence {
  const { holding, known, coming } = calm.copies;
  // "Only on this device" would contradict the next line.
  if (known === 1 && missing === 0 && mailbox?.isOn === true)
    return {
      key: 'copies',
      icon: 'devices',
      tone: 'calm',
      label: t('evidence.copies.label', 'No other device has joined yet.'),
      sentence: '',
    };
  const isAll = missing === 0 && holding === known;
  const names = new Map(devices.others.map(({ key, profile }) => [key, profile.name]));
  const behind = coming > 0 || listsPeople === true ? [] : calm.devices.filter(({ lacks }) => lacks !== 0);
  return {
    key: 'copies',
    icon: 'devices',
    tone: coming > 0 || known === 1 ? 'calm' : isAll ? 'safe' : 'waiting',
    label: copiesText(calm.copies, missing),
    sentence:
      known === 1
        ? t('evidence.copies.sentence', 'Share it or back it up to have a second copy.')
        : behindText(behind.map(({ deviceId, lacks }) => ({ name: names.get(deviceId) ?? '', lacks }))),
  };
}

function diskEvidence({ calm: { keeping }, isProtected, devices }: Seen, isReader: boolean): Evidence {
  const saved = isReader
    ? t('evidence.disk.saved.keepsCopyFor', 'It keeps a copy for you to read.')
    : t('evidence.disk.saved.everythingYouWrote', 'Everything you wrote is saved.');
  const clearing = isProtected
    ? t('evidence.disk.clearing.browserWontClear', 'The browser won’t clear it.')
    : t('evidence.disk.clearing.browserMayClear', 'The browser may clear it when space runs low.');
  const line = { key: 'disk', icon: 'disk', label: t('evidence.disk.label', 'This device') } as const;
  switch (keeping.type) {
    case 'kept':
      return {
        ...line,
        tone: 'safe',
        sentence: `${saved} ${clearing} ${protectedText(devices.others)}`.trim(),
      };
    case 'keeping':
      return {
        ...line,
        tone: 'calm',
        sentence: t(
          'evidence.disk.keeping.sentence',
          'Saving {changes, plural, one {{changes} change} other {{changes} changes}}.',
          { changes: keeping.changes },
        ),
      };
    case 'not-kept':
      return {
        ...line,
        tone: 'broken',
        sentence:
          keeping.reason === 'cleared'
            ? t(
                'evidence.cleared',
                'The browser cleared its copy. Keep this tab open while it stores the space again.',
              )
            : t(
                'evidence.notSaved',
                '{reason, select, full {Not saved, because this disk is full.} outdated {Not saved, because a newer version is open in another tab.} closed {Not saved, because the browser closed the storage.} crowded {Not saved, because this space is full.} other {Not saved, because the disk doesn’t answer.}} {count, plural, one {{count} change} other {{count} changes}} exist in this tab only, and nobody else gets them.',
                { reason: keeping.reason, count: keeping.changes },
              ),
      };
    default:
      return assertNever(keeping);
  }
}

/** The page is shown as it was saved. It is checked against the log while people write. */
function verificationEvidence(verification: Verification): Evidence[] {
  if (verification.type === 'verified') return [];
  const line = {
    key: 'proof',
    icon: 'disk',
    tone: 'calm',
    label: t('evidence.verification.label', 'Not yet verified'),
  } as const;
  return [
    {
      ...line,
      sentence: t(
        'evidence.verification.youSeeSpace',
        'You see the space as another device has it. Peerloom has checked {done} of {of, plural, one {{of} change} other {{of} changes}} behind it{isStalled, select, true {, and waits for a device that has the rest} other {}}. Until then, this device doesn’t count as a copy.',
        { done: verification.done, of: verification.of, isStalled: verification.isStalled },
      ),
    },
  ];
}

/** Everything else can be read and written as usual. */
function damageEvidence(lost: number): Evidence {
  return {
    key: 'damage',
    icon: 'disk',
    tone: 'broken',
    label: t('evidence.damage.label', 'Damage'),
    sentence: t(
      'evidence.damage.sentence',
      'This device can’t read {lost, plural, one {{lost} change} other {{lost} changes}} it had saved. They come back when a device that has them is online.',
      { lost },
    ),
  };
}

function networkEvidence({ calm: { online, pill } }: Seen): Evidence {
  const line = { key: 'network', label: t('evidence.network.label', 'Network') } as const;
  if (online)
    return {
      ...line,
      icon: 'online',
      tone: 'safe',
      sentence: t('evidence.network.switchOffWork', 'Switch it off to work offline in this tab.'),
    };
  const sentence =
    pill.type === 'together'
      ? t('evidence.network.nearby', 'Offline, and connected to a device nearby.')
      : '';
  return { ...line, icon: 'offline', tone: 'calm', sentence };
}

function serverEvidence({ signaling }: SyncStatus): Evidence {
  const line = {
    key: 'server',
    icon: 'signaling',
    label: t('evidence.connection.label', 'Connection to the server'),
  } as const;
  switch (signaling) {
    case 'connected':
      return {
        ...line,
        tone: 'safe',
        sentence: t(
          'evidence.server.connected.sentence',
          'Connected. It helps your devices find each other.',
        ),
      };
    case 'connecting':
      return { ...line, tone: 'calm', sentence: t('evidence.server.connecting.sentence', 'Connecting…') };
    case 'unreachable':
      return {
        ...line,
        tone: 'waiting',
        sentence: t(
          'evidence.server.unreachable.sentence',
          'The server doesn’t answer; trying again. People already connected stay connected.',
        ),
      };
    case 'off':
      return {
        ...line,
        tone: 'calm',
        sentence: t('evidence.server.off.sentence', 'Not connected while the network is off.'),
      };
    default:
      return assertNever(signaling);
  }
}

export const strings = {
  network: t('evidence.network', 'Network'),
  networkView: t('evidence.networkView', 'Network view'),
  check: t('evidence.check', 'Check the connection'),
};
