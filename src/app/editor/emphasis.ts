/**
 * Bold and italic by a key or a button. Pressed again, the same key ends them: the caret goes
 * behind the marks, or the marks go away.
 *
 * Markdown is strict about where marks may stand: next to a letter on their inner side, and within
 * one paragraph. So spaces at the edges stay outside, and each selected line gets marks of its own.
 */
import { syntaxTree } from '@codemirror/language';
import { EditorSelection, type ChangeSpec, type EditorState } from '@codemirror/state';
import type { Command } from '@codemirror/view';
import type { SyntaxNode } from '@lezer/common';
import { wordsFrom } from './block-marks.ts';
import type { Stretch } from '../../space/codemirror/composition.ts';
import { letGo } from './preview/touch.ts';

const kinds = {
  bold: { name: 'StrongEmphasis', mark: '**' },
  italic: { name: 'Emphasis', mark: '_' },
} as const;
export type Emphasis = keyof typeof kinds;

/** What is emphasized around this stretch. */
function around(state: EditorState, { from, to }: Stretch, kind: Emphasis): SyntaxNode | undefined {
  const { name } = kinds[kind];
  let node: SyntaxNode | null = syntaxTree(state).resolveInner(from, from === to ? 0 : 1);
  while (node !== null && (node.name !== name || node.from > from || node.to < to)) node = node.parent;
  return node ?? undefined;
}

export const isEmphasized = (state: EditorState, stretch: Stretch, kind: Emphasis): boolean =>
  around(state, stretch, kind) !== undefined;

/** The words of each selected line, without its marks and the spaces around them. */
function wordsIn(state: EditorState, { from, to }: Stretch): Stretch[] {
  const pieces: Stretch[] = [];
  for (let at = from; at <= to;) {
    const line = state.doc.lineAt(at);
    const start = Math.max(from, wordsFrom(state, line));
    const text = state.sliceDoc(start, Math.max(start, Math.min(to, line.to)));
    const words = text.trim();
    const begin = start + text.length - text.trimStart().length;
    if (words !== '') pieces.push({ from: begin, to: begin + words.length });
    at = line.to + 1;
  }
  return pieces;
}

/** Ends the emphasis of `node` within this stretch. What is left of it keeps marks of its own. */
function plain(state: EditorState, node: SyntaxNode, { from, to }: Stretch): ChangeSpec[] {
  const [open, close] = node.getChildren('EmphasisMark');
  if (open === undefined || close === undefined) return [];
  const mark = state.sliceDoc(open.from, open.to);
  const before = state.sliceDoc(open.to, Math.max(open.to, from));
  const after = state.sliceDoc(Math.min(close.from, to), close.from);
  return [
    before.trim() === ''
      ? { from: open.from, to: open.to }
      : { from: open.to + before.trimEnd().length, insert: mark },
    after.trim() === ''
      ? { from: close.from, to: close.to }
      : { from: close.from - after.trimStart().length, insert: mark },
  ];
}

/** Marks around the words, instead of any that are inside. */
function emphasized(state: EditorState, { from, to }: Stretch, kind: Emphasis): ChangeSpec[] {
  const { name } = kinds[kind];
  const beside = state.sliceDoc(Math.max(0, from - 1), from) + state.sliceDoc(to, to + 1);
  // Within a word, `_` is a letter like any other.
  const mark = kind === 'italic' && /[\p{L}\p{N}]/u.test(beside) ? '*' : kinds[kind].mark;
  const changes: ChangeSpec[] = [{ from, insert: mark }];
  syntaxTree(state).iterate({
    from,
    to,
    enter: ({ node }) => {
      if (node.name !== name || node.from < from || node.to > to) return;
      for (const { from, to } of node.getChildren('EmphasisMark')) changes.push({ from, to });
    },
  });
  return [...changes, { from: to, insert: mark }];
}

/** What the key does at a caret. */
function atCaret(state: EditorState, at: number, kind: Emphasis): readonly [ChangeSpec[], caret: number] {
  const { mark } = kinds[kind];
  const line = state.doc.lineAt(at);
  const [before, after] = [line.text.slice(0, at - line.from), line.text.slice(at - line.from)];
  const isOpen = before.split(mark).length % 2 === 0;
  if (isOpen && after.startsWith(mark)) {
    const end = at + mark.length;
    if (before.endsWith(mark)) return [[{ from: at - mark.length, to: end }], at - mark.length];
    // The space that was typed last goes along.
    const blanks = before.slice(before.trimEnd().length);
    const moved =
      blanks === ''
        ? []
        : [
            { from: at - blanks.length, to: at },
            { from: end, insert: blanks },
          ];
    return [moved, end];
  }
  const node = around(state, { from: at, to: at }, kind);
  if (node !== undefined && node.from < at && at < node.to)
    return [plain(state, node, node), at - mark.length];
  const word = state.wordAt(at);
  if (word !== null && word.from < at && at < word.to)
    return [emphasized(state, word, kind), at + mark.length];
  return [[{ from: at, insert: mark + mark }], at + mark.length];
}

export const emphasize =
  (kind: Emphasis): Command =>
  view => {
    const { state } = view;
    const { main } = state.selection;
    if (state.readOnly) return false;
    if (main.empty) {
      const [changes, anchor] = atCaret(state, main.head, kind);
      view.dispatch({ changes, selection: { anchor }, scrollIntoView: true, userEvent: 'input' });
      return true;
    }
    const pieces = wordsIn(state, main);
    const nodes = pieces.map(piece => around(state, piece, kind));
    const isEverywhere = nodes.every(node => node !== undefined);
    const changes = state.changes(
      pieces.flatMap((piece, n) => {
        const node = nodes[n];
        if (node === undefined) return emphasized(state, piece, kind);
        return isEverywhere ? plain(state, node, piece) : [];
      }),
    );
    const [from, to] = [pieces[0]?.from ?? main.from, pieces.at(-1)?.to ?? main.to];
    const selection = EditorSelection.range(changes.mapPos(from, 1), changes.mapPos(to, -1));
    view.dispatch({
      changes,
      selection,
      effects: letGo.of(null),
      scrollIntoView: true,
      userEvent: 'input',
    });
    return true;
  };
