/** `peerloom-peer` in a process that a test can listen to, kill, and look into. It ends with the test's own. */
import { spawn, type ChildProcessWithoutNullStreams } from 'node:child_process';
import { once } from 'node:events';
import { mkdtempSync, readdirSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { checkLog } from '../support/page-errors.ts';
import { expect } from '../support/test.ts';

export class PeerProcess {
  /** Standard output and standard error. */
  said = '';
  readonly exit: Promise<number | null>;
  readonly #leash: ChildProcessWithoutNullStreams;
  readonly #snapshots = mkdtempSync(join(tmpdir(), 'peerloom-e2e-heap-'));

  constructor(...args: string[]) {
    const node = [process.execPath, '--heapsnapshot-signal=SIGUSR2', `--diagnostic-dir=${this.#snapshots}`];
    this.#leash = spawn(process.execPath, [
      'scripts/leash.mjs',
      ...node,
      // From its sources, a start takes several seconds of CPU time.
      'dist-node/peerloom-peer.js',
      ...args,
    ]);
    for (const stream of [this.#leash.stdout, this.#leash.stderr])
      stream.setEncoding('utf8').on('data', (text: string) => (this.said += text));
    this.#leash.stderr.on('data', checkLog);
    this.exit = once(this.#leash, 'close').then(([code]) => {
      rmSync(this.#snapshots, { recursive: true, force: true });
      return code as number | null;
    });
  }

  /** The leash's only child. */
  get pid(): number {
    const leash = String(this.#leash.pid);
    return Number(readFileSync(`/proc/${leash}/task/${leash}/children`, 'utf8'));
  }

  async says(words: string | RegExp): Promise<void> {
    await expect.poll(() => this.said, { timeout: 150_000 }).toMatch(words);
  }

  /** It must have been started with `--vitals`. */
  async vitals(path: '/healthz' | '/metrics'): Promise<Response> {
    await this.says('/healthz');
    return fetch(`${/http:\/\/127\.0\.0\.1:\d+/.exec(this.said)?.[0] ?? ''}${path}`);
  }

  async heapSnapshot(): Promise<Buffer> {
    process.kill(this.pid, 'SIGUSR2');
    let snapshot = Buffer.alloc(0);
    const isWritten = (): boolean => {
      const [name] = readdirSync(this.#snapshots);
      if (name !== undefined) snapshot = readFileSync(join(this.#snapshots, name));
      return snapshot.includes('"strings":[') && snapshot.subarray(-3).toString().trim().endsWith(']}');
    };
    await expect.poll(isWritten, { timeout: 150_000 }).toBe(true);
    return snapshot;
  }

  end(signal: 'SIGTERM' | 'SIGKILL'): Promise<number | null> {
    if (signal === 'SIGKILL') this.#leash.stdin.end();
    else this.#leash.kill(signal);
    return this.exit;
  }
}
