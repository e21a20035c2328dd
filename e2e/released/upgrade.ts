/** A server that serves a released app, and is then replaced by today's at the same address. */
import { join } from 'node:path';
import { Mailboxes } from '../../signaling-server/mailboxes/mailboxes.ts';
import { createSignalingServer } from '../../signaling-server/server.ts';
import { releasedPath } from './unpack.ts';

const todaysApp = join(import.meta.dirname, '..', '..', 'dist');

/**
 * The server's own code is today's throughout, so its mailboxes refuse the released app. It keeps serving that
 * app's assets, as `--old-assets` does, since an open tab loads chunks whenever it is idle.
 */
export async function serveRelease(commit: string, mailboxes?: string) {
  const serve = (distDir: string, port: number) =>
    createSignalingServer({
      distDir,
      oldAssetsDir: releasedPath(commit, 'app', 'assets'),
      host: 'localhost',
      port,
      ...(mailboxes !== undefined && { openMailboxes: parts => Mailboxes.open(mailboxes, parts) }),
    });
  let server = await serve(releasedPath(commit, 'app'), 0);
  const { port } = server;
  return {
    url: `http://localhost:${String(port)}`,
    async serve(version: 'released' | 'today'): Promise<void> {
      await server.close();
      server = await serve(version === 'today' ? todaysApp : releasedPath(commit, 'app'), port);
    },
    close: () => server.close(),
  };
}
