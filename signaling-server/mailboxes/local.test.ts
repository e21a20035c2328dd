import { expect, test } from 'vitest';
import { localMailboxesVariable, readOptions } from '../options.mjs';
import { isLocal } from './local.ts';

function optionsOf(args: string[], env = {}) {
  const read = readOptions(args, { [localMailboxesVariable]: 'local', ...env });
  if (!read.ok) throw new Error(read.reason);
  return read.value;
}

test('a plain start has small local mailboxes, and --mailboxes keeps its own limits', () => {
  expect(optionsOf(['--port', '9000'])).toMatchObject({
    mailboxLocation: 'local',
    areMailboxesLocal: true,
    limits: { mailboxMegabytesInAll: 128 },
  });
  const { mailboxLocation, areMailboxesLocal, limits } = optionsOf(['--mailboxes', 'hosted']);
  expect([mailboxLocation, areMailboxesLocal, limits]).toEqual(['hosted', undefined, {}]);
});

test.each([
  ['no-mailboxes', undefined],
  ['host', '192.0.2.7'],
  ['origin', 'https://loom.example.org'],
  ['trusted-hops', '1'],
  ['also', 'wss://loom.example.net'],
  ['nats', 'nats://localhost:4222'],
  ['keep', 'https://loom.example.org/s#secret'],
])('--%s turns them off, also from the environment', (name, value) => {
  const variable = `PEERLOOM_${name.toUpperCase().replace('-', '_')}`;
  expect(optionsOf([`--${name}`, ...(value ? [value] : [])]).mailboxLocation).toBeUndefined();
  expect(optionsOf([], { [variable]: value ?? '1' }).mailboxLocation).toBeUndefined();
});

test.each(['--host 127.0.0.1 --no-stun', '--host localhost', '--host ::1', '--no-relay --no-y-webrtc'])(
  '%s keeps them',
  args =>
    expect(optionsOf(args.split(' '))).toMatchObject({ mailboxLocation: 'local', areMailboxesLocal: true }),
);

test('they serve only unproxied loopback clients', () => {
  const host = 'localhost:8080';
  for (const address of ['127.0.0.1', '::1', '::ffff:127.0.0.1'])
    expect(isLocal(address, { host }, '1.1')).toBe(true);
  expect(isLocal('192.0.2.7', { host }, '1.1')).toBe(false);
  expect(isLocal('::1', { host: 'loom.example.org' }, '1.1')).toBe(false);
  expect(isLocal('::1', { host }, '1.0')).toBe(false);
  for (const name of ['forwarded', 'via', 'x-forwarded-for', 'x-real-ip', 'cf-connecting-ip'])
    expect(isLocal('::1', { host, [name]: '192.0.2.7' }, '1.1')).toBe(false);
});
