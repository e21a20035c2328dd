/**
 * The part of the app around a replica that an experiment needs: it joins the Raft group, submits booking
 * requests, and does what a person does on the page and on the booking sheet.
 */
import type { OpId } from '../../crdt/context.ts';
import type { DocumentId } from '../../base/ids.ts';
import type { SeededRandom } from '../../base/random.ts';
import type { Document } from '../../crdt/document/document.ts';
import { RaftGroupClient } from '../../replica/raft-group/client.ts';
import { raftGroupTuningDefault, type RaftGroupEvent } from '../../replica/raft-group/config.ts';
import { primaryTab } from '../../replica/raft-group/primary-tab.ts';
import { RaftGroup } from '../../replica/raft-group/raft-group.ts';
import type { ReplicaProcess } from '../../sim/sync/replica-process.ts';
import type { World } from '../../sim/sync/world.ts';
import { readShownSlots, readRequests, type BookingRequest } from '../../services/bookings/booking-sheet.ts';
import { addSlotNode, addRequest, markWithdrawn } from '../../services/bookings/sheet-edits.ts';
import { awaitedOf, requestStrings } from '../../ui/booking-strings.ts';
import { DecidedRequests } from '../../services/bookings/decided-requests.ts';
import { isAmong, RequestSubmitter } from '../../services/bookings/request-submitter.ts';
import type { Booking } from '../../recording/recording.ts';
import type { Cast } from './cast.ts';
import { fixedVoters } from './founding.ts';
import { GuardedPage, type Guard } from './guarded-page.ts';

/** The documents of an experiment's space beside its first page. */
export const sheetId = 'b'.repeat(32) as DocumentId;
/** The last-writer-wins text: each device has the copy that it wrote last, and when, by its own clock. */
export const copiesId = 'c'.repeat(32) as DocumentId;
const pictureId = 'e'.repeat(32) as DocumentId;

/** What was decided is on the disk a moment later. */
const storedSoonMs = 50;
const traits = {
  isAlwaysOn: false,
  isVisible: true,
  isPersisted: true,
  isInstalled: false,
  isMobile: false,
};

export type ShownBooking = Pick<Booking, 'place' | 'state' | 'words' | 'label' | 'token'>;

interface Beginning {
  readonly hasFixedVoters: boolean;
  /** What the space has in it from the beginning; undefined on any device but the first. */
  readonly contents:
    | { readonly text: string; readonly places: readonly string[]; readonly hasRegister: boolean }
    | undefined;
  /** Only the holder of its lock writes on the page. */
  readonly guard: Guard | undefined;
  /** Called when what is shown may have changed. */
  readonly changed: () => void;
  /** Something that this device asked for was refused. */
  readonly refused: (words: string) => void;
}

export class DeviceApp {
  readonly process: ReplicaProcess;
  readonly #world: World;
  readonly #cast: Cast;
  readonly #changed: () => void;
  readonly #client: RaftGroupClient;
  readonly #decided: DecidedRequests;
  readonly #random: SeededRandom;
  readonly #guarded: GuardedPage | undefined;
  #submitter: RequestSubmitter | undefined;

