/**
 * A store on atomic commit: write all, read one. The writer coordinates, and every member takes part.
 * A key is locked from the vote to the decision, and reads wait for that lock, so a local read is
 * linearizable. With TrueTime, versions have commit timestamps (Corbett et al. 2012, section 4.1).
 */
import { decode, Writer } from '../../../base/codec.ts';
import type { IntervalClock } from '../../../clocks/interval-clock.ts';
import { AtomicCommit } from '../../../consensus/commit/atomic-commit.ts';
import {
  changeCommits,
  type CommitChange,
  type CommitEffect,
  type CommitRecord,
  type Decision,
} from '../../../consensus/commit/journal.ts';
import { coordinatorOf, type TransactionId } from '../../../consensus/commit/messages.ts';
import { keyBytesMax } from '../../replication/wire.ts';
import type { CallOptions, CommitStore } from '../api.ts';
import { Journal } from '../disk/journal.ts';
import { ClusterFailure } from '../failure.ts';
import type { Running } from '../handle.ts';
import type { Host } from '../host.ts';
import { Runner } from '../runner.ts';
import { checkedKey, decodeValue, encodeValue, valuesOf } from '../values.ts';
import { addressOf, memberAt } from '../wire.ts';
import { startTrueTime } from './true-time.ts';

/** Pinned: stored by field name. */
interface Version {
  readonly key: string;
  readonly value: Uint8Array;
  readonly id: TransactionId;
  readonly timestampMs: number;
}
/** By key, oldest first. */
type Versions = Map<string, readonly Version[]>;
type Records = Map<string, CommitRecord>;

const versionsMax = 64;

class CommitCore extends AtomicCommit {
  pass(): readonly CommitEffect[] {
    return this.tick();
  }
}

