/**
 * The id of an outbox message names its stream and its position there. A stream is delivered in order, so a
 * receiver keeps one high-water mark for it. A takeover may use revisions again, so each epoch has streams of
 * its own; that also tells the spaces of different senders apart.
 */
import { transactionOpsMax } from '../../base/limits.ts';
import type { Value } from '../../crdt/value.ts';
import { damageOf, fieldOf, type DamagedRecord } from './records.ts';

/** Pinned: stored by field name. */
export type StoredMessage = {
  readonly epochId: string;
  /** The name of `epochId` up to version 1.3. Only `readMessage` reads it. */
  readonly charterId?: string;
  /** Its position among the messages of its transaction. */
  readonly index: number;
  readonly body: Value;
};

export function readMessage(key: string, stored: Value): StoredMessage | DamagedRecord {
  const epochName = fieldOf(stored, 'charterId') === undefined ? 'epochId' : 'charterId';
  const damage = damageOf(key, stored, { [epochName]: 'string', index: 'number', body: 'value' });
  if (damage !== undefined) return damage;
  const message = stored as StoredMessage;
  return { epochId: message[epochName] as string, index: message.index, body: message.body };
}

export function messageId(
  topic: string,
  { epochId, revision, index }: StoredMessage & { readonly revision: number },
): string {
  return `outbox:${epochId}/${encodeURIComponent(topic)}/${revision * transactionOpsMax + index}`;
}

export interface MessagePosition {
  readonly stream: string;
  readonly sequence: number;
  /** The id only begins with that of a message, as in `${id}/7`. Its number says nothing about order. */
  readonly isDerived: boolean;
}

/** Any other id is a stream of one message. */
export function positionOf(id: string): MessagePosition {
  const [, stream = id, sequence = 0] = /^(outbox:.+\/)(\d{1,15})$/.exec(id) ?? [];
  return { stream, sequence: Number(sequence), isDerived: stream !== id && id.split('/').length !== 3 };
}
