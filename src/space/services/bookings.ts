/** Submits the booking requests of all sheets to the group, also those of devices that are away. */
import { catalogueIdOf, isId, type DocumentId } from '../../base/ids.ts';
import { isAmong, WishDesk, type Asker, type Sheets } from '../../bookings/wish-desk.ts';
import { nobleCrypto } from '../../sync/crypto.ts';
import type { Service } from '../runtime/service.ts';
import type { SpaceRuntime } from '../runtime/space-runtime.ts';
import type { GroupService } from './group.ts';

export class BookingService implements Service {
  /** Undefined on a reader. */
  desk: WishDesk | undefined;
  /** Called when a sheet has changed and no group is known. */
  onNoGroup: (() => void) | undefined;
  readonly #runtime: SpaceRuntime;
  readonly #group: GroupService;
  readonly #timers = new Set<() => void>();

  constructor(runtime: SpaceRuntime, group: GroupService) {
    this.#runtime = runtime;
    this.#group = group;
    group.subscribe(() => this.desk?.look());
    runtime.documents.valuesOf(group.decisions.record.documentId).subscribe(() => this.desk?.look());
    runtime.use(this).attach();
  }

  attach(): void {
    const { documents, driver, platform, replica, spaceId } = this.#runtime;
    const { client, decisions, tuning } = this.#group;
    if (replica.isReader || driver.isClosed) return;
    const asker: Asker = {
      deviceId: replica.deviceId,
      group: { view: () => replica.group?.view() },
      holdMs: tuning.holdMs,
      isHere: device => isAmong(replica.status().peers, device),
      wallMs: () => platform.clock.wallMs(),
      placeBefore: wish => decisions.record.placeBefore(wish),
      removed: () => {
        const hasLocks = replica.gate?.access.locks.every(({ batch }) => replica.has(batch.id));
        return hasLocks === true ? replica.removedDevices : [];
      },
      withoutGroup: () => this.onNoGroup?.(),
    };
    const sheets = sheetsOf(documents.valuesOf(catalogueIdOf(nobleCrypto, spaceId)), documents);
    this.desk = new WishDesk(sheets, asker, () => client, {
      nowMs: () => platform.clock.monotonicMs(),
      after: (ms, run) => {
        // A closed desk still gets the answers to its last requests.
        if (driver.isClosed || driver.replica !== replica) return;
        const cancel = platform.after(ms, () => {
          this.#timers.delete(cancel);
          run();
        });
        this.#timers.add(cancel);
      },
    });
  }
  detach(): void {
    this.close();
  }
  close(): void {
    this.desk?.close();
    this.desk = undefined;
    for (const cancel of this.#timers) cancel();
    this.#timers.clear();
  }
}

export function sheetsOf(
  catalogue: ReturnType<Sheets['valuesOf']>,
  documents: Pick<Sheets, 'valuesOf'>,
): Sheets {
  let sheets: ReturnType<Sheets['list']> | undefined;
  const read = (entries = catalogue.document.map('documents')) =>
    entries
      .keys()
      .filter(id => isId(id) && entries.map(id).get('kind') === 'bookings')
      .map(id => ({ documentId: id as DocumentId, isShown: entries.map(id).get('removed') !== true }));
  return {
    list: () => (sheets ??= read()),
    subscribe: notify =>
      catalogue.subscribe(() => {
        sheets = undefined;
        notify();
      }),
    valuesOf: documentId => documents.valuesOf(documentId),
  };
}
