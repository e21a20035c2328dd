/**
 * The branches of forked logs, as a checkpoint (the snapshot of a long history) stores them. Its index knows
 * only the author of each batch.
 */
import { type Reader, type Writer, readSome } from '../../base/codec.ts';
import { type ReplicaId, idBytes } from '../../base/ids.ts';
import { clockEntriesMax } from '../../base/limits.ts';
import type { BatchLog } from '../../sync/batch-log.ts';
import { Numbers } from '../../sync/numbers.ts';

interface StoredBranch {
  readonly name: ReplicaId;
  readonly author: ReplicaId;
  readonly parent: ReplicaId;
  readonly logIndexes: Numbers;
}

export interface StoredForks {
  /** Without the stems (each log up to its first fork), and each after its parent. */
  readonly branches: readonly StoredBranch[];
  readonly steps: readonly { readonly logIndex: number; readonly past: readonly ReplicaId[] }[];
}

export const noForks: StoredForks = { branches: [], steps: [] };

export function writeForks(writer: Writer, log: BatchLog): void {
  const branches = [...log.forked.keys()].flatMap(author => log.branchesOf(author).slice(1));
  writer.varUint(branches.length);
  for (const { name, author, parent, logIndexes } of branches) {
    writer
      .id(name)
      .id(author)
      .id(parent?.name ?? author)
      .varUint(logIndexes.length);
    for (let at = 0, last = 0; at < logIndexes.length; last = logIndexes.at(at++) as number)
      writer.varUint((logIndexes.at(at) as number) - last);
  }
  const steps = log.pasts.save();
  writer.varUint(steps.length);
  for (const { logIndex, past } of steps) {
    writer.varUint(logIndex).varUint(past.size);
    for (const { name } of past) writer.id(name);
  }
}

export function readForks(reader: Reader): StoredForks {
  const readName = () => reader.id(idBytes) as ReplicaId;
  const readLogIndexes = (): Numbers => {
    const logIndexes = new Numbers();
    for (let left = reader.varUint(reader.left), logIndex = 0; left > 0; left--)
      logIndexes.push((logIndex += reader.varUint()));
    return logIndexes;
  };
  return {
    branches: readSome(reader, clockEntriesMax, () => ({
      name: readName(),
      author: readName(),
      parent: readName(),
      logIndexes: readLogIndexes(),
    })),
    steps: readSome(reader, reader.left, () => ({
      logIndex: reader.varUint(),
      past: readSome(reader, clockEntriesMax, readName),
    })),
  };
}
