/**
 * A process for saga.test.ts: FOLDER NAME SIGNALING LINKS. It has two spaces open and drives their
 * sagas. The first time that any process comes to a point before or after a step, it kills itself.
 */
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { openSpace, StepRefused, type SagaStep, type Space, type StepContext } from '../node.ts';

const [folder = '', name = '', signaling = '', ...links] = process.argv.slice(2);
const [home, hotel] = (await Promise.all(
  links.map((link, at) =>
    openSpace({ folder: join(folder, `${name}${at}`), link, signaling: [signaling], store: true }),
  ),
)) as [Space, Space];

function dieOnceAt(point: string): void {
  try {
    writeFileSync(join(folder, `killed ${point}`), '', { flag: 'wx' });
  } catch {
    return;
  }
  process.kill(process.pid, 'SIGKILL');
}

function step(what: string, { store }: Space): SagaStep {
  const act =
    (phase: 'try' | 'cancel') =>
    async ({ key, input, signal }: StepContext) => {
      dieOnceAt(`before ${phase} ${what}`);
      const isRefused = phase === 'try' && input === what;
      const count = `${phase} ${what}`;
      if (!isRefused)
        await store.transact(
          tx => tx.barrier(key, phase).hasEffect && tx.put(count, Number(tx.get(count) ?? 0) + 1),
          { signal },
        );
      dieOnceAt(`after ${phase} ${what}`);
      if (isRefused) throw new StepRefused('sold out');
    };
  return { name: what, run: act('try'), undo: act('cancel') };
}

/** The input names the step that is refused. */
const trips = home.store.saga('trip', [step('boat', home), step('room', hotel)], {
  ttlMs: 2000,
  timeoutMs: 120_000,
});
await trips.start('trip', process.env.REFUSED ?? null);
const trip = await trips.result('trip');
const counts = Object.fromEntries([...(await home.store.list()), ...(await hotel.store.list())]);
// It stays, since the other process needs its space.
console.log(JSON.stringify({ status: trip?.status, counts }));
