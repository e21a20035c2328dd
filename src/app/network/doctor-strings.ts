/**
 * UI strings for the connection diagnostics: for each step of a connection, whether it works; if not, the
 * reason and what to do. Pure; `ws-doctor.ts` makes the checks themselves.
 */
import type { ReplicaId } from '../../base/ids.ts';
import type { RelayProbe } from '../../net/webrtc/relay-probe.ts';
import type { PeerStatus } from '../../replica/status.ts';
import type { Met } from '../session/space-session.ts';
import type { Relayed } from '../session/network-session.ts';
import { whenOf, duration, wholeDuration } from '../../ui/format.ts';
import { nameOf } from '../../ui/names.ts';
import { t } from '../../ui/messages.ts';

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

/** The probes' results; each is undefined while it is running. */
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
      title: t('doctor.network.networkOn', 'The network is on'),
      detail: t('doctor.network.yourBrowserOnline', 'Your browser is online and this tab may connect.'),
    };
  return switchOn
    ? {
        key: 'network',
        state: 'failed',
        title: t('doctor.network.deviceOffline', 'This device is offline'),
        detail: t('doctor.network.yourBrowserHas', 'Your browser has no network connection.'),
        action: t(
          'doctor.network.connectNetworkWhat',
          'Connect to a network. What you write is saved and sent when you’re back.',
        ),
      }
    : {
        key: 'network',
        state: 'failed',
        title: t('doctor.network.networkSwitchedOff', 'The network is switched off in this tab'),
        detail: t('doctor.network.youSwitchedOff', 'You switched it off.'),
        action: t('doctor.network.switchOnAbove', 'Switch it on, above.'),
      };
}

export function stunStep({ stun, relay }: Asked): Step {
  const key = 'stun';
  if (stun === undefined)
    return {
      key,
      state: 'checking',
      title: t('doctor.stun.yourAddressAs', 'Your address as others see it'),
      detail: t('doctor.stun.asking', 'Asking…'),
    };
  if (stun.srflx)
    return {
      key,
      state: 'ok',
      title: t('doctor.stun.serverTellsBrowser', 'The server tells this browser its address'),
      detail: t('doctor.stun.stunAnsweredIn', 'STUN answered in {duration}.', {
        duration: duration(stun.tookMs),
      }),
    };
  if (!stun.asked)
    return {
      key,
      state: 'warning',
      title: t('doctor.stun.noServerTells', 'No server tells you your address'),
      detail: t(
        'doctor.stun.withoutStunServer',
        'Without a STUN server, only people in your own network reach you directly.',
      ),
      action: t(
        'doctor.stun.peerloomServerHas',
        'The Peerloom server has one of its own, on UDP. This tab learns of it once it’s connected to the server.',
      ),
    };
  return stun.host
    ? {
        key,
        state: 'warning',
        title: t('doctor.stun.noAddressFrom', 'No address from outside'),
        detail: t(
          'doctor.stun.stunReturnedOnly',
          'STUN returned only this device’s own address: you’re in the same network as the server, or UDP is blocked.',
        ),
        action:
          relay === 'on'
            ? t(
                'doctor.stun.nothingAtRisk',
                'Nothing is at risk: the server relays links that can’t be direct.',
              )
            : t(
                'doctor.stun.ifEveryoneIn',
                'If everyone is in the same network, nothing is wrong. Otherwise try another network, or set up a relay.',
              ),
      }
    : {
        key,
        state: 'failed',
        title: t('doctor.stun.browserHidesAddress', 'This browser hides its address'),
        detail: t('doctor.stun.settingOrExtension', 'A setting or an extension blocks WebRTC.'),
        action: t('doctor.stun.allowWebrtcFor', 'Allow WebRTC for this page.'),
      };
}

