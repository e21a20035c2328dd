/**
 * Collapses the parts of a page that are not for its readers: front matter and HTML comments. A small icon
 * marks each, and a click on it shows the source.
 */
import { WidgetType, type EditorView } from '@codemirror/view';
import { contentStrings } from '../content-strings.ts';

class Aside extends WidgetType {
  readonly #label: string;
  constructor(label: string) {
    super();
    this.#label = label;
  }
  override eq(other: Aside): boolean {
    return other.#label === this.#label;
  }
  override get estimatedHeight(): number {
    return 24;
  }
  override toDOM(view: EditorView): HTMLElement {
    const box = document.createElement('div');
    box.className = 'md-aside';
    box.textContent = this.#label;
    box.addEventListener('mousedown', event => {
      event.preventDefault();
      view.dispatch({ selection: { anchor: view.posAtDOM(box) } });
      view.focus();
    });
    return box;
  }
  override ignoreEvent(): boolean {
    return true;
  }
}

const signs = {
  properties: new Aside(contentStrings.properties),
  comment: new Aside(contentStrings.comment),
};

/** Undefined if it contains text that readers should see. */
export function asideOf(name: string, text: string): WidgetType | undefined {
  if (name === 'FrontMatter') return signs.properties;
  return /^\s*<!--(?:(?!-->)[^])*-->\s*$/.test(text) ? signs.comment : undefined;
}
