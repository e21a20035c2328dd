/** The client's side of a request: routes it to the replica that may answer, retries, and gives up. */
import type { MemberId } from '../../../consensus/member.ts';
import { firstOperationOf, requestsMax } from '../wire.ts';
import { isServing, type Host } from './host.ts';
import type { MessageOf } from './messages.ts';

interface Request {
  readonly request: number;
  readonly key: string;
  readonly isWrite: boolean;
  readonly value: Uint8Array | undefined;
  readonly deadlineMs: number;
  retryAtMs: number;
  /** A write goes to one head only: another could not know whether it has been carried out. */
  sent?: { readonly head: MemberId; readonly view: number };
}

export class Requests {
  readonly #host: Host;
  /** By operation number, ascending. */
  readonly #open = new Map<number, Request>();
  #lastOperation: number;

  constructor(host: Host) {
    this.#host = host;
    this.#lastOperation = firstOperationOf(host.state.incarnation);
  }

  get dueMs(): number {
    let dueMs = Infinity;
    for (const { retryAtMs, deadlineMs } of this.#open.values())
      dueMs = Math.min(dueMs, retryAtMs, deadlineMs);
    return dueMs;
  }

  begin(request: number, key: string, isWrite: boolean, value?: Uint8Array): void {
    const { settings, outbox } = this.#host;
    if (this.#open.size >= requestsMax) {
      outbox.fail(request, { ok: false, reason: 'overloaded' });
      return;
    }
    const deadlineMs = settings.clock.monotonicMs() + settings.timeoutMs;
    const open = { request, key, isWrite, value, deadlineMs, retryAtMs: 0 };
    this.#open.set(++this.#lastOperation, open);
    this.#attempt(this.#lastOperation, open);
  }
  pass(nowMs: number): void {
    for (const [operation, open] of this.#open)
      if (nowMs >= open.deadlineMs) this.#giveUp(operation, open);
      else if (nowMs >= open.retryAtMs) this.#attempt(operation, open);
  }
  retryAll(): void {
    for (const [operation, open] of this.#open) this.#attempt(operation, open);
  }

  reply(operation: number, value: Uint8Array | undefined): void {
    const open = this.#open.get(operation);
    if (open === undefined) return;
    this.#open.delete(operation);
    this.#host.outbox.answer(open.request, { ok: true, value: value?.slice() });
  }
  /** The tail's answer to a version query. This replica has every entry that the tail has. */
  version({ operation, committed }: MessageOf<'version'>): void {
    const open = this.#open.get(operation);
    if (open === undefined || open.isWrite) return;
    this.#host.commit(committed);
    this.reply(operation, this.#host.state.records.get(open.key)?.value);
  }

  #attempt(operation: number, open: Request): void {
    const { clock, retryMs } = this.#host.settings;
    open.retryAtMs = clock.monotonicMs() + retryMs;
    if (open.isWrite) this.#write(operation, open);
    else this.#read(operation, open.key);
  }
  #write(operation: number, open: Request): void {
    const { role, view, outbox } = this.#host;
    if (role.head === undefined) return;
    const sent = (open.sent ??= { head: role.head, view: view.number });
    const [floor = operation] = this.#open.keys();
    if (sent.head !== role.head) this.#giveUp(operation, open);
    else
      outbox.send(sent.head, {
        type: 'write',
        view: sent.view,
        operation,
        floor,
        key: open.key,
        value: open.value,
      });
  }
  #read(operation: number, key: string): void {
    const { settings, state, role, view, outbox } = this.#host;
    const isClean = state.isClean(key);
    const isApportioned = settings.mode === 'craq' && isServing(this.#host);
    const isLocal = settings.mode === 'async' ? role.state === 'serving' : isApportioned && isClean;
    if (isLocal) this.reply(operation, state.latest(key)?.value);
    else if (role.reader !== undefined)
      outbox.send(role.reader, { type: isApportioned ? 'query' : 'read', view: view.number, operation, key });
  }
  #giveUp(operation: number, { request, sent }: Request): void {
    this.#open.delete(operation);
    this.#host.outbox.fail(request, { ok: false, reason: sent === undefined ? 'unavailable' : 'in-doubt' });
  }
}
