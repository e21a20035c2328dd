/**
 * The mailboxes in PostgreSQL, for processes without a disk (docs/adr/0160-mailboxes-in-postgresql.md).
 *
 * Every change locks its mailbox's row first, and its payers' rows last and in sorted order. So changes of one
 * mailbox have one order in all processes, no two transactions deadlock, and `peerloom_usage` always equals
 * the charges of the stored parts.
 */
import { randomBytes } from 'node:crypto';
import { toHex } from '../../src/base/bytes.ts';
import type { Refusal } from '../../src/services/mailbox/messages.ts';
import { Database, type Query } from './database.ts';
import {
  Charges,
  DatabaseFailure,
  isIntact,
  notEmptyMessage,
  partsAfter,
  payerOf,
  type Choose,
  type Decide,
  type DurableStore,
  type ListedPart,
  type MailboxEntry,
  type SettingKey,
  type StoredPart,
  type WholePart,
} from './store.ts';

/** The host's total is summed this often. One row for it would make all puts wait for each other's commit. */
const totalEveryMs = 2000;
/** Guests poll, so a visit is written only if the last is older than this. */
const visitStep = "interval '1 hour'";
const mailboxesPerBatch = 200;
/** SQLSTATEs that waiting does not cure: a wrong user or password, an unknown database, missing rights. */
const MISCONFIGURED = /^(?:28|3D|3F|42)...$|CERT|SELF_SIGNED|UNABLE_TO_VERIFY/;
/** A full disk and a read-only database. Reading goes on in both. */
const unwritableStates = ['53100', '25006'];

interface PartRow {
  readonly mailbox: Buffer;
  readonly id: Buffer;
  readonly number: string;
  readonly owner: Buffer;
  readonly payer: Buffer;
  readonly is_lock: boolean;
  readonly size: number;
}
interface MailboxRow {
  readonly name: Buffer;
  readonly visited_at: Date;
  readonly is_blocked: boolean;
}

const binary = (hex: string): Buffer => Buffer.from(hex, 'hex');

export class PostgresStore implements DurableStore {
  readonly #database: Database;
  /** The last sum of all payers, with what this process has committed since. */
  #totalBytes = 0;
  /** The size of this process's puts that are admitted and not yet committed. */
  #pendingBytes = 0;
  #summed: { readonly atMs: number; readonly salt: Promise<Uint8Array> } | undefined;

  /** Touches nothing. A server uses `open`. `mayCreate`: missing tables are created. */
  constructor(url: string, mayCreate: boolean) {
    this.#database = new Database(url, mayCreate);
  }

  /** Rejects if the address is wrong. A database that is only away is used once it is back. */
  static async open(url: string): Promise<PostgresStore> {
    const store = new PostgresStore(url, true);
    try {
      await store.#refresh();
    } catch (error) {
      if (error instanceof DatabaseFailure && !MISCONFIGURED.test(error.code)) return store;
      await store.close();
      throw error;
    }
    return store;
  }

  close(): Promise<void> {
    return this.#database.close();
  }

  get usedBytes(): number {
    return this.#totalBytes + this.#pendingBytes;
  }

