/** Peerloom as an engine for stories: the random user's devices, with the app's editor, replicas and repairs. */
import { page as documentId } from '../../../replica/line.testing.ts';
import { openConflicts, versionTexts } from '../../../space/pages/conflicts.ts';
import { lineAt } from '../../../space/tables/syntax.ts';
import { webSystem } from '../../../space/web/system.ts';
import { entriesFor } from '../../merge/own-entries.ts';
import { withVersions } from '../../merge/with-versions.ts';
import { blocksOf } from '../../page/page-elements.ts';
import type { ContentSession } from '../../session/space-session.ts';
import type { Device } from '../random-user/driver.ts';
import { openInPage } from '../random-user/in-page.ts';
import { indexOfWord, readPage } from './page.ts';
import type { Command, Editor, OpenEngine, Spot } from './run-story.ts';
import { diffText } from '../../../space/text-diff.ts';
import { writeWithStructure } from '../../../workspace/editing/program-edits.ts';

const keys: Partial<Record<Command, string>> = {
  enter: 'Enter',
  delete: 'Backspace',
  undo: 'Mod-z',
  bold: 'Mod-b',
  italic: 'Mod-i',
  indent: 'Tab',
  outdent: 'Shift-Tab',
  tick: 'Mod-Enter',
  moveUp: 'Alt-ArrowUp',
};
const menuEntries: Partial<Record<Command, string>> = {
  heading: 'subheading',
  bullet: 'list',
  checklist: 'checklist',
  plain: 'text',
  addRow: 'addRowBelow',
  addColumn: 'addColumnRight',
  deleteRow: 'deleteRow',
};

function editorOn(device: Device & { readonly session: ContentSession }): Editor {
  const { session } = device;
  const page = session.pageOf(documentId);
  const positionOf = ({ word, side }: Spot): number => {
    const at = indexOfWord(page.text(), word);
    return { start: at, end: at + word.length, 'line-end': lineAt(page.text(), at).to }[side];
  };
  /** The number of moments in the page's history before the last deleted line. */
  let beforeDeletion = 0;
  return {
    page() {
      const root = document.createElement('div');
      root.append(...blocksOf({ text: withVersions(session, page).text }).map(({ element }) => element));
      return readPage(root);
    },
    review: () =>
      [...entriesFor(session).map(({ text }) => text), ...openConflicts(session).flatMap(versionTexts)].join(
        ' ',
      ),
    begin: () => device.focus(),
    select: (from, to) => device.select(positionOf(from), positionOf(to)),
    openCell: (row, column, where) => device.openCell({ table: 0, row, column }, where),
    type: text => device.type(text),
    async link(address) {
      await device.press('Mod-k');
      await device.submitLink(address, '');
    },
    async moveBlocks(first, next, target) {
      const startOf = (word: string | undefined): number =>
        word === undefined ? page.text().length : lineAt(page.text(), indexOfWord(page.text(), word)).from;
      await device.select(startOf(first), startOf(next));
      await device.copy(true);
      await device.select(startOf(target), startOf(target));
      const isAtEnd = target === undefined;
      if (isAtEnd || next === undefined) {
        await device.type('\n\n');
        if (!isAtEnd) await device.select(startOf(target) - 2, startOf(target) - 2);
      }
      await device.paste();
    },
    rewrite(edit) {
      const changes = diffText(page.text(), edit(page.text().split('\n')).join('\n'));
      if (!writeWithStructure(page, changes))
        page.transact(transaction =>
          changes.forEach(({ from, to, insert }) => transaction.replace(from, to, insert)),
        );
    },
    async run(command) {
      if (command === 'paste') return device.paste();
      if (command === 'deleteLine') {
        await page.history.read();
        beforeDeletion = page.history.moments().length;
      }
      if (command === 'restore') {
        await page.history.read();
        if (!page.history.restore(beforeDeletion)) throw new Error('the version was not restored');
        return;
      }
      const line = lineAt(page.text(), (await device.snapshot()).from);
      const entry = command === 'heading' && line.text.startsWith('#') ? 'text' : menuEntries[command];
      if (command === 'deleteLine' || command === 'cutLine')
        await device.select(line.from, Math.min(page.text().length, line.to + 1));
      if (command === 'cutLine') {
        await device.copy(true);
        return;
      }
      if (entry === undefined) return device.press(keys[command] ?? 'Backspace');
      await device.press('Alt-F10');
      const index = (await device.actionIds('menu')).indexOf(entry);
      if (index < 0) throw new Error(`the menu has no entry "${entry}"`);
      await device.click('menu', index);
    },
  };
}

/** Longer than a repair may wait (MERGE5). */
const repairMs = 11_000;

export const openPeerloom: OpenEngine = async (people, markdown) => {
  // Undo groups keys by this clock, which must follow the virtual time.
  const { clock } = webSystem;
  const monotonicMs = clock.monotonicMs.bind(clock);
  let nowMs = monotonicMs();
  clock.monotonicMs = () => nowMs;
  const driver = await openInPage(people, markdown);
  for (const device of driver.devices) await device.setOnline(false);
  return {
    editors: driver.devices.map(device => editorOn(device as Parameters<typeof editorOn>[0])),
    wait(forMs) {
      nowMs += forMs;
      return driver.wait(forMs);
    },
    async merge() {
      await driver.settle();
      await driver.wait(repairMs);
      await driver.settle();
    },
    close() {
      clock.monotonicMs = monotonicMs;
      return driver.close();
    },
  };
};
