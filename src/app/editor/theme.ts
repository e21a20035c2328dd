/** The editor's theme: a serif at 17/28, lines of some seventy characters, and nothing around them. */
import { EditorView } from '@codemirror/view';
import { hueRules } from '../../ui/hues.ts';
import { listDepthMax } from '../../workspace/text/syntax/parser.ts';

/** The space beside the lines. It belongs to the text, so a click beside a line is a click on it. */
export const side = 'max(var(--side, 24px), calc((100% - var(--measure)) / 2))';
/** One step of a list: a box and the space after it. */
const step = 28;
/** Deeper levels take smaller steps, so that the deepest still has room on a phone. */
const fullStepsMax = 5;
const indentOf = (depth: number): string =>
  `calc(${String(Math.min(depth, fullStepsMax) * step)}px + ${String(Math.max(0, depth - fullStepsMax))} * min(${String(step)}px, 2.5%))`;

export const theme = EditorView.theme({
  '& *': { boxSizing: 'border-box' },
  ...Object.fromEntries(hueRules.map(([selector, colour]) => [selector, { '--c': colour }])),
  '&': { height: '100%', color: 'var(--ink)', background: 'transparent' },
  '&.cm-focused': { outline: 'none' },
  '.cm-scroller': {
    fontFamily: 'var(--read)',
    fontSize: '17px',
    lineHeight: '28px',
    overflowX: 'hidden',
    overflowY: 'auto',
    scrollbarColor: 'var(--line) transparent',
  },
  // No wider than its window, whatever is in it: anything that sticks out could not be reached.
  '.cm-content': { padding: '48px 0 40vh', caretColor: 'var(--thread)', minWidth: '0', minHeight: '100%' },
  '.cm-line': { margin: `0 ${side}`, padding: '0', hyphens: 'auto', hyphenateLimitChars: '14 5 5' },
  '.cm-cursor, .cm-dropCursor': { borderLeft: '2px solid var(--thread)', marginLeft: '-1px' },
  // CodeMirror draws a selection from edge to edge. It ends where the lines do.
  '.cm-selectionLayer, .cm-peer-selections': { width: '100%', clipPath: `inset(-1e7px ${side})` },
  '& > .cm-scroller > .cm-selectionLayer .cm-selectionBackground': { background: 'var(--line)' },
  '&.cm-focused > .cm-scroller > .cm-selectionLayer .cm-selectionBackground': {
    background: 'var(--selection)',
  },
  '.cm-placeholder': { color: 'var(--ink-3)' },

  // The space around them is less than that between paragraphs: see `.md-gap`.
  // A browser that inserts several lines at once copies the class to each, and would scroll too far.
  '.md-title:first-child': { fontWeight: '600' },
  '.md-h1, .md-title:first-child': {
    fontSize: '32px',
    lineHeight: '40px',
    letterSpacing: '-0.012em',
    padding: '16px 0 8px',
  },
  '.md-h2': { fontSize: '21px', letterSpacing: '-0.005em', padding: '16px 0 4px' },
  '.md-h3': { fontSize: '18px', padding: '10px 0 2px' },
  '.cm-line:first-child': { paddingTop: '0' },
  // Who wrote the page: ws-page.ts sets this text. Without it there is no such line.
  '.cm-line.md-h1:first-child::after': {
    content: 'var(--written-by, none)',
    display: 'block',
    padding: '4px 0 10px',
    color: 'var(--ink-3)',
    font: '400 13px/20px var(--ui)',
    letterSpacing: '0',
  },
  '.md-hash': { color: 'var(--ink-3)', fontWeight: '400' },

  // The mark stands on the margin, and all lines of an item begin where the first one does.
  ...Object.fromEntries(
    Array.from({ length: listDepthMax }, (_, n) => [
      `.md-li-${String(n + 1)}`,
      { paddingInlineStart: indentOf(n + 1) },
    ]),
  ),
  '.md-li': { textIndent: `-${String(step)}px` },
  '.md-bullet': {
    display: 'inline-block',
    minWidth: `${String(step)}px`,
    textIndent: '0',
    whiteSpace: 'pre',
    fontFeatureSettings: '"tnum"',
    color: 'var(--ink-3)',
  },
  '.md-task': { paddingBlock: '2px' },
  '.md-done': {
    color: 'var(--ink-3)',
    textDecoration: 'line-through',
    textDecorationThickness: '1px',
  },
  '.md-box': {
    appearance: 'none',
    display: 'inline-block',
    position: 'relative',
    width: '17px',
    height: '17px',
    margin: '0',
    marginInlineEnd: '11px',
    border: '1.5px solid var(--line-control)',
    borderRadius: '4px',
    background: 'var(--sheet)',
    verticalAlign: '-2.5px',
    textIndent: '0',
    cursor: 'pointer',
  },
  '.md-box:checked': { borderColor: 'var(--thread)', background: 'var(--thread)' },
  '.md-box:checked::after': {
    content: '""',
    position: 'absolute',
    left: '4.5px',
    top: '1px',
    width: '4px',
    height: '8px',
    border: 'solid var(--on-thread)',
    borderWidth: '0 2px 2px 0',
    transform: 'rotate(45deg)',
  },
  '.md-quote': { color: 'var(--ink-2)', fontStyle: 'italic' },
  '.md-code, .md-table': {
    fontFamily: 'var(--mono)',
    fontSize: '14px',
    lineHeight: '24px',
    tabSize: '4',
    '& *': { fontFamily: 'inherit', fontSize: 'inherit' },
  },
  '.md-code': { color: 'var(--ink-2)' },

  '@container (min-width: 680px)': {
    // On a wide page the marks of a heading hang in the margin, and its text aligns with the body.
    '.md-hash': {
      display: 'inline-block',
      width: '4em',
      marginInlineStart: '-4em',
      textAlign: 'end',
      verticalAlign: 'top',
      whiteSpace: 'pre',
    },
    '.cm-line .md-hash::selection, .cm-line .md-hash ::selection': {
      background: 'var(--selection) !important',
    },
  },
  // An iPhone zooms into a smaller field. A table's cell is one while it is open.
  '@media (pointer: coarse)': { 'input, .md-table-box table': { fontSize: '16px !important' } },
  '@media (max-width: 699px)': {
    '.md-h1, .md-title:first-child': { fontSize: '27px', lineHeight: '34px' },
  },
});
