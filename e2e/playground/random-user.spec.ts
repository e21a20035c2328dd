/** A random user presses the playground's controls in the middle of its stories. */
import { SeededRandom } from '../../src/base/random.ts';
import { toHex } from '../../src/base/bytes.ts';
import { withoutWebRtc } from '../network/without-webrtc.ts';
import { expect, test } from '../support/test.ts';
import { narrowScreen, PlaygroundPage } from './playground-page.ts';

const titles = ['Write on both sides', 'Tag and untag', 'Slow or dead', 'Two people', 'A restored backup'];
const pressesPerStory = 3;

const namesOf = ({ page }: PlaygroundPage): Promise<string[]> =>
  page.getByRole('article').locator('header > b').allTextContents();

/** Presses nothing if the chosen control is not offered. */
async function pressAny(playground: PlaygroundPage, random: SeededRandom): Promise<string> {
  const { page } = playground;
  const pick = <Item>(items: readonly Item[]): Item => items[random.below(items.length)]!;
  const names = await namesOf(playground);
  const name = pick(names);
  const peer = pick(['all', ...names.filter(other => other !== name)]);
  const menu = `Faults of ${name}`;
  const [label, opener] = pick<[string | RegExp, string?]>([
    ['Heal'],
    ['Do it for me'],
    ['Do it for me'],
    ['Add a device'],
    [`Network of ${name}`],
    [`${name} on side ${pick(['A', 'B', 'B', 'C'])}`, 'Partition…'],
    [`The leader in the ${pick(['minority', 'majority'])}`, 'Partition…'],
    [`${pick(['Cut', 'Slow', 'Lossy'])}: ${name} to ${peer}`, menu],
    [/^(?:Crash|Restart from disk)$/, menu],
    [pick(['Back up the disk', 'Restore the backup']), menu],
  ]);
  if (label === 'Add a device' && names.length > 3) return 'nothing';
  if (opener !== undefined) await playground.press(opener);
  const scope = opener === undefined ? page : page.getByRole('group', { name: opener.replace('…', '') });
  const control = scope.getByRole('button', { name: label }).or(scope.getByRole('switch', { name: label }));
  // It can be disabled between a look and a click.
  await control.evaluateAll(([one]: HTMLElement[]) => one?.click());
  await page.keyboard.press('Escape');
  return `${String(label)} (${name})`;
}

/** Each device's status, Merkle root, role and term in the panes are those of its replica. */
async function expectPanesTrue(playground: PlaygroundPage): Promise<void> {
  const cellOf = async (pane: string, name: string, cell: string) => {
    const row = playground.page.getByRole('region', { name: pane }).getByRole('row', { name });
    return (
      await row
        .filter({ has: playground.page.getByRole('rowheader') })
        .locator(cell)
        .allTextContents()
    )
      .map(text => text.trim().toLowerCase())
      .join();
  };
  await expect(async () => {
    for (const name of await namesOf(playground)) {
      const status = await playground.status(name).textContent();
      const frames = playground.page.locator(`iframe[title="${name}"]`);
      const root = await cellOf('Replication', name, '.root');
      if ((await frames.count()) === 0) {
        expect([status, root]).toEqual(['crashed', '']);
        continue;
      }
      // It does not wait for the frame, which a crash may have removed just now.
      const real = await frames.evaluateAll(([frame]: HTMLIFrameElement[]) => {
        const { session } = (frame!.contentWindow as unknown as typeof globalThis).peerloom!;
        const { role, term } = session.group.view()!;
        return {
          root: [...session.network.read().roots.get(session.replica.replicaId)!],
          isOn: session.status().online,
          role,
          term,
        };
      });
      expect(root).toBe(toHex(Uint8Array.from(real.root)).slice(0, 4));
      expect(status === 'switched off').toBe(!real.isOn);
      if (real.role === 'none') continue;
      expect((await cellOf('Raft', name, '.role')) === 'leader').toBe(real.role === 'leader');
      expect(await cellOf('Raft', name, 'td.figure')).toBe(String(real.term));
    }
  }).toPass({ intervals: [250], timeout: 60_000 });
  await expect(playground.verdicts.locator('.broken')).toHaveCount(0);
}

async function finishStory({ story }: PlaygroundPage): Promise<void> {
  const button = story.getByRole('button', { name: 'Do it for me' });
  await expect(async () => {
    await button.evaluateAll(([one]: HTMLElement[]) => one?.click());
    expect(await button.count(), await story.locator('> p').innerText()).toBe(0);
  }).toPass({ intervals: [500], timeout: 240_000 });
}

for (const route of ['direct', 'relayed'])
  for (let seed = 1; seed <= 20; seed++) {
    // One short run is in CI.
    const isShort = seed === 1 && route === 'relayed';
    test(`the panes stay true and each story can be finished: ${route}, seed ${seed} ${isShort ? '@rest' : '@slow'}`, async ({
      browser,
      server,
    }) => {
      test.setTimeout(900_000);
      const context = await (route === 'direct'
        ? browser.newContext(narrowScreen)
        : withoutWebRtc(browser, 'no way', narrowScreen));
      const playground = await PlaygroundPage.open(context, server.url);
      const random = new SeededRandom(seed);
      for (const title of isShort ? titles.slice(0, 2) : titles) {
        await playground.begin(title);
        await expect(playground.story).toContainText(/\d of \d/);
        for (let press = 0; press < pressesPerStory; press++) {
          const pressed = await pressAny(playground, random);
          await test.step(pressed, () => expectPanesTrue(playground));
        }
        await test.step(title, () => finishStory(playground));
      }
    });
  }
