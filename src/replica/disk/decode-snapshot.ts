/** Reads what `snapshot.ts` writes. A new space does not load this. */
import { decode, type Decoded } from '../../base/codec.ts';
import { batchIdBytes, idBytes, type BatchId, type DocumentId, type ReplicaId } from '../../base/ids.ts';
import { clockEntriesMax, counterMax } from '../../base/limits.ts';
import { readHybridTime } from '../../clocks/hybrid-logical-clock.ts';
import { versions, type LogEnd, type SpaceState } from './snapshot.ts';

const keyHashBytes = 16;
const deviceKeyBytes = 32;

export function decodeSpaceState(bytes: Uint8Array): Decoded<SpaceState> {
  return decode(bytes, reader => {
    const version = reader.byte();
    if (version !== versions.unlocked && version !== versions.locked) reader.fail('unknown version');
    const locked = version === versions.locked && { keyHash: reader.bytes(keyHashBytes) };
    const writer = reader.id(idBytes) as ReplicaId;
    const incarnation = reader.varUint(counterMax);
    const logs: LogEnd[] = [];
    for (let left = reader.varUint(clockEntriesMax); left > 0; left--) {
      const replicaId = reader.id(idBytes) as ReplicaId;
      const count = reader.varUint(counterMax);
      const id = reader.id(batchIdBytes) as BatchId;
      const nextCounter = reader.varUint(counterMax);
      logs.push({ replicaId, count, id, nextCounter, deviceKey: reader.bytes(deviceKeyBytes) });
    }
    const frontier: BatchId[] = [];
    for (let left = reader.varUint(clockEntriesMax); left > 0; left--)
      frontier.push(reader.id(batchIdBytes) as BatchId);
    const stamp = readHybridTime(reader);
    reader.varUint(0);
    const readSaved = () => {
      const saved = new Map<DocumentId, Uint8Array>();
      for (let left = reader.varUint(reader.left); left > 0; left--) {
        const documentId = reader.id(idBytes) as DocumentId;
        saved.set(documentId, reader.varBytes(reader.left));
      }
      return saved;
    };
    const documents = { texts: readSaved(), documents: readSaved() };
    return { ...locked, writer, incarnation, logs, frontier, stamp, documents };
  });
}
