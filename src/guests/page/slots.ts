/** Matches a guest's booking requests to the slots of a view. */
import { nodeHashOf } from '../../services/guest-links/answer.ts';
import type { ShownRequest } from '../person.ts';
import type { SheetContent, Slot } from '../../services/guest-links/view.ts';

export const isFor = ({ shownAs, item }: ShownRequest, { id }: Slot): boolean =>
  nodeHashOf(shownAs ?? item) === nodeHashOf(id);

/** Undefined if it was deleted. */
export const slotOf = ({ items }: SheetContent, request: ShownRequest): Slot | undefined =>
  items.find(slot => isFor(request, slot));

/** By this browser's clock (GUEST17). */
export const isComing = ({ when }: Slot): boolean => (when?.endMs ?? Infinity) > Date.now();
