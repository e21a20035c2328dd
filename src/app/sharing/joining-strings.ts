/**
 * UI strings for a joiner's progress, step by step: reaching the server, finding a peer, authenticating,
 * receiving, and being up to date. For a step that is stuck: what it waits for, and what helps. Pure.
 */
import type { SyncStatus } from '../../replica/status.ts';
import { nobodyAfterMs } from './joiner-timeouts.ts';
import { listOf, wholeListOf } from '../../ui/format.ts';
import { nameOf } from '../../ui/names.ts';
import { t } from '../../ui/messages.ts';

const namesListedMax = 6;

export interface JoiningStep {
  readonly key: 'server' | 'reached' | 'verified' | 'changes' | 'done';
  readonly state: 'waiting' | 'now' | 'done' | 'failed';
  readonly title: string;
  /** Why the step is stuck, and what helps. */
  readonly help?: string;
}

/** `have`: how many changes are here; `waitedMs`: how long ago the invitation was opened. */
export function joiningSteps(
  { online, signaling, peers }: Pick<SyncStatus, 'online' | 'signaling' | 'peers'>,
  nameOfPeer: (replicaId: string) => string | undefined,
  have: number,
  waitedMs: number,
): readonly JoiningStep[] {
  const here = peers.filter(({ state }) => state === 'connected');
  const [first] = here;
  const name = first && nameOf(nameOfPeer(first.replicaId) ?? '');
  const ahead = Math.max(0, ...here.map(peer => peer.ahead));
  const isReached = name !== undefined;
  const isOnline = isReached || signaling === 'connected';
  const isDone = isReached && ahead === 0 && have > 0;
  return [
    isOnline
      ? { key: 'server', state: 'done', title: t('joining.reachedServer', 'Reached the server') }
      : !online
        ? {
            key: 'server',
            state: 'failed',
            title: t('joining.youreOffline', 'You’re offline'),
            help: t('joining.peerloomContinuesWhen', 'Peerloom continues when you’re back online.'),
          }
        : signaling === 'unreachable'
          ? {
              key: 'server',
              state: 'failed',
              title: t('joining.serverCantBe', 'The server can’t be reached'),
              help: t(
                'joining.peerloomKeepsTrying',
                'Peerloom keeps trying. The person who invited you can let you in without it: both open the status, then Sync with a device nearby.',
              ),
            }
          : { key: 'server', state: 'now', title: t('joining.connectingServer', 'Connecting to the server') },
    isReached
      ? { key: 'reached', state: 'done', title: t('joining.reached', 'Reached {name}', { name }) }
      : !isOnline
        ? {
            key: 'reached',
            state: 'waiting',
            title: t('joining.findSomeoneWho', 'Find someone who has the space'),
          }
        : waitedMs < nobodyAfterMs
          ? {
              key: 'reached',
              state: 'now',
              title: t('joining.lookingForSomeone', 'Looking for someone who has the space'),
            }
          : {
              key: 'reached',
              state: 'failed',
              title: t('joining.nobodyWhoHas', 'Nobody who has the space is online'),
              help: t(
                'joining.askPersonWho',
                'Ask the person who invited you to open it. This page fills as soon as they do.',
              ),
            },
    // No frame passes on a link before both sides have proven their key and the secret
    // (docs/protocols/handshake.md).
    {
      key: 'verified',
      state: isReached ? 'done' : 'waiting',
      title: t('joining.connectedSecurely', 'Connected securely'),
    },
    {
      key: 'changes',
      state: isDone ? 'done' : isReached ? 'now' : 'waiting',
      title: !isReached
        ? t('joining.receiveWhatsThere', 'Receive what’s there')
        : isDone
          ? t(
              'joining.receivedChangeChanges',
              'Received {have, plural, one {{have} change} other {{have} changes}}',
              { have },
            )
          : ahead === 0
            ? t('joining.checkingWhatsThere', 'Checking what’s there')
            : t(
                'joining.receivingChangeChanges',
                'Receiving: {have, plural, one {{have} change} other {{have} changes}} here, {ahead} to come',
                { have, ahead },
              ),
    },
    { key: 'done', state: isDone ? 'done' : 'waiting', title: t('joining.upToDate', 'Up to date') },
  ];
}

