import { expect, test } from 'vitest';
import { withoutMarks } from './card-face.ts';

test('a card shows its note as the editor does, without syntax', () => {
  const note = '## Plan\n1. _Nets_\n1. [Rope](https://example.org)\n- [x] 17\\. April';
  expect(withoutMarks(note)).toBe('Plan\n1. Nets\n2. Rope\n☑ 17. April');
});
