/** A space in a process of its own, which evaluates what lifecycle-subjects.ts sends, as a page would. */
import process from 'node:process';
import { runInThisContext } from 'node:vm';
import { AlwaysOn } from '../../headless/always-on.ts';
import { invitationOf } from '../../src/space/link.ts';
import { openSpace } from '../../src/space/node.ts';

const [kind, folder = '', server = '', link] = process.argv.slice(2);

Object.assign(globalThis, {
  openSubject: async () => {
    if (kind === 'library') {
      const options = { folder, signaling: [server], store: true, mailbox: true, autoReopen: true };
      const space = await openSpace({ ...options, ...(link && { link }) });
      space.presence.set({ name: 'Sam' });
      return space;
    }
    const invitation = link ? invitationOf(link) : { secret: undefined };
    return AlwaysOn.open({ ...invitation, dataDir: folder, signalingUrls: [server], name: 'Sam' });
  },
});
process.on('message', (source: string) => {
  void Promise.resolve(runInThisContext(source)).then(value => process.send?.({ value }));
});
process.on('disconnect', () => process.exit());
