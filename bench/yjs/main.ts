/**
 * Bytes and opening time of a `Y.Doc` in a space, beside y-indexeddb, in Chromium. Each update has a
 * signed batch of its own, as when a person types.
 */
import { join } from 'node:path';
import { parseArgs } from 'node:util';
import { applyUpdate, Doc, encodeStateAsUpdate } from 'yjs';
import { Writer } from '../../src/base/codec.ts';
import { Device } from '../age/device.ts';
import { fill } from '../age/fill.ts';
import type { Keystroke } from '../age/history.ts';
import {
  conclude,
  median,
  ROOT,
  rowOf,
  warnWhenBusy,
  wholeOption,
  type Row,
  type Target,
} from '../report.ts';
import { servePages } from '../bundle.ts';

const { values } = parseArgs({
  options: {
    keys: { type: 'string', default: '100000' },
    'per-update': { type: 'string', default: '1,10' },
    runs: { type: 'string', default: '5' },
    json: { type: 'boolean', default: false },
  },
});
const [keys, runs] = [wholeOption('keys', values.keys), wholeOption('runs', values.runs)];
/** Both sides merge their updates at 500, so on average half as many are left. */
const unmerged = 250;

/** Every tenth key is a backspace, and the caret jumps every 200 keys. */
function type(perUpdate: number): { updates: Uint8Array[]; typed: string } {
  const [doc, updates] = [new Doc(), [] as Uint8Array[]];
  const text = doc.getText();
  doc.on('update', update => updates.push(update));
  let at = 0;
  for (let first = 1; first <= keys; first += perUpdate)
    doc.transact(() => {
      for (let key = first; key < first + perUpdate && key <= keys; key++) {
        if (key % 200 === 1) at = (key * 7919) % (text.length + 1);
        if (key % 10 === 0) text.delete(--at, 1);
        else text.insert(at++, String.fromCharCode(97 + ((key * key) % 26)));
      }
    });
  return { updates, typed: text.toJSON() };
}

/** What the provider stores for an update (docs/protocols/transient.md). */
function keystrokeOf(update: Uint8Array, time: number): Keystroke {
  const entry = new Writer()
    .varUint(2 * time)
    .bytes(update)
    .finish();
  return { name: 'yjs/room', edit: ({ root }) => root.map('updates').list('first-writer').push(entry) };
}

function stateOf(updates: readonly Uint8Array[]): Uint8Array {
  const doc = new Doc();
  doc.transact(() => updates.forEach(update => applyUpdate(doc, update)));
  return encodeStateAsUpdate(doc);
}

/** Opens the document, applies `updates` and closes it. */
async function visit(device: Device, url: string, updates: readonly Uint8Array[] = []) {
  await device.open(url);
  await device.when('globalThis.opened');
  for (const update of updates)
    await device.page.evaluate(`opened.apply('${Buffer.from(update).toString('base64')}')`);
  return device.page.evaluate<[text: string, ms: number]>(
    'opened.close().then(() => [opened.text, opened.ms])',
  );
}

async function measure(url: string, perUpdate: number): Promise<{ rows: Row[]; target: Target }> {
  const subject = `${keys} keys, ${perUpdate} an update`;
  const { updates, typed } = type(perUpdate);
  const [old, recent] = [updates.slice(0, -unmerged), updates.slice(-unmerged)];
  const sideOf = async (library: string, text: string) => ({
    library,
    text,
    url: `${url}?${library}`,
    device: await Device.launch(),
    times: [] as number[],
  });
  const sides = await Promise.all([
    sideOf('peerloom', typed),
    sideOf('empty-space', ''),
    sideOf('y-indexeddb', typed),
  ]);
  const [full, empty, theirs] = sides;
  try {
    await full.device.open(full.url);
    await fill(full.device.page, old.map(keystrokeOf));
    await full.device.page.evaluate('opened.close()');
    await visit(full.device, full.url, recent);
    await visit(empty.device, empty.url);
    await visit(theirs.device, theirs.url, [stateOf(old), ...recent]);
    for (let run = 0; run < runs; run++)
      for (const side of sides) {
        const [text, ms] = await visit(side.device, side.url);
        if (text !== side.text) throw new Error(`${side.library} reopens another text`);
        side.times.push(ms);
      }
    const rows: Row[] = [];
    for (const { library, device, times } of sides)
      rows.push(
        rowOf({ subject, library, measure: 'opening', unit: 'ms' }, times, undefined),
        rowOf({ subject, library, measure: 'on disk', unit: 'bytes' }, [await device.diskBytes()], undefined),
      );
    const value = (median(full.times) - median(empty.times)) / median(theirs.times);
    return {
      rows,
      target: { name: `added to opening ÷ y-indexeddb, ${subject}`, value, limit: 3, holds: value <= 3 },
    };
  } finally {
    await Promise.all(sides.map(({ device }) => device.close()));
  }
}

warnWhenBusy();
const { url, close } = await servePages(join(ROOT, 'bench', 'yjs', 'pages'), 'yjs');
const results = [];
try {
  for (const perUpdate of values['per-update'].split(','))
    results.push(await measure(url, wholeOption('per-update', perUpdate)));
} finally {
  await close();
}
conclude(
  { suite: 'yjs', rows: results.flatMap(({ rows }) => rows), targets: results.map(({ target }) => target) },
  values.json,
);
