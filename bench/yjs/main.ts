/**
 * Bytes and opening time of a `Y.Doc` in a space, in Node. Each update is on the disk before the
 * next is typed, as with a person, so each has a signed batch of its own.
 */
import { mkdtempSync, readdirSync, rmSync, statSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { parseArgs } from 'node:util';
import type * as Y from 'yjs';
import { openSpace } from '../../src/space/node.ts';
import { PeerloomProvider } from '../../src/space/yjs.ts';

// The provider's copy of Yjs. The bare name would find the one in bench/node_modules, and two do not mix.
const yjsUrl = new URL('../../node_modules/yjs/dist/yjs.mjs', import.meta.url);
const { Doc, encodeStateAsUpdate } = (await import(yjsUrl.href)) as typeof Y;

const { values } = parseArgs({
  options: {
    keys: { type: 'string', default: '100000' },
    'per-update': { type: 'string', default: '1,10' },
    json: { type: 'boolean' },
  },
});
const keys = Number(values.keys);

const bytesIn = (folder: string): number =>
  readdirSync(folder, { recursive: true, encoding: 'utf8' })
    .map(name => statSync(join(folder, name)))
    .reduce((sum, file) => sum + (file.isFile() ? file.size : 0), 0);

/** Every tenth key is a backspace, and the caret jumps every 200 keys. */
async function type(folder: string, perUpdate: number) {
  const space = await openSpace({ folder });
  const doc = new Doc();
  const provider = new PeerloomProvider('room', doc, { space, batchMs: 3_600_000 });
  const text = doc.getText();
  for (let [key, at] = [1, 0]; key <= keys; key++) {
    if (key % 200 === 1) at = (key * 7919) % (text.length + 1);
    if (key % 10 === 0) text.delete(--at, 1);
    else text.insert(at++, String.fromCharCode(97 + ((key * key) % 26)));
    if (key % perUpdate !== 0) continue;
    provider.flush();
    await space.token();
  }
  const { link } = space;
  await space.close();
  return { link, typed: text.toJSON(), yjsBytes: encodeStateAsUpdate(doc).length };
}

async function measure(folder: string, perUpdate: number) {
  const { link, typed, yjsBytes } = await type(folder, perUpdate);
  const [times, cpuTimes]: [number[], number[]] = [[], []];
  for (let run = 0; run < 3; run++) {
    const [startMs, startCpu] = [performance.now(), process.cpuUsage()];
    const space = await openSpace({ folder, link });
    const { doc } = new PeerloomProvider('room', new Doc(), { space });
    if (doc.getText().toJSON() !== typed) throw new Error('the reopened text differs');
    times.push(Math.round(performance.now() - startMs));
    const { user, system } = process.cpuUsage(startCpu);
    cpuTimes.push(Math.round((user + system) / 1000));
    await space.close();
  }
  const [openMs, openCpuMs] = [times, cpuTimes].map(runs => runs.sort((a, b) => a - b)[1]);
  return { keys, perUpdate, yjsBytes, diskBytes: bytesIn(folder), openMs, openCpuMs };
}

for (const perUpdate of values['per-update'].split(',').map(Number)) {
  const folder = mkdtempSync(join(tmpdir(), 'peerloom-yjs-'));
  try {
    const result = await measure(folder, perUpdate);
    if (values.json === true) console.log(JSON.stringify(result));
    else console.table([result]);
  } finally {
    rmSync(folder, { recursive: true });
  }
}
