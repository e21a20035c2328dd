/** The library's tree CRDT on three folders, beside a naive tree in which each folder only stores its parent. */
import type { Context, OpId } from '../../crdt/context.ts';
import type { Parent, TreeOp } from '../../crdt/tree/messages.ts';
import { Tree } from '../../crdt/tree/tree.ts';
import type { GraphBlock, TableBlock } from '../../recording/picture.ts';
import type { Protocol } from '../world/protocol.ts';
import { contextOf, replicaIdOf, withOperationLog, type LogMessage } from './operation-log.ts';

const folders = ['Trips', 'Photos', 'Maps'];
const top = 'top';

interface Op {
  readonly ops: readonly TreeOp[];
  readonly folder: string;
  readonly into: string;
  readonly wallMs: number;
}
interface Replica {
  readonly tree: Tree;
  /** By folder, the last move of it. */
  readonly naive: Map<string, Op>;
  /** Its moves in the order of their timestamps, and what the last one to arrive made it do. */
  readonly log: Op[];
  lastSteps: readonly (readonly [verb: 'undo' | 'do' | 'redo', move: Op])[];
}

/** The moves of `log` that are skipped, because they would put a folder inside itself. */
function skippedIn(log: readonly Op[]): ReadonlySet<Op> {
  const parents = new Map<string, string>();
  const isInside = (folder: string, other: string): boolean =>
    folder === other || (folder !== top && isInside(parents.get(folder) ?? top, other));
  const skipped = new Set<Op>();
  for (const move of log)
    if (isInside(move.into, move.folder)) skipped.add(move);
    else parents.set(move.folder, move.into);
  return skipped;
}

/** Later moves are undone, the new one is done, and the later ones are redone (Kleppmann et al. 2021). */
function record(replica: Replica, move: Op): void {
  const later = replica.log.filter(({ wallMs }) => wallMs > move.wallMs);
  replica.log.splice(replica.log.length - later.length, 0, move);
  replica.lastSteps = [
    ...later.toReversed().map(one => ['undo', one] as const),
    ['do', move],
    ...later.map(one => ['redo', one] as const),
  ];
}

function stepsTable(name: string, { log, lastSteps }: Replica): TableBlock {
  const skipped = skippedIn(log);
  const rows = lastSteps.map(([verb, move]) => ({
    head: verb,
    cells: [
      [
        { text: `${move.folder} into ${move.into}, ${(move.wallMs / 1000).toFixed(1)} s` },
        { text: verb !== 'undo' && skipped.has(move) ? '\nskipped: a cycle' : '', tone: 'broken' as const },
      ],
    ],
  }));
  return {
    type: 'table',
    title: `What the last move did at ${name}`,

    rows,
  };
}

