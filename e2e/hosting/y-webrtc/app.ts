/** The app in pages/, or another one, built and served from an origin of its own. */
import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { build, preview, type UserConfig } from 'vite';
import { freePort } from '../../../scripts/test/free-port.ts';

declare global {
  var yWebrtcApp: {
    /** Into both rooms. */
    write(word: string): void;
    /** Of the open room and the locked one. */
    texts(): string[];
    /** Publications on its latest socket, in their order. */
    traffic(): Record<'sent' | 'received', { topic: string; data: string }[]>;
    /** Ends connections that have not opened in this time, and says how many. */
    endStuck(patienceMs: number): number;
    closeSocket(): void;
  };
}

export async function serveApp(
  pages = new URL('pages', import.meta.url),
  resolve: UserConfig['resolve'] = {},
): Promise<{ readonly url: string; close(): Promise<void> }> {
  const outDir = await mkdtemp(join(tmpdir(), 'y-webrtc-app-'));
  const root = fileURLToPath(pages);
  const config = { root, resolve, configFile: false, logLevel: 'error', build: { outDir } } as const;
  await build(config);
  const port = await freePort();
  const server = await preview({ ...config, preview: { host: '127.0.0.1', port, strictPort: true } });
  const close = async (): Promise<void> => {
    await server.close();
    await rm(outDir, { recursive: true });
  };
  return { url: `http://127.0.0.1:${port}/`, close };
}
