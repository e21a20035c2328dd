/**
 * A cable that is pulled out, at this end or beyond the next switch, where no machine is told,
 * stops delivery in both directions, and is over within five seconds of being put back. Another
 * network than before is survived.
 *
 * Alone: every other browser on this machine drops what it is loading when a cable comes or goes.
 */
import { cutAndHeal } from '../support/cut-and-heal.ts';
import { onCables } from './on-cables.ts';
import { expect, test } from '../support/test.ts';
import { allEqual } from '../support/writer.ts';

for (const [end, until] of [
  ['host', 'gone'],
  ['switch', 'silent'],
  ['switch', 'gone'],
] as const) {
  test(
    `a network cable pulled out at the ${end}, until its link is ${until}, stops delivery and heals within five seconds`,
    { tag: '@slow', lock: '-exclusive-' },
    async ({ server }) => {
      await onCables(server, async ({ ana, bo, host }) => {
        const off = (): void => {
          host.unplug(end);
        };
        const on = (): void => {
          host.plugIn();
        };
        await cutAndHeal({ ana, bo, off, on, until });
      });
    },
  );
}

test(
  'peers reconnect to a host whose IP address changes, as when it switches networks',
  { tag: '@slow', lock: '-exclusive-' },
  async ({ server }) => {
    await onCables(server, async ({ ana, bo, host }) => {
      await ana.append(' At home.');
      await expect(bo.editor).toContainText('At home.');
      host.move();
      await ana.append(' On the train.');
      // Elsewhere in the text: of what Ana types some may still have come, and Bo would go on
      // behind that.
      await bo.editor.focus();
      await bo.page.keyboard.press('ControlOrMeta+Home');
      await bo.type('Still here. ');
      await allEqual([ana, bo], text => text === 'Still here. Together. At home. On the train.');
      await ana.connectedTo(1);
      await bo.connectedTo(1);
      expect((await bo.peerStates()).length).toBe(1);
    });
  },
);