/** The two ways between devices that cannot connect directly: the server itself, and TURN. */
export function relaySteps({ relay, turn, stun }: Asked): Step[] {
  const key = 'relay';
  if (relay === undefined || turn === undefined)
    return [
      {
        key,
        state: 'checking',
        title: t('doctor.relay.relay', 'Relay'),
        detail: t('doctor.relay.asking', 'Asking…'),
      },
    ];
  const turns = turn.asked ? [turnStep(turn)] : [];
  if (relay === 'on') {
    const detail = t(
      'doctor.relay.whenTwoDevices',
      'When two devices can’t connect directly, it passes on their encrypted messages. It can’t read them.',
    );
    return [
      { key, state: 'ok', title: t('doctor.relay.serverCanRelay', 'The server can relay'), detail },
      ...turns,
    ];
  }
  if (turn.relay) return turns;
  if (relay === 'unreachable')
    return [
      {
        key,
        state: 'unneeded',
        title: t('doctor.relay.relay', 'Relay'),
        detail: t('doctor.relay.notAskedWhile', 'Not asked while no server answers.'),
      },
      ...turns,
    ];
  const off: Step = {
    key,
    state: stun?.srflx === true ? 'unneeded' : 'warning',
    title: t('doctor.relay.off.title', 'The server relays nothing'),
    detail: t('doctor.relay.off.detail', 'You only need that when two devices can’t connect directly.'),
    action: t(
      'doctor.relay.off.action',
      'Start the current version of the server without --no-relay, or name a TURN server with --turn.',
    ),
  };
  return [off, ...turns];
}

