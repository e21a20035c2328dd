/** What one space costs a guest, its owner and the disk. */
import { setTimeout as wait } from 'node:timers/promises';
import type { TextChange } from '../../src/crdt/text/messages.ts';
import type { Contestant } from '../typing/contestant.ts';
import { measureActions } from './actions.ts';
import { withDevice, type Device } from './device.ts';
import { checkpointed, fill } from './fill.ts';

export type Note = (measure: string, value: number) => void;

export interface Plan {
  readonly changes: readonly TextChange[];
  readonly writers: number;
  readonly runs: number;
  /** What is measured beside guests of a peer. */
  readonly parts: readonly string[];
}

const isVerified = "globalThis.peerloom?.session.status().verification.type === 'verified'";
/** Background work that follows opening is over by then. */
const settleMs = 4000;
const reopenings = 15;

async function found(owner: Device, url: string): Promise<void> {
  await owner.page.goto(url);
  await owner.when('globalThis.peerloom');
  await owner.page.evaluate(
    'peerloom.session.loadMailbox().then(() => peerloom.session.mailbox.setOn(false))',
  );
}

async function arrive(guest: Device, link: string, text: string, hasAll = 'true'): Promise<number> {
  await guest.open(link);
  const ms = await guest.when(
    `${hasAll} && editorState()?.doc.length === ${text.length} && !editorState().readOnly`,
  );
  if ((await guest.page.evaluate('editorState().doc.toString()')) !== text)
    throw new Error('the guest reads another text');
  return ms;
}

/**
 * Milliseconds from the guest's navigation until a letter that it types at once is in `peer`'s editor or, without
 * one, on its own disk. The text is the same again afterwards.
 */
async function firstEdit(guest: Device, link: string, text: string, peer?: Device): Promise<number> {
  const dispatch = (changes: object) =>
    `findEditor().cmTile.root.view.dispatch({ changes: ${JSON.stringify(changes)} })`;
  const seen = peer?.when(`editorState().doc.length === ${text.length + 1}`);
  await guest.open(link);
  await guest.when(
    `editorState()?.doc.length === ${text.length} && (${dispatch({ from: 0, insert: '!' })}, true)`,
  );
  const ms = await (seen ?? guest.when("globalThis.peerloom?.session.status().keeping.type === 'kept'"));
  await guest.page.evaluate(dispatch({ from: 0, to: 1 }));
  await peer?.when(`editorState().doc.length === ${text.length}`);
  if ((await guest.page.evaluate('editorState().doc.toString()')) !== text)
    throw new Error('the guest reads another text');
  const originOf = ({ page }: Device) => page.evaluate<number>('performance.timeOrigin');
  return ms + (await originOf(peer ?? guest)) - (await originOf(guest));
}

/** Reopens the owner's page, and types a letter for the guest. The text is the same again afterwards. */
async function reopen(owner: Device, guest: Device, link: string, length: number, note: Note): Promise<void> {
  await owner.open(link);
  await owner.when('globalThis.peerloom && editorState()?.readOnly === false');
  await owner.page.evaluate("peerloom.session.page.edit([{ from: 0, to: 0, insert: '!' }])");
  const verified = owner.when(isVerified);
  await guest.when(`editorState().doc.length === ${length + 1}`);
  note('reopened, until an edit reaches a peer', await owner.page.evaluate('performance.now()'));
  note('reopened, until verified', await verified);
  await owner.page.evaluate("peerloom.session.page.edit([{ from: 0, to: 1, insert: '' }])");
  await guest.when(`editorState().doc.length === ${length}`);
  await owner.page.goto('about:blank');
}

/** A reopening takes under a second, which only compares with one that is measured right beside it. */
function inTurnsWithPasted(
  url: string,
  text: string,
  note: Note,
  reopenTyped: () => Promise<void>,
): Promise<void> {
  return withDevice(owner =>
    withDevice(async guest => {
      await found(owner, url);
      await owner.page.evaluate(
        `peerloom.session.page.edit([{ from: 0, to: 0, insert: ${JSON.stringify(text)} }])`,
      );
      const link = await owner.page.evaluate<string>('peerloom.session.shareLink()');
      await arrive(guest, link, text, isVerified);
      // Like the other owner, this one must open from its offline copy.
      await owner.page.evaluate('navigator.serviceWorker.ready');
      await wait(settleMs);
      for (let turn = 0; turn < reopenings; turn++) {
        await reopenTyped();
        await reopen(owner, guest, link, text.length, note);
      }
    }),
  );
}

