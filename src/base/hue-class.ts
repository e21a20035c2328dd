const hueCount = 12;

/** A peer may claim any number; the app always shows one of the twelve. */
export function hueClass(colour: number): string {
  const hue = Number.isInteger(colour) && colour >= 1 && colour <= hueCount ? colour : 1;
  return `hue-${String(hue)}`;
}
