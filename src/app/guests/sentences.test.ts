/**
 * Every sentence by which the guests' page reports a state, against every state: each shows where it is listed, and nowhere
 * else. src/guests/guests.test.ts checks that members publish these states when they hold.
 */
import { expect, test } from 'vitest';
import { toHex } from '../../base/bytes.ts';
import { GuestClient } from '../../guests/client.ts';
import { viewTokenOf } from '../../guests/keys.ts';
import { GuestScreen } from '../../guests/page/screen.ts';
import { words as pageWords } from '../../guests/page/words.ts';
import { idOf, signPut, type Host } from '../../guests/parts.ts';
import { endingOf, receiptKeyOf, sealView } from '../../guests/view.ts';
import type { PollContent, Receipt, ReceivedRequest, SheetContent, View } from '../../guests/view.ts';
import type { Put } from '../../mailbox/messages.ts';
import type { MailboxFailure } from '../../mailbox/ports.ts';
import { hashCurves } from '../../sim/locks/curves.ts';
import { aesGcm } from '../../space/web/aes-gcm.ts';
import { nobleCrypto } from '../../sync/crypto.ts';

const en = pageWords();
const tools = {
  curves: hashCurves(nobleCrypto),
  cipher: aesGcm,
  randomBytes: (length: number) => crypto.getRandomValues(new Uint8Array(length)),
};
const key = tools.randomBytes(32);
const link = { secret: tools.randomBytes(32), publisher: tools.curves.signingKeyOf(key) };
const item = {
  id: 'a'.repeat(16),
  label: 'Grill',
  when: { startMs: 4e12, endMs: 4e12 + 1e7, zone: 'UTC', isAllDay: false },
};
const slot = { ...item, places: 1, free: 1, names: [] };
const choice = { ...item, yes: 0, maybe: 0 };
const sheet: SheetContent = { kind: 'sheet', limit: 2, items: [slot] };
const poll: PollContent = {
  kind: 'poll',
  description: '',
  choice: 'dates',
  isClosed: false,
  items: [choice],
  people: [],
};
const closed = { ...poll, isClosed: true };
const withMembers = { receipts: { members: { revision: 0 } } };

class Scene {
  failure: MailboxFailure | undefined;
  readonly puts = new Map<string, Put>();
  readonly host: Host = request => {
    if (this.failure) return Promise.resolve({ type: 'refused', reason: this.failure });
    const token = toHex(request.token);
    if (request.type === 'put') this.puts.set(token + request.owner, request);
    const parts = [...this.puts].flatMap(([name, put]) =>
      name.startsWith(token) ? { ...put, id: idOf(put), size: put.bytes.length } : [],
    );
    return Promise.resolve(request.type === 'put' ? { type: 'stored' } : { type: 'parts', parts });
  };
  readonly guest = this.browser();

  browser() {
    return new GuestClient({ ...tools, host: this.host, storage: new Map() }, link);
  }
  async put(bytes: Uint8Array) {
    await this.host(signPut(tools.curves, key, viewTokenOf(link), bytes));
    await this.guest.refresh();
  }
  async publish(content: View['content'], receipt?: Partial<Receipt>, more: Partial<View> = {}) {
    const receipts = receipt ? { [receiptKeyOf(this.guest.person.id)]: { revision: 1, ...receipt } } : {};
    const inboxKey = toHex(tools.curves.sealingKeyOf(key));
    const view = {
      sequence: 1,
      atMs: 0,
      subject: '',
      inboxKey,
      title: 'Fair',
      showsNames: false,
      isFull: false,
      read: [],
      content,
      receipts,
      ...more,
    };
    await this.put(await sealView(tools, link, key, view));
  }
  async voted(failure?: MailboxFailure) {
    await this.publish(poll);
    this.failure = failure;
    await this.guest.reply('Pia', { [item.id]: 'y' });
  }
  decided(
    request: Partial<ReceivedRequest>,
    content = { ...sheet, items: [{ ...slot, free: 0 }] } as SheetContent,
  ) {
    return this.publish(content, {
      requests: [{ item: item.id, place: 0, since: 1, state: 'confirmed', ...request }],
    });
  }
  get text() {
    const root = document.createElement('main');
    new GuestScreen(root, this.guest, () => undefined).render();
    return root.textContent.replace(/\s+/g, ' ');
  }
}

const plain = [
  'unreachable',
  'hostFull',
  'paused',
  'namesShown',
  'closed',
  'full',
  'chosen',
  'unanswered',
  'nothing',
  'moved',
  'gone',
  'calendar',
  'asked',
  'signUpClosed',
] as const;
const sentences = {
  ...en.link,
  ...Object.fromEntries(Object.entries(en.states).map(([name, parts]) => [name, parts.join(' ')])),
  ...Object.fromEntries(plain.map(name => [name, en[name]])),
  free: en.free(2, 2),
  ...en.forecast,
  single: en.free(1, 1),
  waiting: en.waiting(1),
  queued: en.queued(1),
  limit: en.limit(1),
  deleted: en.deleted('Cakes'),
  renamed: '“Cakes” has been changed to',
};

