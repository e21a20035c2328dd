/**
 * This device's copy of its person's record (signed statements about their devices, spaces and recovery
 * codes), and the changes that it signs (LOCK32, LOCK33).
 */
import { toHex } from '../../base/bytes.ts';
import type { SpaceId } from '../../base/ids.ts';
import type { PublicKey } from '../../sync/access/records.ts';
import { type DeviceKind, ownKind } from '../access/device-kind.ts';
import { parseStatement, signStatement, stringsIn, verifyStatement } from '../access/statements.ts';
import type { Platform, Device } from '../runtime/platform.ts';
import type { SpaceRuntime } from '../runtime/space-runtime.ts';
import { type OwnCode, personScope, signMine } from './anchor.ts';
import { type RecoveryCode, codeIdOf, isRecoveryKey } from './code.ts';
import { PersonRecord, type RecordedCode, numberOf, shortIdOf } from './person-record.ts';
import type { Rendezvous } from './recover.ts';
import type { StatementBody } from '../access/statement-bodies.ts';

/** One text, which all tabs of the device share. */
export interface PersonStore {
  read(): string | undefined;
  write(text: string): void;
}

interface State {
  readonly record: PersonRecord;
  /** The spaces that this device had when another one chose the current code. */
  readonly withheld: readonly string[];
  /** The codes that this device held by statements which a loss has not kept. It may have registered them. */
  readonly dropped: readonly OwnCode[];
}

/**
 * Which choices of a code a new choice outranks. `earlier`: all made before now, by the clock, since a recovered device
 * does not know those of the other devices. `known`: only those in this copy of the record.
 */
export type Outranks = 'earlier' | 'known';

/** No clock is wrong by a century. A thief's choice with the highest possible number could never be outranked. */
const aheadMaxMs = 100 * 365 * 24 * 3_600_000;

export class Person {
  readonly tools: Rendezvous;
  readonly device: Device;
  readonly key: PublicKey;
  readonly #kind: DeviceKind;
  readonly #clock: Platform['clock'];
  readonly #store: PersonStore;
  #spaceList: readonly SpaceId[] = [];
  #read: { readonly text: string | undefined; readonly state: State } | undefined;

  constructor(tools: Rendezvous, platform: Platform, store: PersonStore) {
    this.tools = tools;
    this.device = platform.device;
    this.key = toHex(platform.device.deviceKey);
    this.#kind = ownKind(platform);
    this.#clock = platform.clock;
    this.#store = store;
  }

  get #stored(): State {
    const text = this.#store.read();
    if (this.#read === undefined || this.#read.text !== text)
      this.#read = { text, state: parseState(this.key, text) };
    return this.#read.state;
  }

  /** The same object until it changes. */
  get record(): PersonRecord {
    return this.#stored.record;
  }

  /** The spaces that get the current code only after `confirmCode`. */
  get withheld(): readonly string[] {
    return this.#stored.withheld;
  }

  /** The codes that this device ends wherever they still count (LOCK33). */
  get replaced(): OwnCode[] {
    const { record, withheld, dropped } = this.#stored;
    const { current, choices, codes } = record;
    // A dropped code may be the one on the printout, so it stays until the person has confirmed another choice.
    const isConfirmed = choices.length > 0 && withheld.length === 0;
    return [
      ...codes.flatMap(code => record.heldBy(this.key, code) ?? []),
      ...(isConfirmed ? dropped : []),
    ].filter(({ signingKey }) => signingKey !== current?.key.signingKey);
  }

  /** The person has compared the current code's fingerprint with their printout. */
  confirmCode(): void {
    this.#write({ ...this.#stored, withheld: [] });
  }

  #write({ record, withheld, dropped }: State): void {
    const text = JSON.stringify({
      version: 1,
      statements: record.statements.map(one => one.text),
      withheld,
      dropped,
    } satisfies StoredState);
    if (text !== this.#store.read()) this.#store.write(text);
  }

