/** One run of a plan: initialize the nodes, apply the load, let them recover, ask once more, and judge. */
import type { NodeRun, Note } from '../experiment/node-run.ts';
import { Client } from './client.ts';
import type { RunFailure } from './failure.ts';
import type { Network } from './network.ts';
import { neighboursOf } from './plan.ts';
import { clip, type Request } from './protocol.ts';
import { checkAvailability, succeeded } from './workloads/availability.ts';
import { failureAt, isOk, type Call, type Workload } from './workloads/workload.ts';
import { workloads } from './workloads/workloads.ts';

const setupTimeoutMs = 10_000;
/** The attempts at a final request outlast an election. */
const finalAttempts = 3;
const finalPauseMs = 3000;
/** Not 1, so that a constant or the node's own counter in `in_reply_to` cannot be right by accident. */
const firstMessageId = 101;

export interface Outcome {
  /** Without messages and logs unless the network was recording. */
  readonly run: NodeRun & { readonly failure: RunFailure | null };
  readonly counts: Network['counts'] & { readonly operations: number };
  /** Of the operations that succeeded. */
  readonly latenciesMs: readonly number[];
  readonly staleMs: readonly number[];
}

export class Trial {
  readonly #network: Network;
  readonly #workload: Workload;
  readonly #timeoutMs: number;
  readonly #calls: Call[] = [];
  #clientCount = 0;
  /** Nodes that have served their final request, or used up their attempts. */
  #finishedCount = 0;

  constructor(network: Network) {
    const { plan } = network;
    this.#network = network;
    this.#workload = workloads[plan.workload];
    this.#timeoutMs = Math.max(5000, 10 * plan.latencyMs);
    const topology = (): Request => ({ type: 'topology', topology: neighboursOf(plan) });
    this.#setUp(
      node => ({ type: 'init', node_id: node, node_ids: plan.nodes }),
      () => (plan.workload === 'broadcast' ? this.#setUp(topology, () => this.#load()) : this.#load()),
    );
  }

  get isOver(): boolean {
    if (this.#network.failure !== undefined) return true;
    return this.#finishedCount === this.#network.plan.nodes.length;
  }

  #newClient(node: string, messageId = firstMessageId): Client {
    return new Client(this.#network, `c${this.#clientCount++}`, node, messageId);
  }

  /** Goes on with `next` once every node has acknowledged its request. */
  #setUp(requestFor: (node: string) => Request, next: () => void): void {
    const network = this.#network;
    let waiting = network.plan.nodes.length;
    for (const node of network.plan.nodes)
      this.#newClient(node, 1).call(requestFor(node), setupTimeoutMs, call => {
        if (!isOk(call)) {
          const { type } = call.request;
          const hint = network.unfinished.stdout.get(node)
            ? 'Its output does not end with a newline.'
            : `It must print ${type}_ok within ${setupTimeoutMs / 1000} s, and flush stdout.`;
          network.failure ??= failureAt(call, 'unavailable', `${node} did not acknowledge ${type}. ${hint}`);
        } else if (--waiting === 0) next();
      });
  }

  #load(): void {
    const network = this.#network;
    const { plan, nowMs } = network;
    const { nodes, durationMs } = plan;
    network.partitions = plan.partitions.map(({ fromMs, untilMs, side }) => ({
      fromMs: nowMs + fromMs,
      untilMs: nowMs + Math.min(untilMs, durationMs),
      side,
    }));
    const clients = Array.from({ length: plan.clients }, (_, at) =>
      this.#newClient(nodes[at % nodes.length] as string),
    );
    for (const { atMs, client, body } of plan.requests)
      network.schedule(atMs, () => {
        // The next idle client stands in for a busy one. If all are busy, the request is not made.
        const idle =
          clients.find(({ isBusy }, at) => at >= client && !isBusy) ?? clients.find(({ isBusy }) => !isBusy);
        idle?.call(body, this.#timeoutMs, call => this.#calls.push(call));
      });
    const recover = (): void => {
      // Final reads must come after every acknowledgement.
      if (clients.some(({ isBusy }) => isBusy)) {
        network.schedule(100, recover);
        return;
      }
      network.schedule(this.#workload.isLocal === true ? 0 : plan.recoveryMs, () => {
        for (const node of nodes) this.#askFinally(this.#newClient(node), finalAttempts);
      });
    };
    network.schedule(durationMs, recover);
  }

  #askFinally(client: Client, attempts: number): void {
    client.call(this.#workload.finalRequest, this.#timeoutMs, call => {
      this.#calls.push({ ...call, isFinal: true });
      if (attempts === 1 || succeeded(this.#workload, call)) this.#finishedCount++;
      else this.#network.schedule(finalPauseMs, () => this.#askFinally(client, attempts - 1));
    });
  }

  /** Adds the first messages that a partition dropped between a failure's causes and its effect. */
  #withLosses(failure: RunFailure): RunFailure {
    // A node often sends its messages just before its acknowledgement.
    const sinceMs = Math.min(...failure.evidence.map(({ atMs }) => atMs)) - 1;
    const losses = this.#network.messages.entries
      .filter(({ isLost, sentMs }) => isLost && sinceMs <= sentMs && sentMs < failure.atMs)
      .slice(0, 2)
      .map(({ from, to, sentMs, body }): Note => ({
        atMs: sentMs,
        node: from,
        text: `a partition drops its message to ${to}: ${clip(body, 100)}`,
      }));
    const evidence = [...failure.evidence, ...losses].sort((a, b) => a.atMs - b.atMs);
    return { ...failure, evidence: evidence.map(note => ({ ...note, text: clip(note.text, 400) })) };
  }

  outcome(): Outcome {
    const { plan, nowMs, messages, logs, counts, partitions, usedServices } = this.#network;
    const workload = this.#workload;
    const calls = this.#calls;
    const failure =
      this.#network.failure ?? workload.check(calls) ?? checkAvailability(workload, calls, plan.availability);
    return {
      run: {
        format: 'peerloom-run',
        version: 1,
        workload: plan.workload,
        seed: plan.seed,
        nodes: plan.nodes,
        services: [...usedServices],
        endsMs: nowMs,
        failure: failure === undefined ? null : this.#withLosses(failure),
        partitions: partitions.filter(({ fromMs }) => fromMs < nowMs),
        messages: messages.entries,
        logs: logs.entries,
        isTruncated: messages.isTruncated || logs.isTruncated,
      },
      counts: { ...counts, operations: calls.length },
      latenciesMs: calls.filter(call => succeeded(workload, call)).map(call => call.endedMs - call.invokedMs),
      staleMs: workload.staleMs?.(calls) ?? [],
    };
  }
}
