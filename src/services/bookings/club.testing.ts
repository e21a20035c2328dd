/**
 * A test fixture with real submitters, sheets and Raft group members. The sheets sync only when a test says
 * so, so the group is always ahead.
 */
import type { DeviceId, DocumentId } from '../../base/ids.ts';
import type { Document } from '../../crdt/document/document.ts';
import { documentOf, syncAll } from '../../crdt/document/shared.testing.ts';
import { Groups, type Tab } from '../../sim/raft-group/groups.ts';
import { datedTitle, encodeSpan, type Dated } from '../../base/time-span.ts';
import { readBookings, sheetTree } from './booking-sheet.ts';
import { addRequest } from './sheet-edits.ts';
import { slotEdits } from './dated-slots.ts';
import { RequestSubmitter } from './request-submitter.ts';

export const sheetId = 'e'.repeat(32) as DocumentId;
const at = (hour: number): Dated => ({
  startMs: hour * 3.6e6,
  endMs: (hour + 1) * 3.6e6,
  zone: 'UTC',
  isAllDay: false,
  label: 'Court',
});

class Member {
  readonly tab: Tab;
  readonly document: Document;
  readonly submitter: RequestSubmitter;
  /** A program without sheets submits nothing. */
  hasSheets = true;
  #requests = 0;

  constructor(tab: Tab, hasDecider: boolean) {
    const { world, deviceId } = tab;
    this.tab = tab;
    this.document = documentOf(`a${String(tab.index)}`);
    const values = {
      document: this.document,
      transact: this.edit,
      subscribe: (notify: () => void) => this.document.subscribe(notify),
    };
    this.submitter = new RequestSubmitter(
      {
        list: () => [{ documentId: sheetId, isShown: true }],
        subscribe: () => () => undefined,
        valuesOf: () => values,
      },
      {
        deviceId,
        group: tab.group,
        holdMs: 10_000,
        isHere: id => world.tabs.some(one => one.isUp && one.deviceId === id),
        ...(hasDecider && { persons: () => (device: DeviceId) => [device] }),
      },
      () => (this.hasSheets ? tab.client : undefined),
      { nowMs: () => world.nowMs, after: (ms, run) => world.at(ms, run) },
    );
  }
  readonly edit = (edits: (document: Document) => void): void =>
    void this.document.transact(() => edits(this.document));
  get sheet() {
    return readBookings(this.document, sheetId, this.tab.client);
  }
  slot(hour: number) {
    return this.sheet.slots.find(({ when }) => when?.startMs === at(hour).startMs)!;
  }
  add(hour: number, places = 1, isPooled = false): void {
    slotEdits([at(hour)], places, isPooled).forEach(this.edit);
  }
  move(from: number, to: number): void {
    const { id, duplicates = [] } = this.slot(from);
    for (const node of [id, ...duplicates]) {
      this.document.tree(sheetTree).set(node, 'title', datedTitle(at(to)));
      this.document.tree(sheetTree).set(node, 'when', encodeSpan(at(to)));
    }
  }
  book(hour: number, waitsForTickets = false, deviceId = this.tab.deviceId): string {
    const slot = this.slot(hour);
    const random = `${deviceId}.${String(this.tab.index)}${String(++this.#requests).padStart(15, '0')}`;
    const place = slot.kind === 'slot' ? 1 : 0;
    this.edit(document =>
      addRequest(document, { deviceId, who: 'Someone', colour: 1, slot, place, random, waitsForTickets }),
    );
    return random;
  }
}

/** Without a decider (BOOK9), every member submits. */
export async function club({ hasDecider = false } = {}) {
  const world = new Groups();
  for (const isFounder of [true, false, false]) await world.add({ isFounder });
  world.until(() => world.tabs.every(tab => tab.group.view().decides));
  const all = world.tabs.map(tab => new Member(tab, hasDecider));
  const [ana, bo, cleo] = all as [Member, Member, Member];
  const pass = (forMs = 8000): void => {
    for (let ms = 0; ms < forMs; ms += 100) {
      world.pass(100);
      for (const { submitter, tab } of all) if (tab.isUp) submitter.schedule();
    }
  };
  const sync = () => syncAll(...all.map(({ document }) => document));
  const meet = (): void => {
    sync();
    pass();
    sync();
  };
  const outcomes = (...names: string[]) =>
    names.map(name => ana.tab.client.decisionOf(name)?.type ?? 'undecided');
  return { world, all, ana, bo, cleo, pass, sync, meet, outcomes };
}
