/**
 * The levers that a person or a browser has to cut one tab off, each by itself: levers.ts says what
 * each has to do.
 */
import { networkEvent, pull } from './levers.ts';
import { tabOf } from '../support/tab.ts';
import { expect, test } from '../support/test.ts';
import { Writer } from '../support/writer.ts';

const levers = ['the app’s switch', 'the browser’s offline mode', 'an `offline` event'] as const;

for (const lever of levers) {
  test(
    `${lever} stops delivery within 200 ms, is seen and heals within five seconds each`,
    { tag: lever === levers[0] ? '@rest' : '@slow' },
    async ({ browser, server }) => {
      const context = await browser.newContext();
      const ana = await Writer.open(context, server.url, 'Ana');
      await ana.type('Together.');
      const bo = await Writer.open(await browser.newContext(), await ana.shareLink(), 'Bo');
      await expect(bo.editor).toContainText('Together.');
      await ana.connectedTo(1);
      await pull(tabOf(ana), tabOf(bo), async on => {
        if (lever === 'the app’s switch') await ana.switchNetwork(on);
        else if (lever === 'an `offline` event') await networkEvent(tabOf(ana), on);
        else await context.setOffline(!on);
      });
      expect([...ana.errors, ...bo.errors]).toEqual([]);
    },
  );
}
