/** Describes devices and peers: their state, their clocks, and how many have every change. Pure. */
import { assertNever } from '../../base/assert.ts';
import type { FullCopies } from '../../replica/full-copies.ts';
import type { ClockNote } from '../../replica/peers/clock-offsets.ts';
import type { PeerStatus } from '../../replica/status.ts';
import { changesOf, countOf, duration, listOf } from '../../ui/quantities.ts';
import { whenOf } from '../../ui/when.ts';
import type { DeviceView } from './devices.ts';
import { nameOf } from '../../ui/names.ts';

const numbers = ['no', 'one', 'two', 'three', 'four', 'five', 'six', 'seven', 'eight', 'nine', 'ten'];
const inWords = (count: number): string => numbers[count] ?? String(count);
const capital = (words: string): string => words.charAt(0).toUpperCase() + words.slice(1);

/**
 * How many devices have everything. `missing`: changes that were shown here before, and that nobody
 * who is online has.
 */
export function copiesWords({ holding, known, coming }: FullCopies, missing: number): string {
  if (missing > 0)
    return `${changesOf(missing)} you saw here before ${missing === 1 ? 'is' : 'are'} missing.`;
  if (coming > 0) return 'Saving the latest changes…';
  if (known === 1) return 'Only on this device so far.';
  if (holding === 0) return `${known === 2 ? 'Neither device' : 'No device'} has everything yet.`;
  if (holding === known)
    return known === 2 ? 'Both devices have everything.' : `All ${inWords(known)} devices have everything.`;
  return `${capital(inWords(holding))} of ${inWords(known)} devices ${holding === 1 ? 'has' : 'have'} everything.`;
}

interface Behind {
  readonly name: string;
  /** Undefined: its disk has not said so since this tab opened. */
  readonly lacks: number | undefined;
}
/** More are counted. */
const behindShown = 4;

export function behindWords(behind: readonly Behind[]): string {
  const known = behind.filter(({ lacks }) => lacks !== undefined);
  const silent = behind.filter(({ lacks }) => lacks === undefined);
  const said = known
    .slice(0, behindShown)
    .map(({ name, lacks = 0 }) => `${nameOf(name)} is ${changesOf(lacks)} behind.`);
  const more = known.length - said.length;
  if (more > 0) said.push(`${String(more)} more ${more === 1 ? 'is' : 'are'} behind.`);
  if (silent.length > 0) {
    const who = listOf(silent.map(({ name }) => nameOf(name)));
    said.push(`${who} ${silent.length === 1 ? 'hasn’t' : 'haven’t'} been online since you opened this tab.`);
  }
  return said.join(' ');
}

/** Of the others' full copies, how many no browser may clear. */
export function protectedWords(others: readonly Pick<DeviceView, 'isProtected' | 'lacks'>[]): string {
  const safe = others.filter(({ isProtected, lacks }) => isProtected && lacks === 0).length;
  if (safe === 0) return '';
  return `${capital(inWords(safe))} other ${safe === 1 ? 'copy is' : 'copies are'} protected from being cleared.`;
}

// ── Lines in the panel ─────────────────────────────────────────────────────────────────────────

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
