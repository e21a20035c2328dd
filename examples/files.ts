import { openAsBlob } from 'node:fs';
import { writeFile } from 'node:fs/promises';
import { openSpace } from 'peerloom/space';

// Two devices in one process. The argument is a signaling server: ws://localhost:8080/signal
const signaling = process.argv.slice(2);
const ana = await openSpace({ folder: 'ana', name: 'club', signaling });
const bo = await openSpace({ folder: 'bo', signaling, link: ana.link });

await writeFile('minutes.txt', 'The boat is ours in May.');
const file = await ana.files.add(await openAsBlob('minutes.txt'), { name: 'minutes.txt' });
await file.kept(2); // Two disks have it, so Ana can leave.
await ana.close();

const blob = await bo.files.get(file.id)?.blob();
console.log(await blob?.text()); // The boat is ours in May.
await bo.close();
