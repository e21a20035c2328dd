/**
 * How far a guest has come, step by step: the server, someone who has the space, keys that both
 * sides have proven, something to receive, and everything here. If a step does not come: what it
 * waits for, and what helps. Pure.
 */
import type { SyncStatus } from '../../replica/status.ts';
import { nobodyAfterMs } from './guest-patience.ts';
import { nameOf } from '../../ui/names.ts';
import { changesOf } from '../../ui/quantities.ts';

export interface JoiningStep {
  readonly key: 'server' | 'reached' | 'verified' | 'changes' | 'done';
  readonly state: 'waiting' | 'now' | 'done' | 'failed';
  readonly title: string;
  /** Why the step has not come, and what helps. */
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
      ? { key: 'server', state: 'done', title: 'Reached the server' }
      : !online
        ? {
            key: 'server',
            state: 'failed',
            title: 'You’re offline',
            help: 'Peerloom continues when you’re back online.',
          }
        : signaling === 'unreachable'
          ? {
              key: 'server',
              state: 'failed',
              title: 'The server can’t be reached',
              help: 'Peerloom keeps trying. The person who invited you can let you in without it: Share, Trouble connecting?',
            }
          : { key: 'server', state: 'now', title: 'Connecting to the server' },
    isReached
      ? { key: 'reached', state: 'done', title: `Reached ${name}` }
      : !isOnline
        ? { key: 'reached', state: 'waiting', title: 'Find someone who has the space' }
        : waitedMs < nobodyAfterMs
          ? { key: 'reached', state: 'now', title: 'Looking for someone who has the space' }
          : {
              key: 'reached',
              state: 'failed',
              title: 'Nobody who has the space is online',
              help: 'Ask the person who invited you to open it. This page fills as soon as they do.',
            },
    // No frame passes on a link before both sides have proven their key and the secret
    // (docs/protocols/handshake.md).
    { key: 'verified', state: isReached ? 'done' : 'waiting', title: 'Connected securely' },
    {
      key: 'changes',
      state: isDone ? 'done' : isReached ? 'now' : 'waiting',
      title: !isReached
        ? 'Receive what’s there'
        : isDone
          ? `Received ${changesOf(have)}`
          : ahead === 0
            ? 'Checking what’s there'
            : `Receiving: ${changesOf(have)} here, ${String(ahead)} to come`,
    },
    { key: 'done', state: isDone ? 'done' : 'waiting', title: 'Up to date' },
  ];
}

/** For a guest who has met nobody, and gets the space from its mailbox. */
export function mailboxSteps(have: number, isDone: boolean): readonly JoiningStep[] {
  return [
    { key: 'server', state: 'done', title: 'Reached the server' },
    { key: 'reached', state: 'done', title: 'Opened the server’s copy' },
    isDone
      ? { key: 'changes', state: 'done', title: `Received and verified ${changesOf(have)}` }
      : { key: 'changes', state: 'now', title: `Receiving: ${changesOf(have)} here` },
  ];
}

export const words = {
  joining: 'Joining',
  done: ': done',
  check: 'Check the connection',
  returning: 'I had this space before',
  turnOn: 'Turn on the network',
  yourName: 'Meanwhile: what should others call you?',
} as const;

/** Shown in place of a page of which nothing is here yet. */
export interface WaitingWords {
  readonly title: string;
  readonly help: string;
  /** What people can do here: switch the network on, or join without the server. */
  readonly way?: 'network' | 'paste';
}

/**
 * `networkSwitch`: the switch of this tab, as opposed to what the browser says about its network.
 */
export function waitingWords(
  { online, signaling }: Pick<SyncStatus, 'online' | 'signaling'>,
  networkSwitch: boolean,
): WaitingWords {
  if (!networkSwitch)
    return {
      title: 'The network is off in this tab',
      help: 'Turn it on to get the space you were invited to.',
      way: 'network',
    };
  if (!online)
    return {
      title: 'You’re offline',
      help: 'Keep this tab open. The space you were invited to appears here when you’re back online and someone who has it is, too.',
    };
  if (signaling === 'unreachable')
    return {
      title: 'The server can’t be reached',
      help: 'Peerloom keeps trying. The space you were invited to appears here as soon as it can. The person who invited you can also let you in without the server.',
      way: 'paste',
    };
  return {
    title: 'Waiting for the space you were invited to',
    help: 'Nobody who has it is online right now. Keep this tab open, or ask the person who invited you to open theirs. It appears here as soon as they do.',
  };
}
