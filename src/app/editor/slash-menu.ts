/** The insert menu. `/` at the beginning of a line opens it, and so do "+" and Alt+F10. */
import type { EditorState, Extension } from '@codemirror/state';
import { keymap, type EditorView } from '@codemirror/view';
import { beginsWord } from '../../base/text-match.ts';
import { attachFiles, chooseAttachments } from './attaching.ts';
import { menuSource, toggleMenu, type Choice } from './caret-menu.ts';
import { chooseImage } from './choose-image.ts';
import { icons } from './icons.ts';
import { isListStyle, lineMarks, setLineStyle, type LineStyle } from './line-styles.ts';
import { askForLink } from './link-form.ts';
import { nodeAround } from './markup/complete-edit.ts';
import { insertTable } from './table-edits.ts';
import { labels, synonyms } from './strings.ts';
import { marksOf } from '../../workspace/text/line-marks.ts';

type BlockId = keyof typeof synonyms;
type BlockChoice = Choice & { readonly id: BlockId };

const choiceOf = (id: BlockId, group: string, run: (view: EditorView) => void): BlockChoice => ({
  id,
  label: labels[id],
  icon: icons[id],
  group,
  run,
});

const styles = (Object.keys(lineMarks) as LineStyle[]).map(style =>
  choiceOf(style, isListStyle(style) || style === 'quote' ? 'indented' : 'text', view =>
    view.dispatch(setLineStyle(view.state, style)),
  ),
);
const link = choiceOf('link', 'objects', askForLink);
const pageLink = choiceOf('pageLink', 'objects', view =>
  view.dispatch(view.state.replaceSelection('[['), { userEvent: 'input.type' }),
);

/** Writes a block with the caret between its two parts. Dashes directly below text would make a heading. */
const block =
  (before: string, after = '') =>
  (view: EditorView): void => {
    const { doc, selection } = view.state;
    const { to, text, number } = doc.lineAt(
      nodeAround(view.state, selection.main.head, /^FencedCode$/)?.to ?? selection.main.head,
    );
    const lead = text.trim() !== '' ? '\n\n' : number > 1 && doc.line(number - 1).length > 0 ? '\n' : '';
    // A line directly below a quote would become part of it.
    const gap = before.startsWith('>') && number < doc.lines && doc.line(number + 1).length > 0 ? '\n' : '';
    view.dispatch({
      changes: { from: to, insert: lead + before + after + gap },
      selection: { anchor: to + lead.length + before.length },
      scrollIntoView: true,
      userEvent: 'input',
    });
  };

function blocks(state: EditorState): BlockChoice[] {
  const picture = state.facet(chooseImage);
  return [
    ...styles.slice(1),
    choiceOf('table', 'objects', view => view.dispatch(insertTable(view.state))),
    link,
    ...(state.facet(menuSource).some(({ opening }) => opening === '[[') ? [pageLink] : []),
    ...(picture ? [choiceOf('picture', 'objects', picture)] : []),
    ...(state.facet(attachFiles) ? [choiceOf('file', 'objects', chooseAttachments)] : []),
    choiceOf('code', 'text', block('```\n', '\n```')),
    choiceOf('formula', 'text', block('$$\n', '\n$$')),
    choiceOf('callout', 'text', block('> [!NOTE]\n> ')),
    choiceOf('line', 'text', block('---\n')),
    ...styles.slice(0, 1),
  ];
}

export const insertMenu = {
  name: labels.insert,
  choices(state: EditorState, typed: string): Choice[] {
    const fits = (names: string): boolean => beginsWord(names, typed);
    const all = blocks(state);
    return [
      ...new Set([...all.filter(({ label }) => fits(label)), ...all.filter(({ id }) => fits(synonyms[id]))]),
    ];
  },
};

export const styleMenu = {
  name: labels.textStyle,
  choices: (_state: EditorState, typed: string): Choice[] => (typed === '' ? [...styles, link] : []),
};

export const slashMenu: Extension = [
  menuSource.of({
    ...insertMenu,
    opening: '/',
    opensAfter(line) {
      const { quotes, heading, content } = marksOf(line);
      return quotes + heading + content === '/';
    },
  }),
  keymap.of([
    {
      key: 'Alt-F10',
      run(view) {
        if (!view.state.readOnly) toggleMenu(view, view.state.selection.main.empty ? insertMenu : styleMenu);
        return true;
      },
    },
  ]),
];
