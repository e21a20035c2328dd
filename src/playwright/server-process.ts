/** The process of server.ts. Its arguments are the port, the folder for mailboxes, and the pages' origins. */
import process from 'node:process';
import { createSignalingServer } from '../../signaling-server/server.ts';

const [port = '', folder = '', ...origins] = process.argv.slice(2);
process.on('disconnect', () => process.exit());
const server = await createSignalingServer({
  // It serves no app.
  distDir: `${folder}/none`,
  host: '127.0.0.1',
  port: Number(port),
  origins,
  openMailboxes: async parts =>
    (await import('../../signaling-server/mailboxes/mailboxes.ts')).Mailboxes.open(folder, parts),
});
process.send?.(server.port);
