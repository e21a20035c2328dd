/**
 * What a program holds of a member. It drops the protocol's state machines and their data when the member
 * stops.
 */
import { checkKnown } from '../../base/arguments.ts';
import { assert } from '../../base/assert.ts';
import type { Member, Role } from './api.ts';
import type { Host } from './host.ts';
import { checkedKey, decodeValue } from './values.ts';

/** A protocol that runs on a host. */
export interface Running<Store> {
  readonly store: Store;
  role(): Role;
  /** At least those that begin with `prefix`, in any order. */
  keys(prefix: string, signal: AbortSignal): Promise<Iterable<string>>;
  localCopy(): ReadonlyMap<string, Uint8Array>;
}

type Method = (...parameters: unknown[]) => unknown;

export function handleOf<Store extends object>(host: Host, started: Running<Store>): Store & Member {
  // No closure here may refer to `started`.
  let running: Running<Store> | undefined = started;
  host.onClose(() => (running = undefined));
  function current(): Running<Store> {
    host.checkOpen();
    assert(running !== undefined, 'an open member runs its protocol');
    return running;
  }
  const methods = Object.keys(started.store).map(name => {
    const call: Method = (...parameters) => (current().store[name as keyof Store] as Method)(...parameters);
    const callAsync: Method = (...parameters) => new Promise(resolve => resolve(call(...parameters)));
    return [name, name === 'now' ? call : callAsync];
  });
  const member: Member = {
    async keys(options = {}) {
      const { prefix = '' } = options;
      if (typeof options !== 'object' || typeof prefix !== 'string')
        throw new TypeError('keys() takes { prefix, signal }, where prefix is a string');
      checkKnown('keys()', options, ['prefix', 'signal']);
      const keys = await host.call({ signal: options.signal }, signal =>
        current().keys(prefix && checkedKey(prefix), signal),
      );
      return [...keys].filter(key => key.startsWith(prefix)).sort();
    },
    localCopy: () => new Map([...current().localCopy()].map(([key, bytes]) => [key, decodeValue(bytes)])),
    role: () => running?.role() ?? 'stopped',
    reachable: () => host.reachable(),
    close: () => host.close(),
  };
  return { ...(Object.fromEntries(methods) as Store), ...member };
}
