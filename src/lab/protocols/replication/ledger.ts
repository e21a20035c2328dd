/**
 * Records the clients' requests and answers. It judges staleness by time alone, the same way for every mode.
 */
import type { DeviceIndex } from '../../../recording/experiment.ts';
import type { TableBlock } from '../../../recording/picture.ts';
import type { Setup } from '../../world/protocol.ts';

export interface Operation {
  readonly device: DeviceIndex;
  /** Undefined for a read. */
  readonly written: string | undefined;
  readonly askedMs: number;
  /** The devices whose replies arrived before the answer. */
  readonly repliers: DeviceIndex[];
  state: 'waiting' | 'ok' | 'failed';
  /** Infinite unless it succeeded. */
  answeredMs: number;
  /** What a read returned. */
  values: readonly string[];
  isStale: boolean;
}

export const shown = (values: readonly string[]): string => values.join(', ') || 'nothing';

export class Ledger {
  readonly reads: Operation[] = [];
  readonly writes: Operation[] = [];
  readonly #setup: Setup;

  constructor(setup: Setup) {
    this.#setup = setup;
  }

  begin(device: DeviceIndex, written: string | undefined): Operation {
    const operation: Operation = {
      device,
      written,
      askedMs: this.#setup.nowMs,
      repliers: [],
      state: 'waiting',
      answeredMs: Infinity,
      values: [],
      isStale: false,
    };
    (written === undefined ? this.reads : this.writes).push(operation);
    return operation;
  }
  /** `values` is undefined after a failure. */
  end(operation: Operation, values: readonly string[] | undefined): void {
    operation.state = values === undefined ? 'failed' : 'ok';
    if (values === undefined) return;
    operation.answeredMs = this.#setup.nowMs;
    operation.values = values;
    operation.isStale =
      operation.written === undefined && this.missed(values, operation.askedMs) !== undefined;
  }

  /** The newest write acknowledged by `byMs`, if all of `values` had been acknowledged before it began. */
  missed(values: readonly string[], byMs = this.#setup.nowMs): Operation | undefined {
    const newest = this.acknowledgedBy(byMs);
    const endOf = (value: string): number =>
      this.writes.findLast(({ written }) => written === value)?.answeredMs ?? Infinity;
    return newest !== undefined && values.every(value => endOf(value) < newest.askedMs) ? newest : undefined;
  }
  acknowledgedBy(ms: number): Operation | undefined {
    return this.writes.findLast(({ answeredMs }) => answeredMs <= ms);
  }

  get staleness(): { readonly stale: number; readonly answered: number } {
    const answered = this.reads.filter(({ state }) => state === 'ok');
    return { stale: answered.filter(({ isStale }) => isStale).length, answered: answered.length };
  }
  verdict(): { readonly holds: boolean; readonly words: string } {
    const { stale, answered } = this.staleness;
    const reads = answered === 0 ? 'No read has been answered.' : `Stale reads: ${stale} of ${answered}.`;
    const acknowledged = this.writes.filter(({ state }) => state === 'ok').length;
    return {
      holds: stale === 0,
      words: `Acknowledged writes: ${acknowledged} of ${this.writes.length}. ${reads}`,
    };
  }

  /** A row for the writes and one for the reads of each device. */
  table(): TableBlock {
    const rows = this.#setup.names.flatMap((name, device) =>
      Object.entries({ writes: this.writes, reads: this.reads }).flatMap(([kind, all]) => {
        const own = all.filter(operation => operation.device === device);
        const answered = own.filter(({ state }) => state === 'ok');
        const stale = answered.filter(({ isStale }) => isStale).length;
        const waitedMs = answered.reduce((sum, { askedMs, answeredMs }) => sum + answeredMs - askedMs, 0);
        const cells = [
          {
            text: `${answered.length} of ${own.length}`,
            tone: 2 * answered.length < own.length ? 'waiting' : 'safe',
          },
          { text: kind === 'reads' ? String(stale) : '', tone: stale > 0 ? 'broken' : undefined },
          { text: answered.length === 0 ? '' : `${Math.round(waitedMs / answered.length)} ms` },
        ] as const;
        return own.length === 0 ? [] : [{ head: { text: `${name} ${kind}`, device }, cells }];
      }),
    );
    return { type: 'table', title: 'Requests so far', columns: ['answered', 'stale', 'mean wait'], rows };
  }
}
