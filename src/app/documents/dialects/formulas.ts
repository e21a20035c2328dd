/** Formulas as MathJax, KaTeX and GitHub mark them, rewritten to fit our rule (formula-rule.ts). */
import { formulaAt, formulaBetween } from '../../../space/pages/formula-rule.ts';

const hasCommand = (tex: string): boolean => /(?<!\\)\\[a-z]{2}/i.test(tex);
const hasSign = (tex: string): boolean =>
  hasCommand(tex) || (/(?<!\\)[\^_=<>+]/.test(tex) && /[a-z^]/i.test(tex));
const isProse = (tex: string): boolean =>
  /\p{L}{2,}[\s,]+\p{L}{3,}|:\/\/|"/u.test(tex.replace(/\{[^{}]*\}|\\[a-z]+/gi, '.'));
export const isTex = (tex: string): boolean => hasCommand(tex) || (hasSign(tex) && !isProse(tex));

const inParentheses = /(?<!\\)\\\(([^]{1,1000}?)\\\)/g;
/** Many programs write `\(` and `\[` for a plain bracket. So a page must have one that is evidently TeX. */
export const usesBrackets = (visible: string): boolean =>
  [...visible.matchAll(inParentheses)].some(([, tex = '']) => isTex(tex));

const oneLine = (tex: string): string => tex.replace(/\s*\n[ \t>]*/g, ' ').trim();

/** A formula with this TeX, to stand in for the range of `text`. */
export function inlineFormula(text: string, from: number, to: number, tex: string, sign = '$'): string {
  const line = oneLine(tex)
    .replace(/(?<!\\)((?:\\\\)*)\\$/, '$1\\ {}')
    .replaceAll('`', '‘');
  const written = sign + line + sign;
  // Braces make TeX of what the rule takes for prose, such as `$(a)$(b)`.
  const fitting =
    formulaAt(written + text.slice(to, to + 2).replace(/^[\p{L}\p{N}$]/u, ' '), 0) === written.length
      ? written
      : `${sign}{}${line}{}${sign}`;
  return formulaBetween(text.charAt(from - 1), fitting, text.charAt(to));
}

/** The formula that begins at `at` and does not fit the rule. `text` ends with its paragraph. */
export function foreignFormulaAt(
  text: string,
  at: number,
  hasBrackets: boolean,
): { to: number; insert: string } | undefined {
  const [all, round, square, dollars] =
    /^(?:\\\(([^\0]+?)\\\)|\\\[([^\0]+?)\\\]|\$((?:\\[^]|[^\\$\0])+)\$)/.exec(text.slice(at, at + 1000)) ??
    [];
  const tex = round ?? square ?? dollars ?? '';
  if (all === undefined || tex.trim() === '') return undefined;
  const isFormula =
    round !== undefined
      ? hasBrackets && (isTex(tex) || !(isProse(tex) || /^(?:\p{L}{4,}|\d{4})$/u.test(tex)))
      : square !== undefined
        ? hasCommand(tex) || (hasBrackets && isTex(tex))
        : fitsLooserRule(tex) && (hasCommand(tex) || !/\d/.test(text.charAt(at + all.length)));
  const to = at + all.length;
  return isFormula
    ? { to, insert: inlineFormula(text, at, to, tex, square === undefined ? '$' : '$$') }
    : undefined;
}

/** Others let a word touch the signs, as in `$k$th`, and let a formula have spaces at its ends or several lines. */
function fitsLooserRule(tex: string): boolean {
  if (isProse(tex) && !(hasCommand(tex) && tex === tex.trim())) return false;
  if (hasCommand(tex)) return true;
  if (/^ .* $/.test(tex)) return hasSign(tex) || /^ [a-z] $/i.test(tex);
  if (tex !== tex.trim()) return /^ ?[a-z].*\^.*[\w})] ?$/i.test(tex);
  // A shell's variables and prices: `$HOME/$USER`, `$a$b`, `$5-$x`.
  return !/[a-z]{3}|[:/;,=.("'-]$|^[)\]]|^\{\w+\}$|^\(\w+\)$/i.test(tex);
}

/** A block with this TeX. Within a quote or a list, a line such as `+ b` would begin a block of its own. */
export function displayFormula(tex: string): string {
  const lines = tex
    .replace(/(?<!\\)%.*/g, '')
    .trim()
    .replace(/\n\s*\n/g, '\n');
  return `$$\n${lines.replace(/(^|\n)([ \t]*)(?=[-+*=>#|<~]|\d+[.)]\s)/g, (_, lead: string) => (lead ? ' ' : '{}'))}\n$$`;
}

/** Whether a block between `$$` is read as it stands, also within a quote or a list. */
export const isPlainBlock = (written: string): boolean => !/\n\s*(?:\n|[-+*=>#|<~]|\d+[.)]\s)/.test(written);
