/** The server on a small disk of its own, which needs Linux's user namespaces. */
import { spawn, spawnSync } from 'node:child_process';
import { randomBytes } from 'node:crypto';
import { once } from 'node:events';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { pushKeysOf } from '../../src/services/push/client.ts';
import { alice, ask, Harness } from '../harness.ts';
import { Mailboxes } from '../mailboxes/mailboxes.ts';
import { Uploader } from '../mailboxes/uploader.testing.ts';
import { Ringer } from '../push/ringer.ts';

/** A child holds the mount, and this process reaches it through the child's root. */
async function smallDisk(): Promise<string> {
  const folder = mkdtempSync(join(tmpdir(), 'peerloom-disk-'));
  const child = spawn('unshare', [
    '-rm',
    'sh',
    '-c',
    'mount -t tmpfs -o size=1m none "$0" && echo && exec cat',
    folder,
  ]);
  onTestFinished(() => {
    child.kill();
    rmSync(folder, { recursive: true });
  });
  await once(child.stdout, 'data');
  return `/proc/${String(child.pid)}/root${folder}`;
}

test.for(['first', 'later'])(
  'a %s start on a full disk serves, and stores once there is room',
  async (which, { skip }) => {
    skip(
      spawnSync('unshare', ['-rm', 'mount', '-t', 'tmpfs', 'none', tmpdir()]).status !== 0,
      'It needs unshare, with user namespaces.',
    );
    const disk = await smallDisk();
    const folder = join(disk, 'mailboxes');
    const lines: string[] = [];
    const harness = new Harness({
      warn: line => lines.push(line),
      openMailboxes: parts => Mailboxes.open(folder, parts),
      openPush: parts => Ringer.open({ ...parts, contact: 'mailto:ana@club.test', isAllowed: () => false }),
    });
    onTestFinished(() => harness.stop());
    const token = randomBytes(32);
    const stored = which === 'later' ? [randomBytes(100)] : [];
    for (const bytes of stored) await new Uploader((await harness.started()).port, token).put(bytes);
    await harness.stop();
    lines.length = 0;
    expect(() => writeFileSync(join(disk, 'logs'), Buffer.alloc(2e6))).toThrow('ENOSPC');

    const server = await harness.started();
    const uploader = new Uploader(server.port, token);
    expect(lines).toEqual([expect.stringContaining('ENOSPC')]);
    await harness.joined(server, alice);
    expect((await uploader.fetch()).map(({ bytes }) => Buffer.from(bytes!))).toEqual(stored);
    expect([await uploader.put(randomBytes(100)), (await ask(server, '/readyz')).status]).toEqual([
      'disk',
      503,
    ]);
    rmSync(join(disk, 'logs'));
    expect(await uploader.put(randomBytes(100))).toBe('stored');
    expect(await pushKeysOf(`http://127.0.0.1:${String(server.port)}/`)).toHaveProperty('vapidKey');
  },
);
