/** One run of one subject, in virtual time: idle, then writes, then reads, one request at a time. */
import type { Subject } from './subjects.ts';

const settleMs = 10_000;
const idleMs = 30_000;

export function measure(subject: Subject, seed: string, requests: number) {
  const { replicas } = subject;
  let sent: { readonly from: number; readonly to: number }[] = [];
  const cluster = subject.begin(seed, {
    watch: event => {
      if (event.type === 'sent') sent.push(event);
    },
  });
  const { world } = cluster;
  const members = Array.from({ length: replicas }, (_, at) => at + 1);
  /** All messages, then those that each replica sent or received. */
  const tally = (): number[] => [
    sent.length,
    ...members.map(member => sent.filter(({ from, to }) => from === member || to === member).length),
  ];

  world.run(settleMs);
  sent = [];
  world.run(settleMs + idleMs);
  const idle = tally();

  /** Messages are counted net of what an idle cluster sends in the same time. */
  const phase = (ask: (replica: number, done: (ok: boolean) => void) => void) => {
    sent = [];
    const beganMs = world.nowMs;
    const involved = members.map(() => 0);
    let waitedMs = 0;
    for (let count = 0; count < requests; count++) {
      const [askedMs, sentBefore, replica] = [world.nowMs, sent.length, 1 + (count % replicas)];
      const answers: number[] = [];
      ask(replica, ok => {
        if (!ok) throw new Error(`${subject.name} failed a request`);
        answers.push(world.nowMs);
      });
      while (answers.length === 0) {
        if (world.nowMs > askedMs + settleMs) throw new Error(`${subject.name} did not answer`);
        world.run(world.nowMs + 1);
      }
      waitedMs += (answers[0] ?? 0) - askedMs;
      const among = sent.slice(sentBefore).filter(({ from, to }) => from <= replicas && to <= replicas);
      for (const member of new Set([replica, ...among.map(({ to }) => to)]))
        involved[member - 1] = (involved[member - 1] ?? 0) + 1;
    }
    world.run(world.nowMs + 1000);
    const idleShare = (world.nowMs - beganMs) / idleMs;
    const [all = 0, ...each] = tally().map(
      (count, at) => Math.max(0, count - idleShare * (idle[at] ?? 0)) / requests,
    );
    return {
      ms: waitedMs / requests,
      all,
      busiest: Math.max(...each),
      share: Math.max(...involved) / requests,
    };
  };
  const writes = phase((_replica, done) => cluster.write(done));
  const reads = phase((replica, done) => cluster.read(replica, done));
  return {
    'write latency': writes.ms,
    'read latency': reads.ms,
    'messages a write': writes.all,
    'messages a read': reads.all,
    'busiest replica, messages a write': writes.busiest,
    'busiest replica, % of reads': 100 * reads.share,
    'idle messages a second': (1000 * (idle[0] ?? 0)) / idleMs,
  };
}
