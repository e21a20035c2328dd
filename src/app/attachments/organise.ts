/** Renames a file, and puts it into a folder. */
import { html } from 'lit';
import { writeFile } from '../../space/files/file-list.ts';
import { askFor } from '../../ui/ask.ts';
import type { MenuItem } from '../../ui/ws-menu.ts';
import { rowsOf } from '../../workspace/model/folders.ts';
import type { DocumentsSession } from '../session/space-session.ts';
import { fileListOf, listedFiles, moveFile } from './listed-files.ts';
import { strings } from './strings.ts';

export function organiseItems(session: DocumentsSession, id: string): MenuItem[] {
  const file = listedFiles(session).find(one => one.id === id);
  if (file === undefined) return [];
  const folders = rowsOf(session.catalogue.document, []);
  const rename = async (): Promise<void> => {
    const form = await askFor(
      {
        title: strings.organise.renameTitle,
        text: strings.organise.renameHelp,
        no: strings.cancel,
        yes: strings.organise.rename,
      },
      html`<label
        >${strings.organise.name}<input name="name" required pattern=".*\\S.*" value=${file.name}
      /></label>`,
    );
    if (form === undefined) return;
    const typed = (form.get('name') as string).trim();
    const extension = /\.[a-z]\w{0,4}$/i;
    const name = extension.test(typed) ? typed : typed + (extension.exec(file.name)?.[0] ?? '');
    fileListOf(session).transact(document => writeFile(document, { ...file, name }));
  };
  const move = async (): Promise<void> => {
    const form = await askFor(
      { title: strings.organise.moveTitle, text: file.name, no: strings.cancel, yes: strings.organise.move },
      html`<label
        >${strings.organise.folder}<select name="folder">
          <option value="">${strings.organise.noFolder}</option>
          ${folders.map(({ folder, depth }) => html`<option value=${folder?.key ?? ''} ?selected=${folder?.key === file.folder}>${'\u2003'.repeat(depth)}${folder?.title}</option>`)}
        </select></label
      >`,
    );
    if (form !== undefined) moveFile(session, id, (form.get('folder') as string) || undefined);
  };
  return [
    { label: strings.organise.renameMenu, run: () => void rename() },
    { label: strings.organise.moveMenu, disabled: folders.length === 0, run: () => void move() },
  ];
}
