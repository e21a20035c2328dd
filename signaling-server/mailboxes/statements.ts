/** The statements about parts and quotas, from which postgres.ts makes its transactions. */
import { toHex } from '../../src/base/bytes.ts';
import { mailboxAccessBytesMax } from '../../src/base/limits.ts';
import { blockBytes } from '../../src/services/mailbox/admission.ts';
import type { IdleMailbox } from './eviction.ts';
import type { Query } from './schema.ts';
import type { MailboxEntry, StoredPart, WholePart } from './store.ts';

/** Guests poll, so a visit is written only if the last is older than this. */
export const visitStepMs = 3_600_000;
/** Bytes arrive in hex. A statement for this many ends in time on a line of 1 Mbit/s. */
const statementBytesMax = 768 * 1024;

interface PartRow {
  readonly mailbox: Buffer;
  readonly id: Buffer;
  readonly number: string;
  readonly owner: Buffer;
  readonly payer: Buffer;
  readonly is_lock: boolean;
  readonly size: number;
}
export interface MailboxRow {
  readonly name: Buffer;
  readonly visited_at: Date;
  readonly is_blocked: boolean;
  /** From version 2 on. */
  readonly is_pointer?: boolean;
}
/** Bytes as the limits count them, by payer. */
type ByPayer = ReadonlyMap<string, number>;

export const binary = (hex: string): Buffer => Buffer.from(hex, 'hex');

/** Splits `items` into runs whose weight is at most `weightMax`, or that have one item. */
export function* runsOf<Item>(
  items: readonly Item[],
  weightOf: (item: Item) => number,
  weightMax: number,
): Iterable<Item[]> {
  let run: Item[] = [];
  let weight = 0;
  for (const item of items) {
    if (run.length > 0 && weight + weightOf(item) > weightMax) {
      yield run;
      run = [];
      weight = 0;
    }
    run.push(item);
    weight += weightOf(item);
  }
  if (run.length > 0) yield run;
}

