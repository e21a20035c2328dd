/** One device of a group: its clock, its disk, and the member that runs on it, if one does. */
import type { SeededRandom } from '../../base/random.ts';
import type { EngineDriver, EngineDriverConfig } from '../../consensus/driver/driver.ts';
import type { Engine } from '../../consensus/engine.ts';
import type { MemberId } from '../../consensus/member.ts';
import type { Signing } from '../../consensus/bft/outside.ts';
import { BaseDevice } from '../generic/device.ts';
import type { GroupPlan } from './plan.ts';

/** Member ids reserved for one device: a new store makes a new member. */
const membersOfDevice = 1000;
export const memberOf = (device: number, store: number): MemberId => 1 + device + membersOfDevice * store;
export const deviceOf = (member: MemberId): number => (member - 1) % membersOfDevice;

/** Some engines ask for signatures. */
export type AnyDriver<Change> = EngineDriver<Change, Engine<Change>, Signing>;

// oxlint-disable-next-line typescript/no-unnecessary-type-parameters -- the world both sets and reads the field
export class Device<Change, Disk, Driver extends AnyDriver<Change>> extends BaseDevice<Disk> {
  driver: Driver | undefined = undefined;
  client: { stop(): void } | undefined = undefined;
  #stores = 0;
  writing: { readonly token: number; readonly changes: readonly Change[] } | undefined = undefined;
  hiddenUntilMs = 0;
  /** The last era (term, ballot, epoch or view) in which it was seen to lead. */
  ledEra = 0;

  get isUp(): boolean {
    return this.driver !== undefined;
  }
  /** Prepares the member's next start. */
  begin(plan: GroupPlan, random: SeededRandom): EngineDriverConfig {
    this.life++;
    return {
      id: this.member,
      random: random.split(`${this.index}/${this.life}`),
      tickMs: plan.tickMs,
      electionTicks: plan.electionTicks,
      snapshotEveryEntries: plan.snapshotEveryEntries,
      ...(plan.messageBytesMax === undefined ? {} : { messageBytesMax: plan.messageBytesMax }),
    };
  }
  override stop(): void {
    this.driver = undefined;
    this.client = undefined;
    this.writing = undefined;
    super.stop();
  }
  /** All that was stored is gone, and the member with it: it comes back as another. */
  loseStore(disk: Disk): void {
    this.disk = disk;
    this.member = memberOf(this.index, ++this.#stores);
  }
}
