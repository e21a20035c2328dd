/** `peerloom mailboxes usage`: who stores how much. It reads the lists of parts, and none of their bytes. */
import { chargesOf } from '../../src/services/mailbox/admission.ts';
import type { MailboxEntry } from './store.ts';

const rowsMax = 10;

interface Usage {
  parts: number;
  storedBytes: number;
  /** As the limits count them: with whole blocks, and the room that is reserved for each uploader. */
  countedBytes: number;
  visitedMs: number;
}

const nothing = (): Usage => ({ parts: 0, storedBytes: 0, countedBytes: 0, visitedMs: 0 });

export function sizeText(bytes: number): string {
  const power = Math.min(3, Math.floor(Math.log2(Math.max(1, bytes)) / 10));
  return `${(bytes / 1024 ** power).toFixed(power === 0 ? 0 : 1)} ${['B', 'KiB', 'MiB', 'GiB'][power] ?? ''}`;
}

/** With `onlyPayer`, just the parts that this payer has uploaded are counted. */
export async function usageReport(entries: AsyncIterable<MailboxEntry>, onlyPayer?: string): Promise<string> {
  const total = nothing();
  /** Only the largest. */
  let byMailbox = new Map<string, Usage>();
  let mailboxes = 0;
  const byPayer = new Map<string, Usage>();
  let blocks = 0;
  for await (const { name, visitedMs, isBlocked, parts } of entries) {
    if (isBlocked) blocks++;
    for (const [{ payer, size }, charge] of chargesOf(parts)) {
      if (onlyPayer !== undefined && payer !== onlyPayer) continue;
      for (const usage of [total, usageIn(byMailbox, name), usageIn(byPayer, payer)]) {
        usage.parts++;
        usage.storedBytes += size;
        usage.countedBytes += charge;
        usage.visitedMs = Math.max(usage.visitedMs, visitedMs);
      }
    }
    if (byMailbox.has(name)) mailboxes++;
    byMailbox = new Map(largestOf(byMailbox));
  }
  return [
    `Mailboxes: ${String(mailboxes)}. Parts: ${String(total.parts)}. Blocked mailboxes: ${String(blocks)}.`,
    `Stored: ${sizeText(total.storedBytes)}. Counted towards the limits: ${sizeText(total.countedBytes)}.`,
    ...tableOf('mailbox', byMailbox),
    ...tableOf('address (hashed)', byPayer),
  ].join('\n');
}

function usageIn(usages: Map<string, Usage>, key: string): Usage {
  const usage = usages.get(key) ?? nothing();
  usages.set(key, usage);
  return usage;
}

const largestOf = (usages: ReadonlyMap<string, Usage>): [string, Usage][] =>
  [...usages].sort(([, a], [, b]) => b.countedBytes - a.countedBytes).slice(0, rowsMax);

function tableOf(title: string, usages: ReadonlyMap<string, Usage>): string[] {
  if (usages.size === 0) return [];
  const line = (first: string, ...cells: string[]): string =>
    first.padEnd(16) + cells.map(cell => cell.padStart(12)).join('');
  const rows = largestOf(usages).map(([key, { parts, storedBytes, countedBytes, visitedMs }]) =>
    line(
      key.slice(0, 16),
      String(parts),
      sizeText(storedBytes),
      sizeText(countedBytes),
      new Date(visitedMs).toISOString().slice(0, 10),
    ),
  );
  return ['', line(title, 'parts', 'stored', 'counted', 'last visit'), ...rows];
}
