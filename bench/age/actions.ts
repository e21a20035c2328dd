/** What a day's actions cost the founder's tab. They change the space, so they come last. */
import { setTimeout as wait } from 'node:timers/promises';
import { withDevice, type Device } from './device.ts';
import { checkpointed } from './fill.ts';

/** Their cost must not grow with the history. */
export const everydayActions = [
  'pointer',
  'reconnecting',
  'History',
  'a person’s last day',
  'a new link',
  'reopening after a fork',
] as const;
export const allActions = [...everydayActions, 'reopening', 'a backup', 'a fork', 'erasing'] as const;

const session = 'globalThis.peerloom?.session';
const isOpen = `${session}.status().verification.type === 'verified' && !${session}.replica.isRecovering && editorState()`;
const type = (device: Device, words: string) =>
  device.page.evaluate(`${session}.page.replace(0, 0, '${words}')`);
const shows = (device: Device, words: string) =>
  device.when(`${session}.page.start(100).includes('${words}')`);

/** `member` has the whole history. */
export async function measureActions(
  owner: Device,
  member: Device,
  link: string,
  note: (measure: string, value: number) => void,
): Promise<void> {
  const measure = async (
    name: (typeof allActions)[number],
    action: () => Promise<unknown>,
    device = owner,
  ): Promise<void> => {
    const { cpuMs, taskMs, heapBytes } = await device.costOf(action);
    note(`CPU: ${name}`, cpuMs);
    note(`longest task: ${name}`, taskMs);
    note(`bytes of peak heap: ${name}`, heapBytes);
  };
  const { page } = owner;
  const reopen = async (name: 'reopening' | 'reopening after a fork'): Promise<void> => {
    await checkpointed(page);
    const url = page.url();
    await page.goto('about:blank');
    await measure(name, () => page.goto(url).then(() => owner.when(isOpen)));
    await wait(3000);
  };
  await member.open(link);
  await member.when(isOpen);
  await reopen('reopening');
  const line = await page.locator('.cm-line').filter({ hasText: /.{20}/ }).first().boundingBox();
  await measure('pointer', async () => {
    await page.mouse.move((line?.x ?? 0) + 40, (line?.y ?? 0) + 10);
    await page.getByRole('tooltip').waitFor();
  });
  await page.mouse.move(1, 1);

  await page.evaluate(`${session}.setNetwork(false)`);
  await Promise.all([type(owner, 'Away. '), type(member, 'Home. '), wait(4500)]);
  await measure('reconnecting', () =>
    page.evaluate(`${session}.setNetwork(true)`).then(() => owner.when(`${session}.merge()`)),
  );
  await measure('History', async () => {
    await page.getByRole('tab', { name: 'History' }).dispatchEvent('click');
    await page.getByRole('slider').waitFor();
  });
  await page.getByRole('tab').first().dispatchEvent('click');
  // Generated writers have no name, so the page's author gets one here.
  await page.evaluate(`{
    const { replica, page } = ${session};
    const { id } = page.crdt().relativePosition(page.crdt().length, -1);
    ${session}.named().names.set(replica.deviceOf(id.replicaId), { name: 'Typist', wallMs: 0 });
  }`);
  await page.getByRole('button', { name: 'Typist: more' }).click();
  await measure('a person’s last day', async () => {
    await page.getByRole('menuitem', { name: 'Show their changes…' }).click();
    await page.getByRole('dialog').getByRole('listitem').first().waitFor();
  });
  await page.keyboard.press('Escape');
  await measure('a backup', () => page.evaluate(`${session}.storage.wholeSpace().then(() => undefined)`));
  await measure('a new link', async () => {
    await page.evaluate(
      `${session}.locks().then(async locks => locks.lock({ name: 'Ana', stay: (await locks.candidates()).map(one => one.deviceId) }))`,
    );
    await owner.when(`${session}.replica.gate && !${session}.lockState().isMoving`);
  });
  await member.when(`${session}.replica.gate && !${session}.lockState().isMoving`);

  // Erasing would end the history that a fork is measured on, so an offline copy of the founder does it.
  await checkpointed(page);
  const url = page.url();
  await Promise.all([page.goto('about:blank'), member.page.goto('about:blank'), wait(3000)]);
  await withDevice(async copy => {
    await copy.page.context().addInitScript("Object.defineProperty(navigator, 'onLine', { value: false })");
    await copy.open(url);
    await copy.when(isOpen);
    const erase = `void ${session}.locks().then(locks => locks.eraseHistory('Ana'))`;
    // The page reloads afterwards.
    await copy.page.evaluate(
      "addEventListener('pagehide', () => (sessionStorage.longestTask = longestTask))",
    );
    await measure(
      'erasing',
      async () => {
        await Promise.all([copy.page.waitForEvent('load'), copy.page.evaluate(erase)]);
        await copy.page.evaluate('longestTask = Number(sessionStorage.longestTask)');
      },
      copy,
    );
  }, owner);
  await page.goto(url);
  await withDevice(async copy => {
    await member.open(url);
    await member.when(isOpen);
    await type(member, 'Original. ');
    await shows(owner, 'Original. ');
    await member.page.goto('about:blank');
    await page.evaluate(`${session}.setNetwork(false)`);
    await copy.open(url);
    await copy.when(isOpen);
    await type(copy, 'Copied. ');
    await measure('a fork', () =>
      page.evaluate(`${session}.setNetwork(true)`).then(() => shows(owner, 'Copied. ')),
    );
  }, member);
  await reopen('reopening after a fork');
}
