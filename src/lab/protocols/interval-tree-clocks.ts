/**
 * Visitors open tabs, edit and leave; each visit is a new member. Every member has an interval tree clock and
 * a vector clock. The first device stays, hands out shares and takes them back.
 */
import { Writer } from '../../base/codec.ts';
import type { ReplicaId } from '../../base/ids.ts';
import { IntervalTreeClock, type IdTree } from '../../clocks/interval-tree-clock.ts';
import { encodeIntervalTreeClock } from '../../clocks/interval-tree-codec.ts';
import { covers, mergeInto, writeClock, type VectorClock } from '../../clocks/vector-clock.ts';
import type { Host, Process, Protocol } from '../world/protocol.ts';
import { replicaIdOf } from './operation-log.ts';

interface Member {
  readonly id: ReplicaId;
  stamp: IntervalTreeClock;
  readonly vector: VectorClock;
}
type Message =
  | { readonly type: 'knock' }
  | {
      readonly type: 'fork' | 'edit' | 'leave';
      readonly stamp: IntervalTreeClock;
      readonly vector: readonly [ReplicaId, number][];
    };

const owner = 0;

/** The parts of [0, 1) that an id owns. */
function partsOf(id: IdTree, from = 0, to = 1): readonly { readonly from: number; readonly to: number }[] {
  if (typeof id === 'number') return id === 0 ? [] : [{ from, to }];
  const [left, right] = [partsOf(id[0], from, (from + to) / 2), partsOf(id[1], (from + to) / 2, to)];
  const [last, first] = [left.at(-1), right[0]];
  return last && last.to === first?.from
    ? [...left.slice(0, -1), { from: last.from, to: first.to }, ...right.slice(1)]
    : [...left, ...right];
}
function bytesOf({ stamp, vector }: Member): readonly [tree: number, vector: number] {
  const writer = new Writer();
  writeClock(writer, vector);
  return [encodeIntervalTreeClock(stamp).length, writer.finish().length];
}

export const protocol: Protocol<Message> = setup => {
  const { names } = setup;
  /** The owner's is on its disk; a visitor's lives only as long as its tab. */
  const first: Member = { id: replicaIdOf(owner), stamp: new IntervalTreeClock(), vector: new Map() };
  const members: (Member | undefined)[] = [first];
  /** The owner's sizes, by the number of members that there have been. */
  const sizes = new Map([[1, bytesOf(first)]]);
  let everMembers = 1;
  const present = () =>
    members.flatMap((member, device) =>
      member && (device === owner || setup.isUp(device)) ? [{ ...member, device }] : [],
    );

  function start(host: Host<Message>): Process<Message> {
    const { device } = host;
    if (device !== owner) members[device] = undefined;
    const send = (
      to: number,
      type: 'fork' | 'edit' | 'leave',
      stamp: IntervalTreeClock,
      { vector }: Member,
    ): void => {
      const words = { fork: 'fork: half a share', edit: 'edit', leave: 'join: share back' }[type];
      host.send(to, { type, stamp, vector: [...vector] }, words, { kind: type === 'edit' ? 'text' : 'log' });
    };
    return {
      receive: (from, message) => {
        const member = members[device];
        if (message.type === 'knock') {
          const [kept, given] = first.stamp.fork();
          first.stamp = kept;
          everMembers++;
          send(from, 'fork', given, first);
        } else if (member !== undefined) {
          member.stamp = member.stamp.join(message.stamp) ?? member.stamp;
          mergeInto(member.vector, new Map(message.vector));
        } else if (message.type === 'fork')
          members[device] = {
            id: replicaIdOf(device, Math.floor(host.nowMs) * 10),
            stamp: message.stamp,
            vector: new Map(message.vector),
          };
        if (device === owner) sizes.set(everMembers, bytesOf(first));
      },
      ask: (request, reply) => {
        const member = members[device];
        if (request === 'enter' && member === undefined) host.send(owner, { type: 'knock' }, 'fork request');
        else if (request === 'edit' && member !== undefined) {
          member.stamp = member.stamp.event();
          member.vector.set(member.id, (member.vector.get(member.id) ?? 0) + 1);
          for (const other of present())
            if (other.device !== device) send(other.device, 'edit', member.stamp.peek(), member);
        } else if (request === 'leave' && member !== undefined && device !== owner) {
          members[device] = undefined;
          send(owner, 'leave', member.stamp, member);
        } else {
          reply('failed', 'not possible now');
          return;
        }
        reply('ok', 'done');
      },
      show: () => {
        const member = members[device];
        if (member === undefined) return { role: 'away', offers: ['enter'] };
        const [tree, vector] = bytesOf(member);
        return {
          role: 'present',
          badges: [
            { label: 'Tree', text: `${tree} bytes`, tone: 'lit' },
            { label: 'Vector', text: `${vector} bytes` },
          ],
          offers: device === owner ? ['edit'] : ['edit', 'leave'],
        };
      },
    };
  }

  return {
    install: () => start,
    panel: () => [
      {
        type: 'bars',
        title: 'Shares of the interval from 0 to 1',
        range: [0, 1],
        rows: present()
          .flatMap(({ stamp, device }) =>
            partsOf(stamp.id).map(part => ({
              ...part,
              device,
              label: names[device] ?? '',
              text: `${Math.round(100 * (part.to - part.from))} %`,
            })),
          )
          .sort((a, b) => a.from - b.from),
      },
      {
        type: 'chart',
        title: `The size of ${names[owner] ?? ''}’s clock`,
        x: { label: 'members so far', range: [1, Math.max(13, everMembers)] },
        y: { label: 'bytes', range: [0, Math.max(220, 17 * everMembers)] },
        series: [
          { text: 'vector clock', tone: 'broken', points: [...sizes].map(([x, [, y]]) => [x, y]) },
          { text: 'interval tree clock', tone: 'safe', points: [...sizes].map(([x, [y]]) => [x, y]) },
        ],
      },
    ],
    verdict: () => {
      const all = present();
      const holds = all.every(a => all.every(b => a.stamp.leq(b.stamp) === covers(b.vector, a.vector)));
      const [tree, vector] = bytesOf(first);
      const order = holds ? 'Both clocks agree on who has seen what.' : 'The clocks disagree.';
      return {
        holds,
        words: `${order} With ${everMembers} so far and ${all.length} present, the tree takes ${tree} bytes and the vector ${vector}.`,
      };
    },
  };
};
