/** The Raft groups of released versions (e2e/released), under the member names that today's tests use. */
import { releasedUrl } from '../../../e2e/released/unpack.ts';
import type { RaftGroupConfig, RaftGroupHost } from './config.ts';
import type { RaftGroup } from './raft-group.ts';

interface ReleasedGroup {
  readonly charter: unknown;
  readonly charterId: unknown;
  rowsKept(...answer: Parameters<RaftGroup['rowsStored']>): void;
  view(): Record<string, unknown>;
}

export function withCurrentNames(
  Base: new (host: object, config: object) => ReleasedGroup,
): typeof RaftGroup {
  return class extends Base {
    constructor(host: RaftGroupHost, config: RaftGroupConfig) {
      const { gate } = host;
      const releasedGate = gate && {
        get access() {
          return { ...gate.access, locks: gate.access.accessLists };
        },
      };
      super({ ...host, gate: releasedGate }, { ...config, seat: config.tabIndex });
    }
    get epochRecord() {
      return this.charter;
    }
    get epochId() {
      return this.charterId;
    }
    rowsStored(...answer: Parameters<RaftGroup['rowsStored']>) {
      this.rowsKept(...answer);
    }
    override view() {
      const { standings, ...view } = super.view();
      return { ...view, statuses: standings };
    }
  } as unknown as typeof RaftGroup;
}

/** That of 0.1.0, which knows no access lists. */
export const Released = withCurrentNames(
  (await import(/* @vite-ignore */ releasedUrl('a15199c', 'group.mjs'))).Group,
);
