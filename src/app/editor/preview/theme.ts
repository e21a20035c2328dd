/** The look of the page while marks are hidden. */
import { EditorView } from '@codemirror/view';
import { side } from '../theme.ts';

export const previewTheme = EditorView.theme({
  // The space between paragraphs; below a heading, and between the items of a list, there is less.
  '.cm-line.md-gap': { lineHeight: '14px' },
  '.cm-line:is(.md-h1, .md-h2, .md-h3) + .md-gap': { lineHeight: '4px' },
  '.cm-line.md-fence': { lineHeight: '10px' },
  '.cm-line.md-under': { paddingBlock: '0', lineHeight: '2px' },
  // A dot stands where the middle of a box would. A task has a box.
  '.md-dot': {
    display: 'inline-block',
    minWidth: '28px',
    paddingInlineStart: '5px',
    textIndent: '0',
    fontFeatureSettings: '"tnum"',
    color: 'var(--ink-3)',
  },
  '.md-number': { paddingInlineStart: '0' },
  '.md-rule': {
    display: 'inline-block',
    width: '100%',
    borderTop: '1px solid var(--line)',
    verticalAlign: 'middle',
  },
  '.md-together': { whiteSpace: 'nowrap' },
  '.md-inline-code': {
    padding: '1px 4px',
    borderRadius: '4px',
    background: 'var(--veil)',
    boxDecorationBreak: 'clone',
  },
  '.md-link': {
    textDecoration: 'underline',
    textDecorationColor: 'color-mix(in oklch, var(--thread) 45%, transparent)',
    textDecorationThickness: '1px',
    textUnderlineOffset: '3px',
  },
  '.md-arrow::after': { content: '" ↗"', color: 'var(--ink-3)' },
  '.md-note': { fontSize: '0.72em', lineHeight: '0', verticalAlign: 'super' },
  '.md-aside': {
    padding: `0 ${side}`,
    color: 'var(--ink-3)',
    font: '400 13px/24px var(--ui)',
    cursor: 'text',
  },
  '.cm-line.md-quoted': { paddingInlineStart: '17px', borderInlineStart: '3px solid var(--line)' },
  '.cm-line.md-code': { padding: '0 16px', background: 'var(--veil)' },
  '.md-image': {
    display: 'inline-block',
    maxWidth: '100%',
    height: 'auto',
    maxHeight: '70vh',
    objectFit: 'contain',
    objectPosition: 'left',
    margin: '4px 0',
    borderRadius: 'var(--radius)',
    verticalAlign: 'top',
  },
  '.md-image.md-long': { maxHeight: 'none' },
  '.md-missing': {
    display: 'inline-block',
    padding: '12px 16px',
    border: '1px dashed var(--line-control)',
    borderRadius: 'var(--radius)',
    color: 'var(--ink-3)',
    font: '400 14px/20px var(--ui)',
  },
  '.md-table-box': {
    padding: `4px ${side} 12px`,
    overflowX: 'auto',
    scrollbarWidth: 'thin',
    cursor: 'text',
    // As wide as the page's smallest margin. There is nothing to fade there unless the table
    // continues.
    maskImage: 'linear-gradient(to right, transparent, black 24px calc(100% - 24px), transparent)',
  },
  '.md-table-box:focus-visible': {
    outline: '2px solid var(--thread)',
    outlineOffset: '-2px',
    maskImage: 'none',
  },
  '.md-table-box table': {
    borderCollapse: 'collapse',
    font: '400 15px/22px var(--ui)',
    fontFeatureSettings: '"tnum"',
    // The lines around it may break anywhere; a table scrolls before it splits a word.
    whiteSpace: 'normal',
    wordBreak: 'normal',
    overflowWrap: 'break-word',
  },
  '.md-table-box th, .md-table-box td': {
    minWidth: '48px',
    maxWidth: '320px',
    height: '36px',
    padding: '6px 14px',
    borderBottom: '1px solid var(--line)',
    textAlign: 'left',
    verticalAlign: 'top',
  },
  '.md-table-box :is(th, td):first-child': { paddingLeft: '0' },
  '.md-table-box th': { borderBottomColor: 'var(--line-control)', fontWeight: '600' },
  '.md-table-box .md-right': { textAlign: 'right' },
  '.md-table-box .md-center': { textAlign: 'center' },
  '.md-table-box code': { fontFamily: 'var(--mono)', fontSize: '0.88em' },
  '.md-table-box a': { color: 'var(--thread)', textUnderlineOffset: '3px' },
});
