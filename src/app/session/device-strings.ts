/** UI strings that describe devices and peers: their state and their clocks. Pure. */
import { assertNever } from '../../base/assert.ts';
import type { ClockNote } from '../../replica/peers/clock-offsets.ts';
import type { PeerStatus } from '../../replica/status.ts';
import { duration, whenOf } from '../../ui/format.ts';
import type { DeviceView } from './devices.ts';
import { t } from '../../ui/messages.ts';

/** The warning about a clock that differs from the others'. */
export function clockText({ aheadMs, isOurs }: ClockNote): string {
  const off = duration(Math.abs(aheadMs));
  if (isOurs)
    return aheadMs > 0
      ? t('devices.clockFast', 'This device’s clock is {off} fast. Set it right, then reload.', { off })
      : t('devices.clockSlow', 'This device’s clock is {off} slow. Set it right, then reload.', { off });
  return aheadMs > 0
    ? t(
        'devices.clockAhead',
        'This device’s clock is {off} ahead of another device’s. Check which one is right.',
        { off },
      )
    : t(
        'devices.clockBehind',
        'This device’s clock is {off} behind another device’s. Check which one is right.',
        { off },
      );
}

/** Shown for a device that has signed two batches with one number. What both copies wrote is kept. */
export const copiedStrings = t('devices.copied', 'its browser profile was copied, nothing is lost');

const behind = (count: number): string =>
  count === 0
    ? t('devices.behind.hasEverything', 'has everything')
    : t(
        'devices.behind.changeChangesBehind',
        '{count, plural, one {{count} change} other {{count} changes}} behind',
        { count },
      );

/** A peer's status line in the People panel. `away`: its page is hidden. */
export function peerLine(peer: PeerStatus, away = false): string {
  return [...stateParts(peer, away), ...(peer.forked ? [copiedStrings] : [])].join(' · ');
}

function stateParts(peer: PeerStatus, away: boolean): readonly string[] {
  const lag = peer.behind === 0 ? [] : [behind(peer.behind)];
  if (!peer.linkOn) return [t('devices.state.linkOff', 'Link off'), ...lag];
  if (peer.sameDevice)
    return [
      t('devices.state.anotherTabDevice', 'Another tab of this device'),
      ...(peer.state === 'gone' ? [t('devices.state.offline', 'offline')] : []),
    ];
  switch (peer.state) {
    case 'connected':
    case 'through':
      return [away ? t('devices.state.away', 'Away') : t('devices.state.here', 'Here')];
    case 'silent':
      return [t('devices.state.silent', 'Reconnecting…'), ...lag];
    case 'gone':
      return [t('devices.state.gone', 'Offline'), behind(peer.behind)];
    default:
      return assertNever(peer.state);
  }
}

/** A device may sync in the background, so an acknowledgement does not show that its person was there. */
function lastWord({ metMs, syncedMs = 0 }: DeviceView, nowMs: number): string {
  if (syncedMs > (metMs ?? 0) + 60_000)
    return t('devices.deviceLine.seen.lastSynced', 'Last synced {when}', { when: whenOf(syncedMs, nowMs) });
  return metMs === undefined
    ? t('devices.deviceLine.seen.notSeenYet', 'Not seen yet')
    : t('devices.deviceLine.seen.lastSeen', 'Last seen {when}', { when: whenOf(metMs, nowMs) });
}

/** A device's status line in the People panel. `nowMs`: since 1970. */
export function deviceLine(device: DeviceView, nowMs: number): string {
  const { best, tabs, away, lacks, needsLink } = device;
  if (needsLink && best === undefined) return t('devices.deviceLine.needsNewLink', 'Needs a new link');
  if (best === undefined) {
    const seen = lastWord(device, nowMs);
    return lacks === undefined ? seen : `${seen} · ${behind(lacks)}`;
  }
  const line = peerLine({ ...best, behind: lacks ?? best.behind }, away);
  const here = tabs.filter(({ state }) => state === 'connected').length;
  return here > 1
    ? t('devices.deviceLine.inTab', '{line} · in {here, plural, one {# tab} other {# tabs}}', { line, here })
    : line;
}
