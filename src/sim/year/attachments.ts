/** The club's attached files, and what "Safe" must mean. */
import { dayMs } from '../../services/files/policy.ts';
import { covers } from '../../clocks/vector-clock.ts';
import { FileFailure } from '../../space/files/failure.ts';
import { isWhole } from '../../storage/whole-copy.ts';
import { must } from '../checker.ts';
import { MemoryBlob } from './file-store.ts';
import type { Member } from './member.ts';
import type { VirtualWorld } from './world.ts';
import { withdrawClaims } from '../../space/files/withdraw-claims.ts';

/** A loss that nobody has reported may go unnoticed for this long (docs/files.md). */
const unnoticedMs = 31 * dayMs;

export class Attachments {
  readonly #world: VirtualWorld;
  readonly #count: (name: string) => void;
  readonly #lostMs = new Map<Member, number>();
  /** They have removed the space from their device. */
  readonly #withdrawn = new Set<Member>();

  constructor(world: VirtualWorld, count: (name: string) => void) {
    this.#world = world;
    this.#count = count;
  }

  async attach(member: Member, size: number): Promise<void> {
    await member.visit();
    const content = new MemoryBlob(new Uint8Array(this.#world.system.randomBytes(size)));
    await member.files.add(content, { name: `${String(size)}.pdf` }).catch((error: unknown) => {
      if (!(error instanceof FileFailure && member.disk.isFull)) throw error;
    });
  }
  async withdraw(member: Member): Promise<void> {
    member.disk.isFull = false;
    await member.visit();
    await this.#world.sleep(2000);
    await withdrawClaims(member.files, member.mailbox);
    this.#withdrawn.add(member);
  }
  lost(member: Member): void {
    this.#lostMs.set(member, this.#world.nowMs);
  }

  afterStep(all: readonly Member[]): void {
    for (const viewer of all)
      for (const { id, name, status } of viewer.isOpen ? viewer.files.list() : []) {
        if (!status.isSafe) continue;
        this.#count('safeChecks');
        const unnoticed = [...this.#lostMs].flatMap(([lost, atMs]) => {
          const hasHeard =
            this.#withdrawn.has(lost) && covers(viewer.runtime.replica.clock, lost.runtime.replica.clock);
          return hasHeard || this.#world.nowMs - atMs > unnoticedMs ? [] : lost;
        });
        const { length } = [...all, ...unnoticed].filter(({ fileStore }) =>
          isWhole(fileStore.records.get(id)),
        );
        must(
          length >= status.needed,
          'a safe file has its copies',
          () => `${viewer.name} is shown ${name} as safe, and ${String(length)} have it`,
        );
      }
  }
}
