/** A tab's member of the group and its wish desk, as the app runs them, on one sheet of slots. */
import type { DocumentId } from '../../base/ids.ts';
import { addBookable, addWish, readBookables, readWishes } from '../../bookings/booking-sheet.ts';
import { conflictsIn } from '../../bookings/conflicts.ts';
import { isAmong, WishDesk } from '../../bookings/wish-desk.ts';
import type { Document } from '../../crdt/document/document.ts';
import { GroupClient } from '../../replica/group/client.ts';
import { groupTuningDefault as tuning, type GroupTold } from '../../replica/group/config.ts';
import { Group } from '../../replica/group/group.ts';
import type { Tab } from './tab.ts';
import type { LocksWorld } from './world.ts';

const sheetId = 'b'.repeat(32) as DocumentId;
export const slots = 3;
const traits = { isAlwaysOn: false, isVisible: true, isPersisted: true, isInstalled: false, isMobile: false };

export class Booker {
  readonly #world: LocksWorld;
  readonly #tab: Tab;
  readonly #client: GroupClient;
  readonly #desk: WishDesk;
  #sheetChanged = (): void => undefined;

  /** `isFounder`: it founds the group and makes the sheet. */
  constructor(world: LocksWorld, tab: Tab, isFounder: boolean) {
    const { node, replica } = tab;
    const { clock } = node.device;
    this.#world = world;
    this.#tab = tab;
    this.#client = new GroupClient(call => tab.withGroup(call), clock);
    const random = node.random.split(`group ${String(node.session)}`);
    const stored = node.device.load();
    tab.join(host => new Group(host, { stored, seat: node.slot, isFounder, traits, random, tuning }));
    const sheet = {
      get document() {
        return replica.document(sheetId);
      },
      transact: (edits: (document: Document) => void) => this.#transact(edits),
      subscribe: (notify: () => void) => {
        this.#sheetChanged = notify;
        return () => undefined;
      },
    };
    this.#desk = new WishDesk(
      {
        list: () => [{ documentId: sheetId, isShown: true }],
        subscribe: () => () => undefined,
        valuesOf: () => sheet,
      },
      {
        deviceId: replica.deviceId,
        group: { view: () => replica.group?.view() },
        holdMs: tuning.holdMs,
        isHere: device => isAmong(replica.status().peers, device),
      },
      () => this.#client,
      { nowMs: () => clock.monotonicMs(), after: (ms, run) => tab.soon(ms, run) },
    );
    if (isFounder)
      this.#transact(document => {
        for (let n = 0; n < slots; n++) addBookable(document, { title: String(n), kind: 'slot', places: 1 });
      });
  }

  /** The slots for which its sheet shows that two people had them. */
  get conflicts(): readonly string[] {
    const { replica } = this.#tab;
    const known = replica.group?.view().conflicts ?? [];
    return conflictsIn(replica.document(sheetId), sheetId, known, resource => this.#client.owners(resource))
      .filter(({ owner }) => owner !== undefined)
      .map(({ resource }) => resource);
  }

  /** False while the sheet is not here. */
  book(slot: number): boolean {
    const { replica, node } = this.#tab;
    const bookable = readBookables(replica.document(sheetId), sheetId)[slot];
    if (bookable === undefined || replica.isRecovering) return false;
    const wish = { deviceId: replica.deviceId, who: '', colour: 1, bookable, place: 1 };
    const [wallMs, random] = [node.device.clock.wallMs(), this.#world.chance(8)];
    this.#transact(document => void addWish(document, { ...wish, wallMs, random }));
    return true;
  }

  told(told: GroupTold): void {
    this.#client.told(told);
    this.#desk.look();
  }
  sheetChanged(): void {
    this.#sheetChanged();
  }

  /** Its own wishes that it shows as confirmed, and that both its disk's log and its member's have. */
  confirmed(): readonly { readonly name: string; readonly resource: string }[] {
    const { replica } = this.#tab;
    const { group, deviceId } = replica;
    if (group?.machine === undefined || !group.hasStored(group.machine.index)) return [];
    if (replica.status().keeping.type !== 'kept') return [];
    return readWishes(replica.document(sheetId), sheetId).filter(
      wish => wish.deviceId === deviceId && this.#client.wish(wish.name)?.type === 'confirmed',
    );
  }

  #transact(edits: (document: Document) => void): void {
    this.#tab.transact(sheetId, edits);
    this.#sheetChanged();
  }
}
