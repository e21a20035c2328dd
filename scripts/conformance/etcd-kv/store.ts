/**
 * The store of etcd, as an application has it on ours. Revisions, transactions and leases are the
 * same, but for some names:
 *
 * - etcd's empty store is at revision 1, ours at 0.
 * - There the client names a lease, here the log does.
 * - `version`, how often a key was written since it was created, is counted from the key's history.
 *
 * Keys that go with a lease are not the machine's affair: a value says here which lease it goes
 * with, and the client that revokes that one deletes them. There is one client, so what it has read
 * still stands when it writes.
 */
import { utf8 } from '../../../src/base/bytes.ts';
import { counterMax, ttlMsMax } from '../../../src/base/limits.ts';
import {
  transaction,
  type Comparison,
  type KeyRange,
  type Operation,
  type Version,
} from '../../../src/consensus/machine/commands.ts';
import type { Machine } from '../../../src/consensus/machine/machine.ts';
import { Watch } from '../../../src/consensus/machine/watch.ts';
import type { Written } from '../../../src/consensus/machine/watch-promises.testing.ts';
import { Group } from './group.ts';

/** What a transaction does. */
interface Step {
  readonly put?: { readonly key: string; readonly value: unknown; readonly lease?: number };
  readonly delete?: { readonly key: string };
  readonly get?: { readonly key: string; readonly revision?: number };
  readonly list?: { readonly prefix: string; readonly limit?: number; readonly revision?: number };
}
type Condition = { readonly key: string } & ({ readonly revision: number } | { readonly version: number });
/** Has one of them. */
export interface Request extends Step {
  readonly txn?: {
    readonly if: readonly Condition[];
    readonly then: readonly Step[];
    readonly else: readonly Step[];
  };
  readonly grant?: { readonly lease: number };
  readonly revoke?: { readonly lease: number };
  readonly defragment?: object;
}

/** Undefined: refused. */
export type Answer = Readonly<Record<string, unknown>> | undefined;
/** In an answer: it may be anything. */
export const open = Symbol('open');

/** What the machine keeps under a key. */
interface Kept {
  readonly value: unknown;
  /** As the log names it. */
  readonly lease?: number | undefined;
}

const fromOurs = (revision: number): number => revision + 1;
/** 0 is before all revisions in both. No key was written by etcd's revision 1. */
const toOurs = (revision: number): number => (revision === 0 ? 0 : revision - 1 || counterMax);

export class Store {
  readonly #group: Group;
  /** The leases of the client, and what the log calls them. */
  readonly #leases: Map<number, number>;

