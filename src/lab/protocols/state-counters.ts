/**
 * The library's state-based PN-Counter, whose P is a G-Counter, beside a plain number that the last writer
 * overwrites. Replicas send their whole state.
 */
import { StatePNCounter, type GCounterState, type PNCounterState } from '../../crdt/state-based/counters.ts';
import type { Block, Cell } from '../../recording/picture.ts';
import type { Host, Process, Protocol } from '../world/protocol.ts';

interface Plain {
  readonly value: number;
  readonly order: number;
}
type Message = PNCounterState & { readonly plain: Plain };
/** What is on a device's disk. */
interface Replica {
  readonly counter: StatePNCounter;
  plain: Plain;
}

const sendEveryMs = 1000;
const sum = (entries: GCounterState): number =>
  Object.values(entries).reduce((total, entry) => total + entry, 0);

export const protocol: Protocol<Message> = setup => {
  const { names } = setup;
  const vectorText = (entries: GCounterState): string =>
    `[${names.map((_, device) => entries[device] ?? 0).join(' ')}]`;
  const stateText = ({ p, n }: PNCounterState): string => `P ${vectorText(p)} N ${vectorText(n)}`;
  const replicas: Replica[] = [];
  /** By device, the last merge that changed its state. */
  const merges = new Map<
    number,
    readonly [ours: PNCounterState, theirs: PNCounterState, merged: PNCounterState]
  >();
  let clicks = 0;
  let total = 0;

  function start(host: Host<Message>, replica: Replica): Process<Message> {
    const { device } = host;
    const { counter } = replica;
    const send = (): void => {
      const message = { ...counter.state, plain: replica.plain };
      for (const to of names.keys())
        if (to !== device) host.send(to, message, stateText(message), { kind: 'text' });
    };
    const sendAgain = (): void => {
      send();
      host.after(sendEveryMs, sendAgain);
    };
    host.after(sendEveryMs - 50 * (device + 1), sendAgain);
    return {
      receive(_, theirs) {
        const ours = counter.state;
        counter.merge(theirs);
        if (stateText(counter.state) !== stateText(ours)) merges.set(device, [ours, theirs, counter.state]);
        if (theirs.plain.order > replica.plain.order) replica.plain = theirs.plain;
      },
      ask(request, reply) {
        if (request !== '+1' && request !== '−1') {
          reply('failed', 'not possible');
          return;
        }
        const by = request === '+1' ? 1 : -1;
        if (by > 0) counter.increment();
        else counter.decrement();
        replica.plain = { value: replica.plain.value + by, order: ++clicks };
        total += by;
        reply('ok', 'done');
        send();
      },
      show: () => ({
        role: `plain number: ${replica.plain.value}`,
        badges: [{ label: 'G', text: `${sum(counter.state.p)} · PN ${counter.value}`, tone: 'lit' }],
        offers: ['+1', '−1'],
      }),
    };
  }

  const mergeText = (half: 'p' | 'n', states: readonly PNCounterState[]): string => {
    const [ours, theirs, merged] = states.map(state => vectorText(state[half]));
    return `${half.toUpperCase()} = max(${ours}, ${theirs}) = ${merged}`;
  };

  return {
    install(device) {
      const replica = { counter: new StatePNCounter(String(device)), plain: { value: 0, order: 0 } };
      replicas[device] = replica;
      return host => start(host, replica);
    },
    panel: (): readonly Block[] => [
      {
        type: 'table',
        title: 'Two G-Counters make a PN-Counter',
        columns: ['P: came in', 'N: went out', 'value'],
        rows: replicas.map(({ counter: { state, value } }, device) => ({
          head: { text: `at ${names[device] ?? ''}`, device },
          cells: [vectorText(state.p), vectorText(state.n), `${sum(state.p)} − ${sum(state.n)} = ${value}`],
        })),
        note: `The entries are those of ${names.join(' and ')}. A replica raises only its own.`,
      },
      {
        type: 'table',
        title: 'The last merge',
        rows: names.map((name, device) => {
          const inputs = merges.get(device);
          const cell: Cell =
            inputs === undefined
              ? { text: 'none yet', tone: 'muted' }
              : { text: `${mergeText('p', inputs)}\n${mergeText('n', inputs)}` };
          return { head: name, cells: [cell] };
        }),
        note: 'A merge takes the maximum of each entry, of its own state and the one received.',
      },
    ],
    verdict() {
      const [first] = replicas;
      const hasConverged =
        first !== undefined &&
        replicas.every(
          ({ counter, plain }) =>
            stateText(counter.state) === stateText(first.counter.state) && plain.order === clicks,
        );
      const words = hasConverged
        ? `Every PN-Counter says ${first.counter.value}, and the plain number says ${first.plain.value}.`
        : 'Not every replica has heard every click.';
      return { holds: true, words: `People inside: ${total}. ${words}` };
    },
  };
};
