/** Each kind of block and inline element that the parser knows, with what a reader must see of it. */

/** The names of the parser's nodes. every-content.test.ts compares them with the parser. */
// prettier-ignore
export const nodeNames = [
  'Document', 'CodeBlock', 'FencedCode', 'Blockquote', 'HorizontalRule', 'BulletList', 'OrderedList', 'ListItem',
  'ATXHeading1', 'ATXHeading2', 'ATXHeading3', 'ATXHeading4', 'ATXHeading5', 'ATXHeading6', 'SetextHeading1',
  'SetextHeading2', 'HTMLBlock', 'LinkReference', 'Paragraph', 'CommentBlock', 'ProcessingInstructionBlock', 'Escape',
  'Entity', 'HardBreak', 'Emphasis', 'StrongEmphasis', 'Link', 'Image', 'InlineCode', 'HTMLTag', 'Comment',
  'ProcessingInstruction', 'Autolink', 'HeaderMark', 'QuoteMark', 'ListMark', 'LinkMark', 'EmphasisMark', 'CodeMark',
  'CodeText', 'CodeInfo', 'LinkTitle', 'LinkLabel', 'URL', 'Table', 'TableHeader', 'TableRow', 'TableCell',
  'TableDelimiter', 'Task', 'TaskMarker', 'Strikethrough', 'StrikethroughMark', 'FrontMatter', 'Footnote',
  'FootnoteMark', 'FootnoteCall', 'Formula',
] as const;
type NodeName = (typeof nodeNames)[number];

export type Operation =
  | 'type'
  | 'move'
  | 'delete'
  | 'return'
  | 'put back'
  | 'find'
  | 'copy'
  | 'markdown'
  | 'json'
  | 'html'
  | 'reader'
  | 'guest';
export type Place = 'top' | 'list' | 'callout';

export interface Kind {
  /** It has the word `zebra` once, which the operations edit and look for. */
  readonly markdown: string;
  /** The element that a reader sees, and its text. */
  readonly drawn: readonly [selector: string, text: string];
  /** The keys, if they are not the Markdown. `⏎` is Enter, and a line break is Shift+Enter. */
  readonly keys?: string;
  /** The page does not show the word. */
  readonly isHidden?: true;
  /** Signs that it shows as they are written. */
  readonly signs?: string;
  /** The pairs that do not apply, each with its reason. */
  readonly except?: Partial<Record<Operation | Place | `${Operation} ${Place}`, string>>;
}

const typedAsText = { type: 'typed, these signs are text; only an import or a program writes it' } as const;
const notInHtml = { html: 'HTML has only what the page shows' } as const;
const heading = (level: number): Kind => ({
  markdown: `${'#'.repeat(level)} A zebra`,
  drawn: [`h${String(level)}`, 'A zebra'],
});
const inline = (markdown: string, selector: string, text = 'zebra'): Kind => ({
  markdown: `See ${markdown} there`,
  drawn: [selector, text],
});
const literal = (markdown: string): Kind => ({
  markdown,
  drawn: ['*', markdown],
  signs: markdown,
  except: typedAsText,
});
const hidden = (markdown: string): Kind => ({
  markdown,
  drawn: ['*', 'Seen'],
  isHidden: true,
  except: { ...typedAsText, ...notInHtml },
});

