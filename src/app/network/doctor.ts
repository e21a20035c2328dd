/**
 * What the connection doctor says: for each step of a connection, whether it works; if not, the
 * reason and what to do. Pure; `ws-doctor.ts` makes the checks themselves.
 */
import type { ReplicaId } from '../../base/ids.ts';
import type { RelayProbe } from '../../net/webrtc/relay/probe.ts';
import type { PeerStatus } from '../../replica/status.ts';
import type { Met } from '../session/space-session.ts';
import type { Relayed } from '../session/network-session.ts';
import { whenOf, duration, wholeDuration } from '../../ui/format.ts';
import { nameOf } from '../../ui/names.ts';
import { changesOf } from '../../ui/quantities.ts';

export interface Step {
  readonly key: string;
  /** `unneeded`: nothing here depends on it. */
  readonly state: 'checking' | 'ok' | 'warning' | 'failed' | 'unneeded';
  readonly title: string;
  /** What was found, or the reason. */
  readonly detail: string;
  /** What helps. */
  readonly action?: string;
}

/** What was asked and answered; undefined while the question is open. */
export interface Asked {
  readonly stun:
    | { readonly asked: boolean; readonly host: boolean; readonly srflx: boolean; readonly tookMs: number }
    | undefined;
  readonly turn:
    | { readonly asked: boolean; readonly relay: boolean; readonly errors: readonly string[] }
    | undefined;
  /** Whether one of the signaling servers relays links. */
  readonly relay: RelayProbe | undefined;
}

export function networkStep(online: boolean, switchOn: boolean): Step {
  if (online)
    return {
      key: 'network',
      state: 'ok',
      title: 'The network is on',
      detail: 'Your browser is online and this tab may connect.',
    };
  return switchOn
    ? {
        key: 'network',
        state: 'failed',
        title: 'This device is offline',
        detail: 'Your browser has no network connection.',
        action: 'Connect to a network. What you write is saved and sent when you’re back.',
      }
    : {
        key: 'network',
        state: 'failed',
        title: 'The network is switched off in this tab',
        detail: 'You switched it off.',
        action: 'Switch it on, above.',
      };
}

export function stunStep({ stun, relay }: Asked): Step {
  const key = 'stun';
  if (stun === undefined)
    return { key, state: 'checking', title: 'Your address as others see it', detail: 'Asking…' };
  if (stun.srflx)
    return {
      key,
      state: 'ok',
      title: 'The server tells this browser its address',
      detail: `STUN answered in ${duration(stun.tookMs)}.`,
    };
  if (!stun.asked)
    return {
      key,
      state: 'warning',
      title: 'No server tells you your address',
      detail: 'Without a STUN server, only people in your own network reach you directly.',
      action:
        'The Peerloom server has one of its own, on UDP. This tab learns of it once it’s connected to the server.',
    };
  return stun.host
    ? {
        key,
        state: 'warning',
        title: 'No address from outside',
        detail:
          'STUN returned only this device’s own address: you’re in the same network as the server, or UDP is blocked.',
        action:
          relay === 'on'
            ? 'Nothing is at risk: the server relays links that can’t be direct.'
            : 'If everyone is in the same network, nothing is wrong. Otherwise try another network, or set up a relay.',
      }
    : {
        key,
        state: 'failed',
        title: 'This browser hides its address',
        detail: 'A setting or an extension blocks WebRTC.',
        action: 'Allow WebRTC for this page.',
      };
}

/** The two ways between devices that cannot connect directly: the server itself, and TURN. */
export function relaySteps({ relay, turn, stun }: Asked): Step[] {
  const key = 'relay';
  if (relay === undefined || turn === undefined)
    return [{ key, state: 'checking', title: 'Relay', detail: 'Asking…' }];
  const turns = turn.asked ? [turnStep(turn)] : [];
  if (relay === 'on') {
    const detail =
      'When two devices can’t connect directly, it passes on their encrypted messages. It can’t read them.';
    return [{ key, state: 'ok', title: 'The server can relay', detail }, ...turns];
  }
  if (turn.relay) return turns;
  if (relay === 'unreachable')
    return [
      { key, state: 'unneeded', title: 'Relay', detail: 'Not asked while no server answers.' },
      ...turns,
    ];
  const off: Step = {
    key,
    state: stun?.srflx === true ? 'unneeded' : 'warning',
    title: 'The server relays nothing',
    detail: 'You only need that when two devices can’t connect directly.',
    action: 'Start the current version of the server without --no-relay, or name a TURN server with --turn.',
  };
  return [off, ...turns];
}

