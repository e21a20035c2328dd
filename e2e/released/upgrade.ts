/** A server that serves a released app, and then today's at the same address. */
import { mkdtempDisposableSync, renameSync, symlinkSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { Mailboxes } from '../../signaling-server/mailboxes/mailboxes.ts';
import { createSignalingServer } from '../../signaling-server/server.ts';
import { releasedPath } from './unpack.ts';

const todaysApp = join(import.meta.dirname, '..', '..', 'dist');

/**
 * The server's own code is today's throughout, so its mailboxes refuse the released app. An open tab of that app
 * loads chunks whenever it is idle, so the app is swapped in one step, and its assets stay, as with `--old-assets`.
 */
export async function serveRelease(commit: string, mailboxes?: string) {
  const folder = mkdtempDisposableSync(join(tmpdir(), 'peerloom-upgrade-'));
  const distDir = join(folder.path, 'app');
  symlinkSync(releasedPath(commit, 'app'), distDir);
  const server = await createSignalingServer({
    distDir,
    oldAssetsDir: releasedPath(commit, 'app', 'assets'),
    host: 'localhost',
    port: 0,
    ...(mailboxes !== undefined && { openMailboxes: parts => Mailboxes.open(mailboxes, parts) }),
  });
  return {
    url: `http://localhost:${String(server.port)}`,
    upgrade(): void {
      const next = join(folder.path, 'next');
      symlinkSync(todaysApp, next);
      renameSync(next, distDir);
    },
    async close(): Promise<void> {
      await server.close();
      folder.remove();
    },
  };
}
