/**
 * An invitation: who has the link is in within seconds, with name and caret, and the key goes over
 * no wire: no request and no frame has it.
 */
import { decodeLinkFragment } from '../../src/base/space-keys.ts';
import { expect, test } from '../support/test.ts';
import { Writer, allEqual } from '../support/writer.ts';

test('the link brings names, carets and text; its key is in no request and no signaling frame @rest', async ({
  browser,
  server,
}) => {
  const [anas, bos] = [await browser.newContext(), await browser.newContext()];
  const wire: string[] = [];
  for (const context of [anas, bos]) {
    context.on('request', request => {
      wire.push(request.url(), request.postData() ?? '', JSON.stringify(request.headers()));
    });
    context.on('page', page => {
      page.on('websocket', socket => {
        const heard = ({ payload }: { payload: string | Buffer }): void => {
          const bytes = typeof payload === 'string' ? Buffer.from(payload) : payload;
          wire.push(bytes.toString('utf8'), bytes.toString('latin1'), bytes.toString('hex'));
        };
        wire.push(socket.url());
        socket.on('framesent', heard);
        socket.on('framereceived', heard);
      });
    });
  }
  const ana = await Writer.open(anas, server.url, 'Ana');
  await ana.type('The ferry leaves at nine.');
  const link = await ana.shareLink();
  const bo = await Writer.open(bos, link, 'Bo');
  await allEqual([ana, bo], text => text === 'The ferry leaves at nine.');
  const steps = bo.page.getByRole('region', { name: 'Joining' }).getByRole('listitem');
  await expect(steps).toHaveText([
    /Reached the server: done/,
    /Reached (Ana|Someone): done/,
    /Connected securely: done/,
    /Received \d+ changes: done/,
    /Up to date: done/,
  ]);
  await bo.append(' Sharp.');
  await allEqual([ana, bo], text => text.endsWith('Sharp.'));
  await expect(ana.page.getByRole('complementary')).toContainText('Bo');
  await expect(bo.page.getByRole('complementary')).toContainText('Ana');
  await expect(ana.editor.locator('..').locator('.cm-peer-name')).toHaveText('Bo');
  // The address bar has forgotten it.
  expect(bo.page.url()).not.toContain(new URL(link).hash.slice(1));

  const fragment = new URL(link).hash.slice(1);
  const decoded = decodeLinkFragment(fragment);
  if (!decoded.ok) throw new Error('no link');
  const secret = Buffer.from(decoded.secret);
  const forms = [
    fragment,
    secret.toString('hex'),
    secret.toString('base64url'),
    secret.toString('base64').replace(/=+$/, ''),
    secret.toString('latin1'),
  ];
  expect(wire.length).toBeGreaterThan(20);
  expect(wire.some(text => text.includes('"signal"') || text.includes('join'))).toBe(true);
  for (const form of forms) expect(wire.filter(text => text.includes(form))).toEqual([]);
  expect([...ana.errors, ...bo.errors]).toEqual([]);
});

test('an invitee who arrives while nobody is online waits for the space, or finds what they wrote after the page’s existing text @slow', async ({
  browser,
  server,
}) => {
  const plan = '# Plan\n\nBring rope.';
  const anas = await browser.newContext();
  let ana = await Writer.open(anas, server.url, 'Ana');
  await ana.type(plan);
  const link = await ana.shareLink();
  await ana.kept();
  await ana.page.close();

  const bo = await Writer.open(await browser.newContext(), link, 'Bo');
  await bo.kept();
  await bo.page.reload();
  await expect(
    bo.page.getByRole('heading', { name: 'Waiting for the space you were invited to' }),
  ).toBeVisible();
  await expect(bo.editor).toHaveCount(0);
  ana = await Writer.open(anas, server.url);
  await expect(bo.editor).toBeFocused();
  await bo.shows(plan);
  await bo.page.close();
  await ana.page.close();

  const cleo = await Writer.open(await browser.newContext(), link, 'Cleo');
  await cleo.type('quick');
  await cleo.kept();
  await cleo.page.reload();
  await cleo.shows('quick');
  await expect(cleo.pill).toContainText('Looking for the others…');
  ana = await Writer.open(anas, server.url);
  await allEqual([ana, cleo], text => text === `${plan}\n\nquick`);
  await cleo.append(' too');
  await allEqual([ana, cleo], text => text === `${plan}\n\nquick too`);
  await cleo.shows(`${plan}\n\nquick too`);
  expect([...ana.errors, ...bo.errors, ...cleo.errors]).toEqual([]);
});
