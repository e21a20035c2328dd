/**
 * The page's editor on a note: Markdown, links, pictures, checklists and carets, without comments.
 * It comes with the editor's chunk; until then the element shows its children.
 */
import { EditorState, Prec, StateEffect } from '@codemirror/state';
import { EditorView } from '@codemirror/view';
import { css, LitElement } from 'lit';
import { customElement, property } from 'lit/decorators.js';
import { boundTo, showFrom } from '../../space/codemirror/binding.ts';
import { caretNames, remoteCursors } from '../../space/codemirror/remote-cursors.ts';
import { openConflicts } from '../../space/pages/conflicts.ts';
import { dispatchTo, tablesOf } from './table-binding.ts';
import type { Attaching } from '../attachments/entrance.ts';
import type { Note } from '../../workspace/model/notes.ts';
import type { PageSession } from '../session/document-session.ts';
import { attachIn, attaching } from './attaching.ts';
import { freshText } from './fresh-text.ts';
import { markdown } from './markdown.ts';
import { intake, preview } from './preview/preview.ts';
import { restingCaret } from './caret.ts';
import { editorExtensions } from './setup.ts';
import { load } from '../chunks.ts';
import type { ContentSession } from '../session/space-session.ts';
import { ImageStore } from '../images/image-store.ts';
import { tell } from '../../ui/tell.ts';
import { nameOf } from '../../ui/names.ts';
import { hrefOfTargets } from './links.ts';
import { hrefIn } from '../session/route.ts';

const small = Prec.high(
  EditorView.theme({
    '.cm-scroller': { fontFamily: 'var(--ui)', fontSize: '15px', lineHeight: '24px' },
    '.cm-content': { padding: '6px 0', minHeight: '100px' },
    // Room for the toolbar, and a size into which an iPhone does not zoom.
    '@media (pointer: coarse)': { '.cm-content': { paddingBottom: '56px', fontSize: '16px' } },
    '.md-h1, .md-h2, .md-h3': { fontSize: '17px', lineHeight: '24px' },
  }),
);

/** An element shows one note for life. */
@customElement('ws-note')
export class WsNote extends LitElement implements Attaching {
  static override styles = css`
    :host {
      --measure: 100%;
      --side: 10px;
      display: block;
    }
  `;

  @property({ attribute: false }) note!: Note<PageSession>;
  @property({ attribute: false }) session: ContentSession | undefined;
  @property() label = '';
  #close: (() => void) | undefined;
  #view: EditorView | undefined;

  constructor() {
    super();
    this.addController({ hostDisconnected: () => this.#close?.() });
  }

  attach(files: readonly File[]): void {
    if (this.#view !== undefined) attachIn(this.#view, files, Infinity);
  }

  protected override firstUpdated(): void {
    if (!this.isConnected) return;
    const { note, session } = this;
    const { page } = note;
    note.settle();
    const imageStore = session && new ImageStore(session);
    const report = (message: string): void => tell(this, 'remark-made', message);
    const extensions = [
      imageStore === undefined ? [] : intake({ imageStore, report }),
      editorExtensions(markdown, this.label),
      session === undefined ? [] : hrefOfTargets.of(hrefIn(session.spaceId)),
      restingCaret,
      small,
      preview,
      remoteCursors,
      caretNames.of(nameOf),
      freshText,
    ];
    const root = this.renderRoot as ShadowRoot;
    const view = new EditorView({
      root,
      parent: root,
      state: EditorState.create({
        doc: page.text(),
        extensions: [extensions, boundTo(page), tablesOf(page), attaching(page)],
      }),
      dispatchTransactions: dispatchTo(page),
    });
    this.#view = view;
    load.writingAids().then(
      ({ textAids }) => view.dispatch({ effects: StateEffect.appendConfig.of(textAids(session)) }),
      (error: unknown) => console.error(error),
    );
    // Escape closes the dialog around a note, so it cannot also be the way out of the editor.
    view.setTabFocusMode(true);
    let isDue = false;
    // `settle` may edit the text, which the editor does not allow during its update.
    const unsubscribe = note.subscribe(() => {
      if (isDue) return;
      isDue = true;
      queueMicrotask(() => {
        note.settle();
        isDue = false;
      });
    });
    const showVersions = async (): Promise<void> => {
      if (session === undefined || session.catalogue.document.map('review').keys().length + versions === 0)
        return;
      const { markConflicts } = await load.conflictMarks();
      const conflicts = openConflicts(session, note.id);
      versions = conflicts.length;
      // The Review panel lies behind the note's dialog, so a press on a conflict opens nothing.
      markConflicts(view, conflicts, () => undefined);
    };
    let versions = 0;
    const redraw = (): void => void showVersions().catch(console.error);
    const stopRedrawing = session?.subscribeDocuments(redraw);
    redraw();
    const stopShowing = showFrom(page, view);
    this.#close = () => {
      unsubscribe();
      stopShowing();
      stopRedrawing?.();
      view.destroy();
      imageStore?.close();
      page.select(undefined);
    };
  }
}

declare global {
  interface HTMLElementTagNameMap {
    'ws-note': WsNote;
  }
}
