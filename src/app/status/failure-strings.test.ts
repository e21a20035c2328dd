import { expect, test } from 'vitest';
import { unsupported } from './failure-strings.ts';

test.for([
  ['iPhone; CPU iPhone OS 17_5 CriOS/140', 5, 'Update this iPhone'],
  ['Macintosh; Intel Mac OS X', 5, 'Update this iPad'],
  ['Macintosh; Intel Mac OS X', 0, 'in this browser'],
] as const)('an old %s with %d touch points reads "%s"', ([userAgent, maxTouchPoints, title]) => {
  expect(unsupported(['Ed25519'], '', { userAgent, maxTouchPoints }).title).toContain(title);
});
