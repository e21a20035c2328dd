/** The sidebar's dialogs about folders and the trash. Loaded on first use. */
import { html } from 'lit';
import { type DocumentId, newDocumentId } from '../../base/ids.ts';
import type { OpId } from '../../crdt/context.ts';
import { ask, askFor } from '../../ui/ask.ts';
import { titleLengthMax } from '../../base/values.ts';
import {
  addFolder,
  foldersTree,
  moveInto,
  purge,
  rowsOf,
  type Folder,
} from '../../workspace/model/folders.ts';
import type { ValuesSession } from '../session/document-session.ts';
import { documentKinds, kinds, kindOfVariant } from '../documents/by-kind.ts';
import { addDocument } from '../../workspace/model/catalogue.ts';
import { documentHref } from '../session/route.ts';
import type { DocumentsSession } from '../session/space-session.ts';
import { strings } from './folder-strings.ts';
import { strings as commandStrings } from './command-strings.ts';

async function askNewFolder(catalogue: ValuesSession, parent?: OpId): Promise<void> {
  const form = await askFor(
    strings.create,
    html`<label
      >${strings.name}<input name="name" required pattern=".*\\S.*" maxlength=${titleLengthMax}
    /></label>`,
  );
  if (form !== undefined)
    catalogue.transact(document => void addFolder(document, form.get('name') as string, parent));
}

/** `current`: the key of the folder that it is in. */
async function askToMove(
  catalogue: ValuesSession,
  what: DocumentId | OpId,
  title: string,
  current?: string,
): Promise<void> {
  const tree = catalogue.document.tree(foldersTree);
  const choices = rowsOf(catalogue.document, []).flatMap(({ folder, depth }) =>
    folder && (typeof what === 'string' || tree.canMove(what, folder.id)) ? [{ ...folder, depth }] : [],
  );
  const form = await askFor(
    strings.move(title),
    html`<label
      >${strings.folder}<select name="folder">
        <option value="">${strings.top}</option>
        ${choices.map(one => html`<option value=${one.key} ?selected=${one.key === current}>${'\u2003'.repeat(one.depth)}${one.title}</option>`)}
      </select></label
    >`,
  );
  if (form === undefined) return;
  catalogue.transact(document =>
    moveInto(document, what, choices.find(({ key }) => key === form.get('folder'))?.id),
  );
}

async function askToEmpty(catalogue: ValuesSession, removed: readonly DocumentId[]): Promise<void> {
  if (!(await ask(strings.empty(removed.length)))) return;
  for (const documentId of removed) catalogue.transact(document => purge(document, documentId));
}

async function askNewHere(session: DocumentsSession, folder: Folder): Promise<void> {
  const form = await askFor(
    strings.here(folder.title),
    html`<label
      >${strings.kind}<select name="kind">
        ${documentKinds.map(kind => html`<option value=${kind} ?selected=${kind === documentKinds[0]}>${kinds[kind].name}</option>`)}
        <option value="table">${commandStrings.newTableShort}</option>
        <option>${strings.folder}</option>
      </select></label
    >`,
  );
  if (form === undefined) return;
  const variant = form.get('kind') === 'table' ? 'table' : undefined;
  const kind = variant ? kindOfVariant[variant] : documentKinds.find(one => one === form.get('kind'));
  if (kind === undefined) {
    await askNewFolder(session.catalogue, folder.id);
    return;
  }
  const documentId = newDocumentId(crypto.getRandomValues(new Uint8Array(16)));
  (await kinds[kind].content()).begin(session.valuesOf(documentId), variant);
  session.catalogue.transact(catalogue => {
    addDocument(catalogue, documentId, kind, '');
    moveInto(catalogue, documentId, folder.id);
  });
  location.hash = documentHref(session.spaceId, documentId);
}

export const folderDialogs = { askNewHere, askNewFolder, askToMove, askToEmpty };
