/**
 * The Raft group's rows and their fencing token, for a tab that becomes or stops being the primary tab
 * (AGREE36 in src/replica/raft-group/SPEC.md).
 */
import type { IDBPTransaction } from 'idb';
import { fromHex } from '../../base/bytes.ts';
import type { SpaceId } from '../../base/ids.ts';
import { FoundRecords } from '../records.ts';
import type { StoredSpace } from '../store.ts';
import { Connection } from './connection.ts';
import { bytesOf, databaseNameOf, fencingTokenKey } from './indexeddb-store.ts';

type MemberStates = Pick<StoredSpace, 'agreement' | 'damaged'>;
type Transaction<Mode extends IDBTransactionMode> = IDBPTransaction<unknown, string[], Mode>;

export class MemberStateStore {
  readonly #connection: Connection<unknown>;
  /** The last token that this tab has raised. */
  #raised = 0;

  constructor(spaceId: SpaceId) {
    this.#connection = new Connection(databaseNameOf(spaceId));
  }

  readToken(): Promise<number> {
    return this.#read(tokenIn);
  }
  readMemberStates(): Promise<MemberStates> {
    return this.#read(memberStatesIn);
  }

  /** It need not be durable: a power cut also ends every tab that has an older token. */
  raiseToken(): Promise<{ readonly token: number; readonly stored: MemberStates }> {
    return this.#in('readwrite', async transaction => {
      const [before, stored] = await Promise.all([tokenIn(transaction), memberStatesIn(transaction)]);
      await transaction.objectStore('snapshots').put(before + 1, fencingTokenKey);
      this.#raised = before + 1;
      return { token: before + 1, stored };
    });
  }
  /** For a database that was cleared. Resolves with this tab's token, which a higher one of another tab outranks. */
  restoreToken(): Promise<number> {
    return this.#in('readwrite', async transaction => {
      const token = Math.max(this.#raised, await tokenIn(transaction));
      await transaction.objectStore('snapshots').put(token, fencingTokenKey);
      return this.#raised;
    });
  }

  close(): void {
    this.#connection.close();
  }

  #read<Value>(read: (transaction: Transaction<'readonly'>) => Promise<Value>): Promise<Value> {
    return this.#in('readonly', transaction => {
      const value = read(transaction);
      // So that it ends even if this tab is frozen now.
      transaction.commit();
      return value;
    });
  }

  #in<Mode extends IDBTransactionMode, Value>(
    mode: Mode,
    run: (transaction: Transaction<Mode>) => Promise<Value>,
  ): Promise<Value> {
    return this.#connection.use(async database => {
      const transaction = database.transaction(['agreement', 'snapshots'], mode, { durability: 'relaxed' });
      const [value] = await Promise.all([run(transaction), transaction.done]);
      return value;
    });
  }
}

async function tokenIn(transaction: Transaction<IDBTransactionMode>): Promise<number> {
  const token: unknown = await transaction.objectStore('snapshots').get(fencingTokenKey);
  return typeof token === 'number' && Number.isSafeInteger(token) ? token : 0;
}

async function memberStatesIn(transaction: Transaction<IDBTransactionMode>): Promise<MemberStates> {
  const rows = transaction.objectStore('agreement');
  const [keys, records] = await Promise.all([rows.getAllKeys(), rows.getAll()]);
  const found = new FoundRecords();
  for (const [at, key] of keys.entries()) found.agreementRow(fromHex(key as string), bytesOf(records[at]));
  return found;
}
