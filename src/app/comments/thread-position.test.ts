import { expect, test } from 'vitest';
import { documentOf } from '../../crdt/document/shared.testing.ts';
import { Text } from '../../crdt/text/text.ts';
import { replicaId } from '../../crdt/text/text.model.ts';
import type { TextAnchor } from '../session/document-session.ts';
import { beginThread, readThreads } from './comments.ts';
import { contextOf, positionOfThread } from './thread-position.ts';

/** A page with a comment on what stands in brackets. */
function commented(marked: string, { hasContext = true } = {}) {
  const text = new Text(replicaId('a1'), { next: 0 });
  text.localInsert(0, marked.replace(/[[\]]/g, ''));
  const page = {
    text: () => text.toString(),
    anchorOf: (from: number, to: number) => ({
      start: text.relativePosition(from, 1),
      end: text.relativePosition(to, -1),
    }),
    positionOf: ({ start, end }: TextAnchor) => {
      const from = text.indexOf(start) ?? 0;
      return { from, to: Math.max(from, text.indexOf(end) ?? 0) };
    },
  };
  const [from, to] = [marked.indexOf('['), marked.indexOf(']') - 1];
  const draft = { anchor: page.anchorOf(from, to), quote: page.text().slice(from, to) };
  const context = hasContext ? contextOf(page, draft) : undefined;
  const document = documentOf('a1');
  const words = { name: 'Ana', colour: 1, wallMs: 1, text: 'Which?' };
  beginThread(document, '1'.repeat(32), { ...draft, context }, words);
  return {
    cut: (cut = draft.quote, at = from) => void text.localDelete(at, cut.length),
    append: (more: string) => void text.localInsert(text.length, more),
    shown: () => {
      const [place] = readThreads(document).map(thread => positionOfThread(page, thread));
      const now = page.text();
      return place && `${now.slice(0, place.from)}[${now.slice(place.from, place.to)}]${now.slice(place.to)}`;
    },
  };
}

test.each([true, false])('a thread follows a cut and paste (stored with context: %s)', hasContext => {
  const page = commented('Bring [rope] to Europe.', { hasContext });
  page.cut();
  expect(page.shown()).toBeUndefined();
  page.append(' A rope!');
  expect(page.shown()).toBe('Bring  to Europe. A [rope]!');
});

test('a thread does not jump to equal words that were there before', () => {
  const page = commented('One rope, a second [rope], a third rope.');
  page.cut();
  expect(page.shown()).toBeUndefined();
  page.append(' rope');
  expect(page.shown()).toBe('One rope, a second , a third rope. [rope]');
});

test('when the whole page is written again, the text around the words tells equal ones apart', () => {
  const text = 'One rope, a second rope, a third rope.';
  const page = commented('One rope, a second [rope], a third rope.');
  page.cut(text, 0);
  page.append(text);
  expect(page.shown()).toBe('One rope, a second [rope], a third rope.');
});

test('words are found in a script without spaces, and a long passage by its beginning', () => {
  const japanese = commented('明日は[東京]へ');
  japanese.cut();
  japanese.append('また東京で');
  expect(japanese.shown()).toBe('明日はへまた[東京]で');
  const passage = Array.from({ length: 60 }, (_, n) => `word${String(n)}`).join(' ');
  const long = commented(`[${passage}] End. `);
  long.cut();
  long.append(passage);
  expect(long.shown()).toBe(` End. [${passage.slice(0, 200)}]${passage.slice(200)}`);
});
