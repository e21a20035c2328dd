/** A world whose space can get locks: each device has a keyring, and tabs meet by their secrets. */
import { equalBytes } from '../../base/bytes.ts';
import type { BatchId, SpaceId } from '../../base/ids.ts';
import type { Keyring } from '../../base/keyring.ts';
import { foundedSecret, spaceKeysOf } from '../../base/space-keys.ts';
import { emptyKeyring, type Move } from '../../sync/locks/keyring.ts';
import type { Ciphers } from '../../sync/locks/lock-keys.ts';
import type { LockTransition } from '../../sync/locks/succession.ts';
import type { Device, Node } from '../node.ts';
import { World } from '../sync/world.ts';
import { Booker } from './booker.ts';
import { LocksChecker, locksCheckers } from './checker.ts';
import { hashCurves } from './curves.ts';
import { History } from './history.ts';
import { OldRooms } from './old-rooms.ts';
import { ana, eli, type LocksPlan, type Part } from './plan.ts';
import { noSituations, type Situation } from './situations.ts';
import { Tab } from './tab.ts';

/** What a device keeps beside its disk of batches. */
export interface Profile {
  readonly firstSecret: Uint8Array | undefined;
  keyring: Keyring;
  /** The locks of the last link that a member has given it. */
  invitedTo?: readonly BatchId[] | undefined;
}

export class LocksWorld extends World {
  declare readonly plan: LocksPlan;
  readonly ciphers: Ciphers = { crypto: this.crypto, curves: hashCurves(this.crypto) };
  readonly spaceId: SpaceId;
  readonly history = new History();
  readonly oldRooms = new OldRooms(this);
  readonly situations = noSituations();
  /** Of the devices that can be opened. */
  readonly profiles = new Map<Device, Profile>();
  /** The locks of every secret but the first. */
  readonly secrets = new Map<string, readonly BatchId[]>();
  /** The node that makes the locks in the end. */
  leader = ana;
  /** By slot: the wishes that their honest authors were shown as confirmed, and on which device. */
  readonly owners = new Map<string, Map<string, Device>>();
  #isGroupFounded = false;
  readonly #checker: LocksChecker;
  readonly #chance = this.random.split('keys');

  constructor(plan: LocksPlan, trace?: (line: string) => void) {
    const checker = new LocksChecker(() => this);
    super(plan, world => locksCheckers(world, checker), { trace });
    this.#checker = checker;
    const { deviceKey } = this.device(ana).keys;
    const firstSecret = plan.isFounded
      ? foundedSecret(this.crypto, deviceKey, this.chance(16))
      : this.chance(32);
    this.spaceId = spaceKeysOf(this.crypto, firstSecret).spaceId;
    for (const device of this.devices.slice(0, eli + 1))
      this.profiles.set(device, { firstSecret, keyring: emptyKeyring });
  }

  chance(length: number): Uint8Array {
    return Uint8Array.from({ length }, () => this.#chance.below(256));
  }

  partOf(device: Device): Part {
    return this.plan.parts[device.index] as Part;
  }
  isElis(device: Device): boolean {
    return this.partOf(device).startsWith('eli');
  }
  isHonest(device: Device): boolean {
    return !this.isElis(device) && this.partOf(device) !== 'cheat';
  }
  isHostile(deviceKey: Uint8Array): boolean {
    return this.devices.some(
      device => !this.isHonest(device) && equalBytes(device.keys.deviceKey, deviceKey),
    );
  }

  nodesOf(device: Device): Node[] {
    return this.nodes.filter(node => node.device === device);
  }
  /** If a person can use it now. */
  tab(index: number): Tab | undefined {
    const node = this.nodes[index];
    return node?.process instanceof Tab && node.isAwake && !node.process.isMoving ? node.process : undefined;
  }

  override open(node: Node): void {
    node.whenAwake(() => {
      if (this.profiles.has(node.device)) super.open(node);
    });
  }
  protected override processOn(node: Node): Tab {
    return new Tab(this, node, this.profiles.get(node.device) as Profile);
  }

  /** Undefined where nobody books, and for devices that are no members of the group. */
  bookerFor(tab: Tab): Booker | undefined {
    const { device, index } = tab.node;
    const isMember = !tab.replica.isReader && !/copy|cheat/.test(this.partOf(device));
    if (!isMember || !this.plan.deeds.some(({ deed }) => deed.type === 'book')) return undefined;
    const isFounder = index === ana && !this.#isGroupFounded;
    this.#isGroupFounded ||= isFounder;
    return new Booker(this, tab, isFounder);
  }
  booked({ booker, node: { device } }: Tab): void {
    for (const { name, resource } of this.isHonest(device) ? (booker?.confirmed() ?? []) : []) {
      const owners = this.owners.get(resource) ?? new Map<string, Device>();
      if (!owners.has(name)) this.saw('bookings');
      this.owners.set(resource, owners.set(name, device));
    }
  }

  /** Counts what has happened; with `at`, only on an honest device. */
  saw(situation: Situation, at?: Device): void {
    if (at === undefined || this.isHonest(at)) this.situations[situation]++;
  }
  moved(tab: Tab, way: LockTransition, move: Move): void {
    this.say(tab.node.index, () => `follows ${move.under.map(id => id.slice(0, 8)).join(' ')}`);
    this.#checker.moved(tab, way, move);
    this.secrets.set(move.key.secret, move.under);
  }
  noted(from: Tab, bytes: Uint8Array): void {
    this.hash.bytes(bytes);
    this.#checker.noted(from, bytes);
  }
}
