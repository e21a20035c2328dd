/**
 * Connections to PostgreSQL: the pool, transactions and timeouts. postgres.ts has the queries.
 *
 * The database itself bounds every wait. A timeout in the client would only drop the connection, and leave its
 * backend waiting with its locks; and a process that is frozen has no timeouts at all.
 */
import { setTimeout as wait } from 'node:timers/promises';
import pg from 'pg';
import { errorMessage } from '../../src/base/errors.ts';
import { checkSchema, prepareSchema, schemaStateColumns, type Query, type SchemaState } from './schema.ts';
import { DatabaseFailure } from './store.ts';
import { Turns } from './turns.ts';

export interface Transaction {
  readonly query: Query;
  /**
   * Replaces the final `commit`. Statements before a `commit` in this text travel with it, so a process that
   * freezes cannot hold their locks.
   */
  readonly endWith: (text: string) => void;
}
/** It is called again if the transaction meets a conflict. */
type Work<Result> = (transaction: Transaction) => Promise<Result>;

/** Per process. PostgreSQL allows a hundred by default. */
const connectionsMax = 10;
/** Commits can hang, as without their synchronous standby. The other connections then go on reading. */
const writersMax = 7;
/** For a connection, new or from the pool. */
const connectMs = 5000;
/** For turns and locks in all. It outlasts a frozen process's hold on a lock. */
const patienceMs = 12_000;
/** For the answer to a commit. With `patienceMs`, a refusal is sent before `idleMs` ends the caller's connection. */
const commitMs = 10_000;
/** How much longer than the database's own timeout its answer may take. Beyond that, it is frozen or gone. */
const answerMarginMs = 5000;

interface Kind {
  readonly mode: string;
  /** Its commit waits for the disk, and for a synchronous standby. */
  readonly isDurable: boolean;
  readonly lockMs: number;
  readonly statementMs: number;
  /** Between two statements. After that the database ends the connection, and frees its locks. */
  readonly idleMs: number;
}

/**
 * A lock is tried briefly and repeatedly, so that its waiter holds no connection in between. That is also shorter
 * than `deadlock_timeout`, so in a deadlock with a restore it is never the restore that fails.
 */
const write: Kind = {
  mode: 'read committed',
  isDurable: true,
  lockMs: 500,
  statementMs: 10_000,
  idleMs: 5000,
};
const kinds = {
  write,
  /** What the next visit would write again. */
  visit: { ...write, isDurable: false },
  /** All statements see one moment. It locks no row, and its results may cross a slow line. */
  snapshot: {
    ...write,
    mode: 'repeatable read read only',
    isDurable: false,
    statementMs: 15_000,
    idleMs: 20_000,
  },
  /** Its statements take as long as the store is large. */
  upkeep: { ...write, statementMs: 300_000 },
  /** It waits for its input, which cannot be read twice. */
  fill: { ...write, lockMs: patienceMs, statementMs: 300_000, idleMs: 300_000 },
} satisfies Record<string, Kind>;

/** Settings are local to the transaction, so they hold behind a connection pooler too. */
const beginningOf = ({ mode, isDurable, lockMs, statementMs, idleMs }: Kind): string =>
  [
    `begin isolation level ${mode}`,
    `set local lock_timeout = ${String(lockMs)}`,
    `set local statement_timeout = ${String(statementMs)}`,
    `set local idle_in_transaction_session_timeout = ${String(idleMs)}`,
    // For a process that stops in the middle of a message, which neither of those two interrupts.
    `set local tcp_user_timeout = ${String(idleMs)}`,
    'set local tcp_keepalives_idle = 5',
    'set local tcp_keepalives_interval = 1',
    // The driver parses no other style.
    'set local datestyle = iso',
    isDurable
      ? "select set_config('synchronous_commit', 'on', true) where current_setting('synchronous_commit') = 'off'"
      : 'set local synchronous_commit = off',
  ].join('; ');

/** Identifies a transaction in `pg_stat_activity`. */
interface Backend {
  readonly pid: number;
  readonly began: string;
}
const backendColumns = 'pg_backend_pid() as pid, now()::text as began';

/** A lock timeout, a deadlock, and the null by which `chargeStatement` reports a lost race. */
const conflicts = ['55P03', '40P01', '23502'];
const undefinedTable = '42P01';
const noAnswer = 'no answer';
const noConnection = 'no connection';

/** The failures that waiting may cure. Any other is a mistake in the address, or in the database's setup. */
const AWAY =
  /^(?:E(?:CONN\w+|TIMEDOUT|PIPE|(?:HOST|NET)(?:UNREACH|DOWN))|080..|(?:25|40|53|55|57)...|no answer|no connection)$/;
export const isAway = (error: unknown): boolean => error instanceof DatabaseFailure && AWAY.test(error.code);

function failureOf(error: unknown): DatabaseFailure {
  const { code, syscall } = error as NodeJS.ErrnoException;
  // A name with several addresses fails with an error for each.
  const message = errorMessage(error instanceof AggregateError ? error.errors[0] : error);
  if (code === undefinedTable)
    return new DatabaseFailure(
      `${message}. Restore the tables, or restart Peerloom on an empty database.`,
      code,
      error,
    );
  // The driver's own errors have no code. A Unix socket is missing while its database is stopped.
  const isLost =
    code === undefined
      ? /timeout|terminated|connection error/i.test(message)
      : code === 'ENOENT' && syscall === 'connect';
  return new DatabaseFailure(message, isLost ? noConnection : (code ?? 'driver error'), error);
}

