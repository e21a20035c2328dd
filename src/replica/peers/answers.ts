/** Splits an answer to a request for batches into messages. */
import { transferBytesTarget } from '../../base/limits.ts';

/** A single batch or pack may be larger than a message's target. */
export function inMessages(batches: readonly Uint8Array[]): Uint8Array[][] {
  const messages: Uint8Array[][] = [];
  let size = Infinity;
  for (const bytes of batches) {
    if (size + bytes.length > transferBytesTarget) {
      messages.push([]);
      size = 0;
    }
    messages.at(-1)?.push(bytes);
    size += bytes.length;
  }
  return messages;
}
