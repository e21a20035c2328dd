/**
 * Rewrites an imported page's references to pictures and other pages. Other programs name them by files,
 * Peerloom by ids, so each reference gets the address that it has here. Everything else stays as it was
 * written, letter for letter.
 *
 * Replacing by patterns would also change code that shows how a link is written. So a parser of Markdown says
 * where the references are. Google Docs and HackMD write whole pictures into the text; these are put aside
 * first, since no parser is quick with lines of a megabyte.
 */
import type { SyntaxNode } from '@lezer/common';
import { parser, type MarkdownConfig } from '@lezer/markdown';
import type { DocumentId } from '../../base/ids.ts';
import { escapeInline } from '../../space/pages/escape.ts';
import { pictureAddress } from '../clipboard/clip.ts';
import { decoded, isBeside } from '../documents/file-names.ts';
import type { IncomingComment, Piece } from '../documents/incoming.ts';
import { longParagraphs } from '../../workspace/text/syntax/long-paragraphs.ts';
import { slugOf } from '../../workspace/text/headings.ts';
import { commentLinks } from '../../workspace/text/address.ts';
import { safeHref } from '../../workspace/export/safe-href.ts';
import { formulas } from '../../workspace/text/syntax/formulas.ts';

export interface Referred {
  readonly pieces: readonly Piece[];
  /** Links and pictures whose files did not come along. */
  readonly lost: number;
}

/** What a reference leads to; undefined: nothing that came along. */
export type Target = { readonly picture: string } | { readonly file: string } | DocumentTarget;
interface DocumentTarget {
  readonly documentId: DocumentId;
  /** By the keys of its cards in an export, or the ids in its HTML: what links say instead. */
  readonly parts?: ReadonlyMap<string, string> | undefined;
}
export interface Targets extends Pick<DocumentTarget, 'parts'> {
  /** By an address, as in `[text](address)`. */
  linked(address: string, label: string): Target | undefined;
  /** By a name, as in `[[name]]`. Undefined: such brackets are plain text. */
  readonly named: ((name: string) => Target | undefined) | undefined;
  /** GitHub's wikis write `[[label|name]]`. Undefined: whichever leads somewhere is the name. */
  readonly isLabelFirst?: boolean | undefined;
}

interface Edit {
  readonly from: number;
  readonly to: number;
  readonly insert: Piece;
}

const nestingMax = 100;
/** In longer paragraphs inner marks are not looked for: in the worst case that takes hours. */
const inlineUnitsMax = 64_000;

