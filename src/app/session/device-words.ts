/** Describes devices and peers: their state and their clocks. Pure. */
import { assertNever } from '../../base/assert.ts';
import type { ClockNote } from '../../replica/peers/clock-offsets.ts';
import type { PeerStatus } from '../../replica/status.ts';
import { changesOf, countOf } from '../../ui/quantities.ts';
import { duration, whenOf } from '../../ui/format.ts';
import type { DeviceView } from './devices.ts';

/** What the owner of a clock is told that is not as others' are. */
export function clockWords({ aheadMs, isOurs }: ClockNote): string {
  const off = duration(Math.abs(aheadMs));
  return isOurs
    ? `This device’s clock is ${off} ${aheadMs > 0 ? 'fast' : 'slow'}. Set it right, then reload.`
    : `This device’s clock is ${off} ${aheadMs > 0 ? 'ahead of' : 'behind'} another device’s. Check which one is right.`;
}

/** Said of a device that has signed two batches with one number. What both copies wrote is kept. */
export const copiedWords = 'its browser profile was copied, nothing is lost';

const behind = (count: number): string => (count === 0 ? 'has everything' : `${changesOf(count)} behind`);

/** What a peer's line in People says. `away`: its page is hidden. */
export function peerLine(peer: PeerStatus, away = false): string {
  return [...stateParts(peer, away), ...(peer.forked ? [copiedWords] : [])].join(' · ');
}

function stateParts(peer: PeerStatus, away: boolean): readonly string[] {
  const lag = peer.behind === 0 ? [] : [behind(peer.behind)];
  if (!peer.linkOn) return ['Link off', ...lag];
  if (peer.sameDevice) return ['Another tab of this device', ...(peer.state === 'gone' ? ['offline'] : [])];
  switch (peer.state) {
    case 'connected':
    case 'through':
      return [away ? 'Away' : 'Here'];
    case 'silent':
      return ['Reconnecting…', ...lag];
    case 'gone':
      return ['Offline', behind(peer.behind)];
    default:
      return assertNever(peer.state);
  }
}

/** What a device's line in People says. `nowMs`: since 1970. */
export function deviceLine({ best, tabs, away, lacks, metMs, needsLink }: DeviceView, nowMs: number): string {
  if (needsLink && best === undefined) return 'Needs a new link';
  if (best === undefined) {
    const seen = metMs === undefined ? 'Not seen yet' : `Last seen ${whenOf(metMs, nowMs)}`;
    return lacks === undefined ? seen : `${seen} · ${behind(lacks)}`;
  }
  const line = peerLine({ ...best, behind: lacks ?? best.behind }, away);
  const here = tabs.filter(({ state }) => state === 'connected').length;
  return here > 1 ? `${line} · in ${countOf(here, 'tab')}` : line;
}
