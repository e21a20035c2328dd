import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { toHex } from '../../base/bytes.ts';
import { singleFrame } from '../../net/frames.ts';
import { isFileMessage } from '../../net/transport.ts';
import { standardLayout } from './layout.ts';
import { decodeFileMessage, encodeFileMessage, type FileMessage } from './messages.ts';

const [id, nonce] = ['ab'.repeat(32), 'cd'.repeat(16)];

test.each<[FileMessage, string]>([
  [{ type: 'hello', isReply: true }, 'e001'],
  [{ type: 'want', id, index: 1, first: 2, count: 3 }, `e1${id}010203`],
  [{ type: 'slice', id, index: 300, slice: 2, bytes: Uint8Array.of(7, 8) }, `e2${id}ac02020708`],
  [{ type: 'lacks', id, index: 1 }, `e3${id}01`],
  [{ type: 'pending', id, index: 1 }, `e4${id}01`],
  [{ type: 'ready', id, index: 1 }, `e5${id}01`],
  [{ type: 'confirm', id, nonce }, `e6${id}${nonce}`],
  [{ type: 'verdict', id, nonce, verdict: 'protected' }, `e7${id}${nonce}03`],
])('$type has its documented bytes', (message, hex) => {
  const bytes = encodeFileMessage(message);
  expect(toHex(bytes)).toBe(hex);
  expect(isFileMessage(bytes)).toBe(true);
  expect(decodeFileMessage(bytes)).toEqual({ ok: true, value: message });
});

test('a slice fits into one frame', () => {
  const bytes = new Uint8Array(standardLayout.sliceBytes);
  expect(
    singleFrame(encodeFileMessage({ type: 'slice', id, index: 2 ** 24, slice: 2 ** 24, bytes })),
  ).toBeDefined();
});

test('arbitrary bytes are a message or a refusal, never an exception', async () => {
  await fc.assert(
    fc.property(
      fc.integer({ min: 0xe0, max: 0xef }),
      fc.uint8Array({ maxLength: 60, size: 'max' }),
      (tag, rest) => {
        const decoded = decodeFileMessage(Uint8Array.of(tag, ...rest));
        if (decoded.ok) expect(decodeFileMessage(encodeFileMessage(decoded.value))).toEqual(decoded);
      },
    ),
  );
  expect(decodeFileMessage(encodeFileMessage({ type: 'want', id, index: 0, first: 0, count: 1000 })).ok).toBe(
    false,
  );
});
