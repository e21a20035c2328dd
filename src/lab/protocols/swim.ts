/**
 * SWIM with suspicion (Das, Gupta and Motivala 2002). In each period a member pings one other, in turn. Without an
 * ack it asks the rest to ping for it, and without their ack it suspects. News rides on these messages: here the
 * sender's whole list, since the group is small.
 */
import type { Span } from '../../recording/picture.ts';
import type { Host, Process, Protocol } from '../world/protocol.ts';

interface Opinion {
  readonly state: 'alive' | 'suspect' | 'dead';
  readonly incarnation: number;
}
interface Probe {
  readonly type: 'ping' | 'ping-req' | 'ack';
  readonly target: number;
  /** The member that probes, and its period. */
  readonly origin: number;
  readonly period: number;
}
type Message = Probe & { readonly opinions: readonly Opinion[] };

const periodMs = 1000;
const ackTimeoutMs = 300;
const suspicionMs = 5000;
const tones = { alive: 'safe', suspect: 'waiting', dead: 'broken' } as const;

/** Section 4.2: dead overrides everything, a higher incarnation a lower one, and suspect an equal alive. */
function overrides(news: Opinion, known: Opinion): boolean {
  if (known.state === 'dead' || news.state === 'dead') return known.state !== 'dead';
  if (news.incarnation !== known.incarnation) return news.incarnation > known.incarnation;
  return news.state === 'suspect' && known.state === 'alive';
}

export const protocol: Protocol<Message> = setup => {
  const { names } = setup;
  /** By device, its membership list. It is on its disk. */
  const lists: Opinion[][] = [];
  const spanOf = ({ state, incarnation }: Opinion): Span => ({
    text: `${state} ${incarnation}`,
    tone: tones[state],
  });

  function start(host: Host<Message>, list: Opinion[]): Process<Message> {
    const { device } = host;
    const isMember = (other: number): boolean => list[other]?.state !== 'dead';
    const others = (): number[] => [...names.keys()].filter(other => other !== device && isMember(other));
    let period = 0;
    let target = device;
    let isAcknowledged = true;

    function send(to: number, { type, target: probed, origin, period: of }: Probe): void {
      const probe = { type, target: probed, origin, period: of };
      const name = names[probed] ?? '';
      const isIndirect =
        type === 'ping-req' || ![device, to].includes(origin) || ![device, to].includes(probed);
      const opinions = Object.fromEntries(list.map((opinion, at) => [names[at] ?? '', spanOf(opinion).text]));
      host.send(to, { ...probe, opinions: [...list] }, isIndirect ? `${type}(${name})` : type, {
        kind: 'members',
        content: { type, target: name, origin: names[origin], period: of, ...opinions },
      });
    }

    function awaitRefutation(member: number, suspicion: Opinion): void {
      host.after(suspicionMs, () => {
        if (list[member] === suspicion) learn(member, { ...suspicion, state: 'dead' });
      });
    }

    function learn(member: number, news: Opinion): void {
      const known = list[member];
      if (known === undefined || !overrides(news, known)) return;
      const name = names[member] ?? '';
      if (member === device && news.state === 'suspect') {
        const incarnation = news.incarnation + 1;
        list[member] = { state: 'alive', incarnation };
        host.note('trusts', `refutes the suspicion with incarnation ${incarnation}`, 'refutes');
        return;
      }
      list[member] = news;
      if (news.state === 'alive')
        host.note('trusts', `hears that ${name} is alive, incarnation ${news.incarnation}`);
      else if (news.state === 'dead') host.note('suspects', `declares ${name} dead`, 'dead');
      else {
        host.note('suspects', `suspects ${name}`, 'suspect');
        awaitRefutation(member, news);
      }
    }

    function beginPeriod(): void {
      if (!isMember(device)) return;
      host.after(periodMs, beginPeriod);
      if (!isAcknowledged) learn(target, { state: 'suspect', incarnation: list[target]?.incarnation ?? 0 });
      const next = others().find(other => other > target) ?? others()[0];
      isAcknowledged = next === undefined;
      if (next === undefined) return;
      target = next;
      const probe = { target, origin: device, period: ++period };
      send(target, { type: 'ping', ...probe });
      host.after(ackTimeoutMs, () => {
        if (isAcknowledged || period !== probe.period) return;
        for (const helper of others()) if (helper !== target) send(helper, { type: 'ping-req', ...probe });
      });
    }

    // Timers die with a crash, and the suspicions on the disk do not.
    for (const [member, opinion] of list.entries())
      if (opinion.state === 'suspect') awaitRefutation(member, opinion);
    host.after((periodMs * (device + 1)) / (names.length + 1), beginPeriod);
    return {
      receive(from, message) {
        for (const [member, opinion] of message.opinions.entries())
          if (isMember(from)) learn(member, opinion);
        if (!isMember(device)) return;
        if (message.type === 'ping') send(from, { ...message, type: 'ack' });
        else if (message.type === 'ping-req') send(message.target, { ...message, type: 'ping' });
        else if (message.origin !== device) send(message.origin, message);
        else if (message.period === period) isAcknowledged = true;
      },
      ask: (_, reply) => reply('failed', 'not possible'),
      show: () => ({
        role: isMember(device) ? `incarnation ${list[device]?.incarnation ?? 0}` : 'expelled',
        badges: list.flatMap((opinion, member) =>
          opinion.state === 'alive' || member === device
            ? []
            : { label: `${names[member] ?? ''} is`, text: opinion.state, tone: tones[opinion.state] },
        ),
      }),
    };
  }

  return {
    install(device) {
      const list = names.map((): Opinion => ({ state: 'alive', incarnation: 0 }));
      lists[device] = list;
      return host => start(host, list);
    },
    panel: () => [
      {
        type: 'table',
        title: 'Membership lists',
        columns: names,
        rows: lists.map((list, device) => ({
          head: { text: `at ${names[device] ?? ''}`, device },
          cells: list.map(spanOf),
        })),
        note: 'A state and an incarnation number. A higher number overrides a lower one, suspect overrides alive with the same number, and dead is final.',
      },
    ],
    verdict() {
      const dead = [...names.keys()].filter(member => lists.some(list => list[member]?.state === 'dead'));
      const words = dead.map(
        member =>
          `${names[member] ?? ''} is declared dead${setup.isUp(member) ? ', but has not crashed' : ''}.`,
      );
      return { holds: true, words: words.join(' ') || 'Nobody is declared dead.' };
    },
  };
};
