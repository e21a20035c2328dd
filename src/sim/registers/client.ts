/** The clients of the registers, one for each life of a device: read, write, and compare-and-set. */
import { utf8 } from '../../base/bytes.ts';
import type { SeededRandom } from '../../base/random.ts';
import type { RegisterAsk } from '../../consensus/caspaxos/asking.ts';
import type { Registers } from '../../consensus/caspaxos/registers.ts';
import type { MemoryRegisters } from '../../consensus/caspaxos/storage.ts';
import type { Device } from '../generic/device.ts';
import type { World } from '../generic/world.ts';
import type {
  CasInput,
  CasOutput,
} from '../../toolkit/consistency/linearizability/models/compare-and-set.ts';
import { HistoryRecorder } from '../../toolkit/consistency/linearizability/recorder.ts';

export type RegisterWorld = World<Registers, MemoryRegisters>;
export type RegisterDevice = Device<Registers, MemoryRegisters>;

interface Client {
  readonly device: RegisterDevice;
  readonly random: SeededRandom;
  /** Its process in the history. What it has open when it crashes stays open. */
  readonly lane: number;
  readonly seen: Map<string, { readonly version: number; readonly value: number | null }>;
}

/** Keys change, so that the histories of each stay short. */
const keyEveryMs = 20_000;
const keysAtOnce = 2;
const decoder = new TextDecoder();
const numberOf = (value: Uint8Array | undefined): number | null =>
  value === undefined ? null : Number(decoder.decode(value));

export class RegisterClients {
  readonly history = new HistoryRecorder<CasInput, CasOutput>();
  readonly #world: RegisterWorld;
  #lanes = 0;
  #values = 0;

  constructor(world: RegisterWorld) {
    this.#world = world;
  }
  start(device: RegisterDevice): void {
    const random = this.#world.random.split(`client ${device.index}/${device.life - 1}`);
    this.#rest({ device, random, lane: ++this.#lanes, seen: new Map() });
  }

  #rest(client: Client): void {
    const ms = 1 + client.random.below(2 * this.#world.plan.thinkMs);
    this.#world.later(client.device, ms, () => {
      this.#begin(client);
    });
  }
  #begin(client: Client): void {
    const key = `k${Math.floor(this.#world.nowMs / keyEveryMs)}/${client.random.below(keysAtOnce)}`;
    const seen = client.seen.get(key);
    const choice = client.random.below(3);
    const value = ++this.#values;
    if (choice === 0) this.#ask(client, { type: 'read', key }, { type: 'read', key });
    else if (choice === 1 || seen === undefined)
      this.#ask(client, { type: 'write', key, value: utf8(`${value}`) }, { type: 'write', key, value });
    else
      this.#ask(
        client,
        { type: 'write', key, value: utf8(`${value}`), ifVersion: seen.version },
        { type: 'cas', key, from: seen.value, to: value },
      );
  }
  #ask(client: Client, ask: RegisterAsk, input: CasInput): void {
    const { history } = this;
    const { device, lane, seen } = client;
    history.invoked(lane, input, this.#world.nowMs);
    this.#world.ask(device, ask, outcome => {
      if (outcome.ok) {
        const value = numberOf(outcome.value);
        seen.set(ask.key, { version: outcome.version, value });
        history.answered(lane, answerOf(input, outcome.written, value), this.#world.nowMs);
      } else if (outcome.reason === 'in-doubt') history.lost(lane);
      else history.withdrawn(lane);
      this.#rest(client);
    });
  }
}

function answerOf(input: CasInput, written: boolean, value: number | null): CasOutput {
  if (input.type === 'read') return { type: 'value', value };
  if (input.type === 'write') return { type: 'written' };
  return { type: written ? 'swapped' : 'refused' };
}
