/**
 * Checklists with boxes: `[ ]` and `[x]` are shown as boxes, and a click or Mod-Enter ticks them.
 * The text stays Markdown, and a tick changes one character. So if two people tick different boxes
 * at once, both are ticked.
 */
import { WidgetType, type Command, type EditorView } from '@codemirror/view';
import { shownInline } from '../../workspace/text/shown-text.ts';
import { isBox, marksOf } from '../../workspace/text/line-marks.ts';
import { contentStrings } from './content-strings.ts';

class Box extends WidgetType {
  readonly checked: boolean;
  /** The task's Markdown. */
  readonly markdown: string;

  constructor(checked: boolean, markdown: string) {
    super();
    this.markdown = markdown;
    this.checked = checked;
  }
  override eq(other: Box): boolean {
    return other.checked === this.checked && other.markdown === this.markdown;
  }

  override updateDOM(box: HTMLInputElement): boolean {
    box.checked = this.checked;
    box.ariaLabel = shownInline(this.markdown).text.trim() || contentStrings.emptyTask;
    return true;
  }
  override toDOM(view: EditorView): HTMLElement {
    const box = document.createElement('input');
    box.type = 'checkbox';
    box.className = 'md-box';
    this.updateDOM(box);
    // The caret stays where it is.
    box.addEventListener('mousedown', event => event.preventDefault());
    box.addEventListener('change', () => toggleAt(view, view.posAtDOM(box)));
    return box;
  }
  override ignoreEvent(): boolean {
    return true;
  }
}

/** `at`: the position of `[`. */
function toggleAt(view: EditorView, at: number): void {
  const now = view.state.sliceDoc(at, at + 3);
  if (!isBox(now)) return;
  const insert = now === '[ ]' ? 'x' : ' ';
  view.dispatch({ changes: { from: at + 1, to: at + 2, insert }, userEvent: 'input' });
}

const toggleHere: Command = view => {
  const line = view.state.doc.lineAt(view.state.selection.main.head);
  const { box, boxAt } = marksOf(line.text);
  if (box === '') return false;
  toggleAt(view, line.from + boxAt);
  return true;
};

/** What is shown instead of a task's mark. `text`: its line from that mark on. */
export function boxOf(text: string): WidgetType {
  return new Box(!text.startsWith('[ ]'), text.slice(3));
}

export const taskKeys = [{ key: 'Mod-Enter', run: toggleHere }];
