/** Each hue's class sets `--c`, because the content policy forbids style attributes. */
export const hueRules: readonly (readonly [selector: string, colour: string])[] = Array.from(
  { length: 12 },
  (_, index) => [`.hue-${String(index + 1)}`, `var(--peer-${String(index + 1)})`],
);
