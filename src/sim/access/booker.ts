/** A tab's group and booking services, on one sheet of slots. */
import { catalogueIdOf, type DocumentId } from '../../base/ids.ts';
import { addBookable, addWish, readBookables, readWishes } from '../../services/bookings/booking-sheet.ts';
import { conflictsIn } from '../../services/bookings/conflicts.ts';
import type { GroupClient } from '../../replica/raft-group/client.ts';
import type { ValuesSession } from '../../space/documents.ts';
import type { SpaceRuntime } from '../../space/runtime/space-runtime.ts';
import { BookingService } from '../../space/services/bookings.ts';
import { GroupService } from '../../space/services/raft-group.ts';
import { nobleCrypto } from '../../base/crypto.ts';
import { addDocument } from '../../workspace/model/catalogue.ts';

const sheetId = 'b'.repeat(32) as DocumentId;
const slots = 3;

export class Booker {
  readonly #runtime: SpaceRuntime;
  readonly #client: GroupClient;
  readonly #sheet: ValuesSession;

  constructor(runtime: SpaceRuntime) {
    const { documents, origin, seat, spaceId } = runtime;
    const group = new GroupService(runtime);
    new BookingService(runtime, group);
    this.#runtime = runtime;
    this.#client = group.client;
    this.#sheet = documents.valuesOf(sheetId);
    if (!origin.isFounder || seat.seat > 0) return;
    documents
      .valuesOf(catalogueIdOf(nobleCrypto, spaceId))
      .transact(document => addDocument(document, sheetId, 'bookings', 'Slots'));
    this.#sheet.transact(document => {
      for (let n = 0; n < slots; n++) addBookable(document, { title: String(n), kind: 'slot', places: 1 });
    });
  }

  /** The slots for which its sheet shows that two people had them. */
  get conflicts(): readonly string[] {
    const known = this.#runtime.replica.group?.view().conflicts ?? [];
    return conflictsIn(this.#sheet.document, sheetId, known, resource => this.#client.owners(resource))
      .filter(({ owner }) => owner !== undefined)
      .map(({ resource }) => resource);
  }

  /** False while the sheet is not here. */
  book(slot: number): boolean {
    const { replica, platform } = this.#runtime;
    const bookable = readBookables(this.#sheet.document, sheetId)[slot];
    if (bookable === undefined) return false;
    const wish = { deviceId: replica.deviceId, who: '', colour: 1, bookable, place: 1 };
    const wallMs = platform.clock.wallMs();
    const random = platform.randomBytes(8);
    this.#sheet.transact(document => void addWish(document, { ...wish, wallMs, random }));
    return true;
  }

  /** Its own wishes that it shows as confirmed, and that both its disk's log and its member's have. */
  confirmed(): readonly { readonly name: string; readonly resource: string }[] {
    const { replica } = this.#runtime;
    const { group, deviceId } = replica;
    if (group?.machine === undefined || !group.hasStored(group.machine.index)) return [];
    const wishes = readWishes(this.#sheet.document, sheetId).filter(
      wish => wish.deviceId === deviceId && this.#client.wish(wish.name)?.type === 'confirmed',
    );
    return wishes.length > 0 && replica.status().keeping.type === 'kept' ? wishes : [];
  }
}
