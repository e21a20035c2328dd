/** Finds the tokens of code that get a colour. */
import { StringStream, type StreamParser } from '@codemirror/streamparser';
import { languageOf, type CodeLanguage } from './languages.ts';

export interface Token {
  readonly from: number;
  readonly to: number;
  /** As in technical.css. */
  readonly className: string;
}

/** Longer code has no colours: each keystroke in a block reads all of it again. */
const codeUnitsMax = 20_000;
/** A tokenizer may change its state a few times without reading a character. */
const stallsMax = 10;

const classes: readonly (readonly [RegExp, string])[] = [
  [/comment|meta/, 'code-comment'],
  [/keyword|^tag/, 'code-keyword'],
  [/string|inserted/, 'code-string'],
  [/number|atom|bool|null/, 'code-number'],
  [/type|builtin|standard|attribute/, 'code-type'],
  [/deleted/, 'code-deleted'],
];

const parsers = new Map<CodeLanguage, StreamParser<unknown>>();

/** Undefined if there is nothing to wait for. */
export function loadLanguage(info: string): Promise<unknown> | undefined {
  const language = languageOf(info);
  if (language === undefined || parsers.has(language)) return undefined;
  return language.load().then(parser => parsers.set(language, parser));
}

/** Empty until `loadLanguage` has finished. */
export function tokensOf(info: string, code: string): Token[] {
  const language = languageOf(info);
  const parser = language && parsers.get(language);
  if (parser === undefined || code.length > codeUnitsMax) return [];
  const tokens: Token[] = [];
  const state = parser.startState?.(2) ?? true;
  let start = 0;
  for (const line of code.split('\n')) {
    const stream = new StringStream(line, 4, 2);
    if (line === '') parser.blankLine?.(state, 2);
    for (let stalls = 0; !stream.eol() && stalls < stallsMax;) {
      stream.start = stream.pos;
      const style = parser.token(stream, state) ?? '';
      stalls = stream.pos > stream.start ? 0 : stalls + 1;
      const className = stalls === 0 ? classes.find(([names]) => names.test(style))?.[1] : undefined;
      if (className !== undefined)
        tokens.push({ from: start + stream.start, to: start + stream.pos, className });
    }
    start += line.length + 1;
  }
  return tokens;
}
