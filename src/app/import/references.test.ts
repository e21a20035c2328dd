import { expect, test } from 'vitest';
import type { DocumentId } from '../../base/ids.ts';
import { refer, type Target } from './references.ts';

const lake = 'aa'.repeat(16) as DocumentId;
const files: Readonly<Record<string, Target>> = {
  'Lake.md': { documentId: lake },
  Lake: { documentId: lake },
  'map.png': { picture: 'map.png' },
};
const find = (name: string) => files[name.replace(/^<|>$/g, '')];
const dot = 'data:image/png;base64,iVBORw0KGgo=';

function read(text: string): string {
  const { pieces, lost } = refer(text, 0, { linked: find, named: find });
  const shown = pieces.map(piece =>
    typeof piece === 'string' ? piece : `{${piece.label}|${piece.source === dot ? 'dot' : piece.source}}`,
  );
  return `${shown.join('')}${lost === 0 ? '' : ` (${String(lost)} lost)`}`;
}

const link = `peerloom:${lake}`;
test.each([
  ['a link to a page', 'See [the lake](Lake.md).', `See [the lake](${link}).`],
  ['a name in brackets', 'See [[Lake]].', `See [Lake](${link}).`],
  ['with words of its own', 'See [[Lake|the *water*]].', `See [the \\*water\\*](${link}).`],
  ['in a table', '| a |\n| - |\n| [[Lake\\|water]] |', `| a |\n| - |\n| [water](${link}) |`],
  ['to a part of a page', '[[Lake#Shore]]', `[Lake > Shore](${link}#shore)`],
  ['a page within a page', '![[Lake]]', `[Lake](${link})`],
  ['a picture', '![Map](map.png)', '{Map|map.png}'],
  ['a picture of Obsidian, with a width', '![[map.png|300]]', '{map|map.png}'],
  ['a picture that is a link', '[![Map](map.png)](Lake.md)', `[{Map|map.png}](${link})`],
  ['a picture in HTML', 'Here <img alt="Map" src="map.png" width="40"> it is', 'Here {Map|map.png} it is'],
  ['a picture in the text', `Inline ![dot](${dot}) here`, 'Inline {dot|dot} here'],
  ['a picture at the end', `![][image1]\n\nEnd\n\n[image1]: <${dot}>`, '{|dot}\n\nEnd\n'],
  [
    'what did not come along',
    '[[Sea]] ![x](sea.png) [y](sea.md)',
    '[[Sea]] ![x](sea.png) [y](sea.md) (3 lost)',
  ],
  ['code', '`[[Lake]]`\n\n```\n![Map](map.png)\n```', '`[[Lake]]`\n\n```\n![Map](map.png)\n```'],
  ['a picture in code', `\`\`\`\n![x](${dot})\n\`\`\``, `\`\`\`\n![x](${dot})\n\`\`\``],
  ['a note in brackets', 'as said [[1]](https://example.org)', 'as said [[1]](https://example.org)'],
  [
    'the web',
    '[a](https://example.org/Lake.md) <mailto:a@example.org>',
    '[a](https://example.org/Lake.md) <mailto:a@example.org>',
  ],
])('%s', (_name, text, wanted) => {
  expect(read(text)).toBe(wanted);
});

test('text that is too slow to parse stays unchanged', () => {
  const text = `${'['.repeat(70_000)}\n\n${'> '.repeat(5000)}deep`;
  expect(read(text)).toBe(text);
});
