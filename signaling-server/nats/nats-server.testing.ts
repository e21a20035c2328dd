/** A real `nats-server` on a free port of this computer, for tests and benchmarks. */
import { spawn, type ChildProcess } from 'node:child_process';
import { once } from 'node:events';
import { pathOf } from '../../scripts/programs.mjs';

export class NatsServer {
  readonly #args: readonly string[];
  /** -1 lets NATS choose. */
  #port = -1;
  #process: ChildProcess | undefined;

  private constructor(args: readonly string[]) {
    this.#args = args;
  }

  static async start(args: readonly string[] = []): Promise<NatsServer> {
    const server = new NatsServer(args);
    await server.start();
    return server;
  }

  get url(): string {
    return `nats://127.0.0.1:${this.#port}`;
  }

  /** On the same port as before. */
  async start(): Promise<void> {
    const program = pathOf('nats-server');
    const args = ['--addr', '127.0.0.1', '--port', String(this.#port), ...this.#args];
    const child = spawn(program, args, { stdio: ['ignore', 'ignore', 'pipe'] });
    this.#process = child;
    this.#port = await new Promise((resolve, reject) => {
      let log = '';
      child.stderr.setEncoding('utf8').on('data', (text: string) => {
        log += text;
        const [, port] = /client connections on [\d.]+:(\d+)\n/.exec(log) ?? [];
        if (port !== undefined) resolve(Number(port));
      });
      child.once('exit', () => {
        reject(new Error(`nats-server ended: ${log}`));
      });
    });
  }

  signal(signal: 'SIGSTOP' | 'SIGCONT'): void {
    this.#process?.kill(signal);
  }

  async kill(): Promise<void> {
    const child = this.#process;
    this.#process = undefined;
    if (child?.kill('SIGKILL') === true) await once(child, 'exit');
  }
}
