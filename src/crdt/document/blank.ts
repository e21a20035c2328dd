/**
 * Replaces stored content without an operation. Ids, stamps and positions stay, so every later operation still applies.
 * The result differs from that of other replicas, so this is only for a copy that is then saved, as for a reader.
 */
import type { OpId } from '../context.ts';
import { Element } from '../list/cells.ts';
import { List } from '../list/list.ts';
import { ClearableRegister } from '../registers/clearable-register.ts';
import { Text } from '../text/text.ts';
import type { Value } from '../value.ts';

/**
 * Replaces what operation `id` has written into `leaf`: a register's value, an element of a list, or the value of a
 * text's mark. Without `value`, the register is as if cleared by that write, and the others hold null.
 */
export function blankValue(leaf: unknown, id: OpId, value?: Value): void {
  if (leaf instanceof ClearableRegister) {
    const sibling = leaf.register.siblings.siblingOf(id.replicaId);
    const held = sibling?.value as readonly Value[] | null | undefined;
    if (sibling && held) Object.assign(sibling, { value: value === undefined ? null : held.with(2, value) });
  } else if (leaf instanceof List) {
    const agent = leaf.slots.known(id.replicaId);
    const cell = agent && leaf.cells.get(agent, id.counter);
    if (cell instanceof Element) cell.value = value ?? null;
    else if (agent !== undefined) leaf.cells.set(agent, id.counter, value ?? null);
  } else if (leaf instanceof Text)
    for (const op of leaf.extras?.marks.ops() ?? [])
      if (op.id.replicaId === id.replicaId && op.id.counter === id.counter)
        Object.assign(op, { value: value ?? null });
}
