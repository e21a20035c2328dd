/** Splits an answer to a request for batches into messages. */

/** A single batch or pack may be larger. */
const messageBytesTarget = 60 * 1024;

export function inMessages(batches: readonly Uint8Array[]): Uint8Array[][] {
  const messages: Uint8Array[][] = [];
  let size = Infinity;
  for (const bytes of batches) {
    if (size + bytes.length > messageBytesTarget) {
      messages.push([]);
      size = 0;
    }
    messages.at(-1)?.push(bytes);
    size += bytes.length;
  }
  return messages;
}
