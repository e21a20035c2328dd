/** The two stores for tests that run on both, and what a test does to a store behind the server's back. */
import { mkdtempSync, readdirSync, rmSync, utimesSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeEach, describe, onTestFinished } from 'vitest';
import { whyMissing } from '../../scripts/programs.mjs';
import { mailboxNameOf } from '../../src/services/mailbox/keys.ts';
import { isDatabaseUrl } from '../options.mjs';
import { PostgresServer, sql } from './postgres-server.testing.ts';
import { hashing } from './store.ts';

export const nameOf = ({ token }: { readonly token: Uint8Array }): string => mailboxNameOf(hashing, token);

/** It is removed after the test's other cleanups. */
export function newFolder(): string {
  const folder = mkdtempSync(join(tmpdir(), 'peerloom-mailboxes-'));
  onTestFinished(() => rmSync(folder, { recursive: true, force: true, maxRetries: 3 }));
  return folder;
}

/** Call it at the top of a file. The server starts when a test first asks for it. */
export function usePostgres(): () => Promise<PostgresServer> {
  let starting: Promise<PostgresServer> | undefined;
  afterAll(async () => (await starting)?.remove());
  return () => (starting ??= PostgresServer.start());
}

/** A suite of the second tier, which is skipped without PostgreSQL. */
export function describeWithPostgres(name: string, suite: () => void): void {
  describe(name, { tags: 'rest' }, () => {
    beforeEach(({ skip }) => {
      const why = whyMissing('postgresql');
      skip(why !== undefined, why);
    });
    suite();
  });
}

/** Runs `suite` on each store. `newStore` resolves with the location of an empty one. */
export function describeStores(
  postgres: () => Promise<PostgresServer>,
  suite: (newStore: () => Promise<string>) => void,
): void {
  describe('in a folder', () => suite(() => Promise.resolve(newFolder())));
  describeWithPostgres('in PostgreSQL', () => suite(async () => (await postgres()).newDatabase()));
}

export async function setLastVisit(location: string, name: string, daysAgo: number): Promise<void> {
  const then = new Date(Date.now() - daysAgo * 24 * 3_600_000);
  if (isDatabaseUrl(location))
    await sql(location, "update peerloom_mailbox set visited_at = $2 where name = decode($1, 'hex')", [
      name,
      then,
    ]);
  else
    for (const file of readdirSync(location))
      if (file.startsWith(name)) utimesSync(join(location, file), then, then);
}

export async function damageParts(location: string, name: string): Promise<void> {
  if (isDatabaseUrl(location))
    await sql(location, "update peerloom_part set bytes = 'rot' where mailbox = decode($1, 'hex')", [name]);
  else for (const file of readdirSync(join(location, name))) writeFileSync(join(location, name, file), 'rot');
}

/** The names for which the store has an entry, also one without parts. */
export async function namesIn(location: string): Promise<string[]> {
  if (!isDatabaseUrl(location)) return readdirSync(location).filter(file => /^[0-9a-f]{64}/.test(file));
  const rows = await sql<{ name: Buffer }>(location, 'select name from peerloom_mailbox');
  return rows.map(({ name }) => name.toString('hex'));
}
