/**
 * The mailboxes in PostgreSQL, for processes without a disk (docs/adr/0160-mailboxes-in-postgresql.md).
 *
 * Every change locks its mailbox's row first, and its payers' rows last, in sorted order and in one message with
 * the commit. So changes of one mailbox have one order in all processes, no two transactions deadlock, a frozen
 * process holds up no other mailbox, and `peerloom_usage` equals the charges of the stored parts.
 */
import { randomBytes } from 'node:crypto';
import { toHex } from '../../src/base/bytes.ts';
import { mailboxPartBytesMax, mailboxPartsMax } from '../../src/base/limits.ts';
import type { Refusal } from '../../src/services/mailbox/messages.ts';
import { Database, isAway, type Transaction } from './database.ts';
import { chooseEvicted, type RoomNeeded } from './eviction.ts';
import { locks, migrate, type Query } from './schema.ts';
import {
  binary,
  bytesOfParts,
  chargeStatement,
  deleteMailboxes,
  deleteParts,
  entriesOf,
  insertPart,
  listIdle,
  listParts,
  lockMailbox,
  miscounts,
  runsOf,
  visitStepMs,
  type MailboxRow,
} from './statements.ts';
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
  type MailboxPage,
  type SettingKey,
  type StoredPart,
  type SweepRule,
} from './store.ts';

/** The host's total is summed this often. One row for it would make all puts wait for each other's commit. */
const totalEveryMs = 2000;
const mailboxesPerPage = 100;
/** A full disk and a read-only database. Reading goes on in both. */
const unwritableStates = ['53100', '25006'];

/** The last visit can be up to one step later than the stored one. */
const storedBefore = (idleBeforeMs: number): Date => new Date(idleBeforeMs - visitStepMs);

