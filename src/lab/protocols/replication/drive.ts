/** Connects a core of `src/toolkit/replication` to a device of the Lab, and to the requests that people make there. */
import { utf8 } from '../../../base/bytes.ts';
import type { Clock } from '../../../base/ports.ts';
import type { MemberId } from '../../../consensus/member.ts';
import type { DeviceIndex } from '../../../recording/experiment.ts';
import type { Effect } from '../../../toolkit/replication/outbox.ts';
import { firstOperationOf } from '../../../toolkit/replication/wire.ts';
import type { Host, Process, Reply, SendOptions, Shown } from '../../world/protocol.ts';
import { shown, type Ledger, type Operation } from './ledger.ts';

export const key = 'x';
export const textOf = (value: Uint8Array | undefined): string[] =>
  value === undefined ? [] : [new TextDecoder().decode(value)];
export const clockOf = (host: Host<Uint8Array>): Clock => ({
  monotonicMs: () => host.nowMs,
  wallMs: () => host.wallMs,
});

const repeatMs = { writing: 700, reading: 230 };

export interface Wiring<Change, Outcome> {
  readonly core: {
    readonly nextTickMs: number;
    receive(from: MemberId, bytes: Uint8Array): readonly Effect<Change, Outcome>[];
    persisted(token: number): readonly Effect<Change, Outcome>[];
    pass(): readonly Effect<Change, Outcome>[];
  };
  /** By device. */
  readonly members: readonly MemberId[];
  write(change: Change): void;
  describe(bytes: Uint8Array, to: DeviceIndex): { readonly words: string } & SendOptions;
  show(): Shown;
  /** Absent at the master. */
  readonly client?: {
    /** The incarnation of the core's process. */
    readonly incarnation: number;
    /** Without a value, a read. */
    ask(request: number, value: Uint8Array | undefined): readonly Effect<Change, Outcome>[];
    /** The values, or why there are none. */
    answerOf(outcome: Outcome): readonly string[] | string;
    /** The operation to which a message replies. */
    operationOf(bytes: Uint8Array): number | undefined;
  };
}

export function drive<Change, Outcome>(
  host: Host<Uint8Array>,
  ledger: Ledger,
  wiring: Wiring<Change, Outcome>,
): Process<Uint8Array> {
  const { core, members, client } = wiring;
  /** Numbered as the core numbers its operations, so that replies can be attributed. */
  const open = new Map<number, { readonly operation: Operation; readonly reply: Reply | undefined }>();
  let lastRequest = firstOperationOf(client?.incarnation ?? 0);
  const repeating = new Set<string>();

  function answered(request: number, answer: readonly string[] | string): void {
    const { operation, reply } = open.get(request) ?? {};
    open.delete(request);
    if (operation === undefined) return;
    ledger.end(operation, typeof answer === 'string' ? undefined : answer);
    const { written, isStale, values } = operation;
    if (answer === 'too-many-siblings' || answer === 'overloaded') lastRequest--;
    if (typeof answer === 'string')
      reply?.(written === undefined ? 'failed' : 'unknown', answer.replaceAll('-', ' '));
    else reply?.('ok', written === undefined ? `${shown(values)}${isStale ? ' (stale)' : ''}` : 'saved');
    if (isStale) host.note('refusal', `reads ${shown(values)}, which is stale`, 'stale');
  }
  function run(effects: readonly Effect<Change, Outcome>[]): void {
    for (const effect of effects) {
      if (effect.type === 'persist')
        host.write(
          () => effect.changes.forEach(change => wiring.write(change)),
          () => run(core.persisted(effect.token)),
        );
      else if (effect.type === 'send') {
        const to = members.indexOf(effect.to);
        const { words, ...options } = wiring.describe(effect.bytes, to);
        host.send(to, effect.bytes, words, options);
      } else if (effect.type === 'refused') host.note('refusal', effect.reason);
      else if (client !== undefined) answered(effect.request, client.answerOf(effect.outcome));
    }
  }
  function begin(isWrite: boolean, text?: string, reply?: Reply): void {
    const written = isWrite ? (text ?? String(ledger.writes.length + 1)) : undefined;
    open.set(++lastRequest, { operation: ledger.begin(host.device, written), reply });
    run(client?.ask(lastRequest, written === undefined ? undefined : utf8(written)) ?? []);
  }
  function repeat(what: keyof typeof repeatMs, reply: Reply): void {
    const again = (): void => {
      if (!repeating.has(what)) return;
      begin(what === 'writing');
      host.after(repeatMs[what], again);
    };
    reply('ok', `every ${repeatMs[what]} ms`);
    if (repeating.has(what)) return;
    repeating.add(what);
    again();
  }

  return {
    get nextMs() {
      return core.nextTickMs;
    },
    pass: () => run(core.pass()),
    receive(from, bytes) {
      const repliers = open.get(client?.operationOf(bytes) ?? 0)?.operation.repliers;
      if (repliers?.includes(from) === false) repliers.push(from);
      run(core.receive(members[from] ?? 0, bytes));
    },
    ask(request, reply) {
      const write = /^write(?: (\w{1,12}))?$/.exec(request);
      if (client === undefined) reply('failed', 'the master stores no data');
      else if (write !== null || request === 'read') begin(write !== null, write?.[1], reply);
      else if (request === 'keep writing') repeat('writing', reply);
      else if (request === 'keep reading') repeat('reading', reply);
      else if (request === 'stop') {
        repeating.clear();
        reply('ok', 'done');
      } else reply('failed', 'unknown request');
    },
    show: () => ({ ...wiring.show(), offers: client === undefined ? [] : ['write', 'read'] }),
  };
}
