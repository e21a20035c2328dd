/**
 * Links from page to page. `[[` offers the documents of the space by name, and writes an ordinary
 * link, `[Ferry notes](peerloom:ID)`. It goes on leading there when that page gets another name. At
 * the end a page shows which others have such a link to it.
 */
import { Facet, StateEffect, StateField, type EditorState, type Extension } from '@codemirror/state';
import { Decoration, EditorView, WidgetType, type DecorationSet } from '@codemirror/view';
import { containsWords } from '../../base/text-match.ts';
import type { DocumentId } from '../../base/ids.ts';
import { escapeInline } from '../../space/pages/escape.ts';
import { addressOf } from '../images/image-store.ts';
import { menuSource, type Choice } from './caret-menu.ts';
import { side } from './theme.ts';
import { contentStrings } from './content-strings.ts';

export interface LinkedDocument {
  readonly documentId: DocumentId;
  /** What it is called. */
  readonly shown: string;
}

/** The documents that a page can link to. */
const documents = Facet.define<() => readonly LinkedDocument[]>();

/** Typing another letter narrows the list. */
const choicesMax = 8;

function choices(state: EditorState, typed: string): Choice[] {
  // Someone who types the closing bracket means literal brackets.
  if (typed.includes(']')) return [];
  return state
    .facet(documents)
    .flatMap(list => list())
    .filter(({ shown }) => containsWords(shown, typed))
    .slice(0, choicesMax)
    .map(({ documentId, shown }) => ({
      label: shown,
      insert: `[${escapeInline(shown)}](${addressOf(documentId)})`,
    }));
}

interface LinkingPage extends LinkedDocument {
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

export const pageLinks = (list: () => readonly LinkedDocument[]): Extension => [
  documents.of(list),
  menuSource.of({ opening: '[[', opensAfter: () => true, name: contentStrings.linkToDocument, choices }),
  linkedFrom,
  theme,
];