export function commitStore(host: Host, phases: 2 | 3): Running<CommitStore> {
  const [{ member, timeoutMs, clockErrorMs }, { clock }] = [host.settings, host.environment];
  const trueTime = clockErrorMs === undefined ? undefined : startTrueTime(host, clockErrorMs);
  const data = new Journal<Versions, Version, Versions>(host.disk, 'data', {
    restore: saved => new Map(saved),
    apply(versions, version) {
      const before = versions.get(version.key) ?? [];
      // A restart repeats `finish`.
      if (before.at(-1)?.id !== version.id)
        versions.set(version.key, [...before, version].slice(trueTime ? -versionsMax : -1));
    },
    save: versions => versions,
  });

  function start(name: string, id: number) {
    const journal = new Journal<Records, CommitChange, Records>(host.disk, name, {
      restore: saved => new Map(saved),
      apply: changeCommits,
      save: records => records,
    });
    const core = new CommitCore(
      { id, clock, phases, timeoutMs, ...(trueTime && { trueTime }) },
      journal.state.values(),
    );
    return {
      core,
      runner: new Runner<CommitEffect, Decision>(host, { address: id, core, journal, onEffect }),
    };
  }
  const [coordinator, participant] = [
    start('coordinator', addressOf(member, 1)),
    start('participant', member),
  ];
  const locks = new Map([...participant.core.unfinished].map(([id, payload]) => [id, decodeWrites(payload)]));
  const holdersOf = (key: string) => [...locks].flatMap(([id, writes]) => (writes.has(key) ? [id] : []));

  /** The decision that frees a lock may be on its way. The wait is short, since it can also be a deadlock. */
  async function prepare(id: TransactionId, writes: Map<string, Uint8Array>): Promise<void> {
    const { core, runner } = participant;
    const holders = () => [...writes.keys()].flatMap(holdersOf);
    // One coordinator's writes of a key take turns, so its earlier one is decided and cannot deadlock.
    const isOwnLock = holders().every(holder => coordinatorOf(holder) === coordinatorOf(id));
    const waitMs = isOwnLock ? 2 * timeoutMs : Math.ceil(timeoutMs / 4);
    await host.until(() => holders().length === 0, AbortSignal.timeout(waitMs)).catch(() => undefined);
    host.guard(() => {
      if (core.status(id)?.state !== 'working') return;
      if (holders().length === 0) locks.set(id, writes);
      runner.run(core.vote(id, locks.has(id)));
    });
  }
  function onEffect(effect: CommitEffect): void {
    if (effect.type === 'decided') coordinator.runner.answer(effect.id, effect);
    else if (effect.type === 'prepare') void prepare(effect.id, decodeWrites(effect.payload));
    else if (effect.type === 'split') host.emit({ type: 'split', member: memberAt(effect.by) });
    else if (effect.type === 'blocked')
      for (const address of effect.waitingFor) host.emit({ type: 'blocked', member: memberAt(address) });
    else if (effect.type === 'finish') {
      const { id, outcome, payload, timestampMs = 0 } = effect;
      const versions = [...decodeWrites(payload)].map(([key, value]) => ({ key, value, id, timestampMs }));
      host.when(outcome === 'commit' ? data.write(versions) : Promise.resolve(), () => {
        locks.delete(id);
        participant.runner.run(participant.core.finished(id));
      });
    }
  }

  /** Waits for the present holder of the lock only: a later one commits after this call began. */
  async function versionsOf(key: string, signal: AbortSignal): Promise<readonly Version[]> {
    const holders = holdersOf(checkedKey(key));
    return host.until(() => !holders.some(id => locks.has(id)) && (data.state.get(key) ?? []), signal);
  }
  function clockOf(method: string): IntervalClock {
    if (trueTime === undefined) throw new TypeError(`${method}() needs the option clockErrorMs`);
    return trueTime;
  }
  const putAll = async (entries: object, options?: CallOptions) => {
    if (Object.prototype.toString.call(entries) !== '[object Object]')
      throw new TypeError('putAll() takes a plain object of keys and values');
    const writer = new Writer();
    for (const [key, value] of Object.entries(entries))
      writer.varString(checkedKey(key)).varBytes(encodeValue(value));
    const payload = writer.finish();
    const commit = (signal: AbortSignal) =>
      coordinator.runner.call('write', signal, () => {
        const { id, effects } = coordinator.core.begin(new Map(host.members.map(to => [to, payload])));
        return { request: id, effects };
      });
    const { outcome, timestampMs } = await host.call(options, commit, Object.keys(entries));
    if (outcome === 'abort') throw new ClusterFailure('aborted');
    return timestampMs;
  };
  const store: CommitStore = {
    putAll,
    async put(key, value, options) {
      await putAll({ [checkedKey(key)]: value }, options);
    },
    async get(key, options) {
      const version = (await versionsOf(key, host.deadline(options))).at(-1);
      return version && decodeValue(version.value);
    },
    async getAt(key, timestampMs, options) {
      const [time, signal] = [clockOf('getAt'), host.deadline(options)];
      if (!Number.isFinite(timestampMs))
        throw new TypeError(`a timestamp is a number of milliseconds; got ${timestampMs}`);
      // Whatever locks the key after this gets a later timestamp.
      await host.until(() => time.now()[0] > timestampMs, signal);
      const versions = await versionsOf(key, signal);
      const version = versions.findLast(one => one.timestampMs <= timestampMs);
      if (version === undefined && versions.length === versionsMax) throw new ClusterFailure('compacted');
      return version && decodeValue(version.value);
    },
    now: () => clockOf('now').now(),
  };
  return {
    store,
    role: () => 'peer',
    keys(_prefix, signal) {
      const holders = [...locks.keys()];
      return host.until(() => !holders.some(id => locks.has(id)) && [...data.state.keys()], signal);
    },
    localCopy: () => valuesOf(data.state, versions => versions.at(-1)?.value),
  };
}

/** A malformed payload writes nothing, on every member alike. */
function decodeWrites(payload: Uint8Array): Map<string, Uint8Array> {
  const writes = new Map<string, Uint8Array>();
  const { ok } = decode(payload, reader => {
    while (reader.left > 0) writes.set(reader.varString(keyBytesMax), reader.varBytes(reader.left).slice());
  });
  if (!ok) writes.clear();
  return writes;
}
