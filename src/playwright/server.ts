/** The signaling server of one test, with mailboxes. It is a process of its own, so that it can be killed. */
import { fork, type ChildProcess } from 'node:child_process';
import { once } from 'node:events';
import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { extname, join } from 'node:path';

export interface Server {
  readonly url: string;
  start(): Promise<void>;
  /** As a power cut would. */
  stop(): Promise<void>;
  /** Resolves once pages of this origin may connect, unless the server is stopped. */
  admit?(origin: string): Promise<void>;
}

const script = join(import.meta.dirname, `server-process${extname(import.meta.filename)}`);

/** It starts when the first page opens a space, since only then is that page's origin certain. */
export class TestServer implements Server {
  readonly #origins = new Set<string>();
  #folder: string | undefined;
  #port = 0;
  #child: ChildProcess | undefined;
  #isStopped = false;
  #changing = Promise.resolve();

  get url(): string {
    return `http://127.0.0.1:${String(this.#port)}`;
  }

  admit(origin: string): Promise<void> {
    if (this.#origins.has(origin)) return this.#changing;
    this.#origins.add(origin);
    return this.#restart();
  }
  start(): Promise<void> {
    this.#isStopped = false;
    return this.#restart();
  }
  stop(): Promise<void> {
    this.#isStopped = true;
    return this.#restart();
  }
  async close(): Promise<void> {
    await this.stop();
    if (this.#folder !== undefined) await rm(this.#folder, { recursive: true, force: true });
  }

  #restart(): Promise<void> {
    const restart = async (): Promise<void> => {
      await this.#kill();
      // Pages need its address even while it is stopped.
      if (this.#origins.size > 0 && (!this.#isStopped || this.#port === 0)) await this.#spawn();
      if (this.#isStopped) await this.#kill();
    };
    return (this.#changing = this.#changing.then(restart, restart));
  }
  async #spawn(): Promise<void> {
    this.#folder ??= await mkdtemp(join(tmpdir(), 'peerloom-peers-'));
    const child = fork(script, [String(this.#port), this.#folder, ...this.#origins], { execArgv: [] });
    this.#child = child;
    this.#port = await new Promise((resolve, reject) => {
      child.once('message', resolve).once('error', reject);
      child.once('exit', () =>
        reject(new Error('The signaling server of peerloom/playwright did not start.')),
      );
    });
  }
  async #kill(): Promise<void> {
    const child = this.#child;
    if (child?.exitCode !== null || child.signalCode !== null) return;
    child.kill('SIGKILL');
    await once(child, 'exit');
  }
}