function turnStep(turn: NonNullable<Asked['turn']>): Step {
  const key = 'turn';
  if (turn.relay)
    return {
      key,
      state: 'ok',
      title: 'A TURN relay is ready',
      detail: 'When two devices can’t connect directly, it passes on their encrypted messages.',
    };
  return {
    key,
    state: 'failed',
    title: 'The TURN relay doesn’t work',
    detail: turn.errors[0] === undefined ? 'It did not answer.' : `It said: ${turn.errors[0]}.`,
    action: 'On the server, check that the TURN server is running and has the same secret.',
  };
}

/** `linkedWith`: the others to whom each peer says it has a link. */
export function peerStep(
  peer: PeerStatus,
  nameOfPeer: (replicaId: ReplicaId) => string,
  reachedBy: readonly ReplicaId[],
  relayed: Relayed | undefined,
): Step {
  const name = nameOf(nameOfPeer(peer.replicaId));
  const key = peer.replicaId;
  const has = hasWords(name, peer.behind);
  if (!peer.linkOn)
    return {
      key,
      state: 'failed',
      title: `The link to ${name} is off`,
      detail: `You switched it off. ${has}`,
      action: `Switch it on beside ${name} in the network view.`,
    };
  if (peer.state === 'connected') {
    const away = peer.roundTripMs === undefined ? '' : `, ${duration(peer.roundTripMs)} there and back`;
    if (relayed === 'slowed')
      return {
        key,
        state: 'warning',
        title: `The server slows the link to ${name}`,
        detail: `The link is relayed, and has reached the server’s limit. Large changes take longer. ${has}`,
        action: 'Nothing is lost. Another network would connect you directly, without a limit.',
      };
    if (relayed === 'relayed')
      return {
        key,
        state: 'ok',
        title: `${name} is connected through the server`,
        detail: `Relayed and encrypted from end to end${away}. The link becomes direct when your networks allow it. ${has}`,
      };
    return {
      key,
      state: 'ok',
      title: `${name} is connected`,
      detail: `Directly and securely${away}. ${has}`,
    };
  }
  if (peer.state === 'through')
    return {
      key,
      state: 'ok',
      title: `${name} is connected through others`,
      detail: `With this many people, changes travel from one to the next. ${has}`,
    };
  const [through] = reachedBy;
  const via = through === undefined ? undefined : nameOf(nameOfPeer(through));
  if (peer.state === 'silent')
    return {
      key,
      state: 'warning',
      title: `${name} doesn’t answer`,
      detail: [
        Number.isFinite(peer.silentMs)
          ? `The last message came ${wholeDuration(peer.silentMs)} ago.`
          : 'The others don’t hear from that device.',
        ...(via === undefined ? [] : [`Your changes travel through ${via} meanwhile.`]),
      ].join(' '),
      action: 'Wait a moment. Peerloom is reconnecting.',
    };
  if (via !== undefined)
    return {
      key,
      state: 'warning',
      title: `${name} isn’t connected to you`,
      detail: `Your changes travel through ${via}.`,
      action: 'Nothing is at risk. A relay, or another network, would connect you directly.',
    };
  return {
    key,
    state: 'failed',
    title: `${name} isn’t connected`,
    detail: has,
    action: `Ask ${name} to open the space. If it’s open there already, one of your networks blocks direct connections, and a relay helps.`,
  };
}

const hasWords = (name: string, behind: number): string =>
  behind === 0 ? `${name} has everything.` : `${name} is ${changesOf(behind)} behind.`;

/** A device of the space that has no reachable tab. */
export function absentStep(
  key: string,
  met: Met | undefined,
  lacks: number | undefined,
  nowMs: number,
): Step {
  const name = nameOf(met?.profile.name ?? '');
  const last = met === undefined ? 'Not seen yet.' : `Last seen ${whenOf(met.metMs, nowMs)}.`;
  return {
    key,
    state: 'unneeded',
    title: `${name} is offline`,
    detail: lacks === undefined ? last : `${last} ${hasWords(name, lacks)}`,
    action: `Nothing is wrong with the connection. Ask ${name} to open the space.`,
  };
}
