/**
 * Members whose engine orders a log. Above the engine is the driver that all of them share, and a store in
 * which each bookable place is a key.
 */
import { assertNever } from '../../../base/assert.ts';
import { utf8 } from '../../../base/bytes.ts';
import type { EngineKind } from '../../../consensus/driver/driver.ts';
import type { EngineDriverEffect } from '../../../consensus/driver/effects.ts';
import { transaction, type Command, type Result } from '../../../consensus/machine/commands.ts';
import { decodeEntry } from '../../../consensus/machine/entries-codec.ts';
import type { MemberId } from '../../../consensus/member.ts';
import type { Signing } from '../../../consensus/bft/outside.ts';
import { raftGroupTuningDefault } from '../../../replica/raft-group/config.ts';
import type { AnyDriver } from '../../../sim/consensus/device.ts';
import type {
  MemberReply,
  Ask,
  Member,
  MemberHost,
  MessageDescription,
  MemberState,
  Store,
} from './member.ts';

const decoder = new TextDecoder();
const commandOf = ({ type, place, who }: Ask): Command => {
  const value = utf8(who);
  return type === 'take'
    ? transaction(
        [{ type: 'revision', key: place, revision: 0 }],
        [{ type: 'put', key: place, value }],
        [{ type: 'get', key: place }],
      )
    : transaction([{ type: 'value', key: place, value }], [{ type: 'delete', key: place }]);
};
function answerTo({ type, who }: Ask, result: Result): MemberReply {
  if (result.type !== 'transacted') return { ok: false };
  const found = result.read[0]?.value;
  if (type === 'leave') return { ok: true, owner: undefined };
  return { ok: true, owner: result.succeeded ? who : found && decoder.decode(found) };
}

/** Describes an entry of the group's log. */
export function entryText(data: Uint8Array): string {
  if (data.length === 0) return 'no-op';
  const decoded = decodeEntry(data);
  if (!decoded.ok) return 'unknown';
  const { value } = decoded;
  if (value.type === 'advance') return 'clock tick';
  if (value.type === 'open-session') return 'open session';
  if (value.command.type !== 'transaction') return value.command.type;
  const [operation] = value.command.operations;
  if (operation === undefined) return 'no-op';
  return operation.type === 'put'
    ? `${operation.key} for ${decoder.decode(operation.value)}`
    : `${operation.key} is free again`;
}

/** The engine's message without the driver's prefix; undefined for a piece of a snapshot. */
export const messageIn = (frame: Uint8Array): Uint8Array | undefined =>
  // After the epoch, which is 0 here: 0 is a message, anything else a piece of a snapshot.
  frame[1] === 0 ? frame.subarray(2) : undefined;
export const snapshotText: MessageDescription = { kind: 'log', words: 'snapshot' };
export const unread: MessageDescription = { kind: 'members', words: 'unknown' };

/** How an engine's members are run and inspected. */
export interface LogKind<Change, Disk, Driver> {
  readonly kind: EngineKind<Change, Disk, Driver>;
  see(driver: Driver, disk: Disk): MemberState;
  /** The engine's further requests to the world; `does` carries out the resulting effects. */
  sign?(
    effect: Signing,
    driver: Driver,
    host: MemberHost,
    does: (effects: readonly EngineDriverEffect<Change, Signing>[]) => void,
  ): void;
}

/** `voters` is empty for a member that is none of the first voters. */
export function storeOnALog<Change, Disk, Driver extends AnyDriver<Change>>(
  engine: LogKind<Change, Disk, Driver>,
  id: MemberId,
  voters: readonly MemberId[],
): Store {
  const { kind } = engine;
  const disk = voters.length > 0 ? kind.founded(voters) : kind.empty();
  const { tickMs, electionTicks, snapshotEveryEntries } = raftGroupTuningDefault;
  return (host, random) => {
    const config = { id, random, tickMs, electionTicks, snapshotEveryEntries };
    return new LogMember(engine, disk, kind.run(config, disk, host.nowMs), host);
  };
}

class LogMember<Change, Disk, Driver extends AnyDriver<Change>> implements Member {
  readonly #engine: LogKind<Change, Disk, Driver>;
  readonly #disk: Disk;
  readonly #driver: Driver;
  readonly #host: MemberHost;
  readonly #asked = new Map<number, { readonly ask: Ask; readonly told: (answer: MemberReply) => void }>();

  constructor(engine: LogKind<Change, Disk, Driver>, disk: Disk, driver: Driver, host: MemberHost) {
    this.#engine = engine;
    this.#disk = disk;
    this.#driver = driver;
    this.#host = host;
  }

  get nextMs(): number {
    return this.#driver.nextTickMs;
  }
  pass(): void {
    this.#do(this.#driver.pass(this.#host.nowMs));
  }
  receive(from: MemberId, bytes: Uint8Array): void {
    this.#do(this.#driver.receive(from, bytes));
  }
  see(): MemberState {
    const stored = this.#driver.machine.range({ from: '' });
    const owners = (stored.ok ? stored.items : []).map(
      ({ key, value }) => [key, decoder.decode(value)] as const,
    );
    return { ...this.#engine.see(this.#driver, this.#disk), owners: Object.fromEntries(owners) };
  }
  ask(ask: Ask, told: (answer: MemberReply) => void): void {
    const { request, effects } = this.#driver.request(commandOf(ask));
    if (request !== undefined) this.#asked.set(request, { ask, told });
    this.#do(effects);
    if (request === undefined) told({ ok: false });
  }

  #do(effects: readonly EngineDriverEffect<Change, Signing>[]): void {
    for (const effect of effects) this.#doOne(effect);
  }
  #doOne(effect: EngineDriverEffect<Change, Signing>): void {
    switch (effect.type) {
      case 'persist': {
        const { token, changes } = effect;
        const change = (): void => {
          for (const one of changes) this.#engine.kind.write(this.#disk, one);
        };
        this.#host.write(change, () => {
          this.#do(this.#driver.persisted(token));
        });
        return;
      }
      case 'send':
        this.#host.send(effect.to, effect.bytes);
        return;
      case 'answered': {
        const asked = this.#asked.get(effect.request);
        this.#asked.delete(effect.request);
        const { outcome } = effect;
        asked?.told(outcome.ok ? answerTo(asked.ask, outcome.result) : { ok: false });
        return;
      }
      case 'sign':
      case 'verify':
      case 'voted-twice':
        this.#engine.sign?.(effect, this.#driver, this.#host, effects => {
          this.#do(effects);
        });
        return;
      case 'readable':
      case 'refused':
      case 'store-lost':
        return;
      default:
        assertNever(effect);
    }
  }
}
