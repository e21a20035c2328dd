/**
 * Generators of any experiment that the Worker accepts, or only of those in which no device lies or loses
 * data.
 */
import * as fc from 'fast-check';
import { engineNames, type GroupRules } from './engine-rules.ts';
import { beliefs, type Action, type Experiment } from './experiment.ts';
import { forMsMax } from './read-experiment.ts';

const name = fc.string({ minLength: 1, maxLength: 12, unit: 'grapheme-ascii' });
const places = ['10 o’clock', 'boat', 'Court 1'];

function actionsOf(devices: number, isHonest: boolean): fc.Arbitrary<Action> {
  const device = fc.nat(devices - 1);
  const place = fc.constantFrom(...places);
  const partitioned = fc
    .array(fc.nat(2), { minLength: devices, maxLength: devices })
    .map(sides => [0, 1, 2].map(side => sides.flatMap((of, one) => (of === side ? [one] : []))))
    .map(groups => groups.filter(({ length }) => length > 0));
  return fc.oneof(
    fc.record({ type: fc.constant('part' as const), groups: partitioned }),
    fc.record({
      type: fc.constant('link' as const),
      from: device,
      to: device,
      state: fc.constantFrom('whole', 'slow', 'lossy', 'cut', 'held'),
      bothWays: fc.boolean(),
    }),
    fc.record({ type: fc.constant('heal' as const) }),
    fc.record({ type: fc.constantFrom('kill', 'start', 'freeze', 'thaw', 'wipe'), device }),
    ...(isHonest ? [] : [fc.record({ type: fc.constantFrom('restore', 'lie'), device })]),
    fc.record({
      type: fc.constant('clock' as const),
      device,
      byMs: fc.integer({ min: -7_200_000, max: 7_200_000 }),
    }),
    fc.record({ type: fc.constant('disk' as const), device, full: fc.boolean() }),
    fc.record({
      type: fc.constant('write' as const),
      device,
      at: fc.nat(60),
      remove: fc.nat(5),
      insert: fc.string({ maxLength: 20, unit: 'grapheme' }),
    }),
    fc.record({ type: fc.constantFrom('book', 'cancel'), device, place }),
  );
}

export const experiments = ({
  forMs = forMsMax,
  steps = 30,
  isHonest = false,
} = {}): fc.Arbitrary<Experiment> =>
  fc
    .array(name, { minLength: 1, maxLength: 5 })
    .chain(devices =>
      fc.record({
        version: fc.constant(1 as const),
        seed: name,
        devices: fc.constant(devices),
        rules: fc.record(
          {
            voters: fc.subarray(
              devices.map((_, device) => device),
              { minLength: 1 },
            ),
            fixedTimeoutMs: fc.integer({ min: 500, max: 5000 }),
            lastWriterWins: fc.constant(true),
            plant: name,
            leaseMs: fc.integer({ min: 500, max: 5000 }),
            ...(isHonest ? {} : { withoutTokens: fc.constant(true), belief: fc.constantFrom(...beliefs) }),
          },
          { requiredKeys: [] },
        ),
        text: fc.string({ maxLength: 40, unit: 'grapheme' }),
        places: fc.constantFrom([], places),
        forMs: fc.constant(forMs),
        steps: fc
          .array(fc.tuple(fc.nat(forMs), actionsOf(devices.length, isHonest)), { maxLength: steps })
          .map(all => all.sort(([a], [b]) => a - b).map(([atMs, action]) => ({ atMs, ...action }))),
      }),
    )
    .map(experiment =>
      // Nothing can be booked where there is nothing.
      experiment.places.length > 0
        ? experiment
        : {
            ...experiment,
            steps: experiment.steps.filter(({ type }) => type !== 'book' && type !== 'cancel'),
          },
    );

/** The same with a bare consensus group. `hasTwins`: one member of it may lie. */
export const groupExperiments = ({
  hasTwins = true,
  ...options
}: Parameters<typeof experiments>[0] & { readonly hasTwins?: boolean } = {}): fc.Arbitrary<Experiment> =>
  experiments(options).chain(experiment => {
    const pairs = experiment.devices.slice(1).map((_, device) => [device, device + 1] as const);
    const rules: fc.Arbitrary<GroupRules> = fc.record(
      {
        engine: fc.constantFrom(...engineNames),
        withoutChance: fc.constant(true as const),
        ...(hasTwins && pairs.length > 0 ? { twins: fc.constantFrom(...pairs) } : {}),
      },
      { requiredKeys: ['engine'] },
    );
    return rules.map(group => ({ ...experiment, rules: { ...experiment.rules, group } }));
  });
