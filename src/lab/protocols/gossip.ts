/**
 * Gossip as a space does it: each device runs `Membership`, and the rumour is a change to a member's
 * signed record, which rides on the next heartbeat to each neighbour. Links are fixed here, so that the
 * fan-out can be chosen. For larger groups the panel runs membership's rumour queues without a network.
 */
import type { ReplicaId } from '../../base/ids.ts';
import type { Random } from '../../base/ports.ts';
import { createMembership } from '../../toolkit/gossip/create-membership.ts';
import { decodeGossip } from '../../membership/codec.ts';
import { heartbeatEveryMs as roundMs } from '../../membership/config.ts';
import type { MembershipEffect, MembershipInput } from '../../membership/effects.ts';
import type { Rumour } from '../../membership/messages.ts';
import { Outbox } from '../../membership/outbox.ts';
import { isSignedBy, signatureOf } from '../../sim/signer.ts';
import { numberSetting, type Host, type Process, type Protocol } from '../world/protocol.ts';

/** `dial` and `answer` make a link. */
type Message = Uint8Array | 'dial' | 'answer';

const tickMs = 250;
const news = 'has news';
const crowds = [100, 1000, 10_000];
const roundsShown = 22;

/**
 * A ring, and random links until each has about `fanout + 1`: one to receive from, and the others to send to.
 */
function neighboursOf(count: number, fanout: number, random: Random): readonly (readonly number[])[] {
  const links = Array.from({ length: count }, (_, at) => [(at + 1) % count, (at + count - 1) % count]);
  for (let more = 1; more < fanout; more++) {
    const free = [...links.keys()];
    const take = (): number => free.splice(random.below(free.length), 1)[0] ?? 0;
    while (free.length > 1) {
      const [a, b] = [take(), take()];
      links[a]?.push(b);
      links[b]?.push(a);
    }
  }
  return links.map((all, self) => [...new Set(all)].filter(other => other !== self));
}

/** How many members know after each round. */
function spread(links: readonly (readonly number[])[]): readonly number[] {
  const idOf = (member: number) => String(member) as ReplicaId;
  const rumour: Rumour = { type: 'dead', replicaId: idOf(-1), incarnation: 1, ageS: 0 };
  const informedBy = new Map([[0, -1]]);
  const counts = [1];
  while (informedBy.size < links.length && counts.length <= roundsShown) {
    for (const [member, from] of [...informedBy].slice(counts.at(-2) ?? 0)) {
      const [outbox, neighbours] = [new Outbox(), links[member] ?? []];
      for (const to of neighbours) outbox.open(idOf(to));
      outbox.spread(rumour, { urgent: false, except: idOf(from) });
      for (const to of neighbours)
        if (outbox.drain(idOf(to)).length > 0 && !informedBy.has(to)) informedBy.set(to, member);
    }
    counts.push(informedBy.size);
  }
  return counts;
}

