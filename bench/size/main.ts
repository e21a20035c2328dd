/** `npm run bench -- size`: what many records and many documents cost to reopen and to edit, in Chromium. */
import { join } from 'node:path';
import { parseArgs } from 'node:util';
import { Device } from '../age/device.ts';
import { servePages } from '../bundle.ts';
import { conclude, limitOf, ROOT, Samples, targetOf, warnWhenBusy, wholeOption } from '../report.ts';

const { values } = parseArgs({
  options: { runs: { type: 'string', default: '5' }, json: { type: 'boolean', default: false } },
});
const runs = wholeOption('runs', values.runs);
const samples = new Samples();

async function call(device: Device, url: string, expression: string): Promise<[result: number, ms: number]> {
  await device.open(url);
  await device.when('globalThis.subject');
  return device.page.evaluate(`(async () => {
    const startMs = performance.now();
    return [await subject.${expression}, performance.now() - startMs];
  })()`);
}

interface Side {
  readonly subject: string;
  readonly library: string;
  readonly fill: string;
  readonly expected: number;
}

/** Reopens the sides in turns. */
async function compare(url: string, read: string, sides: readonly Side[]): Promise<void> {
  const all = await Promise.all(sides.map(async side => ({ ...side, device: await Device.launch() })));
  try {
    for (const { device, library, fill } of all) await call(device, `${url}?${library}`, fill);
    for (let run = 0; run < runs; run++)
      for (const { device, subject, library, expected } of all) {
        const [result, ms] = await call(device, `${url}?${library}`, read);
        if (result !== expected) throw new Error(`${library} reads ${result} instead of ${expected}`);
        samples.add({ subject, library, measure: 'reopening', unit: 'ms' }, ms);
        await device.page.waitForTimeout(run === 0 ? 3000 : 0);
        if (run === 0)
          samples.add({ subject, library, measure: 'heap', unit: 'bytes' }, await device.heapBytes());
      }
  } finally {
    await Promise.all(all.map(({ device }) => device.close()));
  }
}

warnWhenBusy();
const { url, close } = await servePages(join(ROOT, 'bench', 'size', 'pages'), 'size');
const edited = {
  subject: '40,000 records',
  library: 'peerloom',
  measure: 'longest task',
  unit: 'ms',
} as const;
try {
  const records = { subject: '20,000 records', fill: 'fillRecords(20000)', expected: 20_000 };
  await compare(url, 'readRecords()', [
    { ...records, library: 'peerloom' },
    { ...records, library: 'y-indexeddb' },
  ]);
  await compare(
    url,
    'readDocument()',
    [500, 5000].map(count => ({
      subject: `${count} documents`,
      library: 'peerloom',
      fill: `fillDocuments(${count})`,
      expected: 150,
    })),
  );
  const device = await Device.launch();
  try {
    await call(device, url, 'fillRecords(40000)');
    for (let run = 0; run < Math.min(runs, 3); run++)
      samples.add(edited, (await call(device, url, 'editRecord()'))[0]);
  } finally {
    await device.close();
  }
} finally {
  await close();
}

const limits = { reopening: 1.5, heap: 1.2 };
const targets = Object.entries(limits).flatMap(([measure, limit]) => [
  targetOf(
    `20,000 records ÷ y-indexeddb, ${measure}`,
    samples.row('20,000 records', measure, 'peerloom'),
    samples.row('20,000 records', measure, 'y-indexeddb'),
    limit,
  ),
  targetOf(
    `5,000 documents ÷ 500, ${measure}`,
    samples.row('5000 documents', measure, 'peerloom'),
    samples.row('500 documents', measure, 'peerloom'),
    1.5,
  ),
]);
targets.push(limitOf(samples.row(edited.subject, edited.measure, 'peerloom'), 50));
conclude(
  { suite: 'size', rows: samples.rows(), targets: targets.filter(one => one !== undefined) },
  values.json,
);
