/** Runs the scenario of a seed, and checks the stored text and every view on every device. */
import { SeededRandom } from '../../../base/random.ts';
import type { OpenDriver } from './driver.ts';
import { listEdits } from './list-edits.ts';
import { oneOf } from './scenario.ts';
import { typists } from './typists.ts';

/** Returns a report if it fails. Every fifth seed rearranges a list. */
export async function runScenario(open: OpenDriver, seed: number): Promise<string | undefined> {
  const random = new SeededRandom(seed);
  const link = oneOf(random, [0, 200, 1000, 'apart'] as const);
  const delayMs = link === 'apart' ? 0 : link;
  const scenario = seed % 5 === 0 ? listEdits(random) : typists(random, link);
  const driver = await open(scenario.people, scenario.text);
  const faults: string[] = [];
  const sources = new Set<string>();
  try {
    await driver.setDelay(delayMs);
    if (link === 'apart') for (const device of driver.devices.slice(1)) await device.setOnline(false);
    await scenario.run(driver);
    await driver.settle();
    for (const device of driver.devices) {
      const look = await device.snapshot();
      sources.add(look.source);
      faults.push(...scenario.checkStored(look));
      for (const view of Object.values(await device.views())) faults.push(...scenario.checkDrawn(view));
    }
  } finally {
    await driver.close();
  }
  if (sources.size > 1) faults.push('diverged');
  if (faults.length === 0) return undefined;
  return [
    `Seed ${String(seed)}, link ${String(link)}: ${[...new Set(faults)].join('; ')}`,
    scenario.description,
    JSON.stringify([scenario.text, ...sources]),
  ].join('\n');
}