  /** Sums the total if that is due. It resolves with the salt, which changes if the database is replaced. */
  #refresh(everyMs = totalEveryMs): Promise<Uint8Array> {
    const sum = async (): Promise<Uint8Array> => {
      const salt = await this.once('salt', () => randomBytes(32));
      const [row] = await this.#database.query<{ sum: string | null }>(
        'select sum(bytes) from peerloom_usage',
      );
      this.#totalBytes = Number(row?.sum ?? 0);
      return salt;
    };
    if (this.#summed === undefined || performance.now() - this.#summed.atMs >= everyMs) {
      const salt = sum().catch((error: unknown) => {
        this.#summed = undefined;
        throw error;
      });
      this.#summed = { atMs: performance.now(), salt };
    }
    return this.#summed.salt;
  }

  async change(name: string, address: string, decide: Decide): Promise<Refusal | undefined> {
    const payer = payerOf(await this.#refresh(), address);
    let growth = 0;
    const put = async (query: Query): Promise<Refusal | undefined> => {
      if (await lockMailbox(query, name)) return 'blocked';
      const parts = await listParts(query, name);
      const [usage] = await query<{ bytes: string }>('select bytes from peerloom_usage where payer = $1', [
        binary(payer),
      ]);
      const context = { parts, payer, payerBytes: Number(usage?.bytes ?? 0), hostBytes: this.usedBytes };
      const change = decide(context);
      if (typeof change === 'string') return change;
      const charges = new Charges().move(parts, partsAfter(parts, change));
      growth = charges.total;
      this.#pendingBytes += growth;
      await deleteParts(query, name, change.drops);
      await insertPart(query, name, change.add);
      const charged = (await charge(query, charges)).get(payer);
      if (charged === undefined) return undefined;
      // The payer's row is locked only now, so that a school's puts wait for each other as briefly as
      // possible. Another put may have used its room since it was read.
      const verdict = decide({ ...context, payerBytes: charged - charges.of(payer) });
      return typeof verdict === 'string' ? verdict : undefined;
    };
    try {
      const refusal = await this.#database.transaction('write', put, refused => refused === undefined);
      if (refusal === undefined) this.#totalBytes += growth;
      return refusal;
    } finally {
      this.#pendingBytes -= growth;
    }
  }

  async read(name: string, choose: Choose, visitMs?: number): Promise<readonly ListedPart[] | Refusal> {
    // First, so that no sweep deletes what this read returns.
    if (visitMs !== undefined) await this.#visit(name, visitMs);
    const parts = await this.#database.transaction('snapshot', query => readParts(query, name, choose));
    if (typeof parts === 'string') return parts;
    const damaged = parts.filter(part => part.bytes !== undefined && !isIntact(part, part.bytes));
    if (damaged.length === 0) return parts;
    await this.#remove(name, ({ id }) => damaged.some(part => part.id === id));
    return parts.filter(part => !damaged.includes(part));
  }

  async #visit(name: string, wallMs: number): Promise<void> {
    try {
      await this.#database.query(
        `update peerloom_mailbox set visited_at = $2
         where name = $1 and visited_at < $2::timestamptz - ${visitStep}`,
        [binary(name), new Date(wallMs)],
      );
    } catch (error) {
      if (!(error instanceof DatabaseFailure && unwritableStates.includes(error.code))) throw error;
    }
  }

  block(name: string): Promise<readonly StoredPart[]> {
    return this.#remove(name, () => true, { blocks: true });
  }

  /** Resolves with the removed parts. */
  #remove(name: string, goes: (part: StoredPart) => boolean, { blocks = false } = {}): Promise<StoredPart[]> {
    return this.#database.transaction('write', async query => {
      await lockMailbox(query, name);
      if (blocks)
        await query('update peerloom_mailbox set is_blocked = true where name = $1', [binary(name)]);
      const parts = await listParts(query, name);
      const kept = parts.filter(part => !goes(part));
      await deleteParts(query, name, parts.filter(goes));
      await charge(query, new Charges().move(parts, kept));
      return parts.filter(goes);
    });
  }

  async sweep(expiredMs: number): Promise<void> {
    const expireBatch = async (query: Query): Promise<number> => {
      // A row that is locked is being visited, or deleted by another process.
      const rows = await query<MailboxRow>(
        `select * from peerloom_mailbox where visited_at < $1 and not is_blocked
         limit $2 for update skip locked`,
        [new Date(expiredMs), mailboxesPerBatch],
      );
      const charges = new Charges();
      for (const { parts } of await entriesOf(query, rows)) charges.move(parts, []);
      await query('delete from peerloom_mailbox where name = any ($1)', [rows.map(({ name }) => name)]);
      await charge(query, charges);
      return rows.length;
    };
    while ((await this.#database.transaction('write', expireBatch)) === mailboxesPerBatch);
    await this.#database.query(
      `delete from peerloom_usage
       where payer in (select payer from peerloom_usage where bytes = 0 for update skip locked)`,
    );
    await this.#database.query("delete from peerloom_marker where renewed_at < now() - interval '1 hour'");
    await this.#refresh(0);
  }

  /** Writes nothing, but fails like a write in a database that is read-only. */
  async probe(): Promise<void> {
    await this.#database.query('delete from peerloom_marker where false');
    await this.#refresh();
  }

  async once(key: SettingKey, make: () => Uint8Array): Promise<Uint8Array> {
    for (;;) {
      const value = await this.setting(key);
      if (value !== undefined) return value;
      await this.#database.transaction('write', query =>
        query('insert into peerloom_setting values ($1, $2) on conflict do nothing', [key, make()]),
      );
    }
  }
  async setting(key: SettingKey): Promise<Uint8Array | undefined> {
    const [row] = await this.#database.query<{ value: Buffer }>(
      'select value from peerloom_setting where key = $1',
      [key],
    );
    return row?.value;
  }

  async leaveMarker(id: string): Promise<void> {
    await this.#database.query(
      'insert into peerloom_marker values ($1, now()) on conflict (id) do update set renewed_at = now()',
      [id],
    );
  }
  async hasMarker(id: string): Promise<boolean> {
    return (await this.#database.query('select from peerloom_marker where id = $1', [id])).length > 0;
  }

  async *scan(): AsyncIterable<MailboxEntry> {
    let last: string | undefined = '';
    while (last !== undefined) {
      const values: unknown[] = [binary(last), mailboxesPerBatch];
      const entries = await this.#database.transaction('snapshot', async query =>
        entriesOf(
          query,
          await query('select * from peerloom_mailbox where name > $1 order by name limit $2', values),
        ),
      );
      yield* entries;
      last = entries.at(-1)?.name;
    }
  }

  /** One transaction, so that a copy that is interrupted leaves nothing. */
  fill(
    settings: ReadonlyMap<SettingKey, Uint8Array>,
    mailboxes: AsyncIterable<MailboxEntry<WholePart>>,
  ): Promise<void> {
    return this.#database.transaction('bulk', async query => {
      await query('lock table peerloom_mailbox in exclusive mode');
      if ((await query('select from peerloom_mailbox limit 1')).length > 0) throw new Error(notEmptyMessage);
      for (const [key, value] of settings)
        await query(
          'insert into peerloom_setting values ($1, $2) on conflict (key) do update set value = $2',
          [key, value],
        );
      const charges = new Charges();
      for await (const { name, visitedMs, isBlocked, parts } of mailboxes) {
        const row = [binary(name), new Date(visitedMs), isBlocked];
        await query('insert into peerloom_mailbox values ($1, $2, $3)', row);
        for (const part of parts) await insertPart(query, name, part);
        charges.move([], parts);
      }
      await charge(query, charges);
    });
  }
}

