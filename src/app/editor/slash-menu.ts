/** What can be inserted, by name. `/` at the beginning of a line offers it, and so do "+" and Alt+F10. */
import type { EditorState, Extension } from '@codemirror/state';
import { keymap, type EditorView } from '@codemirror/view';
import { attachFiles, chooseAttachments } from './attaching.ts';
import { menuSource, toggleMenu, type Choice } from './caret-menu.ts';
import { chooseImage } from './choose-image.ts';
import { icons } from './icons.ts';
import { lineMarks, setLineStyle, type LineStyle } from './line-styles.ts';
import { askForLink } from './link-form.ts';
import { nodeAround } from './markup/complete-edit.ts';
import { insertTable } from './table-edits.ts';

/** What people also call the entries. */
const synonyms: Readonly<Record<string, string>> = {
  Text: 'paragraph normal plain',
  Heading: 'title header h1 heading 1',
  Subheading: 'subtitle h2 heading 2',
  'Small heading': 'h3 heading 3',
  Checklist: 'todo to-do to do tasks checkbox tick',
  List: 'bullets bulleted list bullet list points unordered ul',
  'Numbered list': 'numbers ordered ol',
  Quote: 'blockquote quotation citation',
  Table: 'grid columns rows spreadsheet',
  Link: 'url hyperlink website address',
  Picture: 'photo image img screenshot camera',
  File: 'attachment upload pdf video audio',
  Code: 'snippet monospace',
  Line: 'divider separator horizontal rule hr',
};

const styleLooks: Readonly<Record<LineStyle, Pick<Choice, 'icon' | 'group'>>> = {
  Text: { icon: icons.text, group: 'text' },
  Heading: { icon: icons.heading, group: 'text' },
  Subheading: { icon: icons.subheading, group: 'text' },
  'Small heading': { icon: icons.smallHeading, group: 'text' },
  Checklist: { icon: icons.checklist, group: 'indented' },
  List: { icon: icons.list, group: 'indented' },
  'Numbered list': { icon: icons.numbered, group: 'indented' },
  Quote: { icon: icons.quote, group: 'indented' },
};

const styles = (Object.keys(lineMarks) as LineStyle[]).map((label): Choice => ({
  label,
  ...styleLooks[label],
  run: view => view.dispatch(setLineStyle(view.state, label)),
}));
const link: Choice = { label: 'Link', icon: icons.link, group: 'objects', run: askForLink };

/** Writes a block with the caret between its two parts. Dashes directly below words would make a heading. */
const block =
  (before: string, after = '') =>
  (view: EditorView): void => {
    const { doc, selection } = view.state;
    const { to, text, number } = doc.lineAt(
      nodeAround(view.state, selection.main.head, /^FencedCode$/)?.to ?? selection.main.head,
    );
    const lead = text.trim() !== '' ? '\n\n' : number > 1 && doc.line(number - 1).length > 0 ? '\n' : '';
    view.dispatch({
      changes: { from: to, insert: lead + before + after },
      selection: { anchor: to + lead.length + before.length },
      scrollIntoView: true,
      userEvent: 'input',
    });
  };

function blocks(state: EditorState): Choice[] {
  const picture = state.facet(chooseImage);
  return [
    ...styles.slice(1),
    {
      label: 'Table',
      icon: icons.table,
      group: 'objects',
      run: view => view.dispatch(insertTable(view.state)),
    },
    link,
    ...(picture ? [{ label: 'Picture', icon: icons.picture, group: 'objects', run: picture }] : []),
    ...(state.facet(attachFiles)
      ? [{ label: 'File', icon: icons.file, group: 'objects', run: chooseAttachments }]
      : []),
    { label: 'Code', icon: icons.code, group: 'text', run: block('```\n', '\n```') },
    { label: 'Line', icon: icons.line, group: 'text', run: block('---\n') },
    ...styles.slice(0, 1),
  ];
}

export const insertMenu = {
  name: 'Insert',
  choices(state: EditorState, typed: string): Choice[] {
    const fits = (names = ''): boolean => ` ${names.toLowerCase()}`.includes(` ${typed}`);
    const all = blocks(state);
    return [
      ...new Set([
        ...all.filter(({ label }) => fits(label)),
        ...all.filter(({ label }) => fits(synonyms[label])),
      ]),
    ];
  },
};

export const styleMenu = {
  name: 'Text style',
  choices: (_state: EditorState, typed: string): Choice[] => (typed === '' ? [...styles, link] : []),
};

export const slashMenu: Extension = [
  menuSource.of({
    ...insertMenu,
    opening: '/',
    opensAfter: line => /^\s*(?:(?:[-*+]|\d+[.)]) (?:\[.\] )?)?\/$/.test(line),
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
