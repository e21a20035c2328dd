/** UI strings for *Sync with a device nearby*. */
import type { CodeRefusal } from '../../net/webrtc/nearby-links.ts';
import { t } from '../../ui/messages.ts';
import { nameOf } from '../../ui/names.ts';
import type { CameraFailure } from './camera.ts';
import type { Count } from './exchange.ts';
import type { Cause } from './nearby-sync.ts';

export const strings = {
  about: t('nearby.about', 'Join the same Wi-Fi or hotspot. It needs no internet.'),
  preparing: t('nearby.preparing', 'Allow the camera, to scan the other person’s code.'),
  making: t('nearby.making', 'Making a code…'),
  steps: [
    t('nearby.steps.show', 'Let the other person scan this code.'),
    t('nearby.steps.scan', 'Scan the code that they then show.'),
  ],
  code: t('nearby.code', 'Your code'),
  qr: t('nearby.qr', 'Your code, as a QR code'),
  scan: t('nearby.scan', 'Scan their code'),
  scanning: t('nearby.scanning', 'Point the camera at the code on their screen.'),
  viewfinder: t('nearby.viewfinder', 'Camera picture'),
  showMine: t('nearby.showMine', 'Show my code'),
  answer: t('nearby.answer', 'Now let them scan this code.'),
  copy: t('nearby.copy', 'Copy as text'),
  copied: t('nearby.copied', 'Copied'),
  copyRefused: t('nearby.copyRefused', 'The browser refused to copy. Select the text and copy it yourself.'),
  paste: t('nearby.paste', 'Paste their code'),
  theirCode: t('nearby.theirCode', 'Their code'),
  use: t('nearby.use', 'Use this code'),
  note: t(
    'nearby.note',
    'Their device has missed a change of access. Send them this text, and let them paste it. Then both start again.',
  ),
  accessCame: t(
    'nearby.accessCame',
    'This device had missed a change of access, and has received it now. Start again on both devices.',
  ),
  connecting: t('nearby.connecting', 'Connecting…'),
  syncing: (name: string): string => t('nearby.syncing', 'Syncing with {name}…', { name: nameOf(name) }),
  done: (name: string): string => t('nearby.done', 'Synced with {name}', { name: nameOf(name) }),
  stays: t(
    'nearby.stays',
    'You stay connected while both keep this space open. Attached files keep coming meanwhile.',
  ),
  again: t('nearby.again', 'Start again'),
  turnOn: t('nearby.turnOn', 'Turn on the network'),
  close: t('nearby.close', 'Close'),
  finish: t('nearby.finish', 'Done'),
} as const;

export function exchangedText(sent: Count, received: Count): string {
  if (sent.changes + received.changes === 0 && sent.isExact && received.isExact)
    return t('nearby.nothingNew', 'Both devices already had the same changes.');
  return [
    t(
      'nearby.sent',
      '{isExact, select, true {{count, plural, =0 {Nothing to send.} one {Sent # change.} other {Sent # changes.}}} other {Sent a long history of changes.}}',
      { count: sent.changes, isExact: sent.isExact },
    ),
    t(
      'nearby.received',
      '{isExact, select, true {{count, plural, =0 {Nothing new for you.} one {Received # change.} other {Received # changes.}}} other {Received a long history of changes.}}',
      { count: received.changes, isExact: received.isExact },
    ),
  ].join(' ');
}

export const cameraFailures: Readonly<Record<CameraFailure, string>> = {
  denied: t(
    'nearby.camera.denied',
    'The camera isn’t allowed. Allow it in the browser’s settings for this site, or paste their code as text.',
  ),
  missing: t('nearby.camera.missing', 'This device has no camera. Paste their code as text.'),
  busy: t('nearby.camera.busy', 'Another app is using the camera. Close it, or paste their code as text.'),
};

export const refusals: Readonly<Record<CodeRefusal, string>> = {
  malformed: t('nearby.refusal.malformed', 'That isn’t a code for syncing, or only a part of one.'),
  version: t(
    'nearby.refusal.version',
    'That code is from another version of Peerloom. Update both devices when they’re online.',
  ),
  'other-space': t(
    'nearby.refusal.otherSpace',
    'That code is damaged, or for another space or person. If access has changed lately, let them scan yours first.',
  ),
  used: t('nearby.refusal.used', 'That code has been used. Start again on both devices.'),
  stale: t('nearby.refusal.stale', 'That code answers an earlier one of yours. Let them start again.'),
  ourselves: t('nearby.refusal.ourselves', 'That’s your own code. Give it to the other person.'),
};

export const causes: Readonly<Record<Cause, string>> = {
  'switched-off': t('nearby.cause.switchedOff', 'The network is switched off in this tab.'),
  'no-address': t('nearby.cause.noAddress', 'This device is on no network. Join a Wi-Fi or hotspot first.'),
  'no-webrtc': t('nearby.cause.noWebrtc', 'This browser doesn’t allow direct connections.'),
  unloaded: t(
    'nearby.cause.unloaded',
    'A part of Peerloom isn’t on this device yet. Go online once to get it.',
  ),
  expired: t('nearby.cause.expired', 'The code has expired.'),
  unreachable: t(
    'nearby.cause.unreachable',
    'The devices couldn’t reach each other. Check that both are on the same Wi-Fi or hotspot. Public networks often keep devices apart.',
  ),
  'other-version': t(
    'nearby.cause.otherVersion',
    'The other device has another version of Peerloom. Update both when they’re online.',
  ),
  refused: t(
    'nearby.cause.refused',
    'The devices couldn’t prove to each other that they belong to this space.',
  ),
  lost: t(
    'nearby.cause.lost',
    'The connection broke before everything was exchanged. What has arrived is saved.',
  ),
  stalled: t(
    'nearby.cause.stalled',
    'Not everything could be exchanged. Check that both devices have free storage.',
  ),
};
