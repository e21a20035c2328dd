/**
 * Single-decree Paxos (Lamport 2001, "Paxos made simple", section 2.2), on the library's acceptor and its choice
 * of a value. Nothing happens by itself: the visitor picks each ballot, and every message waits at its sender
 * until the visitor sends it, also one to the sender itself.
 */
import { utf8 } from '../../base/bytes.ts';
import {
  accept,
  boundTo,
  nothingAccepted,
  prepare,
  type AcceptorAnswer,
} from '../../consensus/caspaxos/acceptor.ts';
import { classicQuorum, compareBallots, type Ballot } from '../../consensus/caspaxos/ballot.ts';
import { valueToGoOnFrom, type Promised } from '../../consensus/caspaxos/choice.ts';
import type { Cell, TableBlock } from '../../recording/picture.ts';
import type { Host, Process, Protocol } from '../world/protocol.ts';

type Message =
  | { readonly type: 'prepare'; readonly ballot: Ballot }
  | { readonly type: 'accept'; readonly ballot: Ballot; readonly value: Uint8Array }
  | AcceptorAnswer;

/** A proposer's latest ballot. A crash ends it. */
interface Attempt {
  readonly device: number;
  readonly ballot: Ballot;
  /** By acceptor, in the order of arrival. */
  readonly promises: Map<number, Promised>;
  readonly accepted: Set<number>;
  value: Uint8Array | undefined;
}

const delayMs = 120;
/** By device: the value that it proposes if it is free to. */
const wishes = ['tea', 'milk', 'juice'];
const roundsOffered = 3;
const decoder = new TextDecoder();
const nothing: Cell = { text: '–', tone: 'muted' };

