/** UI strings and colours of the network view, for a link and for a peer's copy. Pure. */
import { assertNever } from '../../base/assert.ts';
import type { RaftGroupView } from '../../replica/raft-group/view.ts';
import type { PeerStatus } from '../../replica/status.ts';
import type { Relayed } from '../session/network-session.ts';
import type { Tone } from '../../ui/pill-strings.ts';
import { numberOf, wholeDuration } from '../../ui/format.ts';
import { t } from '../../ui/messages.ts';
import type { RaftRole } from './observation.ts';

/** `cut`: this link is switched off here. `off`: the whole tab is. */
type LinkState = 'connected' | 'silent' | 'gone' | 'cut' | 'off';

function stateOf(peer: PeerStatus, online: boolean): LinkState {
  if (!online) return 'off';
  if (!peer.linkOn) return 'cut';
  return peer.state === 'through' ? 'gone' : peer.state;
}

export interface LinkStrings {
  readonly state: LinkState;
  readonly tone: Tone;
  readonly label: string;
}

export function linkStrings(peer: PeerStatus, online: boolean, relayed?: Relayed): LinkStrings {
  const state = stateOf(peer, online);
  switch (state) {
    case 'connected':
      if (relayed === 'local')
        return { state, tone: 'safe', label: t('network.link.connected.local', 'Connected locally') };
      if (relayed === 'slowed')
        return {
          state,
          tone: 'waiting',
          label: t('network.link.connected.relayedSlowed', 'Relayed, slowed'),
        };
      return {
        state,
        tone: 'safe',
        label:
          relayed === undefined
            ? t('network.link.connected.connected', 'Connected')
            : t('network.link.connected.relayed', 'Relayed'),
      };
    case 'silent':
      return {
        state,
        tone: 'waiting',
        label: t('network.link.silent', 'Silent {duration}', { duration: wholeDuration(peer.silentMs) }),
      };
    case 'gone':
      if (peer.state === 'through')
        return { state, tone: 'calm', label: t('network.link.gone.throughOthers', 'Through others') };
      return {
        state,
        tone: 'broken',
        label: Number.isFinite(peer.silentMs)
          ? t('network.link.gone.noLink', 'No link, {duration}', { duration: wholeDuration(peer.silentMs) })
          : t('network.link.gone.noLinkLabel', 'No link'),
      };
    case 'cut':
      return {
        state,
        tone: 'calm',
        label:
          peer.state === 'through'
            ? t('network.link.cutThrough', 'Cut here, through others')
            : t('network.link.cut', 'Cut here'),
      };
    case 'off':
      return { state, tone: 'calm', label: t('network.link.off', 'This tab is off') };
    default:
      return assertNever(state);
  }
}

/** On the map, below a peer whose link carries nothing. */
export function mapLabel(peer: PeerStatus): string {
  if (peer.state === 'through') return t('network.mapLabel.throughOthers', 'through others');
  if (!peer.linkOn) return t('network.mapLabel.cutHere', 'cut here');
  if (peer.state === 'silent')
    return t('network.mapLabel.silent', 'silent {duration}', { duration: wholeDuration(peer.silentMs) });
  return Number.isFinite(peer.silentMs)
    ? t('network.mapLabel.noLink', 'no link, {duration}', { duration: wholeDuration(peer.silentMs) })
    : t('network.mapLabel.noLinkLabel', 'no link');
}

/** A peer's copy compared with ours, as the peer last reported it. */
export function copyText({ ahead, behind }: Pick<PeerStatus, 'ahead' | 'behind'>): string {
  if (ahead === 0)
    return behind === 0
      ? t('network.copy.sameAsHere', 'Same as here')
      : t(
          'network.copy.lacksChangeChanges',
          'Lacks {behind, plural, one {{behind} batch} other {{behind} batches}}',
          { behind },
        );
  return behind === 0
    ? t(
        'network.copy.hasChangeChanges',
        'Has {ahead, plural, one {{ahead} batch} other {{ahead} batches}} more',
        { ahead },
      )
    : t('network.copy.lacksHasMore', 'Lacks {behind}, has {ahead} more', { behind, ahead });
}

/** The whole picture in one sentence, for screen readers. */
export function meshSentence(
  peers: readonly PeerStatus[],
  online: boolean,
  isRelayed: (peer: PeerStatus) => boolean = () => false,
): string {
  if (peers.length === 0) return t('network.mesh.nobodyElseHas', 'Nobody else has been here yet.');
  if (!online) return t('network.mesh.tabOffNo', 'This tab is off: no link passes anything.');
  const connected = peers.filter(peer => stateOf(peer, online) === 'connected');
  const relayed = connected.filter(isRelayed).length;
  return relayed === 0
    ? t('network.linksConnected', '{connected} of {count} links connected.', {
        connected: connected.length,
        count: peers.length,
      })
    : t('network.linksRelayed', '{connected} of {count} links connected, {relayed} relayed by the server.', {
        connected: connected.length,
        count: peers.length,
        relayed,
      });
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
  return t('network.size', '{amount} {unit, select, kB {kB} MB {MB} GB {GB} other {B}}', {
    amount: numberOf(amount, digits),
    unit: units[unit] ?? '',
  });
}

/** A learner has the log but no vote. */
export const roleText = (role: RaftRole): string =>
  t(
    'network.raftRole',
    '{role, select, leader {Leader} candidate {Candidate} preCandidate {Pre-candidate} follower {Follower} learner {Learner} other {Not a member}}',
    { role: role === 'pre-candidate' ? 'preCandidate' : role },
  );

/** Shown beside the heading: how many vote, and whether that is enough now. */
export function groupSentence(group: RaftGroupView | undefined): string {
  if (group === undefined || group.voters.length === 0) return '';
  const { voters, reachable, majority } = group;
  return reachable >= majority
    ? t('network.votersReachable', '{reachable} of {count} voters reachable', {
        reachable,
        count: voters.length,
      })
    : t('network.votersNeeded', '{reachable} of {count} voters reachable, {majority} needed', {
        reachable,
        count: voters.length,
        majority,
      });
}
