/** Serves the bare page (pages/bare.js), compressed and cached as the app is, without its security headers. */
import { once } from 'node:events';
import { createServer, type OutgoingHttpHeaders } from 'node:http';
import type { AddressInfo } from 'node:net';
import { join } from 'node:path';
import { build } from 'vite';
import { PageSettings } from '../../signaling-server/http/page-settings.ts';
import { StaticFiles } from '../../signaling-server/http/static.ts';
import { ROOT } from '../report.ts';

export interface Site {
  readonly url: string;
  close(): Promise<void>;
}

export async function serveBare(): Promise<Site> {
  const [root, outDir] = [join(ROOT, 'bench', 'app', 'pages'), join(ROOT, 'bench', 'app', 'dist')];
  await build({
    configFile: join(ROOT, 'bench', 'vite.config.ts'),
    root,
    logLevel: 'error',
    build: { outDir },
  });
  const files = new StaticFiles(outDir, new PageSettings([]));
  const server = createServer((request, response) => {
    const writeHead = response.writeHead.bind(response);
    const isPlain = ([name]: [string, unknown]) => !/^cross-origin-|-policy$/.test(name);
    Object.assign(response, {
      writeHead: (status: number, headers: OutgoingHttpHeaders) =>
        writeHead(status, Object.fromEntries(Object.entries(headers).filter(isPlain))),
    });
    void files.serve(request, response);
  }).listen(0, '127.0.0.1');
  await once(server, 'listening');
  return {
    url: `http://localhost:${(server.address() as AddressInfo).port}/`,
    close: async () => {
      server.closeAllConnections();
      await once(server.close(), 'close');
    },
  };
}