export const protocol: Protocol<Message> = setup => {
  const { names, random } = setup;
  const fanout = numberSetting(setup, 'fanout', 1, 8);
  const links = neighboursOf(names.length, fanout, random);
  const larger = crowds.map(count => ({ count, counts: spread(neighboursOf(count, fanout, random)) }));
  const members: ReturnType<typeof createMembership>[] = [];
  /** By device, the round in which it learned the rumour. */
  const learned = new Map<number, number>();
  let source: { readonly id: ReplicaId; readonly round: number; incarnation?: number } | undefined;
  const roundNow = (): number => (source ? Math.floor(setup.nowMs / roundMs) - source.round : 0);
  const lastRound = (): number | undefined =>
    learned.size === names.length ? Math.max(...learned.values()) : undefined;
  const isRumour = ({ type, replicaId, incarnation }: Rumour): boolean =>
    type === 'record' && replicaId === source?.id && incarnation >= (source.incarnation ?? Infinity);
  const deviceOf = (peer: ReplicaId): number => members.findIndex(({ id }) => id === peer);

  function start(host: Host<Message>): Process<Message> {
    const { device } = host;
    const publicKey = new Uint8Array(32).fill(device + 1);
    const clock = { monotonicMs: () => host.nowMs, wallMs: () => host.wallMs };
    const { id, membership } = (members[device] = createMembership({
      group: 'lab',
      name: '',
      publicKey,
      clock,
      random: host.random,
    }));
    const linked = new Set<number>();
    let hasAnnounced = false;
    const step = (input: MembershipInput): void => membership.step(input).forEach(perform);
    function perform(effect: MembershipEffect): void {
      if (effect.type === 'sign')
        step({ type: 'signed', token: effect.token, signature: signatureOf(publicKey, effect.message) });
      else if (effect.type === 'verify')
        step({
          type: 'verified',
          token: effect.token,
          holds: isSignedBy(effect.deviceKey, effect.message, effect.signature),
        });
      else if (effect.type === 'drop-link') linked.delete(deviceOf(effect.peer));
      else if (effect.type === 'send') {
        const gossip = decodeGossip(effect.bytes);
        if (gossip.ok && gossip.value.rumours.some(isRumour))
          host.send(deviceOf(effect.peer), effect.bytes, 'rumour');
        else if (gossip.ok)
          host.send(deviceOf(effect.peer), effect.bytes, gossip.value.message.type, { kind: 'heartbeat' });
      } else if (effect.type === 'member-changed' && effect.record?.name === news && !learned.has(device)) {
        learned.set(device, roundNow());
        host.note('merges', `learns the rumour in round ${roundNow()}`, `round ${roundNow()}`);
      }
    }
    function tick(count: number): void {
      step({ type: 'tick' });
      host.after(tickMs, () => tick(count + 1));
      if ((count * tickMs) % roundMs > 0) return;
      for (const to of links[device] ?? [])
        if (!linked.has(to)) host.send(to, 'dial', 'dial', { kind: 'heartbeat' });
      if (source?.id !== id || hasAnnounced) return;
      hasAnnounced = true;
      source.incarnation ??= membership.incarnation + 1;
      step({ type: 'profile', profile: { name: news, colour: 1, role: 'editor', visible: true } });
    }
    membership.open().forEach(perform);
    // The second heartbeat comes half a round after the first. So they fall on whole rounds from then on.
    host.after((1.5 * roundMs - (host.nowMs % roundMs)) % roundMs, () => tick(roundMs / tickMs / 2));
    return {
      ask(request, reply) {
        if (request !== 'start a rumour' || source) {
          reply('failed', 'there is one rumour');
          return;
        }
        source = { id, round: Math.floor(host.nowMs / roundMs) };
        learned.set(device, 0);
        reply('ok', 'done');
      },
      receive(from, message) {
        const other = members[from];
        if (other === undefined) return;
        if (typeof message !== 'string') step({ type: 'message', peer: other.id, bytes: message });
        else if (message === 'dial' || !linked.has(from)) {
          if (message === 'dial') host.send(from, 'answer', 'answer', { kind: 'heartbeat' });
          linked.add(from);
          step({ type: 'link-down', peer: other.id });
          step({ type: 'link-up', peer: other.id, session: other.session });
        }
      },
      show: () => ({
        role: learned.has(device) ? 'knows' : 'has not heard',
        isLeader: learned.has(device),
        offers: source ? [] : ['start a rumour'],
      }),
    };
  }

  return {
    install: device => {
      learned.delete(device);
      return start;
    },
    panel: () => {
      const rounds = roundNow();
      const own = Array.from(
        { length: 1 + (lastRound() ?? rounds) },
        (_, round) => [...learned.values()].filter(at => at <= round).length,
      );
      const groups = [{ count: names.length, counts: own }, ...larger];
      const roundsMax = Math.max(...larger.map(({ counts }) => counts.length - 1));
      return [
        {
          type: 'chart',
          title: 'Who knows the rumour',
          x: { label: 'rounds', range: [0, roundsMax] },
          y: { label: '% of members', range: [0, 100] },
          series: groups.map(({ count, counts }, device) => ({
            text: `N = ${count.toLocaleString('en')}`,
            device,
            points: counts
              .slice(0, rounds + 1)
              .map((informed, round) => [round, Math.round((100 * informed) / count)]),
          })),
        },
        {
          type: 'bars',
          title: 'Rounds until all know',
          range: [0, roundsMax],
          rows: groups.map(({ count, counts }, device) => {
            const to = Math.min(rounds, counts.length - 1);
            return {
              label: count.toLocaleString('en'),
              device,
              to,
              text: counts[to] === count ? String(to) : to === roundsShown ? `> ${to}` : '…',
            };
          }),
          note: `The map shows N = ${names.length}. The larger groups follow the same rule, without faults.`,
        },
      ];
    },
    verdict: () => {
      const last = lastRound();
      return {
        holds: true,
        words:
          last === undefined
            ? `Round ${roundNow()}: ${learned.size} of ${names.length} members know.`
            : `All ${names.length} members knew after ${last} rounds, with a fan-out of ${fanout}.`,
      };
    },
  };
};
