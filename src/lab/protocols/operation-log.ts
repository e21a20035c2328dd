/**
 * Carries the operations of a CRDT between devices, reliably and in causal order. Each device keeps
 * every operation in the order in which it applied them, and sends a peer what that peer has not
 * acknowledged. Applying an operation twice is harmless, so a resend is too.
 */
import type { ReplicaId } from '../../base/ids.ts';
import type { Context } from '../../crdt/context.ts';
import type { DeviceIndex } from '../../recording/experiment.ts';
import type { Host, Process, Setup, Shown } from '../world/protocol.ts';

interface Entry<Op> {
  readonly id: string;
  readonly words: string;
  readonly op: Op;
}
export type LogMessage<Op> =
  | { readonly type: 'entries'; readonly entries: readonly Entry<Op>[]; readonly upTo: number }
  | { readonly type: 'ack'; readonly upTo: number };

export interface Replicated<Op> {
  /** Applies a request here and returns its operation, or undefined if it is not understood or not possible. */
  local(request: string): Op | undefined;
  apply(op: Op): void;
  show(): Shown;
}

const resendEveryMs = 1000;

/** `incarnation` tells a wiped device from its earlier self. */
export const replicaIdOf = (device: DeviceIndex, incarnation = 0): ReplicaId =>
  `${String(device)}a${String(incarnation)}`.padEnd(32, 'a') as ReplicaId;
export const deviceOfReplica = (replicaId: ReplicaId): DeviceIndex => Number.parseInt(replicaId, 10);
export const contextOf = (replicaId: ReplicaId): Context => ({
  replicaId,
  counter: { next: 0 },
  stamp: () => ({ wallMs: 0, logical: 0 }),
});

/** The replica and its log stand for the device's disk, so both survive a crash. */
export function withOperationLog<Op>(
  { names }: Setup,
  replicaId: ReplicaId,
  replica: Replicated<Op>,
): (host: Host<LogMessage<Op>>) => Process<LogMessage<Op>> {
  const log: Entry<Op>[] = [];
  const acknowledged = names.map(() => 0);
  return host => {
    const flush = (): void => {
      for (const [to, from] of acknowledged.entries()) {
        const entries = log.slice(from);
        if (to === host.device || entries.length === 0) continue;
        const words =
          entries.length > 2
            ? `${String(entries.length)} operations`
            : entries.map(entry => entry.words).join(', ');
        host.send(to, { type: 'entries', entries, upTo: log.length }, words, { kind: 'text' });
      }
    };
    const resend = (): void => {
      flush();
      host.after(resendEveryMs, resend);
    };
    host.after(resendEveryMs - 50 * host.device, resend);
    return {
      show: () => replica.show(),
      ask: (request, reply) => {
        const op = replica.local(request);
        if (op === undefined) {
          reply('failed', 'not possible');
          return;
        }
        log.push({ id: `${replicaId} ${String(log.length)}`, words: request, op });
        reply('ok', 'done');
        flush();
      },
      receive: (from, message) => {
        const known = acknowledged[from] ?? 0;
        if (message.type === 'ack') {
          acknowledged[from] = Math.max(known, Math.min(log.length, message.upTo));
          return;
        }
        for (const entry of message.entries) {
          if (!log.some(({ id }) => id === entry.id)) {
            replica.apply(entry.op);
            log.push(entry);
          }
          // The sender has it, so it need not be sent back.
          const next = acknowledged[from] ?? 0;
          if (log[next]?.id === entry.id) acknowledged[from] = next + 1;
        }
        host.send(from, { type: 'ack', upTo: message.upTo }, 'ack', { kind: 'heartbeat' });
      },
    };
  };
}
