/** The consensus protocols of a cluster: five that order a log, and CASPaxos. */
import { assert } from '../../../base/assert.ts';
import { equalBytes } from '../../../base/bytes.ts';
import { BftDriver } from '../../../consensus/bft/driver.ts';
import type { Signing } from '../../../consensus/bft/outside.ts';
import type { RegisterAsk } from '../../../consensus/caspaxos/asking.ts';
import { decodeRegister } from '../../../consensus/caspaxos/register-state.ts';
import { Registers, registersMax } from '../../../consensus/caspaxos/registers.ts';
import {
  MemoryRegisters,
  type RegisterChange,
  type StoredRegisters,
} from '../../../consensus/caspaxos/storage.ts';
import type { EngineDriver, EngineKind } from '../../../consensus/driver/driver.ts';
import type { EngineDriverEffect } from '../../../consensus/driver/effects.ts';
import type { Engine } from '../../../consensus/engine.ts';
import { compareAndSet, done, put, type Command, type Result } from '../../../consensus/machine/commands.ts';
import type { ConsensusStore, Role } from '../api.ts';
import { Journal, type StateFormat } from '../disk/journal.ts';
import { ClusterFailure, diskFailure } from '../failure.ts';
import type { Running } from '../handle.ts';
import type { Host } from '../host.ts';
import { Runner } from '../runner.ts';
import { checkedKey, decodeValue, encodeValue, valuesOf } from '../values.ts';
import { startKeyListing } from './key-listing.ts';

/** Linearizable registers. An absent key has version 0. */
interface Versioned {
  read(key: string, signal: AbortSignal): Promise<{ version: number; value: Uint8Array | undefined }>;
  write(key: string, value: Uint8Array, signal: AbortSignal, ifVersion?: number): Promise<boolean>;
}

const electionTicks = 10;

/** Overwritten values are dropped once they exceed this, and an eighth of the present ones. */
const historyBytesMax = 256 * 1024;

export type LogDriver<Change> = EngineDriver<Change, Engine<Change>, Signing>;

interface LogProtocol<Change, Saved, Disk, Driver> {
  readonly kind: EngineKind<Change, Disk, Driver>;
  readonly format: StateFormat<Disk, Change, Saved>;
  readonly snapshotEveryEntries: number;
  readonly roleOf: (core: Driver) => Role;
}

