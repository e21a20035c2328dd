/** The twelve peer hues, in the wire's order (1–12), with names for screen readers. */
export const hueNames = [
  'Blue',
  'Rust',
  'Green',
  'Plum',
  'Ochre',
  'Teal',
  'Violet',
  'Rose',
  'Olive',
  'Indigo',
  'Amber',
  'Sea',
] as const;

/** Each hue's class sets `--c`, because the content policy forbids style attributes. */
export const hueRules: readonly (readonly [selector: string, colour: string])[] = hueNames.map((_, index) => [
  `.hue-${String(index + 1)}`,
  `var(--peer-${String(index + 1)})`,
]);