// prettier-ignore
const states: [name: string, says: string, ...steps: ((scene: Scene) => Promise<unknown>)[]][] = [
  ['before any answer of the server', 'loading'],
  ['without a view', 'missing', s => s.guest.refresh()],
  ['after the end', 'ended', s => s.voted(), s => s.put(endingOf(tools, key))],
  ['with a forged view', 'damaged', s => s.put(new Uint8Array(99))],
  ['too large', 'paused', s => s.publish({ kind: 'paused' })],
  ['with names', 'namesShown', s => s.publish(poll, undefined, { showsNames: true })],
  ['full', 'full', s => s.publish(poll, undefined, { isFull: true })],
  ['voted offline', 'unreachable unsent', s => s.voted('unreachable')],
  ['voted at a full host', 'hostFull unsent', s => s.voted('host-full')],
  ['voted', 'sent', s => s.voted()],
  ['taken in', 'counted', s => s.voted(), s => s.publish(poll, { replies: 'y' })],
  ['a date was replaced', 'counted deleted unanswered', s => s.publish(poll, { changes: [{ was: 'Cakes' }] })],
  ['a choice was renamed', 'counted renamed', s => s.publish(poll, { replies: 'y', changes: [{ was: 'Cakes', item: item.id }] })],
  ['the poll was renamed', 'counted renamed', s => s.publish(poll, { replies: 'y', titleWas: 'Cakes' })],
  ['removed', 'removed', s => s.publish(poll, { isRemoved: true })],
  ['closed, before the last intake', 'closed sent', s => s.voted(), s => s.publish(closed)],
  ['closed, and passed over', 'closed uncounted', s => s.voted(), s => s.publish(closed, undefined, { read: [s.guest.person.sent!.part.slice(0, 5)] })],
  ['closed while the form was open', 'closed uncounted', s => s.publish(closed), s => s.guest.reply('Pia', {})],
  ['a date is chosen', 'calendar chosen closed', s => s.publish({ ...closed, items: [{ ...choice, isChosen: true }] })],
  ['an untouched sheet', '', s => s.publish(sheet)],
  ['two places', 'free', s => s.publish({ ...sheet, items: [{ ...slot, places: 2, free: 2 }] })],
  ['sign-up is closed', 'asked sent signUpClosed', s => s.publish(sheet), s => s.guest.book('Pia', item.id), s => s.publish({ ...sheet, isClosed: true })],
  ['asked first', 'asked first', s => s.publish(sheet, undefined, withMembers), s => s.guest.book('Pia', item.id)],
  ['asked second', 'asked contested waiting', s => s.publish(sheet, undefined, withMembers), s => s.browser().book('Quin', item.id), s => s.guest.book('Pia', item.id)],
  ['another has asked for a row', 'asked queued waiting', s => s.publish({ ...sheet, items: [{ ...slot, takenSeats: [] }] }), s => s.browser().book('Quin', item.id), s => s.guest.refresh()],
  ['asked, in a view of 1.2', 'asked sent', s => s.publish(sheet), s => s.guest.book('Pia', item.id)],
  ['another has asked', 'asked waiting', s => s.publish(sheet), s => s.browser().book('Quin', item.id), s => s.guest.refresh()],
  ['undecided', 'asked received', s => s.decided({ state: 'received' }, sheet)],
  ['confirmed', 'calendar confirmed', s => s.decided({})],
  ['beaten', 'taken', s => s.decided({ state: 'taken' })],
  ['never asked for', 'refused', s => s.decided({ state: 'refused' })],
  ['released', 'cancelled', s => s.decided({ state: 'cancelled' })],
  ['given twice', 'conflict', s => s.decided({ state: 'conflict' })],
  ['given up', 'cancelling', s => s.decided({}), s => s.guest.cancel('Pia', s.guest.requests[0]!)],
  ['at the limit', 'asked limit received', s => s.decided({ state: 'received' }, { ...sheet, limit: 1 })],
  ['its slot was renamed', 'calendar confirmed renamed', s => s.decided({ was: 'Cakes' })],
  ['its slot was moved', 'calendar confirmed moved', s => s.decided({ item: 'aaaaaaaaaabbbbbb' })],
  ['its slot was deleted', 'deleted nothing', s => s.decided({ was: 'Cakes' }, { ...sheet, items: [] })],
  ['deleted, in a view of 1.1', 'gone nothing', s => s.decided({}, { ...sheet, items: [] })],
];

test.for(states)('%s, the guests’ page says: %s', async ([, says, ...steps]) => {
  const scene = new Scene();
  for (const step of steps) await step(scene);
  const { text } = scene;
  const shown = Object.entries(sentences).flatMap(([name, sentence]) =>
    text.includes(sentence) ? name : [],
  );
  expect(shown.sort().join(' ')).toBe(says);
});

test.for([
  ['p', 'Fair'],
  ['h2', 'Fair'],
  ['p', 'Fair and more'],
  ['p', 'Other'],
] as const)('a page that begins with <%s>%s shows its title once', async ([tag, text]) => {
  const scene = new Scene();
  await scene.publish({ kind: 'page', nodes: [[tag, [text]]], atMs: 0 });
  expect(scene.text.match(/Fair/g)).toHaveLength(1);
});
