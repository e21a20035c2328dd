import type { Document } from '../../crdt/document/document.ts';
import { textValue } from '../../base/values.ts';

export const descriptionLengthMax = 2000;

/** The description of a poll or a booking sheet. */
export const descriptionOf = ({ root }: Document): string =>
  textValue(root.get('description'), descriptionLengthMax);
