/** A tab's Raft group and booking services, on one sheet of slots. */
import { catalogueIdOf, type DocumentId } from '../../base/ids.ts';
import { readShownSlots, readRequests } from '../../services/bookings/booking-sheet.ts';
import { addSlotNode, addRequest } from '../../services/bookings/sheet-edits.ts';
import { conflictsIn } from '../../services/bookings/conflicts.ts';
import type { RaftGroupClient } from '../../replica/raft-group/client.ts';
import type { ValuesSession } from '../../space/document-sessions.ts';
import type { SpaceRuntime } from '../../space/runtime/space-runtime.ts';
import { useBookings } from '../../space/services/bookings.ts';
import { nobleCrypto } from '../../base/crypto.ts';
import { addDocument } from '../../workspace/model/catalogue.ts';

const sheetId = 'b'.repeat(32) as DocumentId;
const slots = 3;

export class Booker {
  readonly #runtime: SpaceRuntime;
  readonly #client: RaftGroupClient;
  readonly #sheet: ValuesSession;

  constructor(runtime: SpaceRuntime) {
    const { documents, origin, memberStorage, spaceId } = runtime;
    const { group } = useBookings(runtime);
    this.#runtime = runtime;
    this.#client = group.client;
    this.#sheet = documents.valuesOf(sheetId);
    if (!origin.isFounder || memberStorage.tabIndex > 0) return;
    documents
      .valuesOf(catalogueIdOf(nobleCrypto, spaceId))
      .transact(document => addDocument(document, sheetId, 'bookings', 'Slots'));
    this.#sheet.transact(document => {
      for (let n = 0; n < slots; n++) addSlotNode(document, { title: String(n), kind: 'slot', places: 1 });
    });
  }

  /** The slots that its sheet shows as double-booked. */
  get conflicts(): readonly string[] {
    const known = this.#runtime.replica.group?.view().conflicts ?? [];
    return conflictsIn(this.#sheet.document, sheetId, known, resource => this.#client.owners(resource))
      .filter(({ owner }) => owner !== undefined)
      .map(({ resource }) => resource);
  }

  /** False while the sheet is not here. */
  book(slot: number): boolean {
    const { replica, platform } = this.#runtime;
    const sheetSlot = readShownSlots(this.#sheet.document, sheetId)[slot];
    if (sheetSlot === undefined) return false;
    const request = { deviceId: replica.deviceId, who: '', colour: 1, slot: sheetSlot, place: 1 };
    const wallMs = platform.clock.wallMs();
    const random = platform.randomBytes(8);
    this.#sheet.transact(document => void addRequest(document, { ...request, wallMs, random }));
    return true;
  }

  /**
   * Its own booking requests that it shows as confirmed, and that both its stored log and its Raft member's
   * log have.
   */
  confirmed(): readonly { readonly name: string; readonly resource: string }[] {
    const { replica } = this.#runtime;
    const { group, deviceId } = replica;
    if (group?.machine === undefined || !group.hasStored(group.machine.index)) return [];
    const requests = readRequests(this.#sheet.document, sheetId).filter(
      request => request.deviceId === deviceId && this.#client.decisionOf(request.name)?.type === 'confirmed',
    );
    return requests.length > 0 && replica.status().keeping.type === 'kept' ? requests : [];
  }
}
