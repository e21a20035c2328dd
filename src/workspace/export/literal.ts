/**
 * Escapes plain text for Markdown, so that a card called `# 1 | **x** <b>` reads exactly so in the exported
 * file. Only marks that a parser could act on get a backslash.
 */
import { escapeMarks } from '../text/line-marks.ts';
import { addressAt } from './bare-address.ts';
import { safeHref } from './safe-href.ts';
import { mayHaveFormula } from '../../space/pages/formula-rule.ts';

const marks = /[\\`*_~[\]<|]|&(?=#?\w+;)|(?<!\S)#/g;
/** At a line's start these can also make a rule, a heading's underline or a table's second row. */
const first = /^[-+=:]/;
/** What Markdown would make a link of, and its own marks are part of the address there. */
const address = /https?:\/\/|www\.|[\w.+-]@/gi;

/** One line. */
export function literal(text: string): string {
  const hasFormula = mayHaveFormula(withoutMarks(text));
  const escaped = (part: string, isAddress = false): string =>
    hasFormula ? withoutMarks(part, isAddress).replaceAll('$', '\\$') : withoutMarks(part, isAddress);
  let written = '';
  let from = 0;
  for (const { 0: found, index } of text.matchAll(address)) {
    if (index < from) continue;
    const link = /^http/i.test(found) && !/\w/.test(text.charAt(index - 1)) ? addressAt(text, index) : '';
    const end = index + (link.length || found.length);
    // In brackets it is a link to exactly this address.
    const isLink = /^[\w:/.?&=%#~+@;,!*'()-]+$/.test(link) && safeHref(link) !== undefined;
    const safe = isLink ? `<${link}>` : escaped(text.slice(index, end), true);
    written += escaped(text.slice(from, index)) + safe;
    from = end;
  }
  written += escaped(text.slice(from));
  // A blank at either end would be taken away, or make the line code.
  return escapeMarks(
    written.replace(first, '\\$&').replace(/^[ \t]|[ \t]$/g, blank => (blank === ' ' ? '&#32;' : '&#9;')),
  );
}

function withoutMarks(text: string, isAddress = false): string {
  const plain = text.replace(marks, '\\$&');
  return isAddress ? plain.replace(/[:@]|(?<=www)\./gi, '\\$&') : plain;
}

/** Several lines, each of which stays a line. Empty ones separate paragraphs. */
export function literalLines(text: string): string[] {
  const lines = text.replace(/\r\n?/g, '\n').split('\n');
  return lines.map((line, n) => {
    const isLast = (lines[n + 1] ?? '').trim() === '';
    return line.trim() === '' ? '' : `${literal(line)}${isLast ? '' : '\\'}`;
  });
}
