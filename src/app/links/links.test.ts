import { expect, test } from 'vitest';
import type { DocumentId } from '../../base/ids.ts';
import { relabel } from '../../workspace/editing/relabel.ts';
import { addDocument } from '../../workspace/model/catalogue.ts';
import { openSession } from '../testing/session.ts';
import { linkChoices } from './choices.ts';
import { headingOf, withCurrentParts } from './targets.ts';
import { erasedNameOf } from '../../replica/documents/erased-names.ts';
import { anchorValue } from '../../workspace/model/stored-anchor.ts';

const idOf = (n: number) => String(n).repeat(32) as DocumentId;

async function spaceOf(...texts: string[]) {
  const session = await openSession();
  for (const [n, text] of texts.entries()) {
    session.pageOf(idOf(n)).insertUntracked(0, text);
    session.catalogue.transact(document => addDocument(document, idOf(n), 'page', ''));
  }
  return session;
}

test('[MATCH1] two brackets offer an exact title first, ignore accents, and leave literal brackets alone', async () => {
  const session = await spaceOf('# Old ferry', '# Ferry \\[notes\\]', '# Ferry\n\n## Fees');
  const offered = (written: string) => linkChoices(session, written).map(({ insert }) => insert);
  expect(offered('fêrry')).toEqual([
    `[Ferry](peerloom:${idOf(2)})`,
    `[Ferry \\[notes\\]](peerloom:${idOf(1)})`,
    `[Old ferry](peerloom:${idOf(0)})`,
  ]);
  expect(offered('Ferry#fe')).toEqual([`[Fees](peerloom:${idOf(2)}#fees)`]);
  expect(['1], [2]]', ' -f x'].flatMap(offered)).toEqual([]);
});

test('only a label that was the title follows a renaming, and none in code', async () => {
  const link = (label: string): string => `[${label}](peerloom:${idOf(0)})`;
  const text = (label: string): string => `${link(label)} ${link('it')} \`${link('Plan')}\``;
  const session = await spaceOf('# Plan', text('Plan'));
  relabel(session, { documentId: idOf(0), isTarget: part => part === '', before: 'Plan', after: 'A*' });
  expect(session.pageOf(idOf(1)).text()).toBe(text('A\\*'));
});

test.for([
  ['as it is', 'fees'],
  ['as a hash', erasedNameOf('fees')],
])(
  'a former slug that version 2.0 stored %s finds its heading, until another heading has that slug',
  async ([, key = '']) => {
    const session = await spaceOf('# A\n\n## Dues');
    const page = session.pageOf(idOf(0));
    session
      .valuesOf(idOf(0))
      .transact(document => void document.map('former-slugs').set(key, anchorValue(page.anchorOf(5, 6))));
    page.insertUntracked(4, '\n## Boats\n');
    expect(headingOf(session, idOf(0), 'fees')?.title).toBe('Dues');
    expect(withCurrentParts(session, idOf(0), '[x](#fees) [y](#gone)')).toBe('[x](#dues) [y](#gone)');
    page.insertUntracked(4, '\n## Fees\n');
    expect(headingOf(session, idOf(0), 'fees')?.title).toBe('Fees');
  },
);
