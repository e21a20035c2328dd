/** A client of one node. It has one request open at a time, and checks the form of each reply. */
import type { Network } from './network.ts';
import { show, type Body, type Request } from './protocol.ts';
import type { Call } from './workloads/workload.ts';
import { workloads } from './workloads/workloads.ts';

interface OpenRequest {
  readonly request: Request;
  readonly end: (reply?: Body) => void;
  /** A message that answered none of this client's requests. It is to blame if this one times out. */
  stray?: { readonly from: string; readonly body: Body };
}

export class Client {
  readonly #network: Network;
  readonly id: string;
  readonly node: string;
  readonly #usedIds = new Set<unknown>();
  #messageId: number;
  #open: OpenRequest | undefined;

  constructor(network: Network, id: string, node: string, firstMessageId: number) {
    this.#network = network;
    this.id = id;
    this.node = node;
    this.#messageId = firstMessageId - 1;
    network.receivers.set(id, (_, { body }, from) => this.#receive(from, body));
  }

  get isBusy(): boolean {
    return this.#open !== undefined;
  }

  call(request: Request, timeoutMs: number, done: (call: Call) => void): void {
    const network = this.#network;
    const node = this.node;
    const invokedMs = network.nowMs;
    const open: OpenRequest = {
      request,
      end: reply => {
        this.#open = undefined;
        done({ client: this.id, node, request, reply, invokedMs, endedMs: network.nowMs, isFinal: false });
      },
    };
    this.#open = open;
    this.#usedIds.add(++this.#messageId);
    network.send(this.id, { src: this.id, dest: node, body: { ...request, msg_id: this.#messageId } });
    network.schedule(timeoutMs, () => {
      if (this.#open !== open) return;
      if (open.stray !== undefined) {
        const { from, body } = open.stray;
        const text = `Wrong in_reply_to: the ${request.type} request of ${this.id} had msg_id ${this.#messageId}, but ${from} replied with ${show(body.in_reply_to)} as in_reply_to.`;
        network.fail(from, 'bad-reply', text, [show(body)]);
      }
      open.end();
    });
  }

  #receive(from: string, body: Body): void {
    const open = this.#open;
    if (open === undefined) return;
    if (body.in_reply_to !== this.#messageId) {
      // Late and repeated replies are legal.
      if (!this.#usedIds.has(body.in_reply_to)) open.stray ??= { from, body };
      return;
    }
    const needed = this.#missingFrom(body, open.request);
    if (needed === undefined) {
      open.end(body);
      return;
    }
    const text = `Malformed reply: the answer of ${from} to ${open.request.type} must have ${needed}.`;
    this.#network.fail(from, 'bad-reply', text, [show(body)]);
  }

  #missingFrom(reply: Body, request: Request): string | undefined {
    const { workload, isMaelstrom } = this.#network.plan;
    const result = workloads[workload].results[request.type];
    if (reply.type === 'error') return Number.isInteger(reply.code) ? undefined : 'an integer in "code"';
    if (reply.type !== `${request.type}_ok`) return `the type "${request.type}_ok" or "error"`;
    if (result?.test(reply[result.field], request) === false) return `${result.is} in "${result.field}"`;
    if (!isMaelstrom) return undefined;
    if ('msg_id' in reply && !/^-?\d+$/.test(show(reply.msg_id)))
      return 'an integer in "msg_id", or no such field';
    const allowed = ['type', 'msg_id', 'in_reply_to', result?.field];
    const extra = Object.keys(reply).find(field => !allowed.includes(field));
    return extra === undefined ? undefined : `no field ${show(extra)}`;
  }
}