/** Creates the row if it is missing, and counts as a visit. Resolves with whether the mailbox is blocked. */
export async function lockMailbox(query: Query, name: string): Promise<boolean> {
  const nowMs = Date.now();
  const [row] = await query<MailboxRow>(
    `insert into peerloom_mailbox as old (name, visited_at) values ($1, $2)
     on conflict (name) do update set visited_at = case when old.visited_at < $3 then $2 else old.visited_at end
     returning is_blocked`,
    [binary(name), new Date(nowMs), new Date(nowMs - visitStepMs)],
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

export async function listParts(query: Query, name: string): Promise<StoredPart[]> {
  const text = `select ${partColumns} from peerloom_part where mailbox = $1 order by number`;
  return (await query<PartRow>(text, [binary(name)])).map(partOf);
}

/** By id. */
export async function bytesOfParts(
  query: Query,
  name: string,
  parts: readonly StoredPart[],
): Promise<Map<string, Uint8Array>> {
  const bytesById = new Map<string, Uint8Array>();
  for (const run of runsOf(parts, ({ size }) => size, statementBytesMax)) {
    const rows = await query<{ id: Buffer; bytes: Buffer }>(
      'select id, bytes from peerloom_part where mailbox = $1 and id = any ($2)',
      [binary(name), run.map(({ id }) => binary(id))],
    );
    for (const { id, bytes } of rows) bytesById.set(toHex(id), bytes);
  }
  return bytesById;
}

export async function entriesOf(query: Query, rows: readonly MailboxRow[]): Promise<MailboxEntry[]> {
  const entries = new Map(
    rows.map(({ name, visited_at: visited, is_blocked: isBlocked, is_pointer: isPointer = false }) => [
      toHex(name),
      { name: toHex(name), visitedMs: visited.getTime(), isBlocked, isPointer, parts: [] as StoredPart[] },
    ]),
  );
  const text = `select ${partColumns} from peerloom_part where mailbox = any ($1) order by number`;
  for (const row of await query<PartRow>(text, [rows.map(({ name }) => name)]))
    entries.get(toHex(row.mailbox))?.parts.push(partOf(row));
  return [...entries.values()];
}

export async function insertPart(query: Query, name: string, part: WholePart): Promise<void> {
  const { id, number, owner, payer, isLock, size, bytes } = part;
  await query(
    `insert into peerloom_part values ($1, $2, $3, $4, $5, $6, $7, $8)
     on conflict (mailbox, id) do update set bytes = excluded.bytes`,
    [binary(name), binary(id), number, binary(owner), binary(payer), isLock, size, bytes],
  );
}

export async function deleteParts(query: Query, name: string, parts: readonly StoredPart[]): Promise<void> {
  if (parts.length === 0) return;
  const ids = parts.map(({ id }) => binary(id));
  await query('delete from peerloom_part where mailbox = $1 and id = any ($2)', [binary(name), ids]);
}

const isBinding = '(not is_lock and size = 0)';
/** `chargesOf` as a query for `payer` and `bytes`, of the parts that meet `condition`. No list leaves the database. */
const chargesWhere = (condition: string): string => `
  select payer,
    case when is_lock then 0 else greatest(size, ${String(blockBytes)}) end +
    case when not ${isBinding} and row_number() over (partition by mailbox, owner, ${isBinding} order by number) = 1
      then ${String(mailboxAccessBytesMax)} else 0 end as bytes
  from peerloom_part where ${condition}`;

async function sumByPayer(query: Query, charges: string, values: unknown[] = []): Promise<ByPayer> {
  const rows = await query<{ payer: Buffer; sum: string }>(
    `select payer, sum(bytes) from (${charges}) charges group by payer having sum(bytes) <> 0`,
    values,
  );
  return new Map(rows.map(({ payer, sum }) => [toHex(payer), Number(sum)]));
}

/** What the payers' rows lack of their parts' charges. It is one statement, so it compares one moment. */
export const miscounts = (query: Query): Promise<ByPayer> =>
  sumByPayer(query, `${chargesWhere('true')} union all select payer, -bytes from peerloom_usage`);

/** A `ListIdle`, for the mailboxes that were last visited before `before`. */
export async function* listIdle(
  query: Query,
  before: Date,
  payer: string | undefined,
): AsyncIterable<IdleMailbox> {
  const isSole = `and name in (select mailbox from peerloom_part where payer = $3)
    and not exists (select from peerloom_part where mailbox = name and payer <> $3)`;
  // The pages grow: most puts need one mailbox, and a limit that was lowered may take thousands.
  for (let offset = 0; ;) {
    const rows = await query<{ name: Buffer; bytes: string }>(
      `select name, (select coalesce(sum(bytes), 0) from (${chargesWhere('mailbox = name')}) charges) as bytes
       from (select * from peerloom_mailbox
         where visited_at < $1 and not is_blocked ${payer === undefined ? '' : isSole}
         order by is_pointer, visited_at, name offset $2::int limit $2::int + 4) idle
       order by is_pointer, visited_at, name`,
      [before, offset, ...(payer === undefined ? [] : [binary(payer)])],
    );
    if (rows.length === 0) return;
    for (const { name, bytes } of rows) yield { name: toHex(name), bytes: Number(bytes) };
    offset += rows.length;
  }
}

/** Their rows must be locked. Resolves with the change of the payers' sums. */
export async function deleteMailboxes(query: Query, names: readonly Buffer[]): Promise<ByPayer> {
  const charges = await sumByPayer(query, chargesWhere('mailbox = any ($1)'), [names]);
  await query('delete from peerloom_mailbox where name = any ($1)', [names]);
  return new Map([...charges].map(([payer, bytes]) => [payer, -bytes]));
}

/**
 * Adds to the payers' rows, and commits. If the row of `limit.payer` is above `limit.bytesMax` by then, it writes a
 * null instead, which fails the transaction as a conflict. A text of several statements takes no parameters.
 */
export function chargeStatement(byPayer: ByPayer, limit?: { payer: string; bytesMax: number }): string {
  if (byPayer.size === 0) return 'commit';
  const literalOf = (payer: string): string => `decode('${toHex(binary(payer))}', 'hex')`;
  const rows = [...byPayer].map(([payer, bytes]) => `(${literalOf(payer)}, ${String(bytes)}::bigint)`);
  const isOver =
    limit === undefined
      ? 'false'
      : `old.payer = ${literalOf(limit.payer)} and old.bytes > ${String(limit.bytesMax)}`;
  return `insert into peerloom_usage as old select * from (values ${rows.join()}) charges order by 1
    on conflict (payer) do update set bytes = case when ${isOver} then null else old.bytes + excluded.bytes end;
    commit`;
}
