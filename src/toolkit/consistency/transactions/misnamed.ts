/**
 * A transaction may have fields of its own. But `process`, `invoked` and `returned` are optional, so under
 * another name they would be ignored, and a wrong history could pass.
 */
import { isName, isTime } from '../fields.ts';
import type { RecordedTransaction } from './history.ts';

type History = readonly RecordedTransaction[];

const aliases = {
  invoked: /^(?:invoked?|invocation|start(?:ed)?|beg[ia]n|call(?:ed)?)[_-]?(?:at|time|ms|ts)?$/i,
  returned: /^(?:return(?:ed)?|end(?:ed)?|finish(?:ed)?|completed?|completion)[_-]?(?:at|time|ms|ts)?$/i,
  process: /^(?:(?:process|session|client|thread)[_-]?(?:id)?|pid)$/i,
};

const timeOf = (value: unknown): unknown =>
  typeof value === 'string' || value instanceof Date ? new Date(value).getTime() : value;

/** Throws if fields that look like those three would make the verdict worse, were they read. */
export function refuseMisnamed(history: History, isWorse: (renamed: History) => boolean): void {
  const slips = new Set<string>();
  const renamed = history.map(transaction => {
    const found: Record<string, unknown> = {};
    for (const [field, pattern] of Object.entries(aliases))
      for (const [name, value] of field in transaction ? [] : Object.entries<unknown>({ ...transaction })) {
        if (!pattern.test(name) || !(field === 'process' ? isName(value) : isTime(timeOf(value)))) continue;
        found[field] = field === 'process' ? value : timeOf(value);
        slips.add(`${name} is not read; call it ${field}`);
      }
    return { ...transaction, ...found };
  });
  if (slips.size > 0 && isWorse(renamed))
    throw new TypeError(
      `${[...slips].join('. ')}. It changes the verdict; to ignore it, set the latter to undefined`,
    );
}
