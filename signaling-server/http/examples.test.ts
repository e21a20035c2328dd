import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { parse } from 'yaml';
import { npm } from '../../scripts/package/install.ts';
import { readOptions } from '../options.mjs';

const textOf = (path: string): string => readFileSync(new URL(`../../${path}`, import.meta.url), 'utf8');

test.each(['nginx.conf', 'Caddyfile'])('the manual shows %s as e2e/hosting/hosting.spec.ts runs it', name => {
  expect(textOf('docs/hosting.md')).toContain(`\n${textOf(`examples/hosting/${name}`)}\`\`\`\n`);
});

test('the manual shows the balancer as e2e/hosting/balancer.spec.ts runs it', () => {
  expect(textOf('docs/nats.md')).toContain(textOf('examples/hosting/balancer.Caddyfile'));
});

test('no .env file reaches the tarball or an image', { tags: 'rest', timeout: 60_000 }, async () => {
  const clone = mkdtempSync(join(tmpdir(), 'peerloom-env-'));
  onTestFinished(() => rmSync(clone, { recursive: true }));
  const { name, version, files } = JSON.parse(textOf('package.json')) as Record<string, unknown>;
  writeFileSync(join(clone, 'package.json'), JSON.stringify({ name, version, files }));
  const compose = 'examples/hosting/cluster/compose.yaml';
  const secrets = ['.', 'dist', 'docs', dirname(compose)].flatMap(folder =>
    ['.env', '.env.local', 'peerloom.env'].map(file => join(folder, file)),
  );
  for (const path of [compose, ...secrets]) {
    mkdirSync(join(clone, dirname(path)), { recursive: true });
    writeFileSync(join(clone, path), 'POSTGRES_PASSWORD=secret');
  }
  const { stdout } = await npm(['pack', '--dry-run', '--json'], clone);
  const [packed] = JSON.parse(stdout) as [{ files: { path: string }[] }];
  expect(packed.files.map(({ path }) => path).sort()).toEqual([compose, 'package.json']);
  expect(textOf('.dockerignore').split('\n')).toEqual(expect.arrayContaining(['**/.env*', '**/*.env']));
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
