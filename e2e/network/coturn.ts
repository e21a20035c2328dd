/**
 * Debian's coturn, as a TURN server on the loopback of this machine, for as long as a test takes.
 */
import { spawn, type ChildProcess } from 'node:child_process';
import { once } from 'node:events';
import { readFileSync } from 'node:fs';
import { mkdtemp, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { pathOf } from '../../scripts/programs.mjs';
import { freePort } from '../../scripts/test/free-port.ts';

const manual = readFileSync(new URL('../../docs/hosting.md', import.meta.url), 'utf8');
/** The addresses that the manual tells hosts to deny, each `FIRST-LAST` or a single one. */
export const deniedRanges: readonly string[] =
  /`--denied-peer-ip` for each of(.*?)\n- /s.exec(manual)?.[1]?.match(/(?<=`)[\da-f.:-]+(?=`)/g) ?? [];

export class Coturn {
  readonly url: string;
  /** For the signaling server. */
  readonly secretFile: string;
  readonly #process: ChildProcess;
  readonly #folder: string;
  #said = '';

  private constructor(url: string, folder: string, child: ChildProcess) {
    this.url = url;
    this.#folder = folder;
    this.secretFile = join(folder, 'secret');
    this.#process = child;
    for (const stream of [child.stdout, child.stderr])
      stream?.setEncoding('utf8').on('data', (chunk: string) => (this.#said += chunk));
  }

  /**
   * `secret`: what the signaling server makes credentials from; `ownSecret`: what coturn checks
   * them with. It denies the manual's ranges, but loopback only with `deniesLoopback`.
   */
  static async start(secret: string, { ownSecret = secret, deniesLoopback = false } = {}): Promise<Coturn> {
    const folder = await mkdtemp(join(tmpdir(), 'peerloom-coturn-'));
    await writeFile(join(folder, 'secret'), `${secret}\n`);
    const port = await freePort();
    // No configuration file, no database, no TLS, no console; peers on loopback are what this test
    // is about.
    const args = [
      ...['-n', '--no-tls', '--no-dtls', '--no-cli', '--allow-loopback-peers', '--fingerprint'],
      ...['--listening-ip=127.0.0.1', '--relay-ip=127.0.0.1', `--listening-port=${port}`],
      ...['--min-port=49200', '--max-port=49400', '--realm=peerloom.test', '--verbose'],
      '--no-multicast-peers',
      ...deniedRanges
        .filter(range => deniesLoopback || !range.startsWith('127.'))
        .map(range => `--denied-peer-ip=${range}`),
      ...['--use-auth-secret', `--static-auth-secret=${ownSecret}`],
      ...[`--userdb=${join(folder, 'turndb')}`, `--pidfile=${join(folder, 'pid')}`, '--log-file=stdout'],
    ];
    const program = pathOf('coturn');
    const child = spawn(program, args, { stdio: ['ignore', 'pipe', 'pipe'] });
    return new Coturn(`turn:127.0.0.1:${port}?transport=udp`, folder, child);
  }

  /** How many relayed addresses it has given out. */
  get allocations(): number {
    return this.#said.match(/ALLOCATE processed, success/g)?.length ?? 0;
  }
  /** How often somebody came with credentials that did not fit. */
  get refusals(): number {
    return this.#said.match(/Cannot find credentials of user <[0-9]+:[0-9a-f]+>/g)?.length ?? 0;
  }
  /** How often it refused to relay to an address. */
  get denials(): number {
    return this.#said.match(/error 403: Forbidden IP/g)?.length ?? 0;
  }

  async stop(): Promise<void> {
    if (this.#process.exitCode === null && this.#process.signalCode === null) {
      this.#process.kill('SIGKILL');
      await once(this.#process, 'exit');
    }
    await rm(this.#folder, { recursive: true, force: true });
  }
}