  private constructor(group: Group, leases: Map<number, number>) {
    this.#group = group;
    this.#leases = leases;
  }
  static empty(): Store {
    return new Store(Group.found(), new Map());
  }
  copy(): Store {
    return new Store(this.#group.copy(), new Map(this.#leases));
  }

  do(request: Request): Answer {
    const { put, delete: removed, get, list, txn, grant, revoke, defragment } = request;
    if (get !== undefined) return this.#read(get, key => key === get.key);
    if (list !== undefined) return this.#read(list, key => key.startsWith(list.prefix));
    if (put !== undefined) return this.#transact([], [request]);
    if (removed !== undefined) {
      const deleted = this.#group.read().get(removed.key) === undefined ? 0 : 1;
      return { deleted, ...this.#transact([], [request]) };
    }
    if (txn !== undefined) return this.#transact(txn.if, txn.then, txn.else);
    if (grant !== undefined) return this.#grant(grant.lease);
    if (revoke !== undefined) return this.#revoke(revoke.lease);
    // The machine leaves nothing behind that had to be put in order.
    if (defragment !== undefined) return {};
    throw new Error(`unknown request ${JSON.stringify(request)}`);
  }
  /** Two stores that say the same here answer alike from now on. */
  state(): string {
    const kept = changes(this.#group.read()).map(({ key, value, revision }) => [
      key,
      value && textOf(value),
      revision,
    ]);
    return JSON.stringify([kept, [...this.#leases]]);
  }
  /** Every change, in order. */
  written(): readonly Written[] {
    return changes(this.#group.read()).map(({ key, value, revision }) => ({
      key,
      value: value && JSON.stringify(keptIn(value).value),
      revision: fromOurs(revision),
    }));
  }

  #revision(): number {
    return fromOurs(this.#group.read().revision);
  }
  #read(
    { revision = 0, limit = 0 }: { readonly revision?: number; readonly limit?: number },
    matches: (key: string) => boolean,
  ): Answer {
    const now = this.#revision();
    if (revision > now) return undefined;
    // The model of etcd that the stories were judged by keeps no past: of a read there it knows the
    // present revision alone.
    if (revision !== 0 && revision < now) return { values: open, count: open, revision: now };
    const machine = this.#group.read();
    const read = machine.range({ from: '' });
    if (!read.ok) return undefined;
    const found = read.items.filter(({ key }) => matches(key));
    const values = found.slice(0, limit === 0 ? Infinity : limit).map(item => ({
      key: item.key,
      value: keptIn(item.value).value,
      modified: fromOurs(item.revision),
      version: versionOf(machine, item),
    }));
    return { values, count: found.length, revision: now };
  }
  #transact(
    conditions: readonly Condition[],
    then: readonly Step[],
    otherwise: readonly Step[] = [],
  ): Answer {
    const comparisons = conditions.map(condition => this.#comparison(condition));
    const operationsOf = (steps: readonly Step[]) => steps.flatMap(step => this.#operations(step));
    const result = this.#group.ask(transaction(comparisons, operationsOf(then), operationsOf(otherwise)));
    if (result.type !== 'transacted') return undefined;
    const { succeeded, revision } = result;
    return { succeeded, results: (succeeded ? then : otherwise).length, revision: fromOurs(revision) };
  }
  #comparison(condition: Condition): Comparison {
    const { key } = condition;
    if ('revision' in condition) return { type: 'revision', key, revision: toOurs(condition.revision) };
    const machine = this.#group.read();
    const found = machine.get(key);
    const isIt = condition.version === (found === undefined ? 0 : versionOf(machine, found));
    return { type: 'revision', key, revision: isIt ? (found?.revision ?? 0) : counterMax };
  }
  /** Reads change nothing, and of their answers a story tells only how many there are. */
  #operations({ put, delete: removed }: Step): readonly Operation[] {
    if (removed !== undefined) return [{ type: 'delete', key: removed.key }];
    if (put === undefined) return [];
    const { key, value, lease: name = 0 } = put;
    const lease = this.#leases.get(name);
    if (name !== 0 && (lease === undefined || !this.#isAlive(lease))) return [];
    const kept: Kept = { value, lease };
    return [{ type: 'put', key, value: utf8(JSON.stringify(kept)) }];
  }
  #isAlive(lease: number): boolean {
    return this.#group.ask({ type: 'renew', lease }).type === 'granted';
  }
  #grant(lease: number): Answer {
    const granted = this.#group.ask({ type: 'grant', ttlMs: ttlMsMax });
    if (granted.type !== 'granted') return undefined;
    this.#leases.set(lease, granted.lease);
    return { revision: this.#revision() };
  }
  #revoke(name: number): Answer {
    const lease = this.#leases.get(name);
    if (lease !== undefined) {
      const read = this.#group.read().range({ from: '' });
      const gone = read.ok ? read.items.filter(({ value }) => keptIn(value).lease === lease) : [];
      this.#group.ask(
        transaction(
          [],
          gone.map(({ key }) => ({ type: 'delete', key })),
        ),
      );
      this.#group.ask({ type: 'revoke', lease });
      this.#leases.delete(name);
    }
    return { revision: this.#revision() };
  }
}

function changes(machine: Machine, range: KeyRange = { from: '' }, from = 1): readonly Version[] {
  const told = machine.take(new Watch(range, from), Infinity);
  if (!told.ok) throw new Error('the history is compacted');
  return told.changes;
}
function versionOf(machine: Machine, { key, createdRevision }: Version): number {
  return changes(machine, { from: key, to: `${key}\0` }, createdRevision).length;
}
const textOf = (value: Uint8Array): string => new TextDecoder().decode(value);
const keptIn = (value: Uint8Array | undefined): Kept =>
  JSON.parse(value === undefined ? '{}' : textOf(value)) as Kept;
