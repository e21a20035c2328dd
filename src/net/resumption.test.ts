import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { frameBytesMax } from '../base/limits.ts';
import { pushKind } from '../base/protocol-version.ts';
import { Counters } from '../base/trace.ts';
import { encodeFrames } from './frames.ts';
import { FramedLinks } from './framed-links.ts';
import { encodeReceipt } from './receipts.ts';
import { SendQueue } from './send-queue.ts';

const messageOf = (kind: number, length: number, salt = 0): Uint8Array =>
  Uint8Array.from({ length }, (_, at) => (at === 0 ? kind : (at * 31 + (at >> 8) + salt) & 0xff));

function end() {
  const [leaving, received] = [[] as Uint8Array[], [] as Uint8Array[]];
  const links = new FramedLinks(1, {
    carry: (_link, _lane, frames) => leaving.push(...frames) > 0,
    message: (_link, _lane, bytes) => void received.push(bytes.slice()),
    refusals: new Counters(),
  });
  return { links, leaving, received };
}

/** One link's life: the receiver asks, and at most `framesMax` frames of the answer arrive. Returns their bytes. */
function attempt(receiver: ReturnType<typeof end>, message: Uint8Array, framesMax: number): number {
  const sender = end();
  for (const { links } of [sender, receiver]) links.opened('peer');
  receiver.links.send('peer', 'data', Uint8Array.of(4), 0);
  for (const frame of receiver.leaving.splice(0)) sender.links.arrived('peer', 'data', frame, 0);
  expect(sender.received).toEqual([Uint8Array.of(4)]);
  sender.links.send('peer', 'data', message, 0);
  const frames = sender.leaving.slice(0, framesMax);
  for (const frame of frames) receiver.links.arrived('peer', 'data', frame, 0);
  receiver.links.closed('peer');
  return frames.reduce((sum, { length }) => sum + length, 0);
}

test('[NET180] however often its link breaks, a message arrives whole, and no frame of it comes twice', async () => {
  const lengths = fc.integer({ min: frameBytesMax, max: 12 * frameBytesMax });
  await fc.assert(
    fc.property(lengths, fc.array(fc.nat(3), { maxLength: 6 }), (length, stretches) => {
      const receiver = end();
      let carried = 0;
      // It is pushed first, and then sent as an answer by other peers.
      for (const [at, frames] of [...stretches, Infinity].entries())
        if (receiver.received.length === 0)
          carried += attempt(receiver, messageOf(at === 0 ? pushKind : 5, length), frames);
      expect(
        receiver.received.map(bytes =>
          Buffer.from(bytes.subarray(1)).equals(messageOf(5, length).subarray(1)),
        ),
      ).toEqual([true]);
      expect(carried).toBeLessThan(length + 200);
    }),
    { numRuns: 25 },
  );
});

test('[NET180] another peer’s prefix is never put in front of a different message', () => {
  const receiver = end();
  attempt(receiver, messageOf(5, 50_000, 1), 2);
  attempt(receiver, messageOf(5, 50_000), Infinity);
  expect(receiver.received.map(bytes => Buffer.from(bytes).equals(messageOf(5, 50_000)))).toEqual([true]);
});

test('[NET181] edits leave in their order, ahead of a catch-up that waits', () => {
  const left: Uint8Array[] = [];
  const queue = new SendQueue({
    bufferedBytes: () => queue.window.underWayBytes,
    put: frame => left.push(frame) > 0,
    drained: () => undefined,
  });
  const history: readonly Uint8Array[] = encodeFrames(messageOf(5, 1_000_000), 0);
  const edits: Uint8Array[] = [100, 200].flatMap(length => encodeFrames(messageOf(pushKind, length), 0));
  queue.push(history, 0);
  const underWay = left.length;
  for (const edit of edits) queue.push([edit], 0);
  for (let nowMs = 1000; left.length < history.length + edits.length; nowMs += 1000)
    queue.receipted(encodeReceipt(left.reduce((sum, { length }) => sum + length, 0)), nowMs);
  expect(underWay).toBeLessThanOrEqual(4);
  expect(edits.map(edit => left.indexOf(edit))).toEqual([underWay, underWay + 1]);
  expect(left.filter(frame => !edits.includes(frame)).map(frame => history.indexOf(frame))).toEqual([
    ...history.keys(),
  ]);
});
