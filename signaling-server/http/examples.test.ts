import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';

const textOf = (path: string): string => readFileSync(new URL(`../../${path}`, import.meta.url), 'utf8');

test.each(['nginx.conf', 'Caddyfile'])('the manual shows %s as e2e/hosting/hosting.spec.ts runs it', name => {
  expect(textOf('docs/hosting.md')).toContain(`\n${textOf(`examples/hosting/${name}`)}\`\`\`\n`);
});

test('the manual shows the balancer as e2e/hosting/balancer.spec.ts runs it', () => {
  expect(textOf('docs/nats.md')).toContain(textOf('examples/hosting/balancer.Caddyfile'));
});
