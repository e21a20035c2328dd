/** The real server (global-setup.ts builds it), in a process of its own, on a free port. */
import { spawn, type ChildProcess } from 'node:child_process';
import { once } from 'node:events';
import { connect } from 'node:net';
import { freePort } from '../../scripts/test/free-port.ts';
import { localMailboxesVariable } from '../../signaling-server/options.mjs';

export function listens(port: number): Promise<boolean> {
  const socket = connect(port, '127.0.0.1');
  return once(socket, 'connect')
    .then(
      () => true,
      () => false,
    )
    .finally(() => socket.destroy());
}

export class AppServer {
  readonly port: number;
  /** What it has written to standard error, which is passed on too. */
  warned = '';
  readonly #args: readonly string[];
  readonly #script: string;
  readonly #env: NodeJS.ProcessEnv;
  #process: ChildProcess | undefined;

  private constructor(port: number, args: readonly string[], script = 'dist-node/peerloom.js', env = {}) {
    this.port = port;
    this.#args = args;
    this.#script = script;
    this.#env = env;
  }

  /** `args`: of the server's command line. `port`: a free one when absent. */
  static async start(args: readonly string[] = [], port?: number): Promise<AppServer> {
    const server = new AppServer(port ?? (await freePort()), args);
    await server.start();
    return server;
  }

  /** What `npm start` runs, without options. Only the folder of its mailboxes is the test's own. */
  static async plain(mailboxDir: string): Promise<AppServer> {
    const server = new AppServer(await freePort(), [], 'scripts/start.mjs', {
      [localMailboxesVariable]: mailboxDir,
    });
    await server.start();
    return server;
  }

  get url(): string {
    return `http://localhost:${String(this.port)}`;
  }

  async start(): Promise<void> {
    const child = spawn(process.execPath, [this.#script, ...this.#args], {
      env: { ...process.env, ...this.#env, PORT: String(this.port) },
      stdio: ['ignore', 'ignore', 'pipe'],
    });
    this.#process = child;
    child.stderr.setEncoding('utf8').on('data', (text: string) => {
      this.warned += text;
      process.stderr.write(text);
    });
    while (child.exitCode === null) {
      if (await this.#isUp()) return;
      await new Promise(resolve => setTimeout(resolve, 30));
    }
    throw new Error('the server did not start');
  }

  #isUp(): Promise<boolean> {
    // Nobody vouches for a test's certificate.
    if (this.#args.includes('--tls')) return listens(this.port);
    return fetch(`${this.url}/healthz`).then(
      response => response.ok,
      () => false,
    );
  }

  signal(signal: NodeJS.Signals): void {
    this.#process?.kill(signal);
  }

  /** By default it is killed as a power cut would: nothing is said to anybody. */
  async stop(signal: NodeJS.Signals = 'SIGKILL'): Promise<void> {
    const child = this.#process;
    this.#process = undefined;
    if (child?.exitCode !== null || child.signalCode !== null) return;
    child.kill(signal);
    await once(child, 'exit');
  }
}
