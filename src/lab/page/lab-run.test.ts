import { expect, onTestFinished, test } from 'vitest';
import { runBytesMax, type NodeRun } from '../../recording/node-run.ts';
import './lab-run.ts';

const markup = '<img src="x">';
const note = { atMs: 500, node: 'n1', text: markup };
const run: NodeRun = {
  format: 'peerloom-run',
  version: 1,
  workload: 'echo',
  seed: 1,
  nodes: ['n0', 'n1'],
  services: [],
  endsMs: 1000,
  failure: { ...note, kind: 'crash', evidence: [note] },
  partitions: [],
  messages: [{ from: 'c0', to: 'n1', sentMs: 499, dueMs: 500, isLost: false, type: 'echo', body: markup }],
  logs: [note, { ...note, node: 'n0' }],
  isTruncated: false,
};
const changed = (change: object): string => JSON.stringify({ ...run, ...change });

async function opened(content: BlobPart): Promise<ParentNode> {
  const view = document.body.appendChild(document.createElement('lab-run'));
  onTestFinished(() => view.remove());
  await view.open(new File([content], 'run.json'));
  await view.updateComplete;
  return view.renderRoot;
}

test('a run opens at its violation, and its content is only text', async () => {
  const view = await opened(`\uFEFF${changed({})}`);
  expect(view.querySelector('lab-loom')?.ms).toBe(500);
  expect([...view.querySelectorAll('.list code')].map(row => row.textContent)).toEqual([markup, markup]);
  expect(view.querySelector('img')).toBeNull();
});

test.each([
  ['larger than 32 MB', new ArrayBuffer(runBytesMax + 1)],
  ['incomplete', changed({}).slice(0, -9)],
  ['not a run', 'null'],
  ['newer version', changed({ version: 2 })],
  ['“endsMs”', changed({ endsMs: 1e300 })],
  ['“messages”', changed({ messages: [null] })],
  ['“logs”', changed({ logs: [{ ...note, text: {} }] })],
])('a file is refused: %s', async (reason, content) => {
  expect((await opened(content)).querySelector('[role=alert]')?.textContent).toContain(reason);
});
