/** Recognises the messages by which two replicas repair a difference. */
import { decodeSyncMessage, encodeSyncMessage } from '../sync/messages.ts';

export type RepairStep =
  | { readonly type: 'pull' | 'walk' }
  | { readonly type: 'want'; readonly keys: number };

/** Only these are decoded. Nearly all messages are others. */
const repairCodes = new Set(
  [
    encodeSyncMessage({ type: 'request', goesOn: false, clock: new Map() }),
    encodeSyncMessage({ type: 'lacking', goesOn: false, from: new Map() }),
    encodeSyncMessage({ type: 'merkle', items: [] }),
    encodeSyncMessage({ type: 'want', keys: [] }),
  ].map(([code]) => code),
);

const answerCodes = new Set(
  [encodeSyncMessage({ type: 'batches', batches: [] }), encodeSyncMessage({ type: 'end', more: false })].map(
    ([code]) => code,
  ),
);

/** Whether it answers a pull or a want. */
export const isRepairAnswer = (bytes: Uint8Array): boolean => answerCodes.has(bytes[0]);

/** Undefined for any other message, and for the further rounds of one pull. */
export function repairStepOf(bytes: Uint8Array): RepairStep | undefined {
  if (!repairCodes.has(bytes[0])) return undefined;
  const decoded = decodeSyncMessage(bytes);
  if (!decoded.ok) return undefined;
  const message = decoded.value;
  if (message.type === 'merkle') return { type: 'walk' };
  if (message.type === 'want') return { type: 'want', keys: message.keys.length };
  const isPull = (message.type === 'request' || message.type === 'lacking') && !message.goesOn;
  return isPull ? { type: 'pull' } : undefined;
}
