import { describe, expect, test } from 'vitest';
import type { Pill } from '../replica/status.ts';
import { peer, status } from '../app/testing/plain-status.ts';
import { isDip } from '../app/session/dip.ts';
import { pillStrings } from './pill-strings.ts';

const sentence = (pill: Pill, joining = false): string => {
  const { word, detail } = pillStrings(status(pill), joining);
  return detail === '' ? word : `${word} · ${detail}`;
};
const signaling = 'connected';

describe('the status indicator', () => {
  test.each<[Pill, string]>([
    [{ type: 'offline', changes: 12 }, 'Offline · 12 changes saved here'],
    [{ type: 'offline', changes: 1 }, 'Offline · 1 change saved here'],
    [{ type: 'only-here', keeping: false, signaling: 'unreachable' }, 'Saved on this device'],
    [{ type: 'only-here', keeping: true, signaling }, 'Saving…'],
    [{ type: 'alone', changes: 3, signaling }, 'Nobody else online · 3 changes to send'],
    [{ type: 'together', holding: 3, known: 4, keeping: false, signaling }, 'Saved · on 3 of 4 devices'],
    [{ type: 'together', holding: 3, known: 4, keeping: true, signaling }, 'Saving…'],
    [{ type: 'not-kept', reason: 'full', changes: 2 }, 'Not saved: this disk is full'],
  ])('says of %o: %s', (pill, words) => {
    expect(sentence(pill)).toBe(words);
  });

  test('says that a guest looks for the others until one is there', () => {
    expect(sentence({ type: 'only-here', keeping: false, signaling }, true)).toBe('Looking for the others…');
    expect(sentence({ type: 'not-kept', reason: 'full', changes: 1 }, true)).toBe(
      'Not saved: this disk is full',
    );
  });

  test('says “Not yet verified” while history loads, unless there is a worse problem', () => {
    const looking = {
      verification: { type: 'promised', signer: peer(1).deviceId!, done: 0, of: 2000, isStalled: false },
    } as const;
    const words = (pill: Pill) => pillStrings({ ...status(pill), ...looking });
    const together = words({ type: 'together', holding: 1, known: 2, keeping: false, signaling });
    expect([together.word, together.detail]).toEqual(['Not yet verified', 'getting history']);
    expect(words({ type: 'not-kept', reason: 'full', changes: 1 }).word).toBe('Not saved: this disk is full');
    expect(words({ type: 'offline', changes: 0 }).word).toBe('Offline');
  });

  test('treats a drop in the device count as a transient dip, but not a rise or another change', () => {
    const at = (holding: number, known = 3, keeping = false) =>
      status({ type: 'together', holding, known, keeping, signaling });
    expect(isDip(at(3), at(1))).toBe(true);
    expect(isDip(at(3), at(3, 3, true))).toBe(true);
    expect(isDip(at(1), at(3))).toBe(false);
    expect(isDip(at(3, 3), at(2, 4))).toBe(false);
    expect(isDip(at(3), status({ type: 'offline', changes: 1 }))).toBe(false);
  });

  test('never treats unverified content as a transient dip', () => {
    const together: Pill = { type: 'together', holding: 1, known: 1, keeping: false, signaling };
    const looking = status(
      { ...together, keeping: true },
      { verification: { type: 'promised', signer: peer(1).deviceId!, done: 0, of: 2000, isStalled: false } },
    );
    expect(isDip(status(together), looking)).toBe(false);
  });
});
