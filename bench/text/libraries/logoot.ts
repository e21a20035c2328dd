/** Peerloom's Logoot, with one element for each Unicode character. An update is framed as the text engine's. */
import { decode, Writer, type Decoded } from '../../../src/base/codec.ts';
import { logContext } from '../../../src/crdt/log-context.ts';
import {
  decodeLogoot,
  decodeLogootOps,
  encodeLogoot,
  encodeLogootOps,
} from '../../../src/crdt/logoot/codec.ts';
import { Logoot, type LogootOp } from '../../../src/crdt/logoot/logoot.ts';
import { replicaIdOf } from '../../replica-ids.ts';
import type { Replica, Replicating } from '../library.ts';

function valueOf<T>(decoded: Decoded<T>): T {
  if (!decoded.ok) throw new Error(decoded.reason);
  return decoded.value;
}

function open(agent: number): Replica {
  const context = logContext(replicaIdOf(agent), () => 0);
  let list = new Logoot(context);
  const edit = (position: number, deleted: number, inserted: string): readonly LogootOp[] =>
    list.localDelete(position, deleted).concat(list.localInsert(position, Array.from(inserted)));
  return {
    edit,
    editAndEncode(position, deleted, inserted) {
      const first = context.counter.next;
      const ops = encodeLogootOps(edit(position, deleted, inserted), context.replicaId, first);
      return new Writer().varUint(agent).varUint(first).bytes(ops).finish();
    },
    apply(update) {
      const read = decode(
        update,
        reader => [reader.varUint(), reader.varUint(), reader.bytes(reader.left)] as const,
      );
      const [author, first, ops] = valueOf(read);
      const applied = list.apply(valueOf(decodeLogootOps(ops, replicaIdOf(author), first)));
      if (!applied.ok) throw new Error(applied.reason);
    },
    merge: () => encodeLogoot(list),
    state: () => encodeLogoot(list),
    applyMerged(merged) {
      list = valueOf(decodeLogoot(merged, context));
    },
    text: () => (list.toArray() as string[]).join(''),
  };
}

export function logoot(): Replicating {
  return {
    counts: 'characters',
    open,
    load(bytes, agent) {
      const replica = open(agent);
      replica.applyMerged(bytes);
      return replica;
    },
  };
}
