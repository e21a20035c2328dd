/** Answers questions about many ranges of one page's Markdown, with one parse. */
import type { Tree } from '@lezer/common';
import type { ShownText, TextRange } from './positions.ts';
import { shownText } from './shown-text.ts';
import { markdownParser } from './syntax/parser.ts';

/** A node of the syntax tree, such as `StrongEmphasis`, `Link` or `ListItem`. */
export interface Element extends TextRange {
  readonly name: string;
}

export class ParsedText {
  readonly markdown: string;
  #parsed: Tree | undefined;
  #shown: ShownText | undefined;

  constructor(markdown: string) {
    this.markdown = markdown;
  }

  get #tree(): Tree {
    return (this.#parsed ??= markdownParser.parse(this.markdown));
  }

  /** What the range shows. A picture shows as its label. */
  shownIn(range: TextRange): ShownText {
    this.#shown ??= shownText(this.markdown, { tree: this.#tree, labels: 'all', hasMarkers: true });
    return this.#shown.within(range);
  }

  /** The elements whose syntax the range touches, in the order of that syntax. */
  markupIn({ from, to }: TextRange): Element[] {
    const found: Element[] = [];
    if (from < to)
      this.#tree.iterate({
        from,
        to,
        enter({ node }) {
          const isWhole = /^(?:TaskMarker|HorizontalRule|FrontMatter|LinkReference|Comment(?:Block)?)$/;
          const isPart = /Mark$|^(?:URL|LinkTitle|LinkLabel|CodeInfo|TableDelimiter)$/;
          const element = isWhole.test(node.name) ? node : isPart.test(node.name) ? node.parent : null;
          const isBareAddress = node.name === 'URL' && node.prevSibling?.name !== 'LinkMark';
          if (element && node.from < to && from < node.to && !isBareAddress)
            found.push({ name: element.name, from: element.from, to: element.to });
        },
      });
    return found;
  }

  /** The table that has the character at this position. */
  tableAt(at: number): TextRange | undefined {
    let node = this.#tree.resolveInner(at, 1);
    while (node.name !== 'Table' && node.parent) node = node.parent;
    return node.name === 'Table' ? { from: node.from, to: node.to } : undefined;
  }
}
