/** Reads numbers as people write them. Text that a number would not give back, such as a postcode, is none. */

export type DecimalMark = '.' | ',';

/** A double holds every decimal of this many digits exactly. */
const digitsMax = 15;
/** With more digits, what begins with a plus is a telephone number. */
const signedDigitsMax = 6;

function patternOf(mark: DecimalMark): RegExp {
  const group = mark === '.' ? ',' : '.';
  const thousands = String.raw`[1-9]\d{0,2}(?<gap>[${group} '’])\d{3}(?:\k<gap>\d{3})*`;
  const lakhs = String.raw`[1-9]\d?(?:[${group}]\d\d)+[${group}]\d{3}`;
  const whole = String.raw`0|[1-9]\d*|${thousands}${mark === '.' ? `|${lakhs}` : ''}`;
  return new RegExp(
    String.raw`^(?<sign>[+-]?)(?=[${mark}]?\d)(?<whole>${whole})?(?:[${mark}](?<fraction>\d+))?(?<exponent>[eE][+-]\d{1,3})?$`,
  );
}
const patterns = { '.': /* @__PURE__ */ patternOf('.'), ',': /* @__PURE__ */ patternOf(',') };

/** NFKC of the whole text would turn 10² into 102. */
const withPlainSigns = (text: string): string =>
  text
    .trim()
    .replace(/[\u00a0\u2009\u202f\uff0b-\uff19]/g, sign => sign.normalize('NFKC'))
    .replace(/^[−–]/, '-');

export function readNumber(text: string, mark: DecimalMark): number | undefined {
  const groups = patterns[mark].exec(withPlainSigns(text))?.groups;
  if (groups === undefined) return undefined;
  const { sign = '', whole = '0', fraction = '', exponent = '' } = groups;
  const digits = whole.replace(/\D/g, '');
  const { length } = (digits + fraction.replace(/0+$/, '')).replace(/^0+/, '');
  const number = Number(`${sign}${digits}.${fraction}0${exponent}`);
  const fits = length <= (sign === '+' ? signedDigitsMax : digitsMax) && Math.abs(number) < 10 ** digitsMax;
  // Adding 0 turns -0 into 0.
  return fits ? number + 0 : undefined;
}

/** Undefined also for `1.234`, which has two readings. */
export function readUnambiguousNumber(text: string): number | undefined {
  const [point, comma] = [readNumber(text, '.'), readNumber(text, ',')];
  return point !== undefined && comma !== undefined && point !== comma ? undefined : (point ?? comma);
}
