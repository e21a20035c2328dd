/** Files that are dropped, pasted or chosen for a text become links at that position. */
import { Facet, type Extension } from '@codemirror/state';
import { EditorView } from '@codemirror/view';
import { chooseFiles } from '../attachments/entrance.ts';
import { load } from '../chunks.ts';
import type { PageSession } from '../session/document-session.ts';

type Attach = (view: EditorView, files: readonly File[], at?: number) => void;

/** Undefined in an editor that takes no files. */
export const attachFiles = Facet.define<Attach, Attach | undefined>({ combine: values => values[0] });

export function attachIn(view: EditorView, files: readonly File[], at?: number): void {
  view.state.facet<Attach | undefined>(attachFiles)?.(view, files, at);
}
export function chooseAttachments(view: EditorView): void {
  chooseFiles(files => attachIn(view, files));
}

export function attaching(page: PageSession): Extension {
  const attach: Attach = (view, files, at = view.state.selection.main.to) => {
    // After the line, so that no sentence or other link is cut in two.
    const { to } = view.state.doc.lineAt(Math.min(at, view.state.doc.length));
    const target = { from: view.dom, page, after: to === 0 ? undefined : page.anchorOf(to - 1, to) };
    load
      .attachments()
      .then(chunk => chunk.attach(target, files))
      .then(end => {
        // A caret that has not moved goes on below the files.
        const { selection, doc } = view.state;
        if (end !== undefined && selection.main.empty && selection.main.head === to)
          view.dispatch({ selection: { anchor: Math.min(end + 1, doc.length) } });
      })
      .catch(console.error);
  };
  const handlers = EditorView.domEventHandlers({
    'files-to-attach': ({ detail: { files, point } }, view) => {
      attach(view, files, point && view.posAtCoords(point, false));
      return true;
    },
  });
  return [attachFiles.of(attach), handlers];
}
