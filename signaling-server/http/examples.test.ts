import { readFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { expect, test } from 'vitest';
import { parse } from 'yaml';
import { readOptions } from '../options.mjs';

const textOf = (path: string): string => readFileSync(new URL(`../../${path}`, import.meta.url), 'utf8');

test.each(['nginx.conf', 'Caddyfile'])('the manual shows %s as e2e/hosting/hosting.spec.ts runs it', name => {
  expect(textOf('docs/hosting.md')).toContain(`\n${textOf(`examples/hosting/${name}`)}\`\`\`\n`);
});

test('the manual shows the balancer as e2e/hosting/balancer.spec.ts runs it', () => {
  expect(textOf('docs/nats.md')).toContain(textOf('examples/hosting/balancer.Caddyfile'));
});

test('the second compose file has that balancer, and gives its processes options that they accept', () => {
  expect(textOf('examples/hosting/cluster/Caddyfile')).toBe(
    textOf('examples/hosting/balancer.Caddyfile')
      .replace('example.org', '{$PEERLOOM_SITE}')
      .replace('127.0.0.1:8081 127.0.0.1:8082', 'one:8080 two:8080'),
  );
  const text = textOf('examples/hosting/cluster/compose.yaml')
    .replace(/\$\{\w+:-\}/g, "''")
    .replace(/\$\{\w+:\?\}/g, 'secret');
  const { services } = parse(text) as {
    services: Record<'one' | 'two', { environment: Record<string, string> }>;
  };
  for (const { environment } of [services.one, services.two])
    expect(readOptions([], { ...environment, PEERLOOM_OLD_ASSETS: tmpdir() })).toMatchObject({
      value: {
        port: 8080,
        trustedHops: 1,
        nats: ['nats://nats:4222'],
        mailboxLocation: 'postgres://peerloom:secret@postgres/peerloom',
      },
    });
});