export class PostgresStore implements DurableStore {
  readonly #database: Database;
  /** What this process has added to the total, ever. */
  #committedBytes = 0;
  /** The last sum of all payers, less `#committedBytes` as of its start. A put in between counts twice. */
  #baseBytes = 0;
  /** The size of this process's puts that are admitted and not yet committed. */
  #pendingBytes = 0;
  #summed: { readonly atMs: number; readonly salt: Promise<Uint8Array> } | undefined;
  /** A put has failed, and no probe has passed since. */
  #isInDoubt = false;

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
      if (isAway(error)) return store;
      await store.close();
      throw error;
    }
    return store;
  }

  close(): Promise<void> {
    return this.#database.close();
  }

  get usedBytes(): number {
    return this.#baseBytes + this.#committedBytes + this.#pendingBytes;
  }

  #select<Row>(text: string, values?: readonly unknown[]): Promise<Row[]> {
    return this.#database.transaction('snapshot', ({ query }) => query<Row>(text, values));
  }

  /** Sums the total if that is due. It resolves with the salt, which changes if the database is replaced. */
  #refresh(everyMs = totalEveryMs): Promise<Uint8Array> {
    const sum = async (): Promise<Uint8Array> => {
      const salt = await this.once('salt', () => randomBytes(32));
      await this.#database.transaction('snapshot', async ({ query }) => {
        this.#baseBytes = (await totalOf(query)) - committedBefore;
      });
      return salt;
    };
    const committedBefore = this.#committedBytes;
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
    const reserve = (bytes: number): void => {
      this.#pendingBytes += bytes - growth;
      growth = bytes;
    };
    const put = async ({ query, endWith }: Transaction): Promise<Refusal | undefined> => {
      reserve(0);
      endWith('rollback');
      if (await lockMailbox(query, name)) return 'blocked';
      const parts = await listParts(query, name);
      const payerBytes = await usageOf(query, payer);
      const change = decide({ parts, payer, payerBytes, hostBytes: this.usedBytes });
      if (typeof change === 'string') return change;
      const charges = new Charges().move(parts, partsAfter(parts, change));
      reserve(charges.total);
      await deleteParts(query, name, change.drops);
      await insertPart(query, name, change.add);
      // Another put may have used the payer's room since it was read.
      const { payerBytesMax: bytesMax } = change;
      const isBounded = bytesMax !== undefined && growth > 0;
      endWith(
        chargeStatement(charges.byPayer, isBounded ? { payer, bytesMax: bytesMax - growth } : undefined),
      );
      return undefined;
    };
    try {
      const refusal = await this.#database.transaction('write', put, name);
      this.#committedBytes += growth;
      return refusal;
    } catch (error) {
      this.#isInDoubt = true;
      throw error;
    } finally {
      reserve(0);
    }
  }

  async read(name: string, choose: Choose, visitMs?: number): Promise<readonly ListedPart[] | Refusal> {
    let visitedMs = Infinity;
    const parts = await this.#database.transaction('snapshot', async ({ query }) => {
      const [row] = await query<MailboxRow>('select * from peerloom_mailbox where name = $1', [binary(name)]);
      if (row === undefined) return [];
      visitedMs = row.visited_at.getTime();
      return row.is_blocked ? 'blocked' : readParts(query, name, choose);
    });
    if (typeof parts === 'string') return parts;
    if (visitMs !== undefined && visitedMs < visitMs - visitStepMs) {
      const visited = await this.#note(name, query =>
        query('update peerloom_mailbox set visited_at = $2 where name = $1 returning 1', [
          binary(name),
          new Date(visitMs),
        ]),
      );
      // The caller must not rely on parts that were deleted before its visit counted.
      if (visited?.length === 0) return [];
    }
    const damaged = parts.filter(part => part.bytes !== undefined && !isIntact(part, part.bytes));
    if (damaged.length === 0) return parts;
    await this.#remove(name, ({ id }) => damaged.some(part => part.id === id));
    return parts.filter(part => !damaged.includes(part));
  }

  async markPointer(name: string): Promise<void> {
    await this.#note(name, async query => {
      await migrate(query);
      await query('update peerloom_mailbox set is_pointer = true where name = $1 and not is_pointer', [
        binary(name),
      ]);
    });
  }

  /** Updates a mailbox's row. Resolves with undefined if the database cannot be written. */
  async #note<Result>(name: string, update: (query: Query) => Promise<Result>): Promise<Result | undefined> {
    try {
      return await this.#database.transaction('visit', ({ query }) => update(query), `visit ${name}`);
    } catch (error) {
      if (error instanceof DatabaseFailure && unwritableStates.includes(error.code)) return undefined;
      throw error;
    }
  }

  async evict(needed: RoomNeeded): Promise<number | undefined> {
    const before = storedBefore(needed.idleBeforeMs);
    const evict = async ({ query, endWith }: Transaction): Promise<number | undefined> => {
      await migrate(query);
      // Each eviction must see the room that the last has made.
      await query('select pg_advisory_xact_lock($1)', [locks.eviction]);
      const used = { payerBytes: await usageOf(query, needed.payer), hostBytes: await totalOf(query) };
      const chosen = await chooseEvicted(needed, used, payer => listIdle(query, before, payer));
      if (chosen === undefined) return undefined;
      const names = chosen.map(({ name }) => binary(name));
      const stillIdle = await query(
        'select from peerloom_mailbox where name = any ($1) and visited_at < $2 and not is_blocked for update',
        [names, before],
      );
      if (stillIdle.length < names.length) return 0;
      endWith(chargeStatement(await deleteMailboxes(query, names)));
      return names.length;
    };
    const count = await this.#database.transaction('upkeep', evict, 'eviction');
    if (count !== undefined) this.#summed = undefined;
    return count;
  }

  block(name: string): Promise<readonly StoredPart[]> {
    return this.#remove(name, () => true, { blocks: true });
  }

  /** Resolves with the removed parts. */
  #remove(name: string, goes: (part: StoredPart) => boolean, { blocks = false } = {}): Promise<StoredPart[]> {
    const remove = async ({ query, endWith }: Transaction): Promise<StoredPart[]> => {
      await lockMailbox(query, name);
      if (blocks)
        await query('update peerloom_mailbox set is_blocked = true where name = $1', [binary(name)]);
      const parts = await listParts(query, name);
      const kept = parts.filter(part => !goes(part));
      await deleteParts(query, name, parts.filter(goes));
      endWith(chargeStatement(new Charges().move(parts, kept).byPayer));
      return parts.filter(goes);
    };
    return this.#database.transaction(blocks ? 'upkeep' : 'write', remove, name);
  }

  async sweep({ idleBeforeMs, expires }: SweepRule): Promise<void> {
    await this.#database.transaction('upkeep', ({ query }) => migrate(query));
    const expirePage = async ({ query, endWith }: Transaction): Promise<number> => {
      // A row that is locked is being visited, or deleted by another process.
      const rows = await query<MailboxRow>(
        `select name from peerloom_mailbox where visited_at < $1 and not is_blocked
         and ($3 or not exists (select from peerloom_part where mailbox = name))
         limit $2 for update skip locked`,
        [storedBefore(idleBeforeMs), mailboxesPerPage, expires],
      );
      const names = rows.map(({ name }) => name);
      endWith(chargeStatement(await deleteMailboxes(query, names)));
      return rows.length;
    };
    while ((await this.#database.transaction('upkeep', expirePage)) === mailboxesPerPage);
    // The operator may have deleted mailboxes by hand. Two processes must not both apply the difference.
    await this.#database.transaction('upkeep', async ({ query, endWith }) => {
      const mine = await query('select where pg_try_advisory_xact_lock($1)', [locks.recount]);
      if (mine.length > 0) endWith(chargeStatement(await miscounts(query)));
    });
    await this.#database.transaction('write', async ({ query, endWith }) => {
      await query("delete from peerloom_marker where renewed_at < now() - interval '1 hour'");
      endWith(`delete from peerloom_usage
        where payer in (select payer from peerloom_usage where bytes = 0 for update skip locked); commit`);
    });
    await this.#refresh(0);
  }

  /**
   * Commits a put that deletes itself. A small part can still fit into the pages of a full disk, so after a
   * failure it takes one of the largest size.
   */
  async probe(): Promise<void> {
    const name = toHex(randomBytes(32));
    const bytes = Buffer.alloc(this.#isInDoubt ? mailboxPartBytesMax : 1);
    const part = { id: name, number: 1, owner: name, payer: name, isLock: false, size: bytes.length, bytes };
    await this.#database.transaction('write', async ({ query }) => {
      await lockMailbox(query, name);
      await insertPart(query, name, part);
      await query('insert into peerloom_usage values ($1, 0)', [binary(name)]);
      await query(
        'with usage as (delete from peerloom_usage where payer = $1) delete from peerloom_mailbox where name = $1',
        [binary(name)],
      );
    });
    if (bytes.length > 1) this.#isInDoubt = false;
    await this.#refresh();
  }

  async once(key: SettingKey, make: () => Uint8Array): Promise<Uint8Array> {
    for (;;) {
      const value = await this.setting(key);
      if (value !== undefined) return value;
      await this.#database.transaction('write', ({ query }) =>
        query('insert into peerloom_setting values ($1, $2) on conflict (key) do nothing', [key, make()]),
      );
    }
  }
  async setting(key: SettingKey): Promise<Uint8Array | undefined> {
    const [row] = await this.#select<{ value: Buffer }>('select value from peerloom_setting where key = $1', [
      key,
    ]);
    return row?.value;
  }

  async leaveMarker(id: string): Promise<void> {
    const text =
      'insert into peerloom_marker values ($1, now()) on conflict (id) do update set renewed_at = now()';
    await this.#database.transaction('visit', ({ query }) => query(text, [id]), 'marker');
  }
  async hasMarker(id: string): Promise<boolean> {
    return (await this.#select('select from peerloom_marker where id = $1', [id])).length > 0;
  }

  /** It holds about one full mailbox's list at a time. */
  async *scan(): AsyncIterable<MailboxEntry> {
    let last: Buffer | undefined = Buffer.alloc(0);
    while (last !== undefined) {
      const rows: (MailboxRow & { count: string })[] = await this.#select(
        `select *, (select count(*) from peerloom_part where mailbox = name)
         from peerloom_mailbox where name > $1 order by name limit $2`,
        [last, mailboxesPerPage],
      );
      for (const run of runsOf(rows, ({ count }) => Number(count), mailboxPartsMax))
        yield* await this.#database.transaction('snapshot', ({ query }) => entriesOf(query, run));
      last = rows.at(-1)?.name;
    }
  }

  /** One transaction, so that a copy that is interrupted leaves nothing. */
  fill(settings: ReadonlyMap<SettingKey, Uint8Array>, pages: AsyncIterable<MailboxPage>): Promise<void> {
    return this.#database.transaction('fill', async ({ query, endWith }) => {
      await migrate(query);
      await query('lock table peerloom_mailbox in exclusive mode');
      // It excludes a server's recount.
      await query('select pg_advisory_xact_lock($1)', [locks.recount]);
      if ((await query('select from peerloom_mailbox limit 1')).length > 0) throw new Error(notEmptyMessage);
      for (const [key, value] of settings)
        await query(
          'insert into peerloom_setting values ($1, $2) on conflict (key) do update set value = $2',
          [key, value],
        );
      for await (const { name, visitedMs, isBlocked, isPointer, parts, drops } of pages) {
        await query(
          'insert into peerloom_mailbox values ($1, $2, $3, $4) on conflict (name) do update set is_blocked = $3',
          [binary(name), new Date(visitedMs), isBlocked, isPointer],
        );
        await deleteParts(query, name, drops);
        for (const part of parts) await insertPart(query, name, part);
      }
      endWith(chargeStatement(await miscounts(query)));
    });
  }
}

async function totalOf(query: Query): Promise<number> {
  const [row] = await query<{ sum: string | null }>('select sum(bytes) from peerloom_usage');
  return Number(row?.sum ?? 0);
}

async function usageOf(query: Query, payer: string): Promise<number> {
  const [row] = await query<{ bytes: string }>('select bytes from peerloom_usage where payer = $1', [
    binary(payer),
  ]);
  return Number(row?.bytes ?? 0);
}

async function readParts(query: Query, name: string, choose: Choose): Promise<ListedPart[] | Refusal> {
  const parts = await listParts(query, name);
  const chosen = choose(parts);
  if (typeof chosen === 'string') return chosen;
  const bytesById = await bytesOfParts(query, name, chosen);
  return parts.map(part => {
    const bytes = bytesById.get(part.id);
    return bytes === undefined ? part : { ...part, bytes };
  });
}
