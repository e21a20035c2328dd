/**
 * Debian's nginx and Caddy on the loopback of this machine, with the files of examples/hosting. Only
 * what names a machine is changed in them: ports, host and certificate.
 */
import { spawn, type ChildProcess } from 'node:child_process';
import { once } from 'node:events';
import { createHmac } from 'node:crypto';
import { chmod, mkdtemp, readFile, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { pathOf } from '../../scripts/programs.mjs';
import { freePort } from '../../scripts/test/free-port.ts';
import { listens } from '../support/server.ts';

export interface Certificate {
  readonly cert: string;
  readonly key: string;
}
export interface ProxyOptions {
  /** The port of the server behind it. */
  readonly behind: number;
  /** Without one, Caddy uses its internal issuer. */
  readonly certificate?: Certificate;
  /** Another file of examples/hosting. */
  readonly example?: string;
  /** A free one when absent. */
  readonly port?: number;
  /** What an operator does differently from the example. */
  readonly change?: (example: string) => string;
}

export class Proxy {
  /** Its origin. */
  readonly url: string;
  readonly port: number;
  readonly #process: ChildProcess;
  readonly #folder: string;

  private constructor(port: number, folder: string, child: ChildProcess) {
    this.url = `https://localhost:${String(port)}`;
    this.port = port;
    this.#folder = folder;
    this.#process = child;
  }

  static async start(name: 'nginx' | 'caddy', options: ProxyOptions): Promise<Proxy> {
    const program = pathOf(name);
    const { behind, certificate, change = example => example } = options;
    const port = options.port ?? (await freePort());
    const folder = await mkdtemp(join(tmpdir(), 'peerloom-proxy-'));
    await chmod(folder, 0o755);
    const example = await readFile(
      `examples/hosting/${options.example ?? (name === 'nginx' ? 'nginx.conf' : 'Caddyfile')}`,
      'utf8',
    );
    const site = change(example).replace('127.0.0.1:8080', `127.0.0.1:${String(behind)}`);
    const file = join(folder, 'config');
    await writeFile(
      file,
      name === 'nginx' && certificate ? forNginx(site, port, certificate) : forCaddy(site, port, certificate),
    );
    const args =
      name === 'nginx'
        ? ['-p', folder, '-c', file, '-e', 'stderr']
        : ['run', '--adapter', 'caddyfile', '--config', file];
    const env = { HOME: folder, XDG_DATA_HOME: folder, XDG_CONFIG_HOME: folder };
    const child = spawn(program, args, { env, stdio: ['ignore', 'ignore', 'pipe'] });
    let said = '';
    child.stderr.setEncoding('utf8').on('data', (chunk: string) => (said += chunk));
    const proxy = new Proxy(port, folder, child);
    while (child.exitCode === null) {
      if (await listens(port)) return proxy;
      await new Promise(resolve => setTimeout(resolve, 50));
    }
    await proxy.stop();
    throw new Error(`${name} did not start: ${said}`);
  }

  async stop(): Promise<void> {
    if (this.#process.exitCode === null && this.#process.signalCode === null) {
      this.#process.kill('SIGKILL');
      await once(this.#process, 'exit');
    }
    await rm(this.#folder, { recursive: true, force: true });
  }
}

/** examples/hosting/balancer.Caddyfile in front of several servers, over plain http. */
export class Balancer {
  readonly port: number;
  readonly url: string;
  readonly stop: () => Promise<void>;

  private constructor(proxy: Proxy) {
    this.port = proxy.port;
    this.url = `http://localhost:${String(proxy.port)}`;
    this.stop = () => proxy.stop();
  }

  static async start(behind: readonly number[]): Promise<Balancer> {
    const port = await freePort();
    const change = (example: string): string =>
      example
        .replace('example.org {', `http://:${String(port)} {\nbind 127.0.0.1`)
        .replace('127.0.0.1:8081 127.0.0.1:8082', behind.map(one => `127.0.0.1:${String(one)}`).join(' '));
    return new Balancer(
      await Proxy.start('caddy', { behind: 0, port, example: 'balancer.Caddyfile', change }),
    );
  }

  /** Whether it counts the server on `port` as healthy. Otherwise it replaces the cookie that names it. */
  async reaches(port: number): Promise<boolean> {
    const name = createHmac('sha256', '')
      .update(`127.0.0.1:${String(port)}`)
      .digest('hex');
    const { ok, headers } = await fetch(`${this.url}/healthz`, {
      headers: { cookie: `peerloom_process=${name}` },
    });
    return ok && headers.getSetCookie().length === 0;
  }
}

/** One process, so that nothing outlives it. */
function forNginx(site: string, port: number, { cert, key }: Certificate): string {
  const temporary = ['client_body', 'proxy', 'fastcgi', 'uwsgi', 'scgi'].map(
    one => `${one}_temp_path ${one};`,
  );
  // Where mime.types lies differs between systems.
  const types = 'text/html html; text/css css; text/javascript js; image/svg+xml svg; application/json json;';
  const here = site
    .replace('listen 443', `listen 127.0.0.1:${String(port)}`)
    .replace('/etc/ssl/example.org/cert.pem', cert)
    .replace('/etc/ssl/example.org/key.pem', key);
  return `daemon off; master_process off; pid pid; events {}
    http { types { ${types} } access_log off; ${temporary.join(' ')}\n${here}}`;
}

/** It asks nobody for a certificate, and takes no orders. */
function forCaddy(site: string, port: number, certificate: Certificate | undefined): string {
  const tls = certificate ? `${certificate.cert} ${certificate.key}` : 'internal';
  const here = `https://localhost:${String(port)} {\nbind 127.0.0.1\ntls ${tls}`;
  return `{\nadmin off\nauto_https ${certificate ? 'off' : 'disable_redirects'}\nskip_install_trust\nocsp_stapling off\n}\n${site.replace('example.org {', here)}`;
}