/** For a joiner that has reached no peer, and gets the space from its mailbox. */
export function mailboxSteps(have: number, isDone: boolean): readonly JoiningStep[] {
  return [
    { key: 'server', state: 'done', title: t('joining.mailbox.reachedServer', 'Reached the server') },
    {
      key: 'reached',
      state: 'done',
      title: t('joining.mailbox.openedServersCopy', 'Opened the server’s copy'),
    },
    isDone
      ? {
          key: 'changes',
          state: 'done',
          title: t(
            'joining.mailbox.receivedVerifiedChange',
            'Received and verified {have, plural, one {{have} change} other {{have} changes}}',
            { have },
          ),
        }
      : {
          key: 'changes',
          state: 'now',
          title: t(
            'joining.mailbox.receivingChangeChanges',
            'Receiving: {have, plural, one {{have} change} other {{have} changes}} here',
            { have },
          ),
        },
  ];
}

export const strings = {
  joining: t('joining.joining', 'Joining'),
  done: t('joining.done', ': done'),
  check: t('joining.check', 'Check the connection'),
  returning: t('joining.returning', 'I had this space before'),
  turnOn: t('joining.turnOn', 'Turn on the network'),
} as const;

export const arrivalStrings = {
  label: t('joining.arrival.label', 'Your invitation'),
  joining: t('joining.arrival.joining', 'Getting the space you were invited to'),
  looking: t('joining.arrival.looking', 'Finding a device or server that has it…'),
  receiving: t('joining.arrival.receiving', 'Receiving its documents…'),
  joined: (name: string): string =>
    name === ''
      ? t('joining.arrival.joined', 'You joined this space.')
      : t('joining.arrival.joinedNamed', 'You joined “{name}”.', { name }),
  people: (names: readonly string[]): string =>
    names.length === 0
      ? ''
      : t('joining.arrival.people', '{names} {count, plural, one {is} other {are}} in it.', {
          names: names.length > namesListedMax ? listOf(names) : wholeListOf(names),
          count: names.length,
        }),
  preparing: t('joining.arrival.preparing', 'Getting ready for use offline…'),
  ready: t('joining.arrival.ready', 'Ready for use offline.'),
  notOffline: t('joining.arrival.notOffline', 'This browser needs a connection to open it again.'),
  hide: t('joining.arrival.hide', 'Got it'),
} as const;

/** Shown in place of a page of which nothing is here yet. */
export interface WaitingStrings {
  readonly title: string;
  readonly help: string;
  /** What people can do here: switch the network on, or join without the server. */
  readonly way?: 'network' | 'nearby';
}

/**
 * `networkSwitch`: the switch of this tab, as opposed to what the browser says about its network.
 */
export function waitingStrings(
  { online, signaling }: Pick<SyncStatus, 'online' | 'signaling'>,
  networkSwitch: boolean,
  isBlocked = false,
): WaitingStrings {
  if (!networkSwitch)
    return {
      title: t('joining.waiting.networkOffIn', 'The network is off in this tab'),
      help: t('joining.waiting.turnOnGet', 'Turn it on to get the space you were invited to.'),
      way: 'network',
    };
  if (!online)
    return {
      title: t('joining.waiting.youreOffline', 'You’re offline'),
      help: t(
        'joining.waiting.keepTabOpen',
        'Keep this tab open. The space you were invited to appears here when you’re back online and someone who has it is, too.',
      ),
      way: 'nearby',
    };
  if (signaling === 'unreachable')
    return {
      title: t('joining.waiting.serverCantBe', 'The server can’t be reached'),
      help: t(
        'joining.waiting.peerloomKeepsTrying',
        'Peerloom keeps trying. The space you were invited to appears here as soon as it can. The person who invited you can also let you in without the server.',
      ),
      way: 'nearby',
    };
  if (isBlocked)
    return {
      title: t('joining.waiting.blocked', 'The server’s copy of this space is blocked'),
      help: t(
        'joining.waiting.aboutBlocked',
        'The person who runs the server has blocked it. The space appears here only while someone who has it is online.',
      ),
    };
  return {
    title: t('joining.waiting.waitingForSpace', 'Waiting for the space you were invited to'),
    help: t(
      'joining.waiting.nobodyWhoHas',
      'Nobody who has it is online right now. Keep this tab open, or ask the person who invited you to open theirs. It appears here as soon as they do.',
    ),
  };
}