function turnStep(turn: NonNullable<Asked['turn']>): Step {
  const key = 'turn';
  if (turn.relay)
    return {
      key,
      state: 'ok',
      title: t('doctor.turn.turnRelayReady', 'A TURN relay is ready'),
      detail: t(
        'doctor.turn.whenTwoDevices',
        'When two devices can’t connect directly, it passes on their encrypted messages.',
      ),
    };
  return {
    key,
    state: 'failed',
    title: t('doctor.turn.turnRelayDoesnt', 'The TURN relay doesn’t work'),
    detail:
      turn.errors[0] === undefined
        ? t('doctor.turn.didNotAnswer', 'It did not answer.')
        : t('doctor.turn.itSaid', 'It said: {answer}.', { answer: turn.errors[0] }),
    action: t(
      'doctor.turn.action',
      'On the server, check that the TURN server is running and has the same secret.',
    ),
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
  const has = progressText(name, peer.behind);
  if (!peer.linkOn)
    return {
      key,
      state: 'failed',
      title: t('doctor.peer.linkOff', 'The link to {name} is off', { name }),
      detail: t('doctor.peer.youSwitchedOff', 'You switched it off. {has}', { has }),
      action: t('doctor.peer.switchOnBeside', 'Switch it on beside {name} in the network view.', { name }),
    };
  if (peer.state === 'connected') {
    const isTimed = peer.roundTripMs !== undefined;
    const roundTrip = duration(peer.roundTripMs ?? 0);
    if (relayed === 'slowed')
      return {
        key,
        state: 'warning',
        title: t('doctor.peer.serverSlowsLink', 'The server slows the link to {name}', { name }),
        detail: t(
          'doctor.peer.linkRelayedHas',
          'The link is relayed, and has reached the server’s limit. Large changes take longer. {has}',
          { has },
        ),
        action: t(
          'doctor.peer.nothingLostAnother',
          'Nothing is lost. Another network would connect you directly, without a limit.',
        ),
      };
    if (relayed === 'relayed')
      return {
        key,
        state: 'ok',
        title: t('doctor.peer.connectedThroughServer', '{name} is connected through the server', { name }),
        detail: t(
          'doctor.peer.relayedEncryptedFrom',
          'Relayed and encrypted from end to end{isTimed, select, true {, {roundTrip} there and back} other {}}. The link becomes direct when your networks allow it. {has}',
          { isTimed, roundTrip, has },
        ),
      };
    return {
      key,
      state: 'ok',
      title: t('doctor.peer.isConnected', '{name} is connected', { name }),
      detail: t(
        'doctor.peer.directlySecurelyThere',
        'Directly and securely{isTimed, select, true {, {roundTrip} there and back} other {}}. {has}',
        { isTimed, roundTrip, has },
      ),
    };
  }
  if (peer.state === 'through')
    return {
      key,
      state: 'ok',
      title: t('doctor.peer.connectedThroughOthers', '{name} is connected through others', { name }),
      detail: t(
        'doctor.peer.withManyPeople',
        'With this many people, changes travel from one to the next. {has}',
        { has },
      ),
    };
  const [through] = reachedBy;
  const via = through === undefined ? undefined : nameOf(nameOfPeer(through));
  if (peer.state === 'silent')
    return {
      key,
      state: 'warning',
      title: t('doctor.peer.doesntAnswer', '{name} doesn’t answer', { name }),
      detail: [
        Number.isFinite(peer.silentMs)
          ? t('doctor.peer.lastMessageCame', 'The last message came {duration} ago.', {
              duration: wholeDuration(peer.silentMs),
            })
          : t('doctor.peer.othersDontHear', 'The others don’t hear from that device.'),
        ...(via === undefined
          ? []
          : [t('doctor.peer.yourChangesTravel', 'Your changes travel through {via} meanwhile.', { via })]),
      ].join(' '),
      action: t('doctor.peer.waitMomentPeerloom', 'Wait a moment. Peerloom is reconnecting.'),
    };
  if (via !== undefined)
    return {
      key,
      state: 'warning',
      title: t('doctor.peer.isntConnectedYou', '{name} isn’t connected to you', { name }),
      detail: t('doctor.peer.yourChangesTravelThrough', 'Your changes travel through {via}.', { via }),
      action: t(
        'doctor.peer.nothingAtRisk',
        'Nothing is at risk. A relay, or another network, would connect you directly.',
      ),
    };
  return {
    key,
    state: 'failed',
    title: t('doctor.peer.isntConnected', '{name} isn’t connected', { name }),
    detail: has,
    action: t(
      'doctor.peer.askOpenSpace',
      'Ask {name} to open the space. If it’s open there already, one of your networks blocks direct connections, and a relay helps.',
      { name },
    ),
  };
}

const progressText = (name: string, behind: number): string =>
  behind === 0
    ? t('doctor.has.hasEverything', '{name} has everything.', { name })
    : t(
        'doctor.has.changeChangesBehind',
        '{name} is {behind, plural, one {{behind} change} other {{behind} changes}} behind.',
        { name, behind },
      );

/** A device of the space that has no reachable tab. */
export function absentStep(
  key: string,
  met: Met | undefined,
  lacks: number | undefined,
  nowMs: number,
): Step {
  const name = nameOf(met?.profile.name ?? '');
  const last =
    met === undefined
      ? t('doctor.absent.last.notSeenYet', 'Not seen yet.')
      : t('doctor.absent.last.lastSeen', 'Last seen {when}.', { when: whenOf(met.metMs, nowMs) });
  return {
    key,
    state: 'unneeded',
    title: t('doctor.absent.title', '{name} is offline', { name }),
    detail: lacks === undefined ? last : `${last} ${progressText(name, lacks)}`,
    action: t('doctor.absent.action', 'Nothing is wrong with the connection. Ask {name} to open the space.', {
      name,
    }),
  };
}

export const strings = {
  title: t('doctor.title', 'Connection doctor'),
  again: t('doctor.again', 'Check again'),
};

export const stateStrings: Readonly<Record<Step['state'], string>> = {
  checking: t('doctor.state.checking', 'checking'),
  ok: t('doctor.state.ok', 'works'),
  warning: t('doctor.state.warning', 'may be missing'),
  failed: t('doctor.state.failed', 'does not work'),
  unneeded: t('doctor.state.unneeded', 'not needed'),
};
