/** Tests what the status says about other devices against their disks (src/space/acknowledgements/SPEC.md). */
import { nobleCrypto } from '../../base/crypto.ts';
import { deviceIdOf, type BatchId, type DeviceId } from '../../base/ids.ts';
import { OwnChanges } from '../../space/acknowledgements/own-changes.ts';
import { useAcknowledgements } from '../../space/services/acknowledgements.ts';
import { must } from '../checker.ts';
import type { Member } from './member.ts';
import type { VirtualWorld } from './world.ts';

/** Long enough to fetch, store, acknowledge and upload. */
const visitMs = 8000;

const idOf = ({ device }: Member): DeviceId => deviceIdOf(nobleCrypto, device.deviceKey);

export class Claims {
  readonly #world: VirtualWorld;
  readonly #count: (name: string) => void;

  constructor(world: VirtualWorld, count: (name: string) => void) {
    this.#world = world;
    this.#count = count;
  }

  afterStep(all: readonly Member[]): void {
    for (const member of all.filter(({ isOpen }) => isOpen))
      for (const other of all.filter(one => idOf(one) !== idOf(member))) {
        const unstored = this.#claimedBy(member, other).find(id => !other.disk.everStored.has(id));
        must(
          unstored === undefined,
          'no screen claims more than a device has stored',
          () => `${member.name} is shown that ${other.name} has the batch ${String(unstored)}`,
        );
      }
  }

  /** The last batch of each log that `member` is shown `other` to have. A disk holds what that builds on too. */
  #claimedBy(member: Member, other: Member): BatchId[] {
    const { replica } = member.runtime;
    const clock = useAcknowledgements(member.runtime).current.clockOf(idOf(other));
    if (clock !== undefined) this.#count('claimChecks');
    return [...replica.clock].flatMap(([name, length]) => {
      const count = Math.min(length, clock?.get(name) ?? 0);
      if (count <= replica.baseOf(name)) return [];
      return replica.delivered.at(replica.batchLog.logIndexIn(name, count - 1))?.id ?? [];
    });
  }

  /** They have met, and all have the same. Now no two are online together. */
  async throughMailbox(founder: Member, staying: readonly Member[]): Promise<void> {
    founder.mailbox.setOn(true);
    await this.#world.sleep(visitMs);
    for (const { runtime } of staying) await runtime.stop();
    await this.#withFullDisk(staying);
    for (const member of staying) await this.#visit(member, staying, () => member.append('.'));
    for (const member of staying) await this.#visit(member, staying, () => this.#complete(member, staying));
    await this.#withoutNews(staying.at(-1) ?? founder);
  }

  /** The second member fetches the first one's edit, and cannot store it. */
  async #withFullDisk(all: readonly Member[]): Promise<void> {
    const [writer, other] = all;
    if (writer === undefined || other === undefined) return;
    await this.#visit(writer, all, () => writer.append('.'));
    other.disk.isFull = true;
    await this.#visit(other, all, () => undefined);
    other.disk.isFull = false;
    await this.#visit(writer, all, () => undefined);
  }

  /** A phone closes the page without a warning. */
  async #visit(member: Member, all: readonly Member[], halfway: () => void): Promise<void> {
    await member.visit();
    await this.#world.sleep(visitMs);
    halfway();
    await this.#world.sleep(visitMs);
    this.afterStep(all);
    await member.runtime.stop();
  }

  #complete(member: Member, all: readonly Member[]): void {
    const { replica, jobs } = member.runtime;
    const changes = new OwnChanges(replica, jobs, () => undefined);
    const { current } = useAcknowledgements(member.runtime);
    for (const other of all.filter(one => one !== member)) {
      const { type } = changes.holdingOf(current.clockOf(idOf(other)));
      this.#count('completeClaimChecks');
      must(
        type === 'all',
        'each claim is complete after two visits',
        () => `${member.name} is shown that ${other.name} has ${type} of the changes`,
      );
    }
  }

  async #withoutNews(member: Member): Promise<void> {
    const { host } = this.#world;
    const before = member.disk.everStored.size;
    const partsOf = (): string => JSON.stringify(host.partsOf(member.mailboxName).map(({ id }) => id));
    const parts = partsOf();
    await this.#visit(member, [], () => undefined);
    // The device may have had a batch of its own to write.
    if (member.disk.everStored.size > before) return;
    this.#count('quietVisitChecks');
    must(partsOf() === parts, 'a visit without news uploads nothing', () => member.name);
  }
}
