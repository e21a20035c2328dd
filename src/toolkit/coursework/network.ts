/**
 * The world around the nodes: the event queue, links with latency and partitions, the services, and a
 * journal. It is synchronous and has no clock. A driver runs it in virtual or in real time, and passes
 * in what the nodes print.
 */
import { SeededRandom } from '../../base/random.ts';
import { runBytesMax, type Note, type Partition, type RunMessage } from '../../recording/node-run.ts';
import { EventHeap } from '../../base/event-heap.ts';
import type { FailureKind, RunFailure } from './failure.ts';
import { LeaderChase } from './leader-chase.ts';
import { separates } from './partitions.ts';
import { distributions, type Plan } from './plan.ts';
import { clip, decodeEnvelope, show, stringify, type Envelope } from './protocol.ts';
import { createServices } from './services.ts';

const lineLengthMax = 16_000_000;
const recordedLengthMax = 10_000;

/** The latest entries, in a bounded number of bytes. */
class Journal<Entry> {
  readonly entries: Entry[] = [];
  isTruncated = false;
  #bytes = 0;

  add(entry: Entry): void {
    // The minimum bounds the number of entries too.
    const bytesOf = (one: Entry): number => Math.max(100, Buffer.byteLength(JSON.stringify(one)));
    this.entries.push(entry);
    this.#bytes += bytesOf(entry);
    if (this.#bytes < 0.4 * runBytesMax) return;
    this.isTruncated = true;
    for (const old of this.entries.splice(0, this.entries.length >> 2)) this.#bytes -= bytesOf(old);
  }
}

/** `line`: the message as a node reads it. `from`: its real sender, which a forwarded `src` does not name. */
export type Receiver = (line: string, envelope: Envelope, from: string) => void;

export class Network {
  readonly plan: Plan;
  readonly isRecording: boolean;
  /** Nodes, clients and services, by id. */
  readonly receivers = new Map<string, Receiver>();
  readonly messages = new Journal<RunMessage>();
  readonly logs = new Journal<Note>();
  readonly usedServices = new Set<string>();
  /** What each node has printed since its last newline. */
  readonly unfinished = { stdout: new Map<string, string>(), stderr: new Map<string, string>() };
  /** `serverMessages` are those that neither come from a client nor go to one. */
  readonly counts = { events: 0, messages: 0, serverMessages: 0 };
  readonly partitions: Partition[] = [];
  nowMs = 0;
  /** The first failure ends the run. */
  failure: RunFailure | undefined;
  readonly #events = new EventHeap();
  readonly #random: SeededRandom;
  readonly #servers: ReadonlySet<string>;
  readonly #links = new Map<string, { readonly random: SeededRandom; lastDueMs: number }>();
  readonly #sent = new Map<string, { readonly sinceMs: number; count: number }>();
  /** The receivers of the latest messages between servers. */
  readonly #recentReceivers: string[] = [];
  #chase: LeaderChase | undefined;

