/**
 * Every sentence by which the guests' page reports a state, against every state: each shows where it is listed, and nowhere
 * else. src/guests/guests.test.ts checks that members publish these states when they hold.
 */
import { expect, test } from 'vitest';
import { toHex } from '../../base/bytes.ts';
import { GuestClient } from '../../guests/client.ts';
import { viewTokenOf } from '../../services/guest-links/keys.ts';
import { startingLanguage } from '../../guests/page/language.ts';
import { GuestScreen } from '../../guests/page/screen.ts';
import { strings as pageWords } from '../../guests/page/strings.ts';
import { idOf, signPut, type Host } from '../../services/guest-links/parts.ts';
import { endingOf, receiptKeyOf, encryptView } from '../../services/guest-links/view.ts';
import type {
  PollContent,
  Receipt,
  ReceivedRequest,
  SheetContent,
  View,
} from '../../services/guest-links/view.ts';
import type { Put } from '../../services/mailbox/messages.ts';
import type { MailboxFailure } from '../../services/mailbox/ports.ts';
import { hashCurves } from '../../sim/access/curves.ts';
import { aesGcm } from '../../space/web/aes-gcm.ts';
import { nobleCrypto } from '../../base/crypto.ts';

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
const fullSheet: SheetContent = { ...sheet, items: [{ ...slot, free: 0 }] };
const closed = { ...poll, isClosed: true };
const withMembers = { receipts: { members: { revision: 0 } } };
const almostFull = {
  receipts: {
    ...withMembers.receipts,
    ...Object.fromEntries(Array.from({ length: 249 }, (_, at) => [at, { revision: 1 }])),
  },
};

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
    const inboxKey = toHex(tools.curves.encryptionKeyOf(key));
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
    await this.put(await encryptView(tools, link, key, view));
  }
  async voted(failure?: MailboxFailure) {
    await this.publish(poll);
    this.failure = failure;
    await this.guest.reply('Pia', { [item.id]: 'y' });
  }
  fail(failure: MailboxFailure) {
    this.failure = failure;
    return this.guest.refresh();
  }
  decided(request: Partial<ReceivedRequest>, content = fullSheet) {
    return this.publish(content, {
      requests: [{ item: item.id, place: 0, since: 1, state: 'confirmed', ...request }],
    });
  }
  /** With the details of each booking. */
  get text() {
    const root = document.createElement('main');
    new GuestScreen(root, this.guest, () => undefined).render();
    const texts = [root.textContent];
    for (const booking of root.querySelectorAll<HTMLElement>('.booking')) {
      booking.click();
      const dialog = document.querySelector('dialog');
      texts.push(dialog?.textContent ?? '');
      dialog?.remove();
    }
    return texts.join(' ').replace(/\s+/g, ' ');
  }
}

const plain = [
  'unreachable',
  'hostFull',
  'notSaved',
  'hostBehind',
  'mayBeFull',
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
  'lacksReplies',
  'signUpClosed',
] as const;
const sentences = {
  ...en.link,
  ...Object.fromEntries(
    Object.entries(en.states).map(([name, { label, detail }]) => [name, `${label} ${detail}`]),
  ),
  ...Object.fromEntries(plain.map(name => [name, en[name]])),
  free: en.free(2, 2),
  ...en.forecast,
  single: en.free(1, 1),
  others: en.waiting(1),
  position: en.position(2),
  wait: en.wait,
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
  ['voted at a full disk', 'notSaved unsent', s => s.voted('disk')],
  ['read while the database is away', 'sent unreachable', s => s.voted(), s => s.fail('disk')],
  ['blocked', 'blocked', s => s.voted(), s => s.fail('blocked')],
  ['cancelled, and then restored', 'cancelled hostBehind wait', s => s.publish(fullSheet, { requests: [{ item: item.id, place: 0, since: 1, state: 'cancelled' }] }, { sequence: 2 }), s => s.decided({})],
  ['one more may answer', '', s => s.publish(sheet, undefined, almostFull)],
  ['another may be the last', 'asked mayBeFull others', s => s.publish(sheet, undefined, almostFull), s => s.browser().book('Quin', item.id), s => s.guest.refresh()],
  ['asked after the last', 'mayBeFull others requested', s => s.publish(sheet, undefined, almostFull), s => s.browser().book('Quin', item.id), s => s.guest.book('Pia', item.id)],
  ['asked, and left out', 'full uncounted', s => s.publish(sheet), s => s.guest.book('Pia', item.id), s => s.publish(sheet, undefined, { isFull: true })],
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
  ['sign-up is closed', 'requested signUpClosed', s => s.publish(sheet), s => s.guest.book('Pia', item.id), s => s.publish({ ...sheet, isClosed: true })],
  ['asked first', 'first requested', s => s.publish(sheet, undefined, withMembers), s => s.guest.book('Pia', item.id)],
  ['asked second', 'contested others requested', s => s.publish(sheet, undefined, withMembers), s => s.browser().book('Quin', item.id), s => s.guest.book('Pia', item.id)],
  ['another has asked for a row', 'asked others', s => s.publish({ ...sheet, items: [{ ...slot, takenSeats: [] }] }), s => s.browser().book('Quin', item.id), s => s.guest.refresh()],
  ['asked, in a view of 1.2', 'requested', s => s.publish(sheet), s => s.guest.book('Pia', item.id)],
  ['another has asked', 'asked others', s => s.publish(sheet), s => s.browser().book('Quin', item.id), s => s.guest.refresh()],
  ['undecided', 'received', s => s.decided({ state: 'received' }, sheet)],
  ['full', 'wait', s => s.publish(fullSheet)],
  ['full and closed', 'signUpClosed', s => s.publish({ ...fullSheet, isClosed: true })],
  ['asked to wait', 'joining', s => s.publish(fullSheet, undefined, withMembers), s => s.guest.wait('Pia', item.id)],
  ['second in line', 'position waiting', s => s.decided({ state: 'received', waits: true, position: 2 }, fullSheet)],
  ['moving up', 'received', s => s.decided({ state: 'received', waits: true }, fullSheet)],
  ['taken, as an earlier version has decided', 'taken wait', s => s.decided({ state: 'taken', waits: true }, fullSheet)],
  ['without room for replies', 'lacksReplies', s => s.publish({ ...sheet, lacksReplies: true })],
  ['confirmed', 'calendar confirmed', s => s.decided({})],
  ['beaten', 'taken wait', s => s.decided({ state: 'taken' })],
  ['never asked for', 'refused wait', s => s.decided({ state: 'refused' })],
  ['released', 'cancelled wait', s => s.decided({ state: 'cancelled' })],
  ['given twice', 'conflict', s => s.decided({ state: 'conflict' })],
  ['given up', 'cancelling wait', s => s.decided({}), s => s.guest.cancel('Pia', s.guest.requests[0]!)],
  ['at the limit', 'limit received', s => s.decided({ state: 'received' }, { ...sheet, limit: 1 })],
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

test.for([
  ['tr-TR en-US', 'de', 'de'],
  ['tr-TR fr', 'de', 'fr'],
  ['en-GB de', 'de', 'en'],
  ['fr-CH', 'de', 'fr'],
  ['tr-TR', undefined, 'en'],
  ['tr-TR', 'xx', 'en'],
] as const)('[GUEST26] a browser in %s, invited in %s, starts in %s', ([browser, organisers, expected]) => {
  expect(startingLanguage(organisers, browser.split(' '), ['en', 'de', 'fr'])).toBe(expected);
});
