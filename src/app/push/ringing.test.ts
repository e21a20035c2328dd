/** On real replicas. e2e/hosting/push.spec.ts follows a notification through a server into a browser. */
import { expect, onTestFinished, test, vi } from 'vitest';
import type { DocumentId } from '../../base/ids.ts';
import type { SpaceRuntime } from '../../space/runtime/space-runtime.ts';
import { addDocument } from '../../workspace/model/catalogue.ts';
import { bellsMap } from '../../workspace/model/bells.ts';
import type { MailboxSession } from '../session/mailbox-session.ts';
import { twoDevices } from '../testing/two-devices.ts';
import { Ringing } from './ringing.ts';

const pageId = 'ab'.repeat(16) as DocumentId;

test('a mention sends a push to an absent member once the mailbox has it, and again only if the server has failed', async () => {
  const { ana, bo, meet } = twoDevices();
  const status = { isOn: true, isCurrent: false };
  const names = new Map([[bo.deviceId, { name: 'Bo', wallMs: 1 }]]);
  const session = Object.assign(ana, { mailbox: { status } as MailboxSession, named: () => ({ names }) });
  const ringing = new Ringing(session, { replica: ana.replica } as SpaceRuntime, 'ws://localhost/signal', 0);
  const sent = vi.spyOn(globalThis, 'fetch').mockResolvedValue(new Response(null, { status: 204 }));
  onTestFinished(() => sent.mockRestore());
  bo.catalogue.transact(catalogue => {
    addDocument(catalogue, pageId, 'page', 'Club');
    catalogue.map(bellsMap).map(bo.deviceId).set('mention', 'bell of Bo');
  });
  ana.pageOf(pageId).edit([{ from: 0, to: 0, insert: 'We need @Bo today' }]);
  meet();
  await ringing.ringForNewEdits();
  expect(sent).not.toHaveBeenCalled();

  status.isCurrent = true;
  sent.mockResolvedValueOnce(new Response(null, { status: 503 }));
  await expect(ringing.ringForNewEdits()).rejects.toThrow('has not taken');
  await ringing.ringForNewEdits();
  await ringing.ringForNewEdits();
  expect(sent.mock.calls.map(([, request]) => request?.body)).toEqual(['bell of Bo', 'bell of Bo']);
});
