import { expect, test } from 'vitest';
import { pageTitle } from './page-title.ts';

test.each([
  ['its heading', '# The lake\n\nWater', 'Lake.md', ''],
  ['its heading, underlined', 'The lake\n===\n\nWater', 'Lake.md', ''],
  ['its heading below badges', '<div>a</div>\n[![b](b.svg)](b)\n\n# tool\n', 'README.md', 'tool'],
  ['its file, where it begins with a part', '## Shore\n\nWater', 'Lake.md', 'Lake'],
  ['its file, where it begins with words', 'Water', 'Lake.md', 'Lake'],
  ['its file, where it has nothing', '', 'Lake.md', 'Lake'],
  ['its first line, where its file is named by it', 'Buy 2/3 of it\n', 'Buy 2 3 of it.md', ''],
  ['its first line, where its file has no name', 'Water', 'Untitled 2.md', ''],
])('an imported page is titled after %s', (_name, text, path, title) => {
  expect(pageTitle(text, 0, '', path)).toBe(title);
});

test('a title in the front matter takes precedence over the heading', () => {
  const text = '---\ntitle: Plan\n---\n# Garden\n';
  expect(pageTitle(text, 20, 'The plan', 'a.md')).toBe('The plan');
  // The list of documents skips front matter, and finds the heading.
  expect(pageTitle('---\ntags: [a]\n---\n# Garden\n', 18, '', 'a.md')).toBe('');
});
