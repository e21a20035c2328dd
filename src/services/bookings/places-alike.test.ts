import { expect, test } from 'vitest';
import type { DeviceId, DocumentId } from '../../base/ids.ts';
import { documentOf } from '../../crdt/document/shared.testing.ts';
import { readShownSlots } from './booking-sheet.ts';
import { addSlotNode, addRequest } from './sheet-edits.ts';
import { PlacesAlike } from './places-alike.ts';

const sheetId = 'a'.repeat(32) as DocumentId;
const deviceId = 'b'.repeat(32) as DeviceId;

function hall() {
  const document = documentOf('a1');
  document.transact(() => {
    addSlotNode(document, { title: 'Boat', kind: 'slot', places: 1 });
    addSlotNode(document, { title: 'Lanterns', kind: 'tickets', places: 40 });
  });
  const places = new PlacesAlike();
  places.read(sheetId, document);
  const client = {
    alike: new Map<string, number>(),
    given: [`${deviceId}.${'0'.repeat(16)}`],
    settled: [] as boolean[],
    setAlike: (alike: ReadonlyMap<string, number>) => void (client.alike = new Map(alike)),
    offered: () => 0,
    unsettled: () => client.given,
    settle: (_name: string, isWished: boolean) => {
      client.given = [];
      client.settled.push(isWished);
    },
  };
  return { document, places, client };
}

test('tickets are reserved for offline use only for sheets that are shown', () => {
  const { places, client } = hall();
  places.update(client, 0, () => true);
  expect([...client.alike.values()]).toEqual([40]);
  places.update(client, 0, () => false);
  expect(client.alike.size).toBe(0);
});

test('an issued ticket is settled once a sheet has its request, and returned if none has', () => {
  for (const isWished of [true, false]) {
    const { document, places, client } = hall();
    const [, slot] = readShownSlots(document, sheetId);
    const [random = ''] = client.given;
    if (isWished)
      document.transact(() => {
        addRequest(document, { deviceId, who: 'Ana', colour: 1, slot: slot!, place: 0, random });
      });
    places.update(client, 1000, () => true);
    expect(client.settled).toEqual([]);
    places.update(client, 100_000, () => true);
    expect(client.settled).toEqual([isWished]);
  }
});

test('a removed device’s unused tickets are freed once, and those that it issued stay', () => {
  const { document, places } = hall();
  const [, slot] = readShownSlots(document, sheetId);
  const [given, inHand, anothers] = [
    `${deviceId}.${'0'.repeat(16)}`,
    `${deviceId}.${'1'.repeat(16)}`,
    `${'c'.repeat(32)}.${'2'.repeat(16)}`,
  ];
  document.transact(() => {
    addRequest(document, { deviceId, who: 'Eli', colour: 1, slot: slot!, place: 0, random: given });
  });
  const cancelled: string[] = [];
  const client = {
    owners: () => new Map([given, inHand, anothers].map((name, at) => [at + 1, name])),
    cancel: (name: string) => void cancelled.push(name),
  };
  for (const removed of [[], [deviceId], [deviceId]]) places.freeTicketsOf(client, removed);
  expect(cancelled).toEqual([inHand]);
});