export const protocol: Protocol<Message> = ({ names }) => {
  const quorum = classicQuorum(names.length);
  /** By device: its acceptor's state, and the last round that its proposer has used. */
  const disks: { acceptor: typeof nothingAccepted; round: number }[] = [];
  /** By ballot and value: the acceptors that have ever accepted it. */
  const acceptances = new Map<string, Set<number>>();
  /** By value: the first ballot in which a majority accepted it. */
  const chosen = new Map<string, string>();
  /** The attempt that was begun last, or got the last promise. */
  let shown: Attempt | undefined;

  const ballotText = ({ round, proposer }: Ballot): string => `${round}.${names[proposer - 1] ?? ''}`;
  const nameOf = ({ type, ballot }: Message): string =>
    `${type === 'refused' ? 'nack' : type} ${ballotText(ballot)}`;
  function labelOf(message: Message): string {
    if (message.type === 'accept') return `${nameOf(message)}: ${decoder.decode(message.value)}`;
    if (message.type !== 'promise' || message.value === undefined) return nameOf(message);
    return `${nameOf(message)}, has ${decoder.decode(message.value)}`;
  }
  const contentOf = (message: Message): Record<string, unknown> =>
    Object.fromEntries(
      Object.entries<unknown>({ ...message }).map(([field, value]) => {
        if (value instanceof Uint8Array) return [field, decoder.decode(value)];
        if (typeof value !== 'object') return [field, value ?? 'none'];
        return [field, (value as Ballot).round === 0 ? 'none' : ballotText(value as Ballot)];
      }),
    );

  function recordAcceptance(device: number, ballot: Ballot, bytes: Uint8Array): void {
    const value = decoder.decode(bytes);
    const key = `${ballotText(ballot)} ${value}`;
    const acceptors = (acceptances.get(key) ?? new Set<number>()).add(device);
    acceptances.set(key, acceptors);
    if (acceptors.size >= quorum && !chosen.has(value)) chosen.set(value, ballotText(ballot));
  }

  function start(host: Host<Message>, disk: (typeof disks)[number]): Process<Message> {
    const { device } = host;
    const wish = wishes[device % wishes.length] ?? '';
    /** By the request that sends it. */
    const outbox = new Map<string, readonly [to: number, message: Message]>();
    let attempt: Attempt | undefined;
    let learned: string | undefined;
    const queue = (to: number, message: Message): void => {
      outbox.set(`send ${nameOf(message)} to ${names[to] ?? ''}`, [to, message]);
    };
    const queueForAll = (message: Message): void => {
      for (const to of names.keys()) queue(to, message);
    };

    function asAcceptor(from: number, message: Extract<Message, { type: 'prepare' | 'accept' }>): void {
      const { ballot } = message;
      const { state, answer } =
        message.type === 'prepare'
          ? prepare(disk.acceptor, ballot)
          : accept(disk.acceptor, ballot, message.value);
      disk.acceptor = state;
      if (message.type === 'accept' && answer.type === 'accepted')
        recordAcceptance(device, ballot, message.value);
      const verb = { promise: 'promises', accepted: 'accepts', refused: 'refuses' }[answer.type];
      host.note(answer.type === 'refused' ? 'refusal' : 'follows', `${verb} ballot ${ballotText(ballot)}`);
      queue(from, answer);
    }
    function asProposer(from: number, answer: AcceptorAnswer): void {
      if (attempt === undefined || compareBallots(answer.ballot, attempt.ballot) !== 0) return;
      const { ballot, promises, accepted, value } = attempt;
      if (answer.type === 'promise' && value === undefined) {
        promises.set(from, answer);
        shown = attempt;
        if (promises.size < quorum) return;
        attempt.value = valueToGoOnFrom([...promises.values()], names.length) ?? utf8(wish);
        queueForAll({ type: 'accept', ballot, value: attempt.value });
      } else if (answer.type === 'accepted' && accepted.add(from).size === quorum) {
        learned = decoder.decode(value);
        host.note('decides', `learns that ${learned} is chosen`, learned);
      }
    }
    function receive(from: number, message: Message): void {
      if (message.type === 'prepare' || message.type === 'accept') asAcceptor(from, message);
      else asProposer(from, message);
    }
    function begin(round: number): void {
      disk.round = round;
      const ballot = { round, proposer: device + 1 };
      shown = attempt = { device, ballot, promises: new Map(), accepted: new Set(), value: undefined };
      host.note('asks-for-votes', `picks ballot ${ballotText(ballot)}`, ballotText(ballot));
      queueForAll({ type: 'prepare', ballot });
    }

    return {
      receive,
      ask(request, reply) {
        const round = Number(/^pick round (\d{1,3})$/.exec(request)?.[1]);
        const [to, message] = outbox.get(request) ?? [];
        if (round > disk.round) begin(round);
        else if (to === undefined || message === undefined) {
          reply('failed', 'not possible');
          return;
        } else {
          outbox.delete(request);
          const kind = message.type.startsWith('accept') ? 'log' : 'vote';
          if (to === device) receive(device, message);
          else host.send(to, message, labelOf(message), { kind, delayMs, content: contentOf(message) });
        }
        reply('ok', 'done');
        host.clearAnswer();
      },
      show: () => ({
        role: learned === undefined ? `wants ${wish}` : `has learned: ${learned}`,
        badges: outbox.size === 0 ? [] : [{ text: `${outbox.size} unsent`, tone: 'waiting' }],
        offers: [
          ...Array.from({ length: roundsOffered }, (_, at) => `pick round ${disk.round + 1 + at}`),
          ...outbox.keys(),
        ],
      }),
    };
  }

  const acceptedCells = ({ accepted, value }: Promised): readonly Cell[] =>
    value === undefined
      ? [nothing, nothing]
      : [ballotText(accepted), { text: decoder.decode(value), tone: 'lit' }];
  const promisesOf = ({ device, ballot, promises, value }: Attempt): TableBlock => ({
    type: 'table',
    title: `The promises for ${ballotText(ballot)}`,
    columns: ['had accepted', 'value'],
    rows: [...promises].map(([from, promise]) => ({
      head: names[from] ?? '',
      cells: acceptedCells(promise),
    })),
    note: `${names[device] ?? ''} ${value === undefined ? `has ${promises.size} of the ${quorum} that it takes` : 'has a majority'}.`,
  });

  return {
    install(device) {
      const disk = (disks[device] = { acceptor: nothingAccepted, round: 0 });
      return host => start(host, disk);
    },
    panel: () => [
      {
        type: 'table',
        title: 'The acceptors',
        columns: ['promised', 'accepted', 'value'],
        rows: disks.map(({ acceptor }, device) => ({
          head: names[device] ?? '',
          cells: [
            boundTo(acceptor).round === 0 ? nothing : ballotText(boundTo(acceptor)),
            ...acceptedCells(acceptor),
          ],
        })),
        note: 'A ballot is a round and its proposer. A value is chosen once a majority has accepted it in one ballot.',
      },
      ...(shown === undefined ? [] : [promisesOf(shown)]),
    ],
    verdict() {
      const values = [...chosen].map(([value, ballot]) => `${value} in ${ballot}`).join(', and ');
      if (chosen.size > 1) return { holds: false, words: `Different values were chosen: ${values}.` };
      return {
        holds: true,
        words: chosen.size === 0 ? 'Nothing is chosen yet.' : `One value is chosen: ${values}.`,
      };
    },
  };
};
