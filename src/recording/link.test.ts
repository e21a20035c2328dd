import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { toBase64Url } from '../base/bytes.ts';
import { experiments, groupExperiments } from './experiment.testing.ts';
import type { Experiment, Step } from './experiment.ts';
import { stories } from '../lab/experiments/stories.ts';
import { linkTo, openLink } from './link.ts';
import { forMsMax } from './read-experiment.ts';

const hash = '7ce1e8abeef7bc99';
const moments = fc.tuple(fc.oneof(experiments(), groupExperiments()), fc.nat(forMsMax));

test('a link opens its experiment, with a protocol or without', () => {
  const plain = {
    version: 1,
    seed: 's',
    devices: ['Ana'],
    rules: {},
    text: '',
    places: [],
    forMs: 10,
    steps: [],
  } as const;
  const rules = { protocol: { name: 'gossip', settings: { fanout: -2, mode: 'push' } } };
  const withProtocol = {
    ...plain,
    rules,
    steps: [{ atMs: 1, type: 'ask', device: 0, request: 'add tea' }],
  } as const;
  for (const experiment of [plain, withProtocol]) {
    const link = linkTo({ experiment, atMs: 5, hash: '0'.repeat(16) });
    expect(openLink(link)).toMatchObject({ type: 'moment', experiment });
  }
});

test('a link opens the same experiment, at the same moment', { tags: 'rest' }, async () => {
  await fc.assert(
    fc.property(moments, ([experiment, atMs]) => {
      expect(openLink(linkTo({ experiment, atMs, hash }))).toEqual({
        type: 'moment',
        experiment,
        atMs,
        hash,
      });
    }),
  );
});

test('a link that was cut off or changed is reported as damaged', async () => {
  await fc.assert(
    fc.property(moments, fc.nat(), fc.nat(63), ([experiment, atMs], place, by) => {
      const link = linkTo({ experiment, atMs, hash });
      // The first two digits say which version it is.
      const at = 2 + (place % (link.length - 2));
      const digits = 'ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789-_';
      const other = digits[(digits.indexOf(link[at]!) + 1 + (by % 63)) % 64]!;
      expect(openLink(link.slice(0, at))).toEqual({ type: 'damaged' });
      expect(openLink(link.slice(0, at) + other + link.slice(at + 1))).toEqual({ type: 'damaged' });
    }),
  );
});

test('whatever stands in a fragment, opening it throws nothing', async () => {
  const anything = fc.oneof(fc.string(), fc.uint8Array({ maxLength: 200 }).map(toBase64Url));
  await fc.assert(
    fc.property(anything, fragment => {
      expect(['damaged', 'newer']).toContain(openLink(fragment).type);
    }),
  );
});

test('a link of a later version is reported as newer, and an intact one with invalid content as refused', () => {
  const [{ experiment }] = stories as [(typeof stories)[0]];
  const link = linkTo({ experiment, atMs: 0, hash });
  expect(openLink(`Aw${link.slice(2)}`)).toEqual({ type: 'newer' });
  const nobody = { ...experiment, devices: [], steps: [] };
  expect(openLink(linkTo({ experiment: nobody, atMs: 0, hash }))).toMatchObject({ type: 'refused' });
});

/**
 * What somebody does who tries things for ten minutes: a step every four seconds, a third of them
 * words.
 */
function tenMinutes(): Experiment {
  const [{ experiment }] = stories as [(typeof stories)[0]];
  const said = ['Who has the boat? ', 'I do', ' at ten', 'no, Cleo', ', see below', '\n- bread'];
  const [place] = experiment.places as [string];
  const steps = Array.from({ length: 150 }, (_, n): Step => {
    const atMs = 3000 + n * 110 + ((n * 7919) % 97);
    const device = (n * 31) % 5;
    const others = [0, 1, 2, 3, 4].filter(one => one !== device);
    if (n % 3 === 0)
      return { atMs, type: 'write', device, at: (n * 13) % 90, remove: n % 4, insert: said[n % 6]! };
    if (n % 7 === 1) return { atMs, type: 'part', groups: [[device], others] };
    if (n % 7 === 2) return { atMs, type: 'heal' };
    if (n % 7 === 3) return { atMs, type: 'book', device, place };
    if (n % 7 === 4)
      return { atMs, type: 'link', from: device, to: others[0]!, state: 'slow', bothWays: true };
    return { atMs, type: n % 2 === 0 ? 'kill' : 'start', device };
  });
  return { ...experiment, steps };
}

test('links to built-in experiments fit into 300 characters, and ten minutes of a visitor’s steps into 2,000', () => {
  for (const { experiment } of stories)
    expect(linkTo({ experiment, atMs: 12_345, hash }).length).toBeLessThan(300);
  expect(linkTo({ experiment: tenMinutes(), atMs: 12_345, hash }).length).toBeLessThan(2000);
});
