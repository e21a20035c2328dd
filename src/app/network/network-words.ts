/** What the network view says about a link and about a copy, and in which hue. Pure. */
import { assertNever } from '../../base/assert.ts';
import type { GroupStanding, GroupView } from '../../replica/group/view.ts';
import type { PeerStatus } from '../../replica/status.ts';
import type { Relayed } from '../session/network-session.ts';
import type { Tone } from '../../ui/pill-words.ts';
import { changesOf } from '../../ui/quantities.ts';
import { wholeDuration } from '../../ui/format.ts';

/** `cut`: this link is switched off here. `off`: the whole tab is. */
export type LinkState = 'connected' | 'silent' | 'gone' | 'cut' | 'off';

export function stateOf(peer: PeerStatus, online: boolean): LinkState {
  if (!online) return 'off';
  if (!peer.linkOn) return 'cut';
  return peer.state === 'through' ? 'gone' : peer.state;
}

export interface LinkWords {
  readonly state: LinkState;
  readonly tone: Tone;
  readonly words: string;
}

export function linkWords(peer: PeerStatus, online: boolean, relayed?: Relayed): LinkWords {
  const state = stateOf(peer, online);
  switch (state) {
    case 'connected':
      if (relayed === 'slowed') return { state, tone: 'waiting', words: 'Relayed, slowed' };
      return { state, tone: 'safe', words: relayed === undefined ? 'Connected' : 'Relayed' };
    case 'silent':
      return { state, tone: 'waiting', words: `Silent ${wholeDuration(peer.silentMs)}` };
    case 'gone':
      if (peer.state === 'through') return { state, tone: 'calm', words: 'Through others' };
      return {
        state,
        tone: 'broken',
        words: Number.isFinite(peer.silentMs) ? `No link, ${wholeDuration(peer.silentMs)}` : 'No link',
      };
    case 'cut':
      return { state, tone: 'calm', words: 'Cut here' };
    case 'off':
      return { state, tone: 'calm', words: 'Tab is off' };
    default:
      return assertNever(state);
  }
}

/** A peer's copy compared with ours, as the peer last reported it. */
export function copyWords({ ahead, behind, state }: Pick<PeerStatus, 'ahead' | 'behind' | 'state'>): string {
  // Peers report what they hold only on direct links.
  if (state === 'through') return 'Not said here';
  if (ahead === 0) return behind === 0 ? 'Same as here' : `Lacks ${changesOf(behind)}`;
  return behind === 0 ? `Has ${changesOf(ahead)} more` : `Lacks ${String(behind)}, has ${String(ahead)} more`;
}

/** The whole picture in one sentence, for people who do not see it. */
export function meshSentence(
  peers: readonly PeerStatus[],
  online: boolean,
  isRelayed: (peer: PeerStatus) => boolean = () => false,
): string {
  if (peers.length === 0) return 'Nobody else has been here yet.';
  if (!online) return 'This tab is off: no link passes anything.';
  const connected = peers.filter(peer => stateOf(peer, online) === 'connected');
  const relayed = connected.filter(isRelayed).length;
  const through = relayed === 0 ? '' : `, ${String(relayed)} relayed by the server`;
  return `${String(connected.length)} of ${String(peers.length)} links connected${through}.`;
}

/** `0 B`, `950 B`, `1.2 kB`, `31 kB`, `2.4 MB`. */
export function bytesOf(bytes: number): string {
  const units = ['B', 'kB', 'MB', 'GB'];
  let amount = bytes;
  let unit = 0;
  while (amount >= 999.5 && unit < units.length - 1) {
    amount /= 1000;
    unit++;
  }
  const digits = unit > 0 && amount < 9.95 ? 1 : 0;
  return `${amount.toFixed(digits)} ${units[unit] ?? ''}`;
}

/** What a tab does in Raft. A learner has the log but no vote. */
export function roleWords({ role, votes }: Pick<GroupStanding, 'role' | 'votes'>): string {
  switch (role) {
    case 'leader':
      return 'Leads';
    case 'candidate':
      return 'Stands for election';
    case 'follower':
      return votes ? 'Follows, votes' : 'Listens, no vote';
    case 'none':
      return 'Not a member yet';
    default:
      return assertNever(role);
  }
}

/** Stands beside the heading: how many vote, and whether that is enough now. */
export function groupSentence(group: GroupView | undefined): string {
  if (group === undefined || group.voters.length === 0) return '';
  const { voters, reachable, majority } = group;
  const there = `${String(reachable)} of ${String(voters.length)} voters reachable`;
  return reachable >= majority ? there : `${there}, ${String(majority)} needed`;
}
