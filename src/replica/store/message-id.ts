/**
 * The id of an outbox message names its stream, its position there, and that of its predecessor: positions are
 * sparse. So a receiver keeps one high-water mark for a stream, and the gaps that it has skipped. A takeover may use revisions again, so each epoch has streams of
 * its own; that also tells the spaces of different senders apart.
 */
import { transactionOpsMax } from '../../base/limits.ts';
import type { Value } from '../../crdt/value.ts';
import { damageOf, fieldOf, type DamagedRecord } from './records.ts';

/** Pinned: stored by field name. */
// oxlint-disable-next-line typescript/consistent-type-definitions -- An interface with an optional field is no `Value`.
export type StoredMessage = {
  readonly epochId: string;
  /** The name of `epochId` up to version 1.3. Only `readMessage` reads it. */
  readonly charterId?: string;
  /** Its position among the messages of its transaction. */
  readonly index: number;
  readonly body: Value;
  /** Its id ends with `terminator`. Missing up to version 1.5, whose waiting messages keep their ids. */
  readonly isTerminated?: boolean;
  /** Its id names its predecessor. Missing up to version 2.0, whose waiting messages keep their ids. */
  readonly isChained?: boolean;
};

/** Without it, appending digits to an id would give that of a later message. */
const terminator = '~';

export function readMessage(key: string, stored: Value): StoredMessage | DamagedRecord {
  const epochName = fieldOf(stored, 'charterId') === undefined ? 'epochId' : 'charterId';
  const damage = damageOf(key, stored, { [epochName]: 'string', index: 'number', body: 'value' });
  if (damage !== undefined) return damage;
  const message = stored as StoredMessage;
  const { index, body, isTerminated = false, isChained = false } = message;
  return { epochId: message[epochName] as string, index, body, isTerminated, isChained };
}

type CommittedMessage = StoredMessage & { readonly revision: number };

export const sequenceOf = ({ revision, index }: CommittedMessage): number =>
  revision * transactionOpsMax + index;

/** `previous`: the sequence number of the last message that was delivered in its stream, or 0. */
export function messageId(topic: string, message: CommittedMessage, previous: number): string {
  const { epochId, isTerminated, isChained } = message;
  const position = isChained === true ? `${previous}-${sequenceOf(message)}` : sequenceOf(message);
  return `outbox:${epochId}/${encodeURIComponent(topic)}/${position}${isTerminated === true ? terminator : ''}`;
}

export interface MessagePosition {
  readonly stream: string;
  readonly sequence: number;
  /** No message of the stream lies between it and `sequence`. Undefined in an id of version 2.0. */
  readonly previous: number | undefined;
}

/** Undefined for any id but that of a message, also for one that is derived from it. */
export function positionOf(id: string): MessagePosition | undefined {
  const [, stream, previous, sequence] =
    /^(outbox:[^/]+\/[^/]+\/)(?:(\d{1,15})-)?(\d{1,15})~$/.exec(id) ?? [];
  if (stream === undefined) return undefined;
  return {
    stream: stream + terminator,
    sequence: Number(sequence),
    previous: previous === undefined ? undefined : Number(previous),
  };
}

/** The stream in which versions up to 1.5 may have marked `id`: they took any last number for a position. */
export function earlierPositionOf(id: string): Omit<MessagePosition, 'previous'> | undefined {
  const [, stream, sequence] = /^(outbox:.+\/)(\d{1,15})$/.exec(id) ?? [];
  return stream === undefined ? undefined : { stream, sequence: Number(sequence) };
}
