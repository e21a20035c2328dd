/** The protocols that decide: five that order a log, and CASPaxos. */
import { equalBytes } from '../../base/bytes.ts';
import { BftDriver } from '../../consensus/bft/driver.ts';
import type { Signing } from '../../consensus/bft/outside.ts';
import type { RegisterAsk } from '../../consensus/caspaxos/asking.ts';
import { Registers } from '../../consensus/caspaxos/registers.ts';
import {
  MemoryRegisters,
  type RegisterChange,
  type StoredRegisters,
} from '../../consensus/caspaxos/storage.ts';
import type { EngineDriver, EngineKind } from '../../consensus/driver/driver.ts';
import type { EngineDriverEffect } from '../../consensus/driver/effects.ts';
import type { Engine } from '../../consensus/engine.ts';
import { compareAndSet, done, put, type Command, type Result } from '../../consensus/machine/commands.ts';
import type { ConsensusStore } from '../api.ts';
import { ClusterFailure } from '../failure.ts';
import type { Host } from '../host.ts';
import { Journal } from '../journal.ts';
import { Runner } from '../runner.ts';
import { checkedKey, decodeValue, encodeValue } from '../values.ts';

/** Linearizable registers. An absent key has version 0. */
interface Versioned {
  read(key: string, signal: AbortSignal): Promise<{ version: number; value: Uint8Array | undefined }>;
  write(key: string, value: Uint8Array, signal: AbortSignal, ifVersion?: number): Promise<boolean>;
}

const electionTicks = 10;

export function replicatedLog<Change, Saved, Disk extends { stored(): Saved }>(
  host: Host,
  kind: EngineKind<Change, Disk, EngineDriver<Change, Engine<Change>, Signing>>,
  disks: { restored(saved: Saved): Disk },
): ConsensusStore {
  const [{ member: id, timeoutMs }, { random, clock }] = [host.settings, host.environment];
  const journal = new Journal<Disk, Change, Saved>(host.store, 'log', {
    restore: saved => (saved ? disks.restored(saved) : kind.founded(host.members)),
    apply: (disk, change) => kind.write(disk, change),
    save: disk => disk.stored(),
  });
  const config = {
    id,
    random,
    tickMs: timeoutMs / electionTicks,
    electionTicks,
    snapshotEveryEntries: 1000,
    readsTime: () => false,
  };
  const core = kind.run(config, journal.state, clock.monotonicMs());
  const signer = core instanceof BftDriver ? (core as BftDriver<Change>) : undefined;
  const runner = new Runner<EngineDriverEffect<Change, Signing>>(host, {
    address: id,
    core,
    journal,
    onEffect(effect) {
      if (effect.type === 'readable') runner.answer(-effect.read, { ok: true, result: done });
      else if (effect.type === 'store-lost') throw new ClusterFailure('disk');
      else if (effect.type === 'voted-twice')
        host.emit({ type: 'refused', member: effect.by, reason: 'voted twice' });
      else if (effect.type === 'sign' && signer)
        host.when(host.sign(effect.bytes), signature => runner.run(signer.signed(effect.token, signature)));
      else if (effect.type === 'verify' && signer)
        host.when(host.verify(effect.claims), holds => runner.run(signer.verified(effect.token, holds)));
    },
  });
  async function request(command: Command, signal: AbortSignal): Promise<Result> {
    const outcome = await runner.call('write', signal, () => core.request(command));
    if (!outcome.ok) throw new ClusterFailure(outcome.reason);
    return outcome.result;
  }
  return storeOn(host, {
    async read(key, signal) {
      await runner.call('read', signal, () => {
        // Reads are numbered apart from requests.
        const { read, effects } = core.read();
        return { request: read && -read, effects };
      });
      const found = core.machine.get(key);
      return { version: found?.revision ?? 0, value: found?.value };
    },
    async write(key, value, signal, ifVersion) {
      const command = ifVersion === undefined ? put(key, value) : compareAndSet(key, ifVersion, value);
      let result = await request(command, signal);
      if (result.type === 'refused') {
        // Overwritten values take room until they are compacted.
        await request({ type: 'compact', revision: core.machine.revision }, signal);
        result = await request(command, signal);
      }
      if (result.type !== 'transacted') throw new ClusterFailure('full');
      return result.succeeded;
    },
  });
}

export function casPaxos(host: Host): ConsensusStore {
  const [{ member: id, timeoutMs }, { random }, { members }] = [host.settings, host.environment, host];
  const journal = new Journal<MemoryRegisters, RegisterChange, StoredRegisters>(host.store, 'registers', {
    restore: saved => Object.assign(new MemoryRegisters(), saved),
    apply: (disk, change) => disk.change(change),
    save: disk => disk,
  });
  const core = new Registers(
    { id, members, random, patienceMs: timeoutMs / 2, giveUpMs: 5 * timeoutMs },
    journal.state,
  );
  const runner = new Runner(host, { address: id, core, journal });
  async function call(what: RegisterAsk, signal: AbortSignal) {
    const outcome = await runner.call(what.type, signal, request => ({
      request,
      effects: core.ask(request, what),
    }));
    if (!outcome.ok) throw new ClusterFailure(outcome.reason === 'in-doubt' ? 'in-doubt' : 'unavailable');
    return outcome;
  }
  return storeOn(host, {
    read: (key, signal) => call({ type: 'read', key }, signal),
    write: async (key, value, signal, ifVersion) =>
      (await call({ type: 'write', key, value, ...(ifVersion !== undefined && { ifVersion }) }, signal))
        .written,
  });
}

function storeOn(host: Host, registers: Versioned): ConsensusStore {
  return {
    async put(key, value, options) {
      await registers.write(checkedKey(key), encodeValue(value), host.deadline(options));
    },
    async get(key, options) {
      const { value } = await registers.read(checkedKey(key), host.deadline(options));
      return value && decodeValue(value);
    },
    async compareAndSet(key, expected, value, options) {
      const [from, to] = [expected === undefined ? undefined : encodeValue(expected), encodeValue(value)];
      for (const signal = host.deadline(options); ;) {
        const found = await registers.read(checkedKey(key), signal);
        if (from && found.value ? !equalBytes(from, found.value) : from !== found.value) return false;
        if (await registers.write(key, to, signal, found.version)) return true;
      }
    },
  };
}
