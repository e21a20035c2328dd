import { expect, test, vi } from 'vitest';

test('a tap on a notification goes to a tab of its space, or opens one', async ({ onTestFinished }) => {
  const listeners = new Map();
  const tab = { url: 'https://app.test/#/club/minutes', focus: vi.fn(async () => {}), postMessage: vi.fn() };
  const clients = { matchAll: async () => [tab], openWindow: vi.fn() };
  const worker = {
    precachedFiles: [],
    clients,
    registration: { scope: 'https://app.test/' },
    addEventListener: (type, listener) => listeners.set(type, listener),
  };
  for (const [name, value] of Object.entries(worker)) vi.stubGlobal(name, value);
  onTestFinished(() => void vi.unstubAllGlobals());
  await import('../src/app/offline/service-worker.ts');
  for (const data of ['#/club/hall', '#/choir/hall'])
    await new Promise(waitUntil =>
      listeners.get('notificationclick')({ notification: { data, tag: 'entry', close() {} }, waitUntil }),
    );
  expect(tab.postMessage.mock.calls).toEqual([[{ notified: 'entry' }]]);
  expect(tab.focus).toHaveBeenCalledOnce();
  expect(clients.openWindow.mock.calls).toEqual([['https://app.test/#/choir/hall']]);
});
