/** No letter is typed twice, so a letter is its own identity in any view. ASCII is left to the syntax. */
const alphabet = [
  [0x3b1, 0x3c9],
  [0x430, 0x45f],
  [0xc0, 0x24f],
  [0x1e00, 0x1eff],
]
  .flatMap(([from = 0, to = 0]) =>
    Array.from({ length: to - from + 1 }, (_, n) => String.fromCharCode(from + n)),
  )
  .filter(letter => /[\p{Ll}\p{Lu}]/u.test(letter));
const known = new Set(alphabet);

export const lettersIn = (text: string): string[] => text.split('').filter(unit => known.has(unit));
export const numbersIn = (text: string): string[] => text.match(/\d+/g) ?? [];

export class Letters {
  #letters = 0;
  #numbers = 0;

  /** Replaces each `x` by a new letter, and each `N` by a new number of three digits. */
  fill(pattern: string): string {
    return pattern.replace(/[xN]/g, sign => {
      if (sign === 'N') return String(120 + ((37 * this.#numbers++) % 880));
      const letter = alphabet[this.#letters++];
      if (letter === undefined) throw new RangeError('the story has used up the alphabet');
      return letter;
    });
  }
}

export const pick = <T>(all: readonly T[], n: number): T | undefined => all[n % all.length];