export class Database {
  readonly #pool: pg.Pool;
  /** Also those that are still connecting. */
  readonly #clients = new Set<pg.Client>();
  readonly #turns = new Turns();
  readonly #writers = new Turns(writersMax);
  readonly #mayCreate: boolean;
  /** Once it has resolved it stays, so tables that vanish later are not created again in the way of a restore. */
  #prepared: Promise<void> | undefined;

  /** Connects at the first statement, and again whenever it has to. `mayCreate`: missing tables are created. */
  constructor(url: string, mayCreate: boolean) {
    const clients = this.#clients;
    this.#mayCreate = mayCreate;
    this.#pool = new pg.Pool({
      connectionString: url,
      application_name: 'peerloom',
      max: connectionsMax,
      connectionTimeoutMillis: connectMs,
      keepAlive: true,
      allowExitOnIdle: true,
      Client: class extends pg.Client {
        constructor(config?: pg.ClientConfig) {
          super(config);
          clients.add(this);
          this.connection.stream.once('close', () => clients.delete(this));
          // The driver leaves the socket open if it cannot log in, as without a password.
          this.connection.on('error', () => this.connection.stream.destroy());
          // A broken connection leaves the pool, and fails the statement that uses it. Without listeners, its
          // event would end the process.
          this.on('error', () => undefined);
        }
      },
    });
    this.#pool.on('error', () => undefined);
  }

  /**
   * Commits when `work` resolves, and rolls back when it rejects. Transactions of one `turn` wait for each other
   * here, so a crowd at a locked mailbox takes one connection.
   */
  async transaction<Result>(kind: keyof typeof kinds, work: Work<Result>, turn?: string): Promise<Result> {
    this.#prepared ??= this.#persist(kinds.upkeep, backendColumns, ({ query }) =>
      prepareSchema(query, this.#mayCreate),
    ).catch((error: unknown) => {
      this.#prepared = undefined;
      throw error;
    });
    await this.#prepared;
    return this.#persist(kinds[kind], `${backendColumns}, ${schemaStateColumns}`, work, turn);
  }

  /** Does not wait for statements, which then fail. */
  async close(): Promise<void> {
    const ended = this.#pool.end();
    for (const client of this.#clients) client.connection.stream.destroy();
    await ended;
  }

  async #persist<Result>(kind: Kind, columns: string, work: Work<Result>, turn?: string): Promise<Result> {
    const patience = AbortSignal.timeout(patienceMs);
    const attempt = () => this.#attempt(kind, columns, work);
    const attempts = async (): Promise<Result> => {
      for (let pauseMs = 0; ; pauseMs = Math.min(pauseMs + 100, 500)) {
        try {
          return await (kind.isDurable ? this.#writers.run('', attempt, patience) : attempt());
        } catch (error) {
          const isConflict = error instanceof DatabaseFailure && conflicts.includes(error.code);
          if (!isConflict || patience.aborted || kind === kinds.fill) throw error;
        }
        await wait(pauseMs);
      }
    };
    try {
      return await (turn === undefined ? attempts() : this.#turns.run(turn, attempts, patience));
    } catch (error) {
      if (!patience.aborted || error !== patience.reason) throw error;
      throw new DatabaseFailure(`earlier writes did not end within ${String(patienceMs / 1000)} s`, noAnswer);
    }
  }

  /** `columns`: selected along with the `begin`. */
  async #attempt<Result>(kind: Kind, columns: string, work: Work<Result>): Promise<Result> {
    const client = await this.#connect();
    const query = queryOn(client, kind.statementMs + answerMarginMs);
    let ending = 'commit';
    let committing: Backend | undefined;
    try {
      const [state] = await query<Backend & Partial<SchemaState>>(`${beginningOf(kind)}; select ${columns}`);
      if (state?.version !== undefined) checkSchema(state as SchemaState);
      const result = await work({ query, endWith: text => (ending = text) });
      committing = state;
      await queryOn(client, kind === kinds.fill ? kind.statementMs : commitMs)(ending);
      client.release();
      return result;
    } catch (error) {
      const isSilent = error instanceof DatabaseFailure && error.code === noAnswer;
      if (isSilent && committing !== undefined) await this.#terminate(committing);
      const isReusable = !isSilent && (await succeeds(queryOn(client, answerMarginMs)('rollback')));
      client.release(!isReusable);
      throw error;
    }
  }

  /**
   * No setting bounds a commit's wait for a standby, and its backend does not notice that we have left. If the
   * database does not answer this either, nothing can be done.
   */
  async #terminate({ pid, began }: Backend): Promise<void> {
    const terminate = async (): Promise<void> => {
      const client = await this.#connect();
      await queryOn(client, answerMarginMs)(
        'select pg_terminate_backend(pid) from pg_stat_activity where pid = $1 and xact_start = $2',
        [pid, began],
      ).finally(() => client.release(true));
    };
    await succeeds(terminate());
  }

  async #connect(): Promise<pg.PoolClient> {
    try {
      return await this.#pool.connect();
    } catch (error) {
      throw failureOf(error);
    }
  }
}

const succeeds = async (promise: Promise<unknown>): Promise<boolean> =>
  (await Promise.allSettled([promise]))[0].status === 'fulfilled';

/** Of several statements in one text, it returns the rows of the last. */
function queryOn(client: pg.PoolClient, answerMs: number): Query {
  return <Row>(text: string, values: readonly unknown[] = []) =>
    new Promise<Row[]>((resolve, reject) => {
      const timer = setTimeout(() => {
        reject(new DatabaseFailure(`it did not answer within ${String(answerMs / 1000)} s`, noAnswer));
      }, answerMs);
      void client
        .query(text, [...values])
        .then(
          results => resolve([results].flat().at(-1)?.rows as Row[]),
          (error: unknown) => reject(failureOf(error)),
        )
        .finally(() => clearTimeout(timer));
    });
}
