/** Two people in real editors. Bo has seen the page, and returns to what Ana has done to it. */
import { EditorView } from '@codemirror/view';
import { page as documentId } from '../../replica/line.testing.ts';
import type { Replica } from '../../replica/replica.ts';
import { LogReader } from '../../space/reading/log-reader.ts';
import { readPageChanges } from '../../workspace/changes/read-changes.ts';
import { changeSentence } from '../documents/change-sentences.ts';
import { markPage } from '../editor/changes/page-marks.ts';
import type { ContentSession } from '../session/space-session.ts';
import type { Device } from './random-user/driver.ts';
import { openInPage } from './random-user/in-page.ts';
import { editMarkdown } from '../../workspace/editing/tables.ts';

export type Person = Device & { readonly session: ContentSession };

export async function openTwo(markdown: string) {
  const driver = await openInPage(2, markdown);
  const [ana, bo] = driver.devices as [Person, Person];
  const [anas, bos] = [...document.querySelectorAll<HTMLElement>('.device .cm-editor')]
    .slice(-2)
    .map(dom => EditorView.findFromDOM(dom)) as [EditorView, EditorView];
  const replica = bo.session.replica as Replica;
  const log = ana.session.replica.replicaId;
  let from = replica.clock.get(log) ?? 0;
  /** Delivers everything, and marks it in Bo's editor. */
  const changes = async () => {
    await driver.settle();
    const spans = [{ log, from, to: replica.clock.get(log) ?? 0, fromMs: 0, toMs: 0 }];
    const found = await readPageChanges(new LogReader(replica), documentId, spans);
    await bo.select(0, 0);
    markPage(bos, bo.session, bo.session.pageOf(documentId), found);
    return found;
  };
  return {
    driver,
    ana,
    bo,
    views: { ana: anas, bo: bos },
    pages: { ana: ana.session.pageOf(documentId), bo: bo.session.pageOf(documentId) },
    changes,
    /** Both have this text, and Bo has seen it. */
    async startOver(text: string): Promise<void> {
      await driver.settle();
      const page = ana.session.pageOf(documentId);
      page.transact(edit =>
        edit.untracked(() => editMarkdown(edit, [{ from: 0, to: page.text().length, insert: text }])),
      );
      await driver.settle();
      from = replica.clock.get(log) ?? 0;
      await changes();
    },
    /** What the bar says of each, without the name. */
    sentences: async () =>
      (await changes()).map(change => changeSentence(bo.session, change).replace(/^Person \d /, '')),
    /** The words that Bo's editor shows as added, struck or moved. */
    marked: () =>
      [...bos.contentDOM.querySelectorAll('ins, del[title], .cm-moved')]
        .filter(({ textContent }) => textContent.trim() !== '')
        .map(
          ({ localName, textContent }) => `${{ ins: '+', del: '-' }[localName] ?? '→'}${textContent.trim()}`,
        ),
    putBackButtons: () => [...bos.contentDOM.querySelectorAll<HTMLElement>('.cm-removed button')],
  };
}

export type Two = Awaited<ReturnType<typeof openTwo>>;

/** Runs an entry of a cell's menu. */
export async function inTable(device: Device, row: number, column: number, command: string): Promise<void> {
  await device.focus();
  await device.openCell({ table: 0, row, column }, 'end');
  await device.press('Alt-F10');
  await device.click('menu', (await device.actionIds('menu')).indexOf(command));
}
