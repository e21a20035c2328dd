/** Opens the store at a location: a folder, or a `postgres://` address. Only the latter loads `pg`. */
import { isDatabaseUrl } from '../options.mjs';
import { MailboxFolder } from './folder.ts';
import type { DurableStore } from './store.ts';

/** For a server. It creates what is missing, and rejects if the location can never be used. */
export async function openStore(location: string): Promise<DurableStore> {
  if (!isDatabaseUrl(location)) return MailboxFolder.open(location);
  return (await import('./postgres.ts')).PostgresStore.open(location);
}

/** For a command. Only the target of a copy creates anything, and only when it is filled. */
export async function storeAt(location: string, role: 'source' | 'target'): Promise<DurableStore> {
  if (!isDatabaseUrl(location)) return new MailboxFolder(location);
  return new (await import('./postgres.ts')).PostgresStore(location, role === 'target');
}
