import { expect, test } from 'vitest';
import { freePort } from './free-port.ts';

test('a port is handed out once, although nothing listens on it yet', async () => {
  const ports = [];
  while (ports.length < 200) ports.push(await freePort());
  expect(new Set(ports).size).toBe(200);
});
