/** The invariant that a history of reads, writes and compare-and-sets is linearizable. */
import { must } from '../checker.ts';
import { check } from '../../toolkit/consistency/linearizability/check.ts';
import {
  casModel,
  type CasInput,
  type CasOutput,
} from '../../toolkit/consistency/linearizability/models/compare-and-set.ts';
import type { History } from '../../toolkit/consistency/linearizability/operation.ts';

const budget = 1 << 20;

/** Returns the number of registers whose histories were too hard to judge. */
export function checkLinearizable(history: History<CasInput, CasOutput>): number {
  const verdict = check(casModel, history, { budget });
  must(verdict.type !== 'not-linearizable', 'histories are linearizable', () =>
    verdict.type === 'not-linearizable'
      ? `${verdict.object}: ${verdict.operations.length} operations, see operation ${verdict.blocked}`
      : '',
  );
  return verdict.type === 'unknown' ? verdict.objects.length : 0;
}
