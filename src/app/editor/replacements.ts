/**
 * The only module that creates decorations which replace text: a hidden mark, a box, a picture, a table.
 *
 * CodeMirror must know the page's height before it asks what is visible, so a plugin's decoration must not
 * cover a line break. One that does throws while the page is drawn, for everybody who opens the page. And
 * nearly everything in Markdown may be broken over lines: the address of a link, its title, a picture's alt
 * text. So decorations that go past the end of a line are split there. The first line with something to cover
 * shows the replacement, the others only hide their part, and each line stays a line. Only a field of the
 * state may cover whole lines.
 */
import type { Range, Text } from '@codemirror/state';
import { Decoration, type WidgetType } from '@codemirror/view';

const hidden = Decoration.replace({});

export const isHidden = (decoration: Decoration): boolean => decoration === hidden;

/** For plugins: shows `widget`, or nothing, instead of the text between any two positions. */
export function replaceText(doc: Text, from: number, to: number, widget?: WidgetType): Range<Decoration>[] {
  const [start, end] = [Math.max(0, from), Math.min(to, doc.length)];
  const placed: Range<Decoration>[] = [];
  for (let at = start; at < end;) {
    const line = doc.lineAt(at);
    const until = Math.min(end, line.to);
    if (until > at) {
      const isFirst = placed.length === 0 && widget !== undefined;
      placed.push((isFirst ? Decoration.replace({ widget }) : hidden).range(at, until));
    }
    at = line.to + 1;
  }
  return placed;
}

/**
 * For fields of the state: shows `widget` as a block instead of whole lines, from the one at `from`
 * to the one at `to`.
 */
export function replaceLines(doc: Text, from: number, to: number, widget: WidgetType): Range<Decoration> {
  return Decoration.replace({ widget, block: true }).range(doc.lineAt(from).from, doc.lineAt(to).to);
}