/** Creates the row if it is missing, and counts as a visit. Resolves with whether the mailbox is blocked. */
async function lockMailbox(query: Query, name: string): Promise<boolean> {
  const [row] = await query<MailboxRow>(
    `insert into peerloom_mailbox as old (name, visited_at) values ($1, $2)
     on conflict (name) do update set visited_at =
       case when old.visited_at < excluded.visited_at - ${visitStep} then excluded.visited_at else old.visited_at end
     returning is_blocked`,
    [binary(name), new Date()],
  );
  return row?.is_blocked === true;
}

const partColumns = 'mailbox, id, number, owner, payer, is_lock, size';
const partOf = (row: PartRow): StoredPart => ({
  number: Number(row.number),
  id: row.id.toString('hex'),
  owner: row.owner.toString('hex'),
  payer: row.payer.toString('hex'),
  size: row.size,
  isLock: row.is_lock,
});

async function listParts(query: Query, name: string): Promise<StoredPart[]> {
  const text = `select ${partColumns} from peerloom_part where mailbox = $1 order by number`;
  return (await query<PartRow>(text, [binary(name)])).map(partOf);
}

async function readParts(query: Query, name: string, choose: Choose): Promise<ListedPart[] | Refusal> {
  const parts = await listParts(query, name);
  if (parts.length === 0) {
    const blocks = await query('select from peerloom_mailbox where name = $1 and is_blocked', [binary(name)]);
    if (blocks.length > 0) return 'blocked';
  }
  const chosen = choose(parts);
  if (typeof chosen === 'string') return chosen;
  if (chosen.length === 0) return parts;
  const rows = await query<{ id: Buffer; bytes: Buffer }>(
    'select id, bytes from peerloom_part where mailbox = $1 and id = any ($2)',
    [binary(name), chosen.map(({ id }) => binary(id))],
  );
  const bytesById = new Map(rows.map(({ id, bytes }) => [toHex(id), bytes]));
  return parts.map(part => {
    const bytes = bytesById.get(part.id);
    return bytes === undefined ? part : { ...part, bytes };
  });
}

async function entriesOf(query: Query, rows: readonly MailboxRow[]): Promise<MailboxEntry[]> {
  const entries = new Map(
    rows.map(({ name, visited_at: visited, is_blocked: isBlocked }) => [
      toHex(name),
      { name: toHex(name), visitedMs: visited.getTime(), isBlocked, parts: [] as StoredPart[] },
    ]),
  );
  const text = `select ${partColumns} from peerloom_part where mailbox = any ($1) order by number`;
  for (const row of await query<PartRow>(text, [rows.map(({ name }) => name)]))
    entries.get(toHex(row.mailbox))?.parts.push(partOf(row));
  return [...entries.values()];
}

async function insertPart(query: Query, name: string, part: WholePart): Promise<void> {
  const { id, number, owner, payer, isLock, size, bytes } = part;
  await query(
    `insert into peerloom_part values ($1, $2, $3, $4, $5, $6, $7, $8)
     on conflict (mailbox, id) do update set bytes = excluded.bytes`,
    [binary(name), binary(id), number, binary(owner), binary(payer), isLock, size, bytes],
  );
}

async function deleteParts(query: Query, name: string, parts: readonly StoredPart[]): Promise<void> {
  if (parts.length === 0) return;
  const ids = parts.map(({ id }) => binary(id));
  await query('delete from peerloom_part where mailbox = $1 and id = any ($2)', [binary(name), ids]);
}

/** Adds to the payers' rows. Resolves with the new sum of each payer whose sum has changed. */
async function charge(query: Query, { byPayer }: Charges): Promise<Map<string, number>> {
  if (byPayer.size === 0) return new Map();
  const rows = await query<{ payer: Buffer; bytes: string }>(
    `insert into peerloom_usage as old select * from unnest($1::bytea[], $2::bigint[]) order by 1
     on conflict (payer) do update set bytes = old.bytes + excluded.bytes
     returning payer, bytes`,
    [[...byPayer.keys()].map(binary), [...byPayer.values()]],
  );
  return new Map(rows.map(({ payer, bytes }) => [toHex(payer), Number(bytes)]));
}
