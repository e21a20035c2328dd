/** The library's G-Counter and PN-Counter, beside a plain number that the last writer overwrites. */
import { GCounter } from '../../crdt/counters/g-counter.ts';
import type { GCounterOp, PNCounterOp } from '../../crdt/counters/messages.ts';
import { PNCounter } from '../../crdt/counters/pn-counter.ts';
import type { Cell, TableBlock } from '../../recording/picture.ts';
import type { Protocol } from '../world/protocol.ts';
import {
  contextOf,
  deviceOfReplica,
  replicaIdOf,
  withOperationLog,
  type LogMessage,
} from './operation-log.ts';

interface Plain {
  readonly value: number;
  readonly order: number;
}
interface Op {
  readonly g: readonly GCounterOp[];
  readonly pn: readonly PNCounterOp[];
  readonly plain: Plain;
}
interface Replica {
  readonly g: GCounter;
  readonly pn: PNCounter;
  plain: Plain;
}

export const protocol: Protocol<LogMessage<Op>> = setup => {
  const replicas: Replica[] = [];
  let [installs, clicks, total] = [0, 0, 0];

  const tableOf = (title: string, counterOf: (replica: Replica) => GCounter | PNCounter): TableBlock => ({
    type: 'table',
    title,
    columns: [...setup.names.map(name => `by ${name}`), 'value'],
    rows: replicas.map((replica, device) => {
      const counter = counterOf(replica);
      const shares = setup.names.map((_, author): Cell => {
        const own = [...counter.tally.shares]
          .filter(([id]) => deviceOfReplica(id) === author)
          .map(([, share]) => share);
        const [up, down] = (['increments', 'decrements'] as const).map(way =>
          own.reduce((sum, share) => sum + share[way], 0),
        );
        return {
          text: counter instanceof GCounter ? `${up ?? 0}` : `+${up ?? 0} −${down ?? 0}`,
          device: author,
        };
      });
      return { head: `at ${setup.names[device] ?? ''}`, cells: [...shares, String(counter.value)] };
    }),
  });

  return {
    install: device => {
      const id = replicaIdOf(device, installs++);
      const replica = {
        g: new GCounter(contextOf(id)),
        pn: new PNCounter(contextOf(id)),
        plain: { value: 0, order: 0 },
      };
      replicas[device] = replica;
      return withOperationLog<Op>(setup, id, {
        local: request => {
          if (request !== '+1' && request !== '−1') return undefined;
          const by = request === '+1' ? 1 : -1;
          total += by;
          replica.plain = { value: replica.plain.value + by, order: ++clicks };
          const { g, pn, plain } = replica;
          return by === 1
            ? { g: g.localIncrement(), pn: pn.localIncrement(), plain }
            : { g: [], pn: pn.localDecrement(), plain };
        },
        apply: ({ g, pn, plain }) => {
          replica.g.apply(g);
          replica.pn.apply(pn);
          if (plain.order > replica.plain.order) replica.plain = plain;
        },
        show: () => ({
          role: `plain number: ${replica.plain.value}`,
          badges: [{ label: 'G', text: `${replica.g.value} · PN ${replica.pn.value}`, tone: 'lit' }],
          offers: ['+1', '−1'],
        }),
      });
    },
    panel: () => [
      tableOf('G-Counter: all who came in', ({ g }) => g),
      {
        ...tableOf('PN-Counter: people inside', ({ pn }) => pn),
        note: 'A device changes only its own column.',
      },
    ],
    verdict: () => {
      const [first] = replicas;
      if (
        first === undefined ||
        replicas.some(({ plain, pn }) => plain.order !== clicks || pn.value !== total)
      )
        return { holds: true, words: `People inside: ${total}. Not every device has heard every click.` };
      return {
        holds: true,
        words: `People inside: ${total}. Every PN-Counter says ${first.pn.value}, and the plain number says ${first.plain.value}.`,
      };
    },
  };
};
