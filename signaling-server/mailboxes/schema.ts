/** The tables in PostgreSQL. docs/protocols/mailbox.md describes them. */
import { DatabaseFailure } from './store.ts';

/** Runs one statement. Rejects with a `DatabaseFailure`. */
export type Query = <Row = never>(text: string, values?: readonly unknown[]) => Promise<Row[]>;

const schemaVersion = 2;
/** Version 1. New tables take the same migration as old ones. */
const tables = `
  create table peerloom_schema (version int not null);
  insert into peerloom_schema values (1);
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

const toVersion2 = `
  alter table peerloom_mailbox add is_pointer boolean not null default false;
  create index on peerloom_mailbox (is_pointer, visited_at, name) where not is_blocked;
  create index on peerloom_part (payer, mailbox);
  update peerloom_schema set version = 2`;

/** Advisory locks. Other programs in the database are unlikely to use these: the first is "peerloom" in ASCII. */
export const locks = {
  schema: 0x706565726c6f6f6dn,
  recount: 0x706565726c6f6f6en,
  eviction: 0x706565726c6f6f6fn,
};

export interface SchemaState {
  readonly version: number | null;
  readonly is_whole: boolean;
}

/** A restore adds the foreign key last. Until then mailboxes would read as empty, and a write could spoil it. */
export const schemaStateColumns = `(select max(version) from peerloom_schema) as version,
  exists (select from pg_constraint where conrelid = 'peerloom_part'::regclass and contype = 'f') as is_whole`;

export function checkSchema({ version, is_whole: isWhole }: SchemaState): void {
  if (version !== null && version > schemaVersion)
    throw new DatabaseFailure(
      `its tables have version ${String(version)}, which this Peerloom cannot read. Upgrade it.`,
      'later version',
    );
  if (version === null || !isWhole)
    throw new DatabaseFailure(
      'its tables are incomplete: a restore is under way, or has failed.',
      'incomplete tables',
    );
}

/** `mayCreate`: missing tables are created. */
export async function prepareSchema(query: Query, mayCreate: boolean): Promise<void> {
  const exists = async (): Promise<boolean> =>
    (
      await query(
        "select from pg_tables where tablename = 'peerloom_schema' and schemaname = any (current_schemas(false))",
      )
    ).length > 0;
  if (await exists()) return;
  if (!mayCreate) throw new Error('no server has stored mailboxes there.');
  // Processes that start together would otherwise all create the tables.
  await query('select pg_advisory_xact_lock($1)', [locks.schema]);
  if (!(await exists())) await query(`${tables}; ${toVersion2}`);
}

/** Tables of version 1, from an earlier release or its dump, serve puts and fetches as they are. */
export async function migrate(query: Query): Promise<void> {
  const isOld = async (): Promise<boolean> =>
    (await query('select from peerloom_schema where version = 1')).length > 0;
  if (!(await isOld())) return;
  await query('select pg_advisory_xact_lock($1)', [locks.schema]);
  if (await isOld()) await query(toVersion2);
}
