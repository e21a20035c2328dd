/**
 * Random stories. A step holds only numbers, which choose among whatever the editor offers when the
 * step runs. So a new command joins by itself, and a story stays valid when steps are taken out.
 */
import * as fc from 'fast-check';

/** By how often they occur. */
const actions = {
  word: 12,
  compose: 6,
  find: 2,
  replace: 2,
  drag: 2,
  slash: 2,
  mention: 1,
  clash: 4,
  erase: 1,
  number: 5,
  literal: 4,
  shortcut: 3,
  enter: 7,
  backspace: 6,
  delete: 4,
  emphasis: 6,
  key: 7,
  menu: 14,
  bar: 3,
  tick: 2,
  cut: 2,
  copy: 1,
  paste: 4,
  undo: 8,
  redo: 3,
  review: 3,
  network: 6,
  reload: 1,
};
export type Action = keyof typeof actions;

/** Where the caret goes first. `same` is the position that the last person chose. */
const positions = { stay: 7, caret: 4, range: 2, cell: 4, same: 3 };
export type Position = keyof typeof positions;

export type Step = readonly [
  device: number,
  place: Position,
  where: number,
  action: Action,
  which: number,
  pauseMs: number,
];

export interface Story {
  /** `prose` and `tables` narrow a search to one half of the editor. `technical` has code, formulas and a callout. */
  readonly scope: 'all' | 'prose' | 'tables' | 'technical';
  readonly devices: number;
  readonly hasPartitions: boolean;
  readonly steps: readonly Step[];
}

const weighted = <T extends string>(weights: Readonly<Record<T, number>>): fc.Arbitrary<T> =>
  fc.constantFrom(
    ...Object.entries<number>(weights).flatMap(([name, weight]) => Array<T>(weight).fill(name as T)),
  );

const step: fc.Arbitrary<Step> = fc.tuple(
  fc.nat(59),
  weighted(positions),
  fc.nat(99_999),
  weighted(actions),
  fc.nat(9999),
  fc.constantFrom(0, 0, 0, 100, 300, 700, 2000),
);

/** The story without runs of its steps, the longest first, as in delta debugging. */
function* shorter(story: Story, sizeMax: number): Generator<fc.Value<Story>> {
  const { steps } = story;
  for (let size = Math.min(sizeMax, steps.length >> 1); size > 0; size >>= 1)
    for (let at = steps.length - size; at >= 0; at -= size)
      yield new fc.Value({ ...story, steps: steps.toSpliced(at, size) }, size);
}

/** Shrinks only by dropping steps: a smaller number is another command, not a simpler one. */
export class Stories extends fc.Arbitrary<Story> {
  readonly #stories: fc.Arbitrary<Story>;

  constructor(scope: Story['scope'] = 'all', devices = fc.integer({ min: 2, max: 4 }), length = 40) {
    super();
    this.#stories = fc.record({
      scope: fc.constant(scope),
      devices,
      hasPartitions: fc.boolean(),
      steps: fc.array(step, { minLength: length, maxLength: length }),
    });
  }
  generate(random: fc.Random): fc.Value<Story> {
    return new fc.Value(this.#stories.generate(random, undefined).value, Infinity);
  }
  canShrinkWithoutContext(_value: unknown): _value is Story {
    return false;
  }
  shrink(story: Story, sizeMax: unknown): Generator<fc.Value<Story>> {
    return shorter(story, Number(sizeMax));
  }
}