const wikiLinks: MarkdownConfig = {
  defineNodes: ['WikiLink'],
  parseInline: [
    {
      name: 'WikiLink',
      before: 'Link',
      parse(context, next, at) {
        if (next !== 33 && next !== 91) return -1;
        // In `[[1]](address)` the inner brackets are text.
        const [all] =
          /^!?\[\[[^[\]\n]+\]\](?!\()/.exec(context.slice(at, Math.min(context.end, at + 1000))) ?? [];
        return all === undefined ? -1 : context.addElement(context.elt('WikiLink', at, at + all.length));
      },
    },
  ],
  parseBlock: [
    {
      name: 'TooDeep',
      before: 'LinkReference',
      parse(context, line) {
        if (context.depth < nestingMax || line.pos >= line.text.length) return false;
        context.nextLine();
        return true;
      },
    },
  ],
};
const markdown = parser.configure([wikiLinks, formulas, longParagraphs]);
const parseInline = markdown.parseInline.bind(markdown);
markdown.parseInline = (text, offset) => (text.length > inlineUnitsMax ? [] : parseInline(text, offset));

/** Stands for a `data:` address while the text is read; no other program writes this. */
const aside = /peerloom-aside:(\d+);/g;

/** `start`: where the text begins, after its front matter. */
export function refer(text: string, start: number, targets: Targets): Referred {
  const data: string[] = [];
  const short = text
    .slice(start)
    .replace(pictureAddress, address => `peerloom-aside:${String(data.push(address) - 1)};`);
  const restored = (part: string): string =>
    data.length === 0 ? part : part.replace(aside, (all, n: string) => data[Number(n)] ?? all);
  const { edits, lost } = new References(
    short,
    (address, label) => {
      const [, n] = /^<?peerloom-aside:(\d+);>?$/.exec(address) ?? [];
      const picture = n === undefined ? undefined : data[Number(n)];
      return picture === undefined ? targets.linked(address, label) : { picture };
    },
    targets,
  ).read();
  const pieces: Piece[] = [text.slice(0, start)];
  let at = 0;
  for (const { from, to, insert } of edits) {
    if (from < at) continue;
    pieces.push(restored(short.slice(at, from)), insert);
    at = to;
  }
  pieces.push(restored(short.slice(at)));
  return { pieces: joined(pieces), lost };
}

/** Texts that follow each other become one. */
function joined(pieces: readonly Piece[]): readonly Piece[] {
  const all: Piece[] = [];
  let text: string[] = [];
  const close = (): void => {
    const whole = text.join('');
    if (whole !== '') all.push(whole);
    text = [];
  };
  for (const piece of pieces)
    if (typeof piece === 'string') text.push(piece);
    else {
      close();
      all.push(piece);
    }
  close();
  return all;
}

const labelOf = (text: string): string => text.slice(1, -1).trim().replace(/\s+/g, ' ').toLowerCase();

/** The `#part` of an address, if it has one. An older export has no keys of cards, so the label names them. */
function partOf(address: string, label: string, parts: DocumentTarget['parts']): string {
  const part = /#([^#<>]+)>?$/.exec(address)?.[1];
  if (part === undefined) return '';
  const known = parts?.get(part) ?? parts?.get(new URLSearchParams(`id=${part}`).get('id') ?? '');
  if (known !== undefined) return `#${known}`;
  if (/^[0-9a-f]{32}\.\d+$/.test(part)) return `#${slugOf(label)}`;
  return `#${/[\s()]/.test(part) ? slugOf(part) : part}`;
}

const addressOf = ({ documentId, parts }: DocumentTarget, old: string, label: string): string =>
  `peerloom:${documentId}${partOf(old, label, parts)}`;

/** A comment is plain text, but for its links within the space. */
export const referInComments = (comments: readonly IncomingComment[], targets: Targets): IncomingComment[] =>
  comments.map(comment => ({
    ...comment,
    text: comment.text.replace(commentLinks, (link, label: string) => {
      const address = link.slice(label.length + 3, -1);
      const target = targets.linked(address, label);
      return target && 'documentId' in target ? `[${label}](${addressOf(target, address, label)})` : link;
    }),
  }));

class References {
  readonly #text: string;
  readonly #linked: Targets['linked'];
  readonly #targets: Targets;
  readonly #edits: Edit[] = [];
  /** Pictures and files that are defined apart from where they stand: `[image1]: address`. */
  readonly #defined = new Map<string, Target>();
  #lost = 0;

  constructor(text: string, linked: Targets['linked'], targets: Targets) {
    this.#text = text;
    this.#linked = linked;
    this.#targets = targets;
  }

  read(): { readonly edits: readonly Edit[]; readonly lost: number } {
    const tree = markdown.parse(this.#text);
    tree.iterate({
      enter: ({ name, node }) => {
        if (name === 'LinkReference') this.#define(node);
      },
    });
    tree.iterate({
      enter: ({ name, node }) => {
        if (name === 'Image') return !this.#picture(node);
        if (name === 'Link') this.#link(node);
        else if (name === 'WikiLink') this.#wikiLink(node);
        else if (name === 'HTMLTag' || name === 'HTMLBlock') this.#html(node);
        return true;
      },
    });
    return { edits: this.#edits.sort((a, b) => a.from - b.from || a.to - b.to), lost: this.#lost };
  }

  #at(node: SyntaxNode | null): string {
    return node === null ? '' : this.#text.slice(node.from, node.to);
  }

  /** A definition of a picture goes, since the picture gets its address where it stands. */
  #define(node: SyntaxNode): void {
    const label = node.getChild('LinkLabel');
    const address = this.#at(node.getChild('URL'));
    const target = this.#linked(address, '');
    if (target === undefined) return;
    if ('documentId' in target) {
      this.#replaceAddress(node, target);
      return;
    }
    this.#defined.set(labelOf(this.#at(label)), target);
    const before = /\n*$/.exec(this.#text.slice(Math.max(0, node.from - 4), node.from))?.[0].length ?? 0;
    const isLast = this.#text.slice(node.to).trim() === '';
    const next = this.#text[node.to] === '\n' ? 1 : 0;
    this.#edits.push({
      from: isLast && before > 1 ? node.from - before + 1 : node.from,
      to: node.to + next,
      insert: '',
    });
  }

  #definitionOf(node: SyntaxNode, linkText: string): Target | undefined {
    const label = this.#at(node.getChild('LinkLabel'));
    return this.#defined.get(labelOf(label.length > 2 ? label : `[${linkText}]`));
  }

  /** True: the picture came along. */
  #picture(node: SyntaxNode): boolean {
    const [open, close] = node.getChildren('LinkMark');
    if (open === undefined || close === undefined) return false;
    const label = this.#text.slice(open.to, close.from);
    const url = node.getChild('URL');
    const address = this.#at(url);
    const target = url === null ? this.#definitionOf(node, label) : this.#linked(address, label);
    if (target === undefined) {
      if (url !== null && isBeside(address)) this.#lost++;
      return false;
    }
    if ('documentId' in target) this.#replaceAddress(node, target);
    else if ('file' in target) this.#attach(node, target.file, label);
    else this.#show(node, target.picture, label);
    return true;
  }

  #show({ from, to }: Pick<SyntaxNode, 'from' | 'to'>, source: string, label: string): void {
    const instead = source.startsWith('data:') ? label : this.#text.slice(from, to);
    this.#edits.push({ from, to, insert: { source, label, instead } });
  }

  #attach({ from, to }: SyntaxNode, source: string, label: string): void {
    this.#edits.push({
      from,
      to,
      insert: { source, label, instead: this.#text.slice(from, to), isFile: true },
    });
  }

  #link(node: SyntaxNode): void {
    const address = this.#at(node.getChild('URL'));
    const [open, close] = node.getChildren('LinkMark');
    if (open === undefined || close === undefined) return;
    const label = this.#text.slice(open.to, close.from);
    const url = node.getChild('URL');
    if (
      url !== null &&
      address.startsWith('#') &&
      this.#targets.parts?.has(decoded(address.slice(1))) === true
    )
      this.#edits.push({ from: url.from, to: url.to, insert: partOf(address, label, this.#targets.parts) });
    const target = address === '' ? this.#definitionOf(node, label) : this.#linked(address, label);
    if (target === undefined) this.#lost += isBeside(address) ? 1 : 0;
    else if ('documentId' in target) this.#replaceAddress(node, target);
    else if (node.getChild('Image') !== null) {
      // A link to a file would hide the picture in it. The file is attached all the same.
      this.#edits.push(
        { from: open.from, to: open.to, insert: '' },
        { from: close.from, to: node.to, insert: '' },
      );
    } else if ('file' in target) this.#attach(node, target.file, label);
    else if (target.picture.startsWith('data:')) this.#show(node, target.picture, label);
    else this.#attach(node, target.picture, label);
  }
  #replaceAddress(node: SyntaxNode, target: DocumentTarget): void {
    const url = node.getChild('URL');
    if (url === null) return;
    const [open, close] = node.getChildren('LinkMark');
    const label = open && close ? this.#text.slice(open.to, close.from) : '';
    this.#edits.push({
      from: url.from,
      to: url.to,
      insert: addressOf(target, this.#at(url), label),
    });
  }

  /** `[[Page#Part|label]]`; with `!` before it a picture, or a page that is shown within this one. */
  #wikiLink(node: SyntaxNode): void {
    const text = this.#at(node);
    const { named, isLabelFirst } = this.#targets;
    if (named === undefined) return;
    const [first = '', second] = text.replace(/^!?\[\[|\]\]$/g, '').split(/\\?\|/);
    const leads = (one: string): boolean =>
      /^\s*https?:/.test(one) || named(one.replace(/#.*/, '').trim()) !== undefined;
    const isSwapped =
      second !== undefined && leads(second) && (isLabelFirst ?? !(leads(first) || first.startsWith('#')));
    const [name, label] = isSwapped ? [second, first] : [first, second?.replace(/^alt=/, '')];
    const href = /^\s*https?:\/\/\S+\s*$/.test(name) ? safeHref(name.trim()) : undefined;
    if (href !== undefined) {
      this.#edits.push({
        from: node.from,
        to: node.to,
        insert: `[${escapeInline(label ?? name)}](<${href}>)`,
      });
      return;
    }
    // The `#` of "C# notes" begins no heading.
    const [file = '', ...path] = named(name.trim()) === undefined ? name.split('#') : [name];
    const part = path.at(-1)?.trim();
    // `^id` names a block, and leads to its section.
    const fragmentIn = (parts: DocumentTarget['parts']): string => {
      const slug = part?.startsWith('^') === true ? parts?.get(part) : part && slugOf(part);
      return slug === undefined ? '' : `#${slug}`;
    };
    // A link within the page itself.
    if (file.trim() === '') {
      const insert = `[${escapeInline(label ?? part ?? '')}](${fragmentIn(this.#targets.parts) || '#'})`;
      if (part !== undefined && part !== '') this.#edits.push({ from: node.from, to: node.to, insert });
      return;
    }
    const target = named(file.trim());
    if (target === undefined) {
      this.#lost++;
      return;
    }
    const trimmed = label?.trim() ?? '';
    if ('file' in target) {
      this.#attach(node, target.file, escapeInline(trimmed || file.trim()));
      return;
    }
    if ('picture' in target) {
      // After the `|` there may be a width instead of a label.
      const shown =
        trimmed === '' || /^\d+(?:x\d+)?$/.test(trimmed) ? file.replace(/^.*\/|\.\w+$/g, '') : trimmed;
      this.#show(node, target.picture, escapeInline(shown));
      return;
    }
    const shown = trimmed || (part === undefined ? file : `${file} > ${part}`);
    this.#edits.push({
      from: node.from,
      to: node.to,
      insert: `[${escapeInline(shown.trim())}](peerloom:${target.documentId}${fragmentIn(target.parts)})`,
    });
  }

  /** A card's note is not translated, and may have a picture in HTML. */
  #html(node: SyntaxNode): void {
    for (const match of this.#at(node).matchAll(/<img\b[^>]*>/gi)) {
      const [tag] = match;
      const valueOf = (name: string): string =>
        new RegExp(`\\s${name}\\s*=\\s*(?:"([^"]*)"|'([^']*)'|([^\\s>]+))`, 'i')
          .exec(tag)
          ?.slice(1)
          .find(Boolean) ?? '';
      const source = valueOf('src');
      const target = source === '' ? undefined : this.#linked(source, '');
      const from = node.from + match.index;
      if (target !== undefined && 'picture' in target)
        this.#show({ from, to: from + tag.length }, target.picture, escapeInline(valueOf('alt')));
      else if (source !== '' && isBeside(source)) this.#lost++;
    }
  }
}
