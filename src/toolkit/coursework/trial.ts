/** One run of a plan: initialize the nodes, apply the load, let them recover, ask once more, and judge. */
import type { NodeRun } from '../../recording/node-run.ts';
import { Client } from './client.ts';
import { withContext } from './evidence.ts';
import type { RunFailure } from './failure.ts';
import { runFinalReads } from './final-reads.ts';
import type { Network } from './network.ts';
import { neighboursOf } from './plan.ts';
import type { Request } from './protocol.ts';
import { checkAvailability, succeeded } from './workloads/availability.ts';
import {
  failureAt,
  isOk,
  type Call,
  type Exchange,
  type Perform,
  type Workload,
} from './workloads/workload.ts';
import { workloads } from './workloads/workloads.ts';

const setupTimeoutMs = 10_000;
/** Not 1, so that a constant or the node's own counter in `in_reply_to` cannot be right by accident. */
const firstMessageId = 101;

export interface Outcome {
  /** Without messages and logs unless the network was recording. */
  readonly run: NodeRun & { readonly failure: RunFailure | null };
  readonly counts: Network['counts'] & { readonly operations: number };
  /** The latencies of the operations that succeeded. */
  readonly latenciesMs: readonly number[];
  readonly staleMs: readonly number[];
  /** In real time: how long the runner was unable to keep up. */
  readonly behindMs?: number;
}

function* sendOnce(operation: Request): Exchange {
  yield operation;
}

export class Trial {
  readonly #network: Network;
  readonly #workload: Workload;
  readonly #timeoutMs: number;
  readonly #calls: Call[] = [];
  readonly #exchangeOf: Perform;
  #clientCount = 0;
  /** Set once the final reads are over. */
  #end: { readonly stuck: Call | undefined } | undefined;

  constructor(network: Network) {
    const { plan } = network;
    this.#network = network;
    this.#workload = workloads[plan.workload];
    this.#exchangeOf = this.#workload.createClients?.() ?? sendOnce;
    this.#timeoutMs = Math.max(
      plan.isMaelstrom && plan.workload === 'lin-kv' ? 1000 : 5000,
      10 * plan.latencyMs,
    );
    const topology = (): Request => ({ type: 'topology', topology: neighboursOf(plan) });
    // In Maelstrom each client sends the topology, so a node can get it more than once.
    const topologyCount = Math.max(plan.nodes.length, plan.isMaelstrom ? plan.clients : 0);
    this.#setUp(
      plan.nodes.length,
      node => ({ type: 'init', node_id: node, node_ids: plan.nodes }),
      () =>
        plan.workload === 'broadcast'
          ? this.#setUp(topologyCount, topology, () => this.#load())
          : this.#load(),
    );
  }

  get isOver(): boolean {
    return this.#network.failure !== undefined || this.#end !== undefined;
  }

  /** Clients of each node in turn. */
  #newClients(count: number, messageId = firstMessageId): Client[] {
    const { nodes } = this.#network.plan;
    return Array.from(
      { length: count },
      (_, at) =>
        new Client(this.#network, `c${this.#clientCount++}`, nodes[at % nodes.length] as string, messageId),
    );
  }

  /** Goes on with `next` once the requests of `count` new clients are acknowledged. */
  #setUp(count: number, requestFor: (node: string) => Request, next: () => void): void {
    const network = this.#network;
    let waiting = count;
    for (const client of this.#newClients(count, 1))
      client.call(requestFor(client.node), setupTimeoutMs, call => {
        const { node } = call;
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
    const { plan } = network;
    const { durationMs } = plan;
    network.schedulePartitions();
    const clients = this.#newClients(plan.clients);
    for (const { atMs, client, body } of plan.requests)
      network.schedule(atMs, () => {
        // The next idle client stands in for a busy one. If all are busy, the request is not made.
        const idle =
          clients.find(({ isBusy }, at) => at >= client && !isBusy) ?? clients.find(({ isBusy }) => !isBusy);
        if (idle !== undefined) this.#perform(idle, body, false);
      });
    const recover = (): void => {
      // Final reads must come after every acknowledgement.
      if (clients.some(({ isBusy }) => isBusy)) {
        network.schedule(100, recover);
        return;
      }
      network.schedule(this.#workload.isLocal === true ? 0 : plan.recoveryMs, () => this.#readFinally());
    };
    network.schedule(durationMs, recover);
  }

  /** Calls `done` with the operation's last call, if that failed. */
  #perform(client: Client, operation: Request, isFinal: boolean, done?: (failed?: Call) => void): void {
    const exchange = this.#exchangeOf(operation, client.id);
    const resume = (last?: Call): void => {
      const next = last === undefined ? exchange.next() : exchange.next(last);
      if (next.done === true) done?.(last && !succeeded(this.#workload, last) ? last : undefined);
      else
        client.call(next.value, this.#timeoutMs, call => {
          this.#calls.push({ ...call, isFinal });
          resume(call);
        });
    };
    resume();
  }

  #readFinally(): void {
    const { nodes, partitions } = this.#network.plan;
    runFinalReads(
      this.#network,
      {
        clients: this.#newClients(nodes.length),
        operations: this.#workload.finalOperations(this.#calls, partitions.length > 0),
        mayRefuse: this.#workload.mayRefuse === true,
        perform: (client, operation, done) => this.#perform(client, operation, true, done),
      },
      stuck => (this.#end = { stuck }),
    );
  }

  outcome(): Outcome {
    const { plan, nowMs, messages, logs, counts, partitions, usedServices } = this.#network;
    const workload = this.#workload;
    const calls = this.#calls;
    const failure =
      this.#network.failure ??
      workload.check(calls, plan) ??
      checkAvailability(workload, calls, this.#end?.stuck, plan);
    return {
      run: {
        format: 'peerloom-run',
        version: 1,
        workload: plan.workload,
        seed: plan.seed,
        nodes: plan.nodes,
        services: [...usedServices],
        endsMs: nowMs,
        failure: failure === undefined ? null : withContext(failure, messages.entries, logs.entries),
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
