/** What `/` at the beginning of a line offers: the blocks of Markdown, by name. */
import type { EditorState, Extension } from '@codemirror/state';
import type { EditorView } from '@codemirror/view';
import { attachFiles, chooseAttachments } from './attaching.ts';
import { menuSource, type Choice } from './caret-menu.ts';
import { chooseImage } from './choose-image.ts';

interface Block extends Omit<Choice, 'run'> {
  /** What it runs instead of writing something; undefined: it cannot be offered now. */
  readonly runIn?: (state: EditorState) => ((view: EditorView) => void) | undefined;
}

const blocks: readonly Block[] = [
  { label: 'Heading', hint: '#', insert: '# ' },
  { label: 'Subheading', hint: '##', insert: '## ' },
  { label: 'Small heading', hint: '###', insert: '### ' },
  { label: 'Checklist', hint: '- [ ]', insert: '- [ ] ' },
  { label: 'List', hint: '-', insert: '- ' },
  { label: 'Numbered list', hint: '1.', insert: '1. ' },
  { label: 'Quote', hint: '>', insert: '> ' },
  { label: 'Table', hint: '| |', insert: '| A | B |\n| --- | --- |\n|  |  |', back: 6 },
  { label: 'Code', hint: '```', insert: '```\n\n```', back: 4 },
  { label: 'Line', hint: '---', insert: '---\n' },
  { label: 'Picture', hint: '![ ]', insert: '', runIn: state => state.facet(chooseImage) },
  {
    label: 'File',
    hint: '[ ]( )',
    insert: '',
    runIn: state => state.facet(attachFiles) && chooseAttachments,
  },
];

function choices(state: EditorState, typed: string): Choice[] {
  const fits = (label: string): boolean =>
    label
      .toLowerCase()
      .split(' ')
      .some((_, n, words) => words.slice(n).join(' ').startsWith(typed));
  return blocks.flatMap(({ runIn, ...block }) => {
    const run = runIn?.(state);
    if (!fits(block.label) || (runIn !== undefined && run === undefined)) return [];
    return [run === undefined ? block : { ...block, run }];
  });
}

export const slashMenu: Extension = menuSource.of({
  opening: '/',
  opensAfter: line => line.trim() === '/',
  name: 'Insert',
  choices,
});
