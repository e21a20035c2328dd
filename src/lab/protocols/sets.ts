/** The library's G-Set, 2P-Set and OR-Set, all given the same requests. */
import { GSet } from '../../crdt/sets/g-set.ts';
import type { GSetOp, ORSetOp, TwoPhaseSetOp } from '../../crdt/sets/messages.ts';
import { ORSet } from '../../crdt/sets/or-set.ts';
import { TwoPhaseSet } from '../../crdt/sets/two-phase-set.ts';
import type { Value } from '../../crdt/value.ts';
import type { Cell, Span, TableBlock } from '../../recording/picture.ts';
import type { Protocol } from '../world/protocol.ts';
import {
  contextOf,
  deviceOfReplica,
  replicaIdOf,
  withOperationLog,
  type LogMessage,
} from './operation-log.ts';

interface Op {
  readonly g: readonly GSetOp[];
  readonly twoPhase: readonly TwoPhaseSetOp[];
  readonly or: readonly ORSetOp[];
}
interface Replica {
  readonly g: GSet;
  readonly twoPhase: TwoPhaseSet;
  readonly or: ORSet;
}

const textOf = (value: Value): string => (typeof value === 'string' ? value : '');
const listOf = (set: { values(): readonly Value[] }): string =>
  set.values().map(textOf).join(', ') || 'empty';
const stateOf = ({ g, twoPhase, or }: Replica): string =>
  `G-Set: ${listOf(g)}. 2P-Set: ${listOf(twoPhase)}. OR-Set: ${listOf(or)}.`;

export const protocol: Protocol<LogMessage<Op>> = setup => {
  const replicas: Replica[] = [];
  let installs = 0;

  const tableOf = (
    title: string,
    note: string,
    spansOf: (replica: Replica) => readonly Span[],
  ): TableBlock => ({
    type: 'table',
    title,
    note,
    rows: replicas.map((replica, device) => {
      const spans = spansOf(replica);
      const cell: Cell = spans.length === 0 ? { text: 'empty', tone: 'muted' } : spans;
      return { head: setup.names[device] ?? '', cells: [cell] };
    }),
  });
  const plain = (values: readonly Value[], more: Partial<Span> = {}): readonly Span[] =>
    values.flatMap(value => [{ text: textOf(value), ...more }, { text: ' ' }]);
  const tagged = ({ or }: Replica): readonly Span[] =>
    or.elements.inOrder().flatMap(({ value, dots }) => [
      ...plain([value]),
      ...dots.map(({ replicaId, counter }) => {
        const device = deviceOfReplica(replicaId);
        return { text: `${setup.names[device] ?? ''}#${counter + 1} `, device };
      }),
    ]);

  return {
    install: device => {
      const id = replicaIdOf(device, installs++);
      const replica = {
        g: new GSet(contextOf(id)),
        twoPhase: new TwoPhaseSet(contextOf(id)),
        or: new ORSet(contextOf(id)),
      };
      const { g, twoPhase, or } = (replicas[device] = replica);
      return withOperationLog<Op>(setup, id, {
        local: request => {
          const [, verb, value] = /^(add|remove) (.+)$/.exec(request) ?? [];
          if (value === undefined) return undefined;
          return verb === 'add'
            ? { g: g.localAdd(value), twoPhase: twoPhase.localAdd(value), or: or.localAdd(value) }
            : { g: [], twoPhase: twoPhase.localRemove(value), or: or.localRemove(value) };
        },
        apply: op => {
          g.apply(op.g);
          twoPhase.apply(op.twoPhase);
          or.apply(op.or);
        },
        show: () => ({
          role: `G-Set: ${listOf(g)}`,
          badges: [
            { label: '2P-Set', text: listOf(twoPhase) },
            { label: 'OR-Set', text: listOf(or), tone: 'lit' },
          ],
          offers: ['add milk', 'remove milk', 'add tea', 'remove tea'],
        }),
      });
    },
    panel: () => [
      tableOf('G-Set', 'It cannot remove.', ({ g }) => plain(g.values())),
      tableOf('2P-Set', 'Struck out: a tombstone, which stays for good.', ({ twoPhase }) => [
        ...plain(twoPhase.values()),
        ...plain(twoPhase.removed.values(), { isStruck: true, tone: 'broken' }),
      ]),
      tableOf('OR-Set', 'Each add has a tag. A remove deletes the tags it has seen.', tagged),
    ],
    verdict: () => {
      const states = new Set(replicas.map(stateOf));
      return {
        holds: true,
        words:
          states.size === 1
            ? `All agree. ${[...states].join('')}`
            : 'The replicas differ until they have exchanged their operations.',
      };
    },
  };
};