  constructor(plan: Plan, isRecording: boolean) {
    this.plan = plan;
    this.isRecording = isRecording;
    this.#random = new SeededRandom(`network ${plan.seed}`);
    const services = createServices(this.#random.split('services'), plan.isMaelstrom);
    this.#servers = new Set([...plan.nodes, ...services.keys()]);
    for (const [name, service] of services)
      this.receivers.set(name, (_, { src, body }) => {
        this.usedServices.add(name);
        this.send(name, { src: name, dest: src, body: { ...service(src, body), in_reply_to: body.msg_id } });
      });
  }

  get nextMs(): number {
    return this.#events.nextMs;
  }
  schedule(inMs: number, run: () => void): void {
    this.#events.push(this.nowMs + inMs, run);
  }
  /** Runs the next event. In real time, `nowMs` is already past it. */
  step(): void {
    this.nowMs = Math.max(this.nowMs, this.nextMs);
    this.counts.events++;
    this.#events.pop()?.run();
  }

  /** The plan's times count from now. */
  schedulePartitions(): void {
    const { nowMs, plan } = this;
    for (const { fromMs, untilMs, isAimed = false, isChase = false, ...shape } of plan.partitions) {
      const partition = {
        fromMs: nowMs + fromMs,
        untilMs: nowMs + Math.min(untilMs, plan.durationMs),
        ...shape,
      };
      this.partitions.push(partition);
      if (isChase) this.#chase = new LeaderChase(plan.nodes, this.partitions);
      // A message's fate is decided when it is sent, so the side is chosen a hop ahead.
      if (isAimed)
        this.schedule(
          Math.max(0, fromMs - plan.latencyMs - 1),
          () => (partition.side = this.#withBusiest(partition.side)),
        );
    }
  }

  #withBusiest(side: readonly string[]): readonly string[] {
    const load = (node: string): number => this.#recentReceivers.filter(to => to === node).length;
    const busiest = [...side, ...this.plan.nodes].reduce((a, b) => (load(b) > load(a) ? b : a));
    return side.includes(busiest) ? side : side.with(0, busiest).sort();
  }

  fail(node: string, kind: FailureKind, text: string, details: readonly string[] = []): void {
    const place = { atMs: this.nowMs, node };
    const evidence = details.map(detail => ({ ...place, text: clip(detail, 300) }));
    this.failure ??= { ...place, kind, text, evidence };
  }

  /** Takes a node's output, in chunks that may end anywhere. */
  print(node: string, stream: 'stdout' | 'stderr', chunk: string): void {
    const lines = chunk.split('\n');
    lines[0] = `${this.unfinished[stream].get(node) ?? ''}${lines[0] ?? ''}`;
    const isOverlong = lines.length === 1 && lines[0].length > lineLengthMax;
    this.unfinished[stream].set(node, isOverlong ? '' : (lines.pop() ?? ''));
    for (const line of lines) {
      if (this.failure !== undefined || line.trim() === '') continue;
      if (stream === 'stdout') this.#accept(node, line);
      else if (this.isRecording)
        this.logs.add({ atMs: this.nowMs, node, text: clip(line, recordedLengthMax) });
    }
  }

  /** The last `count` lines that a node logged before it ended. */
  logTail(node: string, count: number): string[] {
    this.print(node, 'stderr', '\n');
    return this.logs.entries
      .filter(line => line.node === node)
      .slice(-count)
      .map(({ text }) => text);
  }

  #accept(node: string, line: string): void {
    const decoded = decodeEnvelope(line);
    if (!decoded.ok) {
      const text = `${node} printed a line on stdout that is not a message: ${decoded.reason}. Print one JSON message a line there, and debug output on stderr (console.error).`;
      this.fail(node, 'bad-output', text, [line]);
      return;
    }
    const { envelope } = decoded;
    for (const field of ['src', 'dest'] as const)
      if (!this.receivers.has(envelope[field])) {
        const text = `${node} sent a message whose ${field} is ${show(envelope[field])}, but no node, client or service has that id.`;
        this.fail(node, 'bad-output', text, [line]);
        return;
      }
    let sent = this.#sent.get(node);
    if (sent === undefined || this.nowMs - sent.sinceMs >= 1000) sent = { sinceMs: this.nowMs, count: 0 };
    this.#sent.set(node, sent);
    if (++sent.count > this.plan.messageLimit) {
      const text = `Flood: ${node} sent more than ${this.plan.messageLimit} messages in a second (--message-limit). Does it forward what it has already seen, or reply to replies?`;
      this.fail(node, 'flood', text, [line]);
      return;
    }
    this.send(node, envelope);
  }

  send(from: string, envelope: Envelope): void {
    const { dest: to, body } = envelope;
    const isInternal = this.#servers.has(from) && this.#servers.has(to);
    const id = this.counts.messages++;
    if (isInternal) this.counts.serverMessages++;
    const dueMs = this.#dueMs(`${from} ${to}`, isInternal ? this.plan.latencyMs : 0);
    this.#chase?.sending(from, to, body.type === 'error', this.nowMs);
    const isLost = this.#isCut(from, to, dueMs);
    if (this.isRecording) {
      const type = typeof body.type === 'string' ? clip(body.type, 60) : 'message';
      const json = clip(stringify(body), recordedLengthMax);
      this.messages.add({ from, to, sentMs: this.nowMs, dueMs, isLost, type, body: json });
    }
    if (isLost) return;
    if (isInternal) this.#recentReceivers.push(to);
    if (this.#recentReceivers.length > 8 * this.plan.nodes.length) this.#recentReceivers.shift();
    this.#events.push(dueMs, () => {
      this.#chase?.received(from, to, this.nowMs);
      this.receivers.get(to)?.(stringify({ id, ...envelope }), envelope, from);
    });
  }

  #dueMs(name: string, latencyMs: number): number {
    const { distribution } = this.plan;
    // Each link has its own random stream, so shrinking one link's traffic leaves the others as they were.
    const link = this.#links.get(name) ?? { random: this.#random.split(name), lastDueMs: 0 };
    this.#links.set(name, link);
    // A hop always takes time. Otherwise two nodes that answer each other would stop the virtual clock.
    // Two hops take longer than one, so init is the first message that a node receives.
    const hopMs = 0.4 + 0.3 * link.random.fraction();
    const dueMs = this.nowMs + hopMs + latencyMs * distributions[distribution](link.random.fraction());
    link.lastDueMs = distribution === 'constant' ? Math.max(dueMs, link.lastDueMs) : dueMs;
    return link.lastDueMs;
  }

  /** Clients and services are always reachable. */
  #isCut(from: string, to: string, atMs: number): boolean {
    const { nodes } = this.plan;
    const partition = this.partitions.find(({ fromMs, untilMs }) => fromMs <= atMs && atMs < untilMs);
    return (
      partition !== undefined && nodes.includes(from) && nodes.includes(to) && separates(partition, from, to)
    );
  }
}