  constructor(world: World, cast: Cast, process: ReplicaProcess, beginning: Beginning) {
    const { node, replica } = process;
    const { clock } = node.device;
    this.process = process;
    this.#world = world;
    this.#cast = cast;
    this.#changed = beginning.changed;
    this.#random = node.random.split(`app ${node.session}`);
    this.#client = new RaftGroupClient(call => process.withRaftGroup(call), clock);
    this.#decided = new DecidedRequests(
      () => replica.group,
      () => this.#after(storedSoonMs, this.#changed),
    );
    const { guard, changed, refused } = beginning;
    this.#guarded =
      guard &&
      new GuardedPage(this.#client, guard, {
        machine: () => replica.group?.machine,
        after: (ms, run) => this.#after(ms, run),
        changed,
        refused,
      });
    // A page that has opened loads its Raft group.
    this.#after(0, () => this.#begin(beginning));
  }

  #begin({ hasFixedVoters, contents }: Beginning): void {
    const { process } = this;
    const { node, replica } = process;
    const device = this.#cast.deviceOf(node);
    process.setProfile(this.#cast.nameOf(device), 1 + (device % 12));
    if (contents !== undefined) this.#fill(contents);
    const stored = node.device.load();
    const isFounder = !hasFixedVoters && contents !== undefined;
    const tuning = hasFixedVoters ? fixedVoters : raftGroupTuningDefault;
    const random = this.#random.split('group');
    process.join(
      host => new RaftGroup(host, { stored, tabIndex: primaryTab, isFounder, traits, random, tuning }),
    );
    const sheet = {
      document: replica.document(sheetId),
      transact: (edits: (document: Document) => void) => process.transact(sheetId, edits),
      subscribe: (notify: () => void) => replica.document(sheetId).subscribe(notify),
    };
    this.#submitter = new RequestSubmitter(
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
      { nowMs: () => node.device.clock.monotonicMs(), after: (ms, run) => this.#after(ms, run) },
    );
    sheet.subscribe(this.#changed);
  }
  #fill({ text, places, hasRegister }: NonNullable<Beginning['contents']>): void {
    if (text !== '') this.write(0, 0, text);
    if (hasRegister) this.overwrite(0, 0, text);
    if (places.length === 0 || this.isGuarded) return;
    this.process.transact(sheetId, document => {
      for (const title of places) addSlotNode(document, { title, kind: 'slot', places: 1 });
    });
  }

  #after(ms: number, run: () => void): void {
    this.#world.at(this.#world.nowMs + ms, () => {
      this.process.node.whenAwake(() => {
        if (this.process.alive) run();
      });
    });
  }

  /** Handles the effect `group` after the current step, since the handler may make further requests. */
  onRaftGroupEvent(event: RaftGroupEvent): void {
    this.#after(0, () => {
      this.#client.onEvent(event);
      this.#submitter?.schedule();
      this.#changed();
    });
  }

  // ── What a person does ────────────────────────────────────────────────────────────────────────────────────

  get isGuarded(): boolean {
    return this.#guarded !== undefined;
  }
  get text(): string {
    return this.#guarded?.text ?? this.process.replica.text(this.#page).toString();
  }
  /** The id of the page's character at `index`. A guarded page is no CRDT, and has none. */
  idAt(index: number): OpId | null {
    return this.isGuarded ? null : this.process.replica.text(this.#page).relativePosition(index, 1).id;
  }
  /** The copy that was written last counts. */
  get lastWritten(): string {
    const copies = this.process.replica.document(copiesId).map('copies');
    let last = { wallMs: -Infinity, text: '' };
    for (const device of copies.keys().sort()) {
      const [wallMs, text] = copies.get(device) as readonly [number, string];
      if (wallMs > last.wallMs) last = { wallMs, text };
    }
    return last.text;
  }
  get #page(): DocumentId {
    return this.#world.documents[0] as DocumentId;
  }

  /** False if this device does not hold the lock. */
  write(at: number, remove: number, insert: string): boolean {
    const { text } = this;
    const { from, to } = rangeIn(text, at, remove);
    if (this.#guarded !== undefined)
      return this.#guarded.write(text.slice(0, from) + insert + text.slice(to));
    this.process.edit(this.#page, [{ from, to, insert }]);
    return true;
  }
  /** The same on the last-writer-wins text: all of it is written anew. */
  overwrite(at: number, remove: number, insert: string): void {
    const before = this.lastWritten;
    const { from, to } = rangeIn(before, at, remove);
    const after = before.slice(0, from) + insert + before.slice(to);
    const { node, replica } = this.process;
    const copy = [node.device.clock.wallMs(), after];
    this.process.transact(copiesId, document => document.map('copies').set(replica.deviceId, copy));
  }

  /** A picture is a document of its own, and travels whole. */
  putPicture(bytes: number): void {
    this.process.transact(pictureId, document => document.root.set('bytes', new Uint8Array(bytes)));
  }

  book(place: string): void {
    if (this.#guarded !== undefined) {
      this.#guarded.take(place);
      return;
    }
    const { node, replica } = this.process;
    const slot = readShownSlots(replica.document(sheetId), sheetId).find(({ title }) => title === place);
    if (slot === undefined) return;
    const random = Uint8Array.from({ length: 8 }, () => this.#random.below(256));
    const who = this.#cast.nameOf(node.index);
    const request = {
      deviceId: replica.deviceId,
      who,
      colour: 1 + (node.index % 12),
      slot,
      place: 1,
      wallMs: node.device.clock.wallMs(),
      random,
    };
    this.process.transact(sheetId, document => addRequest(document, request));
  }
  cancel(place: string): void {
    this.#guarded?.release();
    const request = this.#requests().findLast(one => one.title === place && !one.wish.isWithdrawn)?.wish;
    if (request === undefined) return;
    this.process.transact(sheetId, document => markWithdrawn(document, request.name));
  }

  #requests(): readonly { readonly wish: BookingRequest; readonly title: string }[] {
    const { replica } = this.process;
    const document = replica.document(sheetId);
    const titles = new Map(readShownSlots(document, sheetId).map(({ resource, title }) => [resource, title]));
    return readRequests(document, sheetId).flatMap(request => {
      const title = titles.get(request.resource);
      return request.deviceId === replica.deviceId && title !== undefined ? [{ wish: request, title }] : [];
    });
  }

  // ── What a person is shown ────────────────────────────────────────────────────────────────────────────────

  bookings(): ReadonlyMap<string, ShownBooking> {
    const lock = this.#guarded?.status;
    if (lock !== undefined) return new Map([[lock.place, lock]]);
    const { group } = this.process.replica;
    const requests = this.#requests();
    if (requests.length === 0) return new Map();
    const view = group?.view();
    const awaited = awaitedOf(view, deviceId => {
      const device = this.#cast.ofDevice(deviceId);
      return device === undefined ? undefined : this.#cast.nameOf(device);
    });
    return new Map(
      requests.map(({ wish: request, title }) => {
        const state = this.#decided.decisionOf(request.name) ?? this.#submitter?.answer(request.name);
        const owner = this.#whoHas(request);
        const { words } = requestStrings(request, state, view, {
          agreed: this.#decided.agreed(request.name),
          owner,
          awaited,
        });
        return [request.name, { place: title, state: shownState(request, state?.type), words }];
      }),
    );
  }
  /** For each bookable place, who has it according to the entries that this device has applied. */
  owners(): Readonly<Record<string, string>> {
    const slots = readShownSlots(this.process.replica.document(sheetId), sheetId);
    return Object.fromEntries(
      slots.flatMap(({ resource, title }) => {
        const owner = this.#whoHas({ resource, place: 1, name: '' });
        return owner === undefined ? [] : [[title, owner]];
      }),
    );
  }
  #whoHas({
    resource,
    place,
    name,
  }: Pick<BookingRequest, 'resource' | 'place' | 'name'>): string | undefined {
    const { replica } = this.process;
    const owner = replica.group?.machine?.owners(resource).get(place);
    if (owner === undefined || owner === name) return undefined;
    return readRequests(replica.document(sheetId), sheetId).find(request => request.name === owner)?.who;
  }

  close(): void {
    this.#submitter?.close();
  }
}

/** Clamps a range to the text, and never splits a character: no editor puts a caret there. */
function rangeIn(text: string, at: number, remove: number): { readonly from: number; readonly to: number } {
  const whole = (position: number): number =>
    /^[\udc00-\udfff]/.test(text.slice(position)) ? position - 1 : position;
  const from = whole(Math.min(at, text.length));
  return { from, to: Math.max(from, whole(Math.min(at + remove, text.length))) };
}

function shownState(
  { isWithdrawn }: BookingRequest,
  decided: 'reserved' | 'confirmed' | 'taken' | 'refused' | 'cancelled' | 'expired' | undefined,
): Booking['state'] {
  if (isWithdrawn || decided === 'cancelled' || decided === 'expired') return 'cancelled';
  if (decided === 'taken') return 'refused';
  if (decided === 'reserved') return 'held';
  return decided ?? 'wished';
}