  /** Does not wait between reading and writing, since other tabs write too. */
  #add(texts: readonly string[]): void {
    const before = this.record;
    const record = before.with(texts.flatMap(text => parseStatement(text) ?? []));
    const { current } = record;
    const isSame = (current && codeIdOf(current.key)) === (before.current && codeIdOf(before.current.key));
    const withheld = isSame
      ? this.withheld
      : [...new Set([...record.spacesOf(this.key), ...this.#spaceList])];
    const dropped = before.codes
      .filter(code => !record.has(code.key) || !record.heldBy(this.key, code))
      .flatMap(code => before.heldBy(this.key, code) ?? []);
    this.#write({
      record,
      withheld: current === undefined || current.by === this.key ? [] : withheld,
      dropped: [...this.#stored.dropped, ...dropped],
    });
  }

  async #signAndAdd(bodies: readonly StatementBody[], signed: readonly string[] = []): Promise<void> {
    const own: StatementBody = {
      type: 'device',
      kind: this.#kind,
      sealingKey: toHex(this.device.sealingKey),
      inbox: toHex(this.tools.randomBytes(32)),
    };
    const all = this.record.of('device', this.key).length === 0 ? [own, ...bodies] : bodies;
    this.#add([
      ...(await Promise.all(all.map(body => signStatement(this.device, personScope, body)))),
      ...signed,
    ]);
  }

  /** Merges statements from another device of the person. */
  async merge(texts: unknown): Promise<void> {
    const known = new Set(this.record.statements.map(({ text }) => text));
    const added = stringsIn(texts)
      .filter(text => !known.has(text))
      .flatMap(text => verifyStatement(this.tools, personScope, text) ?? [])
      .filter(statement => numberOf(statement) < this.#clock.wallMs() + aheadMaxMs);
    this.#add(added.map(({ text }) => text));
    await this.#extendChains();
  }

  /** A device needs a chain of signatures from the code to itself, to register a code, and to end it. */
  async #extendChains(): Promise<void> {
    const { record } = this;
    const links = record.codes
      .filter(code => record.heldBy(this.key, code))
      .flatMap(code =>
        record.devices
          .filter(({ key, isLost }) => !isLost && !record.heldBy(key, code))
          .map(({ key }) => signMine(this.device, code.key, key)),
      );
    this.#add(await Promise.all(links));
  }

  /** Spaces of this device that the record may not list, since they were not opened lately. */
  noteSpaceList(spaceIds: readonly SpaceId[]): void {
    this.#spaceList = spaceIds;
  }

  async noteSpaces(spaceIds: readonly SpaceId[]): Promise<void> {
    const known = this.record.spacesOf(this.key);
    if (spaceIds.some(id => !known.includes(id)))
      await this.#signAndAdd([
        {
          type: 'spaces',
          ids: [...new Set([...known, ...spaceIds])],
          number: this.record.nextNumber('spaces', this.key),
        },
      ]);
  }

  /** Makes this the current code, or leaves the person without one. */
  async choose(
    code: Pick<RecordedCode, 'key' | 'version'> | undefined,
    outranks: Outranks = 'earlier',
    signed: readonly string[] = [],
  ): Promise<void> {
    const next = this.record.nextNumber('code');
    const number = outranks === 'known' ? next : Math.max(next, Math.floor(this.#clock.wallMs()));
    await this.#signAndAdd([{ type: 'code', key: code?.key, version: code?.version, number }], signed);
  }

  /** For a code that was just made, or entered. Only now can it sign. */
  async adopt(code: RecoveryCode, outranks?: Outranks): Promise<void> {
    const devices = [this.key, ...this.record.devices.flatMap(({ key, isLost }) => (isLost ? [] : key))];
    await this.choose(
      code,
      outranks,
      code.version === 1 ? [] : await Promise.all(devices.map(key => signMine(code, code.key, key))),
    );
  }

  /** The code has brought this space back. Only its registrations of version 2 prove that a device is the person's. */
  async recovered(code: RecoveryCode, { locks }: SpaceRuntime): Promise<void> {
    const { codes } = await locks.load();
    const earlier = codes
      .all()
      .filter(({ key, device }) => key.signingKey === code.key.signingKey && codes.mayWrite(device));
    // Entering a code must not outrank a later code that another device has made.
    if (!this.record.has(code.key)) await this.adopt(code, 'known');
    await this.addDevices(earlier.flatMap(({ device, anchor }) => (anchor ? device : [])));
  }

  /** A device that was reported as lost stays so. */
  async addDevices(keys: readonly PublicKey[]): Promise<void> {
    const { record } = this;
    const added = keys.filter(key => !record.isTrusted(key) && record.lossesOf(key).length === 0);
    if (added.length === 0) return;
    await this.#signAndAdd(added.map(device => ({ type: 'add', device })));
    await this.#extendChains();
  }

  /** Both devices call this once their people have confirmed the number. Returns what the other needs at once. */
  async pairWith(device: PublicKey): Promise<string[]> {
    const losses = this.record.lossesOf(device).map(shortIdOf);
    await this.#signAndAdd([
      ...(losses.length > 0 ? [{ type: 'found', losses } as const] : []),
      { type: 'add', device },
    ]);
    await this.#extendChains();
    const { record } = this;
    const { current, choices } = record;
    const own = [...record.of('device', this.key), ...record.of('add'), ...choices.slice(0, 1)];
    return [...own.map(({ text }) => text), ...((current && record.heldBy(device, current)?.chain) ?? [])];
  }

  /** From now on they get no copy of the record, and nothing new that they sign counts (LOCK40). */
  async lose(keys: readonly PublicKey[]): Promise<void> {
    const { record } = this;
    const keptOf = (device: PublicKey): string[] =>
      record.statements.filter(({ signer }) => signer === device).map(shortIdOf);
    await this.#signAndAdd(
      keys
        .filter(key => record.lossesOf(key).length === 0)
        .map(device => ({ type: 'lost', device, keeps: keptOf(device), number: record.nextNumber('lost') })),
    );
  }
}

/** Pinned: stored by field name. */
interface StoredState {
  readonly version: 1;
  readonly statements: readonly string[];
  readonly withheld: State['withheld'];
  readonly dropped: State['dropped'];
}

function parseState(self: PublicKey, text = '{}'): State {
  try {
    const { statements, withheld, dropped } = JSON.parse(text) as Record<keyof StoredState, unknown>;
    return {
      record: new PersonRecord(
        self,
        stringsIn(statements).flatMap(one => parseStatement(one) ?? []),
      ),
      withheld: stringsIn(withheld),
      dropped: Array.isArray(dropped) ? dropped.filter(isRecoveryKey) : [],
    };
  } catch {
    return { record: new PersonRecord(self, []), withheld: [], dropped: [] };
  }
}
