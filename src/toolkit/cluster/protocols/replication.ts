/** The replication protocols of a cluster: the quorum store, and the four modes of primary-backup. */
import { compareBytes } from '../../../base/bytes.ts';
import type { ReplicaRequest } from '../../replication/primary-backup/host.ts';
import { ViewMaster } from '../../replication/primary-backup/master.ts';
import { PrimaryBackup } from '../../replication/primary-backup/primary-backup.ts';
import {
  MemoryReplicaStorage,
  type ReplicaChange,
  type StoredReplica,
  type StoredView,
} from '../../replication/primary-backup/storage.ts';
import { isChained, type Mode } from '../../replication/primary-backup/view.ts';
import type { QuorumRequest } from '../../replication/quorum/host.ts';
import { QuorumStore } from '../../replication/quorum/quorum-store.ts';
import {
  MemoryQuorumStorage,
  type QuorumChange,
  type StoredQuorum,
} from '../../replication/quorum/storage.ts';
import type { CallOptions, KeyValueStore, Role, SiblingStore } from '../api.ts';
import { Journal } from '../disk/journal.ts';
import { ClusterFailure } from '../failure.ts';
import type { Running } from '../handle.ts';
import type { Host } from '../host.ts';
import { Runner } from '../runner.ts';
import { checkedKey, decodeValue, encodeValue, valuesOf } from '../values.ts';
import { addressOf } from '../wire.ts';
import { startKeyListing } from './key-listing.ts';

export function quorumStore(host: Host): Running<SiblingStore> {
  const [{ member: id, size, timeoutMs, quorum }, { clock }, { members }] = [
    host.settings,
    host.environment,
    host,
  ];
  const { n, r, w } = quorum ?? { n: Math.min(3, size), r: Math.min(2, size), w: Math.min(2, size) };
  const journal = new Journal<MemoryQuorumStorage, QuorumChange, StoredQuorum>(host.disk, 'quorum', {
    restore: saved => new MemoryQuorumStorage(saved),
    apply: (disk, change) => disk.change(change),
    save: disk => disk,
  });
  const core = new QuorumStore({ id, members, clock, n, r, w, timeoutMs: 5 * timeoutMs }, journal.state);
  const runner = new Runner(host, { address: id, core, journal });
  async function call(what: QuorumRequest & { type: 'read' | 'write' }, signal: AbortSignal) {
    const outcome = await runner.call(what.type, signal, request => ({
      request,
      effects: core.ask(request, what),
    }));
    if (outcome.ok) return outcome;
    throw new ClusterFailure(what.type === 'write' && 'had' in outcome ? 'in-doubt' : 'unavailable', outcome);
  }
  const siblings: SiblingStore['siblings'] = async (key, options) => {
    const read = { type: 'read', key: checkedKey(key) } as const;
    const { values } = await host.call(options, signal => call(read, signal));
    return values.toSorted(compareBytes).map(decodeValue);
  };
  const store: SiblingStore = {
    siblings,
    get: async (key, options) => (await siblings(key, options)).at(-1),
    async put(key, value, options) {
      const bytes = encodeValue(value);
      async function replace(signal: AbortSignal): Promise<void> {
        const { context } = await call({ type: 'read', key }, signal);
        await call({ type: 'write', key, value: bytes, context }, signal);
      }
      await host.call(options, replace, [checkedKey(key)]);
    },
  };
  const { records } = journal.state;
  return {
    store,
    role: () => 'peer',
    keys: startKeyListing(host, size - w + 1, () => records.keys()),
    localCopy: () =>
      valuesOf(records, versions =>
        versions
          .flatMap(({ value }) => (value ? [value] : []))
          .sort(compareBytes)
          .at(-1),
      ),
  };
}

/** Member 1 begins as primary or head. The last member also runs the master. */
export function primaryBackup(host: Host, mode: Mode): Running<KeyValueStore> {
  const [{ member: id, size, timeoutMs }, { clock }] = [host.settings, host.environment];
  // The master must outwait every lease, whatever `timeoutMs` the others run with. So leases keep
  // their length from the founding, and the master can only become more patient.
  const group = {
    replicas: host.members,
    master: addressOf(size, 1),
    clock,
    failoverMs: 2 * host.foundingTimeoutMs,
  };
  if (id === size) {
    const journal = new Journal<{ last?: StoredView }, StoredView, { last?: StoredView }>(
      host.disk,
      'master',
      {
        restore: saved => saved ?? {},
        apply: (disk, view) => void (disk.last = view),
        save: disk => disk,
      },
    );
    const failoverMs = Math.max(group.failoverMs, 2 * timeoutMs);
    const core = new ViewMaster({ ...group, failoverMs }, journal.state.last);
    new Runner(host, { address: group.master, core, journal });
  }
  const journal = new Journal<MemoryReplicaStorage, ReplicaChange, StoredReplica>(host.disk, 'replica', {
    restore: saved => new MemoryReplicaStorage(saved),
    apply: (disk, change) => disk.change(change),
    save: disk => disk,
  });
  const core = new PrimaryBackup({ ...group, id, mode, timeoutMs: 5 * timeoutMs }, journal.state);
  const runner = new Runner(host, { address: id, core, journal });
  async function call(what: ReplicaRequest & { type: 'read' | 'write' }, options?: CallOptions) {
    const outcome = await host.call(options, signal =>
      runner.call(what.type, signal, request => ({ request, effects: core.ask(request, what) })),
    );
    if (!outcome.ok) throw new ClusterFailure(outcome.reason === 'in-doubt' ? 'in-doubt' : 'unavailable');
    return outcome.value && decodeValue(outcome.value);
  }
  function localCopy(): Map<string, Uint8Array> {
    // A pending entry may have been acknowledged further down the chain.
    const { records, pending } = journal.state;
    return valuesOf([...records, ...pending.map(entry => [entry.key, entry] as const)], ({ value }) => value);
  }
  return {
    store: {
      get: (key, options) => call({ type: 'read', key: checkedKey(key) }, options),
      async put(key, value, options) {
        await call({ type: 'write', key: checkedKey(key), value: encodeValue(value) }, options);
      },
    },
    role: () => roleOf(core, mode),
    keys: startKeyListing(host, 1, () => (core.isServing ? localCopy().keys() : undefined)),
    localCopy,
  };
}

function roleOf({ id, view, isServing }: PrimaryBackup, mode: Mode): Role {
  if (!isServing) return 'recovering';
  const serving = view.chain.filter(({ state }) => state === 'serving');
  if (serving[0]?.id === id) return isChained(mode) ? 'head' : 'primary';
  if (!isChained(mode)) return 'backup';
  return serving.at(-1)?.id === id ? 'tail' : 'middle';
}