export function replicatedLog<Change, Saved, Disk, Driver extends LogDriver<Change>>(
  host: Host,
  { kind, format, snapshotEveryEntries, roleOf }: LogProtocol<Change, Saved, Disk, Driver>,
): Running<ConsensusStore> {
  const { member: id, timeoutMs } = host.settings;
  const { random, clock } = host.environment;
  const journal = new Journal(host.disk, 'log', format);
  const config = {
    id,
    random,
    tickMs: timeoutMs / electionTicks,
    electionTicks,
    snapshotEveryEntries,
    amortizesSnapshots: true,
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
      else if (effect.type === 'store-lost')
        throw diskFailure(new Error('entries that it has acknowledged are missing'));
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
  const catchUp = (signal: AbortSignal) =>
    runner.call('read', signal, () => {
      // Reads are numbered apart from requests.
      const { read, effects } = core.read();
      return { request: read && -read, effects };
    });
  let compaction: Promise<unknown> | undefined;
  function compactIfDue(): void {
    const { bytes, revision } = core.machine;
    if (bytes.history < Math.max(historyBytesMax, bytes.live / 8)) return;
    // If it fails, the next write tries again.
    compaction ??= request({ type: 'compact', revision }, host.deadline())
      .catch(() => undefined)
      .finally(() => (compaction = undefined));
  }
  function localCopy(): Map<string, Uint8Array> {
    const all = core.machine.range({ from: '' });
    assert(all.ok, 'the latest revision can be read');
    return valuesOf(
      all.items.map(item => [item.key, item] as const),
      ({ value }) => value,
    );
  }
  const store = storeOn(host, {
    async read(key, signal) {
      await catchUp(signal);
      const found = core.machine.get(key);
      return { version: found?.revision ?? 0, value: found?.value };
    },
    async write(key, value, signal, ifVersion) {
      const command = ifVersion === undefined ? put(key, value) : compareAndSet(key, ifVersion, value);
      let result = await request(command, signal);
      let mayMakeRoom = true;
      while (result.type === 'refused' && mayMakeRoom) {
        // Overwritten values take room until they are compacted.
        await request({ type: 'compact', revision: core.machine.revision }, signal);
        result = await request(command, signal);
        // Other writes may have taken the room.
        mayMakeRoom = core.machine.bytes.history > 0;
      }
      if (result.type !== 'transacted') throw new ClusterFailure('full');
      compactIfDue();
      return result.succeeded;
    },
  });
  return {
    store,
    role: () => roleOf(core),
    keys: (_prefix, signal) => catchUp(signal).then(() => localCopy().keys()),
    localCopy,
  };
}

export function casPaxos(host: Host): Running<ConsensusStore> {
  const [{ member: id, timeoutMs }, { random }, { members }] = [host.settings, host.environment, host];
  const journal = new Journal<MemoryRegisters, RegisterChange, StoredRegisters>(host.disk, 'registers', {
    restore: saved => Object.assign(new MemoryRegisters(), saved),
    apply: (disk, change) => disk.change(change),
    save: disk => disk,
  });
  const core = new Registers(
    { id, members, random, patienceMs: timeoutMs / 2, giveUpMs: 5 * timeoutMs },
    journal.state,
  );
  const runner = new Runner(host, { address: id, core, journal });
  const { registers } = journal.state;
  /** Keys that were asked for here, and have no stored register yet. */
  const fresh = new Set<string>();
  /** The others refuse a register beyond their limit. */
  function claimRegister(key: string): boolean {
    for (const one of fresh) if (registers.has(one)) fresh.delete(one);
    if (members.length === 1 || registers.has(key)) return true;
    if (registers.size + fresh.size < registersMax) fresh.add(key);
    return fresh.has(key);
  }
  const localCopy = () =>
    valuesOf(registers, ({ value }) => {
      const register = value && decodeRegister(value);
      return register?.ok ? register.value.value : undefined;
    });
  const keys = startKeyListing(host, Math.floor(members.length / 2) + 1, () => localCopy().keys());
  async function call(what: RegisterAsk, signal: AbortSignal) {
    if (!claimRegister(what.key) && ![...(await keys(what.key, signal))].includes(what.key)) {
      if (what.type === 'write') throw new ClusterFailure('full');
      return { version: 0, value: undefined, written: false };
    }
    const outcome = await runner.call(what.type, signal, request => ({
      request,
      effects: core.ask(request, what),
    }));
    if (!outcome.ok) throw new ClusterFailure(outcome.reason === 'in-doubt' ? 'in-doubt' : 'unavailable');
    return outcome;
  }
  const store = storeOn(host, {
    read: (key, signal) => call({ type: 'read', key }, signal),
    write: async (key, value, signal, ifVersion) =>
      (await call({ type: 'write', key, value, ...(ifVersion !== undefined && { ifVersion }) }, signal))
        .written,
  });
  return { store, role: () => 'peer', keys, localCopy };
}

function storeOn(host: Host, registers: Versioned): ConsensusStore {
  return {
    async put(key, value, options) {
      checkedKey(key);
      const bytes = encodeValue(value);
      await host.call(options, signal => registers.write(key, bytes, signal));
    },
    async get(key, options) {
      checkedKey(key);
      const { value } = await host.call(options, signal => registers.read(key, signal));
      return value && decodeValue(value);
    },
    compareAndSet(key, expected, value, options) {
      const from = expected === undefined ? undefined : encodeValue(expected);
      const to = encodeValue(value);
      async function swap(signal: AbortSignal): Promise<boolean> {
        for (;;) {
          const found = await registers.read(key, signal);
          if (from && found.value ? !equalBytes(from, found.value) : from !== found.value) return false;
          if (await registers.write(key, to, signal, found.version)) return true;
        }
      }
      return host.call(options, swap, [checkedKey(key)]);
    },
  };
}