/** Returns the text of the first page. */
export async function measurePeerloom(
  peerloom: Contestant,
  plan: Plan,
  note: Note,
  notePasted: Note,
): Promise<string> {
  const { changes, writers, runs, parts } = plan;
  const space = await peerloom.open(2);
  return withDevice(async owner => {
    await found(owner, space.firstUrl);
    const text = await fill(owner.page, changes, writers);
    const link = await space.urlFor(1, owner.page);
    // This is polled in the measured page, so the cheap part comes first.
    const hasAll = `globalThis.peerloom?.session.replica.delivered.length >= ${changes.length * writers} && ${isVerified}`;
    await wait(settleMs);
    note('bytes on disk', await owner.diskBytes());
    note('bytes of heap', await owner.heapBytes());
    if (parts.includes('mailbox')) await throughMailbox(owner, { link, text, hasAll, runs }, note);
    for (let run = 1; run <= runs; run++)
      await withDevice(async guest => {
        note('a guest’s first edit', await firstEdit(guest, link, text, owner));
        note('a guest has verified all', await guest.when(hasAll));
        note('bytes downloaded until then', await guest.receivedBytes());
        if (run < runs || !parts.some(part => part !== 'mailbox')) return;
        await owner.when(
          "peerloom.session.status().peers.some(peer => peer.state === 'connected' && peer.behind === 0)",
        );
        await checkpointed(guest.page);
        if (parts.includes('reopening'))
          await inTurnsWithPasted(space.firstUrl, text, notePasted, () =>
            reopen(owner, guest, link, text.length, note),
          );
        await owner.open(link);
        await owner.when(isVerified);
        if (parts.includes('actions')) await measureActions(owner, guest, link, note);
      });
    return text;
  }).finally(() => space.close());
}

async function throughMailbox(
  owner: Device,
  { link, text, hasAll, runs }: { link: string; text: string; hasAll: string; runs: number },
  note: Note,
): Promise<void> {
  await owner.page.evaluate(
    'peerloom.session.loadMailbox().then(() => peerloom.session.mailbox.setOn(true))',
  );
  await owner.when('peerloom.session.mailbox.status.isCurrent');
  await owner.page.goto('about:blank');
  for (let run = 0; run < runs; run++)
    await withDevice(async guest => {
      note('a guest’s first edit, by mailbox', await firstEdit(guest, link, text));
      note('a guest has verified all, by mailbox', await guest.when(hasAll));
      note('bytes downloaded, by mailbox', await guest.receivedBytes());
    });
  await owner.open(link);
  await owner.when('globalThis.peerloom?.session.mailbox?.status.isCurrent');
  await owner.page.evaluate('peerloom.session.mailbox.setOn(false)');
  await wait(settleMs);
}

/** Yjs merges keys, so a thousand a transaction leave the same document as one. */
export async function measureYjs(
  yWebrtc: Contestant,
  { changes, runs }: Plan,
  text: string,
  note: Note,
): Promise<void> {
  const space = await yWebrtc.open(2);
  await withDevice(async owner => {
    await owner.page.goto(space.firstUrl);
    await owner.when('globalThis.yWebrtc');
    await owner.page.evaluate('yWebrtc.writeShort()');
    for (let at = 0; at < changes.length; at += 1000)
      await owner.page.evaluate(`yWebrtc.edit(${JSON.stringify(changes.slice(at, at + 1000))})`);
    await wait(settleMs);
    note('bytes on disk', await owner.diskBytes());
    for (let run = 1; run <= runs; run++)
      await withDevice(async guest => {
        note(
          'a guest’s first edit',
          await firstEdit(guest, await space.urlFor(run, owner.page), text, owner),
        );
        note('bytes downloaded until then', await guest.receivedBytes());
      });
  }).finally(() => space.close());
}
