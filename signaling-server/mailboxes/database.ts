/** Connections to PostgreSQL: the pool, transactions, timeouts and the schema. postgres.ts has the queries. */
import pg from 'pg';
import { errorMessage } from '../../src/base/errors.ts';
import { DatabaseFailure } from './store.ts';

/** Runs one statement. Rejects with a `DatabaseFailure`. */
export type Query = <Row = never>(text: string, values?: readonly unknown[]) => Promise<Row[]>;

/** Per process. PostgreSQL allows a hundred by default. */
const connectionsMax = 10;
/** For a connection, new or from the pool. */
const connectMs = 5000;
/** For one statement, after which the connection is dropped. A database that is frozen answers nothing. */
const statementMs = 20_000;

/** The version of the tables below. A later one needs a migration. docs/protocols/mailbox.md describes them. */
const schemaVersion = 1;
const schema = `
  create table peerloom_schema (version int not null);
  insert into peerloom_schema values (${String(schemaVersion)});
  create table peerloom_setting (key text primary key, value bytea not null);
  create table peerloom_mailbox (
    name bytea primary key,
    visited_at timestamptz not null,
    is_blocked boolean not null default false
  );
  create index on peerloom_mailbox (visited_at) where not is_blocked;
  create table peerloom_part (
    mailbox bytea not null references peerloom_mailbox on delete cascade,
    id bytea not null,
    number bigint not null,
    owner bytea not null,
    payer bytea not null,
    is_lock boolean not null,
    size int not null,
    bytes bytea not null,
    primary key (mailbox, id),
    unique (mailbox, number)
  );
  -- Ciphertext does not compress.
  alter table peerloom_part alter bytes set storage external;
  create table peerloom_usage (payer bytea primary key, bytes bigint not null);
  create table peerloom_marker (id text primary key, renewed_at timestamptz not null)`;
/** Any number that other programs in the database are unlikely to use: "peerloom" in ASCII. */
const schemaLock = 0x706565726c6f6f6dn;
const undefinedTable = '42P01';

const durably = `select set_config('synchronous_commit', 'on', true)
  where current_setting('synchronous_commit') = 'off'`;
/** Settings are local to the transaction, so they hold behind a connection pooler too. */
const beginnings = {
  /** All statements see one moment. */
  snapshot: 'begin isolation level repeatable read read only',
  /** A process that freezes while it holds a lock loses it. */
  write: `begin isolation level read committed; set local idle_in_transaction_session_timeout = '10s'; ${durably}`,
  /** It may wait long for its input. */
  bulk: `begin isolation level read committed; ${durably}`,
};

export class Database {
  readonly #pool: pg.Pool;
  readonly #mayCreate: boolean;
  /** Undefined until the tables are known to exist, and after they were found missing. */
  #prepared: Promise<void> | undefined;

  /** Connects at the first statement, and again whenever it has to. `mayCreate`: missing tables are created. */
  constructor(url: string, mayCreate: boolean) {
    this.#mayCreate = mayCreate;
    this.#pool = new pg.Pool({
      connectionString: url,
      application_name: 'peerloom',
      max: connectionsMax,
      connectionTimeoutMillis: connectMs,
      query_timeout: statementMs,
      keepAlive: true,
    });
    // A broken connection leaves the pool, and fails the statement that uses it. Without listeners, its
    // event would end the process.
    this.#pool.on('error', () => undefined);
    this.#pool.on('connect', client => client.on('error', () => undefined));
  }

  /** One statement, in a transaction of its own. */
  readonly query: Query = async (text, values) => {
    await this.#prepare();
    return this.#run(this.#pool, text, values);
  };

  /** Commits if `work` resolves with a result that `commits` accepts. Otherwise it rolls back. */
  async transaction<Result>(
    kind: keyof typeof beginnings,
    work: (query: Query) => Promise<Result>,
    commits: (result: Result) => boolean = () => true,
  ): Promise<Result> {
    await this.#prepare();
    return this.#transact(kind, work, commits);
  }

  close(): Promise<void> {
    return this.#pool.end();
  }

  async #transact<Result>(
    kind: keyof typeof beginnings,
    work: (query: Query) => Promise<Result>,
    commits: (result: Result) => boolean,
  ): Promise<Result> {
    const client = await this.#pool.connect().catch((error: unknown) => this.#fail(error));
    const query: Query = (text, values) => this.#run(client, text, values);
    try {
      await query(beginnings[kind]);
      const result = await work(query);
      await query(commits(result) ? 'commit' : 'rollback');
      client.release();
      return result;
    } catch (error) {
      // Dropping the connection rolls back, and cannot hang as a statement could.
      client.release(true);
      throw error;
    }
  }

  async #run<Row>(
    on: pg.Pool | pg.PoolClient,
    text: string,
    values: readonly unknown[] = [],
  ): Promise<Row[]> {
    const { rows } = await on.query(text, [...values]).catch((error: unknown) => this.#fail(error));
    return rows as Row[];
  }

  #fail(error: unknown): never {
    // The driver's own errors, for a timeout or a connection that has ended, have no code.
    const { code = 'no connection' } = error as { readonly code?: string };
    if (code === undefinedTable) this.#prepared = undefined;
    throw new DatabaseFailure(errorMessage(error) || code, code, error);
  }

  #prepare(): Promise<void> {
    this.#prepared ??= this.#transact(
      'write',
      query => this.#checkSchema(query),
      () => true,
    ).catch((error: unknown) => {
      this.#prepared = undefined;
      throw error;
    });
    return this.#prepared;
  }

  async #checkSchema(query: Query): Promise<void> {
    // Processes that start together would otherwise all create the tables.
    await query('select pg_advisory_xact_lock($1)', [String(schemaLock)]);
    const found = await query(
      "select from pg_tables where tablename = 'peerloom_schema' and schemaname = any (current_schemas(false))",
    );
    if (found.length === 0) {
      if (!this.#mayCreate) throw new Error('no server has stored mailboxes there.');
      await query(schema);
    }
    const [{ version } = { version: 0 }] = await query<{ version: number }>('select * from peerloom_schema');
    if (version !== schemaVersion)
      throw new Error(
        `its tables have version ${String(version)}, which this Peerloom cannot read. Upgrade it.`,
      );
  }
}
