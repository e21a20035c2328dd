/** Three pictures of a quorum store: overlapping quorums, versions with their dots, and the ring with hints. */
import type { ReplicaId } from '../../../base/ids.ts';
import type { MemberId } from '../../../consensus/member.ts';
import type { DeviceIndex } from '../../../recording/experiment.ts';
import type { Block, Span } from '../../../recording/picture.ts';
import type { Quorum } from '../../../toolkit/replication/quorum/config.ts';
import type { StoredQuorum } from '../../../toolkit/replication/quorum/storage.ts';
import { memberOf, type Version } from '../../../toolkit/replication/quorum/versions.ts';
import type { Setup } from '../../world/protocol.ts';
import { key, textOf } from './drive.ts';
import { shown, type Ledger, type Operation } from './ledger.ts';

export interface QuorumScene extends Quorum {
  readonly setup: Setup;
  readonly ledger: Ledger;
  /** By device. */
  readonly members: readonly MemberId[];
  readonly disks: readonly StoredQuorum[];
  readonly homes: readonly DeviceIndex[];
}

export const valuesOf = (versions: readonly Version[] = []): string[] =>
  versions.flatMap(({ value }) => textOf(value));
export const hintsAt = ({ disks, members }: QuorumScene, device: DeviceIndex) =>
  [...(disks[device]?.hints ?? [])].map(([home, hints]) => ({
    home: members.indexOf(home),
    values: valuesOf(hints.get(key)),
  }));
const headOf = ({ setup }: QuorumScene, device: DeviceIndex): Span => ({
  text: setup.names[device] ?? '',
  device,
});

/** The last read, beside the last write that was acknowledged before it. */
function overlap(scene: QuorumScene): Block[] {
  const { ledger, homes, n, r, w } = scene;
  const read = ledger.reads.findLast(({ state }) => state === 'ok');
  const write = ledger.acknowledgedBy(read?.askedMs ?? scene.setup.nowMs);
  const quorumOf = (operation: Operation | undefined, size: number): DeviceIndex[] =>
    operation === undefined
      ? []
      : [...homes.filter(home => home === operation.device), ...operation.repliers].slice(0, size);
  const [writers, readers] = [quorumOf(write, w), quorumOf(read, r)];
  const rows = homes.map(home => {
    const tone = writers.includes(home) && readers.includes(home) ? ('safe' as const) : undefined;
    const cells = [
      { text: writers.includes(home) ? 'in W' : '', tone },
      {
        text: readers.includes(home) ? 'in R' : '',
        tone: tone ?? (read?.isStale ? ('broken' as const) : undefined),
      },
    ];
    return { head: headOf(scene, home), cells };
  });
  const { stale, answered } = ledger.staleness;
  const share = answered === 0 ? 0 : Math.round((100 * stale) / answered);
  const got = read === undefined ? 'read' : `read got ${shown(read.values)}${read.isStale ? ': stale' : ''}`;
  return [
    {
      type: 'table',
      title: `R + W ${r + w > n ? '>' : '≤'} N: ${r} + ${w} of ${n}`,
      columns: [`write ${write?.written ?? ''}`, got],
      rows,
    },
    {
      type: 'bars',
      title: 'Share of stale reads',
      range: [0, 100],
      rows: [
        {
          label: `${stale} of ${answered}`,
          to: share,
          text: `${share} %`,
          tone: stale > 0 ? 'broken' : 'safe',
        },
      ],
    },
  ];
}

function versions(scene: QuorumScene): Block[] {
  const { setup, members, disks, homes, ledger } = scene;
  const nameOf = (actor: ReplicaId, count: number): string =>
    `${setup.names[members.indexOf(memberOf(actor))] ?? ''} ${count}`;
  const rows = homes.flatMap(home => {
    const stored = disks[home]?.records.get(key) ?? [];
    const isStale = ledger.missed(valuesOf(stored)) !== undefined;
    if (stored.length === 0) return [{ head: headOf(scene, home), cells: ['nothing', '', ''] }];
    return stored.slice(0, 3).map(({ dot, context, value }, at) => ({
      head: at === 0 ? headOf(scene, home) : '',
      cells: [
        {
          text: `${shown(textOf(value))}${isStale ? ' (stale)' : ''}`,
          tone: isStale ? 'broken' : 'safe',
        } as const,
        nameOf(dot.replicaId, dot.counter + 1),
        [...context].map(([actor, count]) => nameOf(actor, count)).join(', ') || '–',
      ],
    }));
  });
  const note = 'The dot names a write: “Dov 2” is Dov’s second. The context is what its writer had seen.';
  return [
    { type: 'table', title: 'Versions on each disk', columns: ['value', 'dot', 'context'], rows, note },
  ];
}

function ring(scene: QuorumScene): Block[] {
  const { setup, disks, homes, ledger } = scene;
  const nodes = setup.names.map((name, device) => {
    const angle = (2 * Math.PI * device) / setup.names.length;
    const position = {
      x: Math.round(150 + 105 * Math.sin(angle)),
      y: Math.round(110 - 90 * Math.cos(angle)),
    };
    const values = valuesOf(disks[device]?.records.get(key));
    const [hint] = hintsAt(scene, device);
    if (!setup.isUp(device)) return { ...position, text: `${name}: down`, tone: 'broken' as const };
    if (homes.includes(device))
      return {
        ...position,
        text: `${name}: ${values.join(', ') || '–'}`,
        tone: ledger.missed(values) ? ('waiting' as const) : ('safe' as const),
      };
    return hint === undefined
      ? { ...position, text: name, tone: 'muted' as const }
      : { ...position, text: `${name}: ${shown(hint.values)}`, tone: 'lit' as const };
  });
  const around = nodes.map((_, from) => ({ from, to: (from + 1) % nodes.length, tone: 'muted' as const }));
  const hints = nodes.flatMap((_, from) =>
    hintsAt(scene, from).map(({ home }) => ({ from, to: home, text: 'hint', tone: 'lit' as const })),
  );
  const note =
    'A key’s replicas are the first nodes clockwise from its hash. The next ones are its fallbacks.';
  return [
    {
      type: 'graph',
      title: 'The hash ring',
      height: 220,
      nodes,
      edges: [...around, ...hints],
      hasArrows: true,
      note,
    },
  ];
}

export const quorumPictures = { overlap, versions, ring };
