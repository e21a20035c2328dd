/** A real PostgreSQL on a free port of this computer, for tests and benchmarks. */
import { execFile, execFileSync, spawn, type ChildProcess } from 'node:child_process';
import { once } from 'node:events';
import { chownSync, mkdtempSync, readFileSync, realpathSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import process from 'node:process';
import { promisify } from 'node:util';
import pg from 'pg';
import { freePort } from '../../scripts/test/free-port.ts';
import { pathOf } from '../../scripts/programs.mjs';

/** PostgreSQL refuses to run as root. */
function account(): { uid: number; gid: number } | undefined {
  const idOf = (flag: string) => Number(execFileSync('id', [flag, 'postgres'], { encoding: 'utf8' }));
  return process.getuid?.() === 0 ? { uid: idOf('-u'), gid: idOf('-g') } : undefined;
}

const programOf = (name: string): string => join(dirname(realpathSync(pathOf('postgresql'))), name);

/** Runs one of PostgreSQL's client programs. */
export const runTool = (name: string, ...args: string[]): Promise<unknown> =>
  promisify(execFile)(programOf(name), args);

export async function sql<Row>(url: string, text: string, values: unknown[] = []): Promise<Row[]> {
  const client = new pg.Client(url);
  await client.connect();
  try {
    return (await client.query(text, values)).rows as Row[];
  } finally {
    await client.end();
  }
}

export class PostgresServer {
  readonly #folder = mkdtempSync(join(tmpdir(), 'peerloom-postgres-'));
  readonly #account = account();
  /** Chosen right before the first start, so that no other test takes it meanwhile. */
  #port: number | undefined;
  #process: ChildProcess | undefined;
  #databases = 0;

  static async start(): Promise<PostgresServer> {
    const server = new PostgresServer();
    const [cwd, user] = [server.#folder, server.#account];
    if (user) chownSync(cwd, user.uid, user.gid);
    const args = ['-D', cwd, '-U', 'peerloom', '--auth=trust', '--no-sync', '--no-locale', '-E', 'UTF8'];
    await promisify(execFile)(pathOf('postgresql'), args, { cwd, ...user });
    // Only the user `guarded` needs a password.
    const rules = join(cwd, 'pg_hba.conf');
    writeFileSync(rules, `host all guarded all scram-sha-256\n${readFileSync(rules, 'utf8')}`);
    await server.start();
    return server;
  }

  urlOf(database: string): string {
    return `postgres://peerloom@127.0.0.1:${String(this.#port)}/${database}`;
  }

  /** Resolves with the address of a new, empty database. */
  async newDatabase(): Promise<string> {
    const name = `test${String(++this.#databases)}`;
    await sql(this.urlOf('postgres'), `create database ${name}`);
    return this.urlOf(name);
  }

  /** On the same port and data as before. */
  async start(): Promise<void> {
    this.#port ??= await freePort();
    const args = ['-D', this.#folder, '-h', '127.0.0.1', '-p', String(this.#port), '-k', ''];
    const child = spawn(programOf('postgres'), args, {
      cwd: this.#folder,
      stdio: ['ignore', 'ignore', 'pipe'],
      ...this.#account,
    });
    this.#process = child;
    await new Promise<void>((resolve, reject) => {
      let log = '';
      child.stderr.setEncoding('utf8').on('data', (text: string) => {
        log = (log + text).slice(-4000);
        if (log.includes('ready to accept connections')) resolve();
      });
      child.once('exit', () => reject(new Error(`PostgreSQL ended: ${log}`)));
    });
  }

  /** Ends it without a checkpoint, so that the next start has only what was in the write-ahead log. */
  async crash(): Promise<void> {
    const child = this.#process;
    this.#process = undefined;
    if (child?.kill('SIGQUIT') === true) await once(child, 'exit');
  }

  async remove(): Promise<void> {
    await this.crash();
    rmSync(this.#folder, { recursive: true, force: true });
  }
}
