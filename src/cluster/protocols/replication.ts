/** The protocols that copy: the quorum store, and the four modes of primary-backup. */
import { compareBytes } from '../../base/bytes.ts';
import type { ReplicaRequest } from '../../replication/primary-backup/host.ts';
import { ViewMaster } from '../../replication/primary-backup/master.ts';
import { PrimaryBackup } from '../../replication/primary-backup/primary-backup.ts';
import {
  MemoryReplicaStorage,
  type ReplicaChange,
  type StoredReplica,
  type StoredView,
} from '../../replication/primary-backup/storage.ts';
import type { Mode } from '../../replication/primary-backup/view.ts';
import type { QuorumRequest } from '../../replication/quorum/host.ts';
import { QuorumStore } from '../../replication/quorum/quorum-store.ts';
import {
  MemoryQuorumStorage,
  type QuorumChange,
  type StoredQuorum,
} from '../../replication/quorum/storage.ts';
import type { KeyValueStore, SiblingStore } from '../api.ts';
import { ClusterFailure } from '../failure.ts';
import type { Host } from '../host.ts';
import { Journal } from '../journal.ts';
import { Runner } from '../runner.ts';
import { checkedKey, decodeValue, encodeValue } from '../values.ts';
import { addressOf } from '../wire.ts';

export function quorumStore(host: Host): SiblingStore {
  const [{ member: id, size, timeoutMs, quorum }, { clock }, { members }] = [
    host.settings,
    host.environment,
    host,
  ];
  const { n, r, w } = quorum ?? { n: Math.min(3, size), r: Math.min(2, size), w: Math.min(2, size) };
  const journal = new Journal<MemoryQuorumStorage, QuorumChange, StoredQuorum>(host.store, 'quorum', {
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
    const { values } = await call({ type: 'read', key: checkedKey(key) }, host.deadline(options));
    return values.toSorted(compareBytes).map(decodeValue);
  };
  return {
    siblings,
    get: async (key, options) => (await siblings(key, options)).at(-1),
    async put(key, value, options) {
      const [bytes, signal] = [encodeValue(value), host.deadline(options)];
      const { context } = await call({ type: 'read', key: checkedKey(key) }, signal);
      await call({ type: 'write', key, value: bytes, context }, signal);
    },
  };
}

/** Member 1 begins as primary or head. The last member also runs the master. */
export function primaryBackup(host: Host, mode: Mode): KeyValueStore {
  const [{ member: id, size, timeoutMs }, { clock }] = [host.settings, host.environment];
  const group = { replicas: host.members, master: addressOf(size, 1), clock, failoverMs: 2 * timeoutMs };
  if (id === size) {
    const journal = new Journal<{ last?: StoredView }, StoredView, { last?: StoredView }>(
      host.store,
      'master',
      {
        restore: saved => saved ?? {},
        apply: (disk, view) => void (disk.last = view),
        save: disk => disk,
      },
    );
    new Runner(host, { address: group.master, core: new ViewMaster(group, journal.state.last), journal });
  }
  const journal = new Journal<MemoryReplicaStorage, ReplicaChange, StoredReplica>(host.store, 'replica', {
    restore: saved => new MemoryReplicaStorage(saved),
    apply: (disk, change) => disk.change(change),
    save: disk => disk,
  });
  const core = new PrimaryBackup({ ...group, id, mode, timeoutMs: 5 * timeoutMs }, journal.state);
  const runner = new Runner(host, { address: id, core, journal });
  async function call(what: ReplicaRequest & { type: 'read' | 'write' }, signal: AbortSignal) {
    const outcome = await runner.call(what.type, signal, request => ({
      request,
      effects: core.ask(request, what),
    }));
    if (!outcome.ok) throw new ClusterFailure(outcome.reason === 'in-doubt' ? 'in-doubt' : 'unavailable');
    return outcome.value && decodeValue(outcome.value);
  }
  return {
    get: async (key, options) => call({ type: 'read', key: checkedKey(key) }, host.deadline(options)),
    async put(key, value, options) {
      await call({ type: 'write', key: checkedKey(key), value: encodeValue(value) }, host.deadline(options));
    },
  };
}
