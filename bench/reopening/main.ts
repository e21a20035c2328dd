/** `npm run bench -- reopening`: the time until a space with a short history can be edited again. */
import { resolve } from 'node:path';
import { setTimeout as wait } from 'node:timers/promises';
import { parseArgs } from 'node:util';
import { conclude, Samples, warnWhenBusy, wholeOption } from '../report.ts';
import { Peerloom } from '../typing/peerloom.ts';
import { Device } from '../age/device.ts';

const { values } = parseArgs({
  options: {
    json: { type: 'boolean', default: false },
    keys: { type: 'string', default: '110,1000' },
    runs: { type: 'string', default: '9' },
    throttle: { type: 'string', default: '4' },
    beside: { type: 'string' },
  },
});
const rate = wholeOption('throttle', values.throttle);

/** One batch a key, a pause, and a few more keys, as a visit leaves them. */
async function typed(contestant: Peerloom, keys: number) {
  const [space, device] = await Promise.all([contestant.open(), Device.launch()]);
  await device.page.goto(space.firstUrl);
  await device.when('globalThis.peerloom && editorState()?.readOnly === false');
  await device.page.evaluate(`(async () => {
    const { session } = peerloom;
    await session.loadMailbox().then(() => session.mailbox.setOn(false));
    for (let key = 0; key < ${keys}; key++) {
      session.page.edit([{ from: key, to: key, insert: key % 60 === 59 ? '\\n' : 'a' }]);
      while (!session.runtime.driver.isAtRest) await new Promise(next => setTimeout(next));
    }
    await navigator.serviceWorker.ready;
  })()`);
  await wait(5000);
  return { space, device, library: contestant.library, link: await space.urlFor(1, device.page) };
}

warnWhenBusy();
const samples = new Samples();
const contestants = [new Peerloom(), ...(values.beside ? [new Peerloom([], resolve(values.beside))] : [])];
await contestants[0]?.prepare();
for (const keys of values.keys.split(',').map(one => wholeOption('keys', one))) {
  const all = [];
  for (const contestant of contestants) all.push(await typed(contestant, keys));
  for (const { device } of all) await device.page.goto('about:blank');
  for (let run = 0; run < wholeOption('runs', values.runs); run++)
    for (const { device, library, link } of all) {
      const row = { subject: `${keys} keys`, library, unit: 'ms' as const };
      const session = await device.page.context().newCDPSession(device.page);
      await session.send('Emulation.setCPUThrottlingRate', { rate });
      await device.page.goto(link, { waitUntil: 'commit' });
      const isEditable = `globalThis.peerloom && editorState()?.doc.length === ${keys} && !editorState().readOnly`;
      samples.add({ ...row, measure: 'navigation until it can be edited' }, await device.when(isEditable));
      await device.page.goto('about:blank');
      await session.detach();
    }
  for (const { device, space } of all) await Promise.all([device.close(), space.close()]);
}
conclude({ suite: 'reopening', rows: samples.rows(), targets: [] }, values.json);
