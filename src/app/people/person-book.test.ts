/** Two devices that say whose they are through one store. Keys and signatures are the browser's. */
import { beforeEach, expect, test } from 'vitest';
import { toHex } from '../../base/bytes.ts';
import { deviceIdOf, type DeviceId, type SpaceId } from '../../base/ids.ts';
import type { Command, Version } from '../../consensus/machine/commands.ts';
import { signEd25519 } from '../../net/webrtc/ed25519.ts';
import { nobleCrypto } from '../../base/crypto.ts';
import { PersonBook } from './person-book.ts';
import { Document } from '../../crdt/document/document.ts';

const spaceId = 'ab'.repeat(16) as SpaceId;
/** What the Raft group has agreed on. */
const store = new Map<string, Version>();
const cancelled = new Set<string>();
let revision = 0;
/** With `in-doubt` a command is applied, but its answer is lost. */
let trouble: 'unavailable' | 'in-doubt' | undefined;
function apply(command: Command): void {
  if (command.type === 'cancel') cancelled.add(command.wish);
  if (command.type !== 'transaction') return;
  for (const step of command.operations) {
    const { key } = step;
    if (step.type === 'delete') store.delete(key);
    // The only condition in use is that the key is absent.
    if (step.type !== 'put' || (command.comparisons.length > 0 && store.has(key))) continue;
    const createdRevision = store.get(key)?.createdRevision ?? ++revision;
    store.set(key, { key, value: step.value, revision: ++revision, createdRevision });
  }
}
const client = {
  peek: (key: string) => store.get(key),
  peekRange: ({ from, to = '' }: { from: string; to?: string }) =>
    [...store.values()].filter(({ key }) => key >= from && key < to),
  ask: (command: Command, done: (answer: { ok: boolean }) => void) => {
    if (trouble !== 'unavailable') apply(command);
    done({ ok: trouble === undefined });
  },
  decisionOf: (requestId: string) => (cancelled.has(requestId) ? { type: 'cancelled' } : undefined),
};

interface Device {
  readonly id: DeviceId;
  readonly key: string;
  readonly book: PersonBook;
}
async function device(): Promise<Device> {
  const { privateKey, publicKey } = await crypto.subtle.generateKey('Ed25519', false, ['sign', 'verify']);
  const deviceKey = new Uint8Array(await crypto.subtle.exportKey('raw', publicKey));
  const sign = (message: Uint8Array) => signEd25519(privateKey, message);
  const randomBytes = (length: number) => crypto.getRandomValues(new Uint8Array(length));
  // Each has its own, as beside a released version, which reads only the store.
  const document = new Document(
    { replicaId: spaceId as never, counter: { next: 0 }, stamp: () => ({ wallMs: ++revision, logical: 0 }) },
    { history: false },
  );
  const catalogue = { document, transact: (edits: (one: Document) => void) => edits(document) };
  const book = new PersonBook(
    client as never,
    catalogue,
    { spaceId, deviceKey, sign, randomBytes },
    () => undefined,
  );
  return { id: deviceIdOf(nobleCrypto, deviceKey), key: toHex(deviceKey), book };
}
let [phone, laptop, founder]: Device[] = [];
const look = () => Promise.all([phone, laptop, founder].map(one => one!.book.refresh(founder!.key)));

beforeEach(async () => {
  store.clear();
  cancelled.clear();
  [phone, laptop, founder] = await Promise.all([device(), device(), device()]);
});

test('[AGREE22] one device asks to pair, and the other’s answer decides whether they are one person', async () => {
  for (const isSame of [false, true]) {
    await phone!.book.ask(laptop!.id);
    await look();
    expect(founder!.book.asker).toBeUndefined();
    expect(laptop!.book.asker).toBe(phone!.id);
    await laptop!.book.answer(isSame);
    expect(laptop!.book.asker).toBeUndefined();
    await look();
    const both = isSame ? [phone!.id, laptop!.id] : [phone!.id];
    expect(phone!.book.ours).toEqual(both);
    expect(founder!.book.of(phone!.id)).toEqual(both.toSorted());
  }
});

test.each(['unavailable', 'in-doubt'] as const)(
  '[AGREE22] a pairing request and its answer are repeated when the Raft group is %s',
  async reason => {
    trouble = reason;
    await phone!.book.ask(laptop!.id);
    trouble = undefined;
    // In doubt, the question is there, and the phone repeats it only after the answer.
    if (reason === 'unavailable') await phone!.book.refresh(founder!.key);
    await laptop!.book.refresh(founder!.key);
    trouble = reason;
    await laptop!.book.answer(true);
    trouble = undefined;
    await laptop!.book.refresh(founder!.key);
    await look();
    expect(phone!.book.ours).toEqual([phone!.id, laptop!.id]);
  },
);

test('[AGREE23] [AGREE24] a person’s other device unpairs a lost one, and can still release its bookings', async () => {
  await phone!.book.ask(laptop!.id);
  await look();
  await laptop!.book.answer(true);
  await look();
  expect([phone, founder].map(one => one!.book.canRelease(laptop!.id))).toEqual([true, false]);
  await phone!.book.takeOut(laptop!.id);
  await look();
  expect(phone!.book.ours).toEqual([phone!.id]);
  expect([phone, founder].map(one => one!.book.canRelease(laptop!.id))).toEqual([true, false]);

  const name = `${laptop!.id}.00112233445566aa`;
  await phone!.book.release(name, 'Ms Lind');
  expect(cancelled).toContain(name);
  const traces = () =>
    founder!.book.tracesOf([{ name, who: 'Ana' }], signer => (signer === phone!.id ? 'Ana' : ''));
  await expect
    .poll(traces)
    .toEqual([expect.stringMatching(/^Ana had it\. Released by Ana, today \d\d:\d\d$/)]);
});
