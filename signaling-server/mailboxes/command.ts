/** `peerloom mailboxes`: a host's tools, for a folder and for PostgreSQL. None of them talks to a server. */
import { isIP } from 'node:net';
import { parseArgs } from 'node:util';
import { errorMessage } from '../../src/base/errors.ts';
import { addressKey } from '../limits/addresses.ts';
import { isDatabaseUrl, locationProblem, shownLocation } from '../options.mjs';
import { copyStore } from './copy.ts';
import { mailboxesOfLink } from './link-mailboxes.ts';
import { storeAt } from './location.ts';
import { payerOf, type DurableStore, type OnUnreadable } from './store.ts';
import { sizeText, usageReport } from './usage.ts';

const help = `peerloom mailboxes COMMAND [--mailboxes STORE]

A store is a folder or a postgres:// address, as the server was given it. PEERLOOM_MAILBOXES can name it instead.

  usage [--address IP]   list the largest mailboxes and the addresses that store most, or what one address stores
  block LINK             delete what a guest link or an invitation leads to, and refuse it from now on.
                         Put the link in quotes
  backup DIR             copy the store into a new folder, which a server can use as it is
  copy FROM TO           copy a store into an empty one, to move between a folder and PostgreSQL

Stop the server for copy, or it acknowledges uploads that the copy lacks. The others work while it runs.`;

export interface Terminal {
  readonly print: (text: string) => void;
  readonly warn: (text: string) => void;
}

/** Its message is a whole sentence for the operator. */
class CommandFailure extends Error {
  override readonly name = 'CommandFailure';
}

const operandCounts: Readonly<Record<string, number>> = { usage: 0, block: 1, backup: 1, copy: 2 };

/** Resolves with the exit status. */
export async function runMailboxesCommand(
  args: readonly string[],
  env: Readonly<Record<string, string | undefined>>,
  { print, warn }: Terminal,
): Promise<number> {
  let unreadable = 0;
  const skip: OnUnreadable = error => {
    unreadable++;
    warn(`Skipped a mailbox that can’t be read: ${errorMessage(error)}`);
  };
  try {
    print(await run(args, env.PEERLOOM_MAILBOXES?.trim() ?? '', skip));
  } catch (error) {
    if (!(error instanceof CommandFailure)) throw error;
    warn(error.message);
    return 1;
  }
  if (unreadable > 0) warn(`The result is incomplete. Mailboxes that were skipped: ${String(unreadable)}.`);
  return unreadable > 0 ? 1 : 0;
}

function readArgs(args: readonly string[]) {
  const options = {
    mailboxes: { type: 'string' },
    address: { type: 'string' },
    help: { type: 'boolean', short: 'h' },
  } as const;
  try {
    return parseArgs({ args: [...args], options, allowPositionals: true });
  } catch (cause) {
    throw new CommandFailure(`${errorMessage(cause).split('. ')[0] ?? ''}. Usage:\n\n${help}`, { cause });
  }
}

async function run(args: readonly string[], defaultLocation: string, skip: OnUnreadable): Promise<string> {
  const { values, positionals } = readArgs(args);
  if (values.help === true) return help;
  const [command = '', first = '', second = ''] = positionals;
  if (operandCounts[command] !== positionals.length - 1 || positionals.includes(''))
    throw new CommandFailure(`Usage: ${help}`);
  if (values.address !== undefined && command !== 'usage')
    throw new CommandFailure('--address is an option of usage only.');
  if (command === 'copy') return copy(first, second, skip);
  const location = values.mailboxes ?? defaultLocation;
  if (location === '') throw new CommandFailure('Name the store with --mailboxes, or in PEERLOOM_MAILBOXES.');
  if (command === 'usage') return usage(location, values.address, skip);
  if (command === 'block') return block(location, first);
  if (isDatabaseUrl(first)) throw new CommandFailure('backup needs a folder. copy can fill a database.');
  return copy(location, first, skip);
}

/** `action` completes "Can’t …", which is followed by the location. */
async function withStore<Result>(
  location: string,
  role: 'source' | 'target',
  action: string,
  use: (store: DurableStore) => Promise<Result>,
): Promise<Result> {
  const problem = locationProblem(location);
  if (problem !== undefined) throw new CommandFailure(`A store ${problem}`);
  const store = await storeAt(location, role);
  try {
    return await use(store);
  } catch (cause) {
    if (cause instanceof CommandFailure) throw cause;
    throw new CommandFailure(`Can’t ${action} ${shownLocation(location)}: ${errorMessage(cause)}`, { cause });
  } finally {
    await store.close();
  }
}

/** Refuses a location that no server has used, so that a mistyped path is not taken for an empty store. */
function withSource(
  location: string,
  use: (store: DurableStore, salt: Uint8Array) => Promise<string>,
): Promise<string> {
  return withStore(location, 'source', 'use', async store => {
    const salt = await store.setting('salt');
    if (salt === undefined) throw new Error('no server has stored mailboxes there.');
    return use(store, salt);
  });
}

function usage(location: string, address: string | undefined, skip: OnUnreadable): Promise<string> {
  if (address !== undefined && isIP(address) === 0)
    throw new CommandFailure(`--address needs an IP address, not "${address}".`);
  return withSource(location, (store, salt) =>
    usageReport(store.scan(skip), address === undefined ? undefined : payerOf(salt, addressKey(address))),
  );
}

function block(location: string, link: string): Promise<string> {
  const found = mailboxesOfLink(link);
  if (found === undefined)
    throw new CommandFailure('block needs a whole guest link or invitation, with all that follows its "#".');
  return withSource(location, async store => {
    const parts = [];
    for (const name of found.names) parts.push(...(await store.block(name)));
    const bytes = parts.reduce((sum, { size }) => sum + size, 0);
    return [
      `The ${found.kind} is blocked.`,
      parts.length > 0
        ? `Parts deleted: ${String(parts.length)}, with ${sizeText(bytes)}.`
        : 'Nothing was stored for it here. Check that the link is of this server.',
      'Its members keep their own copies, and can make a new link.',
      ...found.names.map(name => `  ${name}`),
    ].join('\n');
  });
}

function copy(from: string, to: string, skip: OnUnreadable): Promise<string> {
  return withSource(from, source =>
    withStore(to, 'target', `copy ${shownLocation(from)} to`, async target => {
      const { mailboxes, blocks, parts, bytes } = await copyStore(source, target, skip);
      return `Copied to ${shownLocation(to)}. Mailboxes: ${String(mailboxes)}. Parts: ${String(parts)}, with ${sizeText(bytes)}. Blocked mailboxes: ${String(blocks)}.`;
    }),
  );
}
