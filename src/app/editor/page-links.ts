/**
 * Links within a space. `[[` offers its documents, headings and cards by name, and writes an ordinary
 * link, `[Ferry notes](peerloom:ID)`. It goes on leading there when that page gets another name. At
 * the end a page shows which others have such a link to it.
 */
import { StateEffect, StateField, type Extension } from '@codemirror/state';
import { Decoration, EditorView, WidgetType, type DecorationSet } from '@codemirror/view';
import type { LinkChoice } from '../links/choices.ts';
import { menuSource } from './caret-menu.ts';
import { isInCode } from './transfer/surroundings.ts';
import { side } from './theme.ts';
import { contentStrings } from './content-strings.ts';

interface LinkingPage {
  readonly shown: string;
  readonly href: string;
}

class LinkedFrom extends WidgetType {
  readonly #pages: readonly LinkingPage[];
  constructor(pages: readonly LinkingPage[]) {
    super();
    this.#pages = pages;
  }
  override eq(other: LinkedFrom): boolean {
    return JSON.stringify(other.#pages) === JSON.stringify(this.#pages);
  }
  override toDOM(): HTMLElement {
    const box = document.createElement('nav');
    box.className = 'cm-linked-from';
    box.ariaLabel = contentStrings.linkedFrom;
    box.append(contentStrings.linkedFrom);
    for (const { href, shown } of this.#pages) {
      const link = document.createElement('a');
      Object.assign(link, { href, textContent: shown });
      box.append(' ', link);
    }
    return box;
  }
  override ignoreEvent(): boolean {
    return true;
  }
}

const setLinks = StateEffect.define<readonly LinkingPage[]>();

const linkedFrom = StateField.define<DecorationSet>({
  create: () => Decoration.none,
  update(drawn, { changes, effects, newDoc }) {
    const pages = effects.find(effect => effect.is(setLinks))?.value;
    if (pages === undefined) return drawn.map(changes);
    if (pages.length === 0) return Decoration.none;
    return Decoration.set(
      Decoration.widget({ widget: new LinkedFrom(pages), block: true, side: 1 }).range(newDoc.length),
    );
  },
  provide: field => EditorView.decorations.from(field),
});

/** Shows which pages have a link to this one. */
export function showLinks(view: EditorView, pages: readonly LinkingPage[]): void {
  view.dispatch({ effects: setLinks.of(pages) });
}

const theme = EditorView.theme({
  '.cm-linked-from': {
    padding: `32px ${side} 0`,
    color: 'var(--ink-3)',
    font: '400 14px/20px var(--ui)',
  },
  '.cm-linked-from a': {
    marginLeft: '8px',
    color: 'var(--thread)',
    textUnderlineOffset: '3px',
  },
});

export const pageLinks = (choices: (written: string) => readonly LinkChoice[]): Extension => [
  menuSource.of({
    opening: '[[',
    opensAfter: () => true,
    name: contentStrings.linkToDocument,
    choices: (state, _typed, written) =>
      isInCode(state)
        ? []
        : choices(written).map(one => ({ ...one, isSettled: one.isExact && written.endsWith(']]') })),
  }),
  linkedFrom,
  theme,
];
