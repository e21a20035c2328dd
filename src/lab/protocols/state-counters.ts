/**
 * The state-based G-Counter and PN-Counter (Shapiro et al. 2011, specifications 6 and 7), beside a plain number
 * that the last writer overwrites. Replicas send their whole state, and merge by the element-wise maximum.
 */
import type { Block, Cell } from '../../recording/picture.ts';
import type { Host, Process, Protocol } from '../world/protocol.ts';

interface State {
  /** The G-Counter of increments, and that of decrements: one entry for each replica. */
  readonly P: readonly number[];
  readonly N: readonly number[];
  readonly plain: { readonly value: number; readonly order: number };
}

const sendEveryMs = 1000;
const sum = (entries: readonly number[]): number => entries.reduce((total, entry) => total + entry, 0);
const valueOf = ({ P, N }: State): number => sum(P) - sum(N);
const vectorText = (entries: readonly number[]): string => `[${entries.join(' ')}]`;
const stateText = ({ P, N }: State): string => `P ${vectorText(P)} N ${vectorText(N)}`;
const maxOf = (ours: readonly number[], theirs: readonly number[]): readonly number[] =>
  ours.map((entry, at) => Math.max(entry, theirs[at] ?? 0));

const merge = (ours: State, theirs: State): State => ({
  P: maxOf(ours.P, theirs.P),
  N: maxOf(ours.N, theirs.N),
  plain: theirs.plain.order > ours.plain.order ? theirs.plain : ours.plain,
});

export const protocol: Protocol<State> = setup => {
  const { names } = setup;
  const empty: State = { P: names.map(() => 0), N: names.map(() => 0), plain: { value: 0, order: 0 } };
  /** By device, what is on its disk, and the two inputs of the last merge that changed it. */
  const states = names.map(() => empty);
  const merges = new Map<number, readonly [ours: State, theirs: State]>();
  let clicks = 0;
  let total = 0;

  function start(host: Host<State>): Process<State> {
    const { device } = host;
    const own = (): State => states[device] ?? empty;
    const send = (): void => {
      for (const to of names.keys())
        if (to !== device) host.send(to, own(), stateText(own()), { kind: 'text' });
    };
    const sendAgain = (): void => {
      send();
      host.after(sendEveryMs, sendAgain);
    };
    host.after(sendEveryMs - 50 * (device + 1), sendAgain);
    return {
      receive(_, theirs) {
        const merged = merge(own(), theirs);
        if (stateText(merged) !== stateText(own())) merges.set(device, [own(), theirs]);
        states[device] = merged;
      },
      ask(request, reply) {
        if (request !== '+1' && request !== '−1') {
          reply('failed', 'not possible');
          return;
        }
        const [counter, by] = request === '+1' ? (['P', 1] as const) : (['N', -1] as const);
        const state = own();
        const plain = { value: state.plain.value + by, order: ++clicks };
        states[device] = {
          ...state,
          [counter]: state[counter].map((entry, at) => entry + Number(at === device)),
          plain,
        };
        total += by;
        reply('ok', 'done');
        send();
      },
      show: () => ({
        role: `plain number: ${own().plain.value}`,
        badges: [{ label: 'G', text: `${sum(own().P)} · PN ${valueOf(own())}`, tone: 'lit' }],
        offers: ['+1', '−1'],
      }),
    };
  }

  const mergeText = (counter: 'P' | 'N', [ours, theirs]: readonly [State, State]): string =>
    `${counter} = max(${vectorText(ours[counter])}, ${vectorText(theirs[counter])}) = ${vectorText(merge(ours, theirs)[counter])}`;

  return {
    install(device) {
      states[device] = empty;
      return start;
    },
    panel: (): readonly Block[] => [
      {
        type: 'table',
        title: 'Two G-Counters make a PN-Counter',
        columns: ['P: came in', 'N: went out', 'value'],
        rows: states.map((state, device) => ({
          head: { text: `at ${names[device] ?? ''}`, device },
          cells: [
            vectorText(state.P),
            vectorText(state.N),
            `${sum(state.P)} − ${sum(state.N)} = ${valueOf(state)}`,
          ],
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
              : { text: `${mergeText('P', inputs)}\n${mergeText('N', inputs)}` };
          return { head: name, cells: [cell] };
        }),
        note: 'A merge takes the maximum of each entry, of its own state and the one received.',
      },
    ],
    verdict() {
      const [first = empty] = states;
      const hasConverged = states.every(
        state => stateText(state) === stateText(first) && state.plain.order === clicks,
      );
      const words = hasConverged
        ? `Every PN-Counter says ${valueOf(first)}, and the plain number says ${first.plain.value}.`
        : 'Not every replica has heard every click.';
      return { holds: true, words: `People inside: ${total}. ${words}` };
    },
  };
};