export const protocol: Protocol<LogMessage<Op>> = setup => {
  const stamped = (context: Context): Context => ({
    ...context,
    stamp: (before = { wallMs: 0, logical: 0 }) =>
      before.wallMs < setup.nowMs
        ? { wallMs: Math.ceil(setup.nowMs), logical: 0 }
        : { ...before, logical: before.logical + 1 },
  });
  const origin = new Tree(stamped(contextOf(replicaIdOf(setup.names.length))));
  const created = folders.map((_, index) => origin.localCreate({ parent: 'root', index }));
  const ids = new Map<string, OpId>(created.map(([{ id }], at) => [folders[at] ?? '', id]));
  const nameOf = (parent: Parent | undefined): string =>
    [...ids].find(([, id]) => typeof parent === 'object' && id.counter === parent.counter)?.[0] ?? top;
  const replicas: Replica[] = [];
  let installs = 0;

  const parentIn =
    ({ tree }: Replica) =>
    (folder: string): string => {
      const id = ids.get(folder);
      return nameOf(id && tree.spotOf(id)?.parent);
    };
  const naiveParentIn =
    ({ naive }: Replica) =>
    (folder: string): string =>
      naive.get(folder)?.into ?? top;
  /** Undefined for a folder that is in a cycle, or below one. */
  const depthOf = (folder: string, parentOf: (folder: string) => string, depth = 0): number | undefined =>
    folder === top
      ? depth
      : depth > folders.length
        ? undefined
        : depthOf(parentOf(folder), parentOf, depth + 1);
  const lostIn = (replica: Replica): readonly string[] =>
    folders.filter(folder => depthOf(folder, naiveParentIn(replica)) === undefined);
  const pathsIn = (replica: Replica): string =>
    folders
      .flatMap(folder =>
        parentIn(replica)(folder) === top ? [] : `${folder} in ${parentIn(replica)(folder)}`,
      )
      .join(', ') || 'all at the top';

  const graphOf = (title: string, parentOf: (folder: string) => string): GraphBlock => ({
    type: 'graph',
    title,
    height: 130,
    hasArrows: true,
    nodes: [
      ...folders.map((text, at) => {
        const depth = depthOf(text, parentOf);
        return {
          text,
          x: 45 + 105 * at,
          y: 12 + 35 * (depth ?? 3),
          tone: depth === undefined ? ('broken' as const) : undefined,
        };
      }),
      { text: top, x: 150, y: 12 },
    ],
    edges: folders.map((folder, from) => ({
      from,
      to: [...folders, top].indexOf(parentOf(folder)),
      tone: depthOf(folder, parentOf) === undefined ? 'broken' : undefined,
    })),
  });

  return {
    install: device => {
      const id = replicaIdOf(device, installs++);
      const replica: Replica = {
        tree: new Tree(stamped(contextOf(id))),
        naive: new Map(),
        log: [],
        lastSteps: [],
      };
      replicas[device] = replica;
      const { tree, naive } = replica;
      tree.apply(created.flat());
      const track = (op: Op): Op => {
        record(replica, op);
        if (op.wallMs >= (naive.get(op.folder)?.wallMs ?? 0)) naive.set(op.folder, op);
        return op;
      };
      return withOperationLog<Op>(setup, id, {
        local: request => {
          const [folder = '', into = ''] = request.split(' into ');
          const [node, parent] = [ids.get(folder), into === top ? ('root' as const) : ids.get(into)];
          if (node === undefined || parent === undefined || !tree.canMove(node, parent)) return undefined;
          return track({
            ops: tree.localMove(node, { parent, index: 0 }),
            folder,
            into,
            wallMs: setup.nowMs,
          });
        },
        apply: op => tree.apply(track(op).ops),
        show: () => ({
          role: 'tree CRDT',
          badges: [{ text: pathsIn(replica), tone: 'lit' }],
          offers: folders.flatMap(folder =>
            [...folders, top].flatMap(into => {
              const [node, parent] = [ids.get(folder), ids.get(into) ?? ('root' as const)];
              return node !== undefined && parentIn(replica)(folder) !== into && tree.canMove(node, parent)
                ? `${folder} into ${into}`
                : [];
            }),
          ),
        }),
      });
    },
    panel: () => [
      ...replicas.slice(0, 1).flatMap(replica => [
        graphOf(`Parent pointers, at ${setup.names[0] ?? ''}`, naiveParentIn(replica)),
        {
          ...graphOf(`Tree CRDT, at ${setup.names[0] ?? ''}`, parentIn(replica)),
          note: 'An arrow points to the folder’s parent.',
        },
      ]),
      ...replicas.slice(1, 2).map(replica => stepsTable(setup.names[1] ?? '', replica)),
    ],
    verdict: () => {
      const states = new Set(replicas.map(pathsIn));
      const lost = replicas.map(lostIn).find(({ length }) => length > 0);
      const crdt =
        states.size > 1
          ? 'The trees differ until they have merged.'
          : `The CRDT agrees everywhere: ${[...states].join('')}.`;
      return {
        holds: true,
        words:
          lost === undefined ? crdt : `${crdt} Parent pointers have lost ${lost.join(' and ')} in a cycle.`,
      };
    },
  };
};
