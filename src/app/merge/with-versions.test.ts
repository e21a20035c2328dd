import { expect, test } from 'vitest';
import type { DocumentId } from '../../base/ids.ts';
import { ImageStore } from '../images/image-store.ts';
import { fragmentOf } from '../page/as-html.ts';
import { twoDevices } from '../testing/two-devices.ts';
import { keyOf } from '../../base/values.ts';
import { withVersions } from './with-versions.ts';

const pageId = 'e'.repeat(32) as DocumentId;

test.each([
  ['Pay **XX** now', ['150', '180'], 'Pay 150 / 180 now', ['150', '180']],
  ['# XX', ['*May*', ''], 'May / (deleted)', ['May', '(deleted)']],
  ['| a |\n| - |\n| XX |', ['1', '2', '2'], 'a1 / 2', ['1', '2']],
  ['Run `XX`', ['a', 'b'], 'Run a / b', ['a', 'b']],
  [
    '[Map](XX)',
    ['https://a.example', 'https://b.example'],
    '[Map] (https://a.example / https://b.example)',
    ['https://a.example', 'https://b.example'],
  ],
  ['- XX', ['a\n- b', 'c'], 'ab / c', ['a', 'b', 'c']],
])(
  'the conflict in %j shows as its versions, and later text keeps its offsets',
  (source, texts, shown, marked) => {
    const { ana } = twoDevices();
    const page = ana.pageOf(pageId);
    page.replace(0, 0, `${source}\n\nEnd`);
    const { start, end } = page.anchorOf(source.indexOf('XX'), source.indexOf('XX') + 2);
    // As version 1.0 stored it, over a splice.
    const entry = [
      'replacement',
      pageId,
      keyOf(start.id!),
      keyOf(end.id!),
      'XX',
      texts.map(text => [null, text]),
    ];
    ana.catalogue.transact(catalogue => void catalogue.map('review').set(`${pageId} 1`, entry));
    const { text, mark, toStored } = withVersions(ana, page);
    const box = document.createElement('div');
    box.append(fragmentOf(text, new ImageStore(ana)));
    mark(box);
    expect(box.textContent).toBe(`${shown}End`);
    expect([...box.querySelectorAll('mark')].map(one => one.textContent)).toEqual(marked);
    expect(toStored(text.indexOf('End'))).toBe(page.text().indexOf('End'));
  },
);
