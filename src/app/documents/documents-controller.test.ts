import { expect, onTestFinished, test, vi } from 'vitest';
import { page } from 'vitest/browser';
import { newDocumentId } from '../../base/ids.ts';
import { addDocument } from '../../workspace/model/catalogue.ts';
import { showSpace } from '../shell.ts';
import { openSession, type TestSession } from '../testing/session.ts';
import { screenForEach } from '../testing/screen.ts';
import { documentHref, homeHref, settingsHref } from '../session/route.ts';

const root = screenForEach();
const pollId = newDocumentId(new Uint8Array(16).fill(2));

/** Shows a space whose address names nothing yet. The page rests only when `rest` is called. */
async function shown(): Promise<{ session: TestSession; rest: () => void }> {
  const idle = vi.spyOn(window, 'requestIdleCallback').mockReturnValue(0);
  onTestFinished(() => idle.mockRestore());
  const session = await openSession('# Plan for Saturday');
  session.catalogue.transact(catalogue => addDocument(catalogue, pollId, 'poll', 'Which harbour?'));
  showSpace(root(), session);
  await expect.element(page.getByRole('textbox', { name: 'Page' })).toBeVisible();
  const rest = (): void => {
    for (const [run] of idle.mock.calls) run({ didTimeout: false, timeRemaining: () => 50 });
  };
  return { session, rest };
}

test('once the app is idle, the URL names the document that is shown', async () => {
  const { session, rest } = await shown();
  rest();
  expect(location.hash).toBe(documentHref(session.spaceId, session.firstPage));
});

test.each([
  ['Home', () => homeHref],
  ['the settings', () => settingsHref],
  ['a document', ({ spaceId }: TestSession) => documentHref(spaceId, pollId)],
])(
  'navigation to %s survives if the app goes idle before the browser reports the URL change',
  { tags: 'rest' },
  async (_, hrefIn) => {
    const { session, rest } = await shown();
    location.hash = hrefIn(session);
    rest();
    expect(location.hash).toBe(hrefIn(session));
  },
);
