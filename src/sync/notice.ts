/**
 * A notice: the state that a member floods through a large space: where its caret is, and what its disk
 * holds. Most members get it through others, so the device signs it. It also names its session; the member's
 * record (src/membership/record.ts) has both key and session. src/replica/peers/notices.ts spreads it.
 */
import { concatBytes, utf8 } from '../base/bytes.ts';
import { Writer, type Reader } from '../base/codec.ts';
import { idBytes, type ReplicaId } from '../base/ids.ts';
import { counterMax, presenceBytesMax } from '../base/limits.ts';
import { signatureBytes } from './batch.ts';

const label = utf8('peerloom/notice/1');
export const stateHashBytes = 8;

export interface Notice {
  readonly replicaId: ReplicaId;
  /** The session in the member's record. `sequence` starts again with each session. */
  readonly session: string;
  readonly sequence: number;
  /** Covers its durable clock and the root over the same batches, as in heartbeats. */
  readonly stateHash: Uint8Array;
  /** Its presence, as `presence` carries it. */
  readonly update: Uint8Array;
  /** Made with the device key, over everything before it. */
  readonly signature: Uint8Array;
}

function writeBody(writer: Writer, notice: Omit<Notice, 'signature'>): Writer {
  return writer
    .id(notice.replicaId)
    .id(notice.session)
    .varUint(notice.sequence)
    .bytes(notice.stateHash)
    .varBytes(notice.update);
}

export function writeNotice(writer: Writer, notice: Notice): void {
  writeBody(writer, notice).bytes(notice.signature);
}

export function readNotice(reader: Reader): Notice {
  return {
    replicaId: reader.id(idBytes) as ReplicaId,
    session: reader.id(idBytes),
    sequence: reader.varUint(counterMax),
    stateHash: reader.bytes(stateHashBytes).slice(),
    update: reader.varBytes(presenceBytesMax).slice(),
    signature: reader.bytes(signatureBytes).slice(),
  };
}

/** What is signed. */
export function noticeMessage(notice: Omit<Notice, 'signature'>): Uint8Array<ArrayBuffer> {
  return concatBytes(label, writeBody(new Writer(), notice).finish());
}
