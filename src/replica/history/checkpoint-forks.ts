/** The branches of forked logs, as a checkpoint stores them. Its index knows only the author of each batch. */
import { type Reader, type Writer, readSome } from '../../base/codec.ts';
import { type ReplicaId, idBytes } from '../../base/ids.ts';
import { clockEntriesMax } from '../../base/limits.ts';
import type { BatchLog } from '../../sync/batch-log.ts';
import { Numbers } from '../../sync/numbers.ts';

interface StoredBranch {
  readonly name: ReplicaId;
  readonly author: ReplicaId;
  readonly parent: ReplicaId;
  readonly places: Numbers;
}

export interface StoredForks {
  /** Without the stems, and each after its parent. */
  readonly branches: readonly StoredBranch[];
  readonly steps: readonly { readonly place: number; readonly past: readonly ReplicaId[] }[];
}

export const noForks: StoredForks = { branches: [], steps: [] };

export function writeForks(writer: Writer, log: BatchLog): void {
  const branches = [...log.forked.keys()].flatMap(author => log.branchesOf(author).slice(1));
  writer.varUint(branches.length);
  for (const { name, author, parent, places } of branches) {
    writer
      .id(name)
      .id(author)
      .id(parent?.name ?? author)
      .varUint(places.length);
    for (let at = 0, last = 0; at < places.length; last = places.at(at++) as number)
      writer.varUint((places.at(at) as number) - last);
  }
  const steps = log.pasts.save();
  writer.varUint(steps.length);
  for (const { place, past } of steps) {
    writer.varUint(place).varUint(past.size);
    for (const { name } of past) writer.id(name);
  }
}

export function readForks(reader: Reader): StoredForks {
  const readName = () => reader.id(idBytes) as ReplicaId;
  const readPlaces = (): Numbers => {
    const places = new Numbers();
    for (let left = reader.varUint(reader.left), place = 0; left > 0; left--)
      places.push((place += reader.varUint()));
    return places;
  };
  return {
    branches: readSome(reader, clockEntriesMax, () => ({
      name: readName(),
      author: readName(),
      parent: readName(),
      places: readPlaces(),
    })),
    steps: readSome(reader, reader.left, () => ({
      place: reader.varUint(),
      past: readSome(reader, clockEntriesMax, readName),
    })),
  };
}