/** A name stands for a node that is a part of that kind. */
const parsed = {
  Document: 'Paragraph',
  Paragraph: { markdown: 'A zebra', drawn: ['p', 'A zebra'] },
  ATXHeading1: heading(1),
  ATXHeading2: heading(2),
  ATXHeading3: heading(3),
  ATXHeading4: heading(4),
  ATXHeading5: heading(5),
  ATXHeading6: heading(6),
  SetextHeading1: { markdown: 'A zebra\n===', drawn: ['h1', 'A zebra'], except: typedAsText },
  SetextHeading2: { markdown: 'A zebra\n---', drawn: ['h2', 'A zebra'], except: typedAsText },
  HeaderMark: 'ATXHeading1',
  Blockquote: { markdown: '> A zebra', drawn: ['blockquote', 'A zebra'] },
  QuoteMark: 'Blockquote',
  BulletList: { markdown: '- A zebra\n- Two', keys: '- A zebra⏎Two', drawn: ['ul > li', 'A zebra'] },
  OrderedList: { markdown: '1. A zebra\n2. Two', keys: '1. A zebra⏎Two', drawn: ['ol > li', 'A zebra'] },
  ListItem: 'BulletList',
  ListMark: 'BulletList',
  Task: { markdown: '- [ ] A zebra', drawn: ['li', 'A zebra'] },
  TaskMarker: 'Task',
  HorizontalRule: { markdown: 'A zebra\n\n---', drawn: ['hr', ''] },
  FencedCode: {
    markdown: '```sh\ncd zebra\nmake *all*\n```',
    keys: '```sh⏎cd zebra⏎make *all*⏎```',
    drawn: ['pre code', 'cd zebra make *all*'],
    signs: '*',
  },
  CodeBlock: { markdown: 'Run\n\n    cd zebra', drawn: ['pre code', 'cd zebra'], except: typedAsText },
  CodeMark: 'FencedCode',
  CodeText: 'FencedCode',
  CodeInfo: 'FencedCode',
  Table: { markdown: '| Who | Fee |\n| --- | --- |\n| zebra | 40 |', drawn: ['td', 'zebra'] },
  TableHeader: 'Table',
  TableRow: 'Table',
  TableCell: 'Table',
  TableDelimiter: 'Table',
  HTMLBlock: literal('<div>A zebra</div>'),
  ProcessingInstructionBlock: literal('<?php zebra ?>'),
  CommentBlock: hidden('Seen\n\n<!-- zebra -->'),
  FrontMatter: {
    ...hidden('---\ntags: zebra\n---\n\nSeen'),
    except: {
      ...typedAsText,
      ...notInHtml,
      ...Object.fromEntries(
        ['list', 'callout', 'move', 'copy'].map(one => [one, 'only the start of a page is front matter']),
      ),
    },
  },
  LinkReference: { markdown: 'See [zebra][1]\n\n[1]: https://example.com/', drawn: ['a', 'zebra'] },
  LinkLabel: 'LinkReference',
  Footnote: { markdown: 'See[^1]\n\n[^1]: A zebra', drawn: ['*', 'A zebra'] },
  FootnoteMark: 'Footnote',
  FootnoteCall: 'Footnote',
  Emphasis: inline('*zebra*', 'em'),
  StrongEmphasis: inline('**zebra**', 'strong'),
  EmphasisMark: 'Emphasis',
  Strikethrough: inline('~~zebra~~', 's, del'),
  StrikethroughMark: 'Strikethrough',
  InlineCode: inline('`zebra`', 'code'),
  Link: inline('[zebra](https://example.com/ "Stripes")', 'a'),
  LinkMark: 'Link',
  LinkTitle: 'Link',
  Image: inline('![zebra](https://example.com/a.png)', 'a'),
  URL: inline('https://example.com/zebra', 'a', 'https://example.com/zebra'),
  Autolink: {
    ...inline('<https://example.com/zebra>', 'a', 'https://example.com/zebra'),
    except: typedAsText,
  },
  Escape: { ...inline('\\*zebra\\*', '*', '*zebra*'), signs: '*', except: typedAsText },
  Entity: { ...inline('zebra &copy;', '*', 'zebra ©'), except: typedAsText },
  HardBreak: { markdown: 'A zebra\\\nbelow', drawn: ['*', 'A zebra below'], except: typedAsText },
  HTMLTag: literal('See <kbd>zebra</kbd> there'),
  ProcessingInstruction: literal('See <?php zebra ?> there'),
  Comment: hidden('Seen <!-- zebra -->'),
  Formula: { ...inline('$\\text{zebra}$', '.formula'), signs: '$\\text{}' },
} satisfies Record<NodeName, Kind | NodeName>;

/** What the app draws from several nodes. */
const composed = {
  Callout: {
    markdown: '> [!TIP]\n> A zebra',
    drawn: ['.callout-tip', 'A zebra'],
  },
  DisplayFormula: { markdown: '$$\n\\text{zebra}\n$$', drawn: ['.formula', 'zebra'], signs: '$\\text{}' },
} satisfies Record<string, Kind>;

export const kinds = Object.entries<Kind | string>({ ...parsed, ...composed }).filter(
  (entry): entry is [string, Kind] => typeof entry[1] !== 'string',
);

const margins = { top: '', list: '  ', callout: '> ' } as const;
/** What stands above the content in its container. */
export const leads = { top: 'Lead', list: '- Lead', callout: '> [!NOTE]\n> Lead' } as const;
export const places = Object.keys(margins) as Place[];

/** The content with its container. */
export const placed = (markdown: string, place: Place): string =>
  markdown.startsWith('---\n')
    ? markdown
    : `${leads[place]}\n${`\n${markdown}`.replace(/^.*$/gm, line => (margins[place] + line).trimEnd())}`;

export const reasonAgainst = (
  { except = {} }: Kind,
  place: Place,
  operation: Operation,
): string | undefined => except[place] ?? except[operation] ?? except[`${operation} ${place}`];
