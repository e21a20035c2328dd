/** `space.store` in browsers: a bank whose leader is killed, and a second tab. */
import type { Page } from '@playwright/test';
import { commitSeed } from '../../scripts/commit.mjs';
import { SeededRandom } from '../../src/base/random.ts';
import { soonStable } from '../bookings/group-tuning.ts';
import { useLibrary } from './library.ts';
import { expect, test } from '../support/test.ts';
import { crashPage } from '../../src/playwright/page-faults.ts';

const library = useLibrary();

interface Bank {
  /** Every total that a watch or a read has shown. */
  readonly totals: Set<number>;
  committed: number;
  inDoubt: number;
  stop(): Promise<void>;
}
declare global {
  var bank: Bank;
}

const linkOf = (page: Page) => page.evaluate(() => space!.link);
const statusOf = (page: Page) => page.evaluate(() => space!.store.status);
const listOf = (page: Page) =>
  page.evaluate(async () => Object.fromEntries(await space!.store.list()) as object);
const hasVoters = (page: Page, total: number) =>
  expect.poll(() => statusOf(page)).toMatchObject({ state: 'ready', voters: { total, reachable: total } });

const openAccounts = (page: Page) =>
  page.evaluate(() => space!.store.transact(tx => [0, 1, 2, 3].forEach(n => tx.put(`account/${n}`, 25))));
function accountsFor(name: string): number[] {
  const random = new SeededRandom(commitSeed()).split(name);
  return Array.from({ length: 1000 }, () => random.below(4));
}
/** Moves money until it is stopped. Each transfer also counts itself under `count/NAME`. */
const startTransfers = (page: Page, name: string) =>
  page.evaluate(
    ({ name, picks }) => {
      const { store } = space!;
      const sum = (accounts: Map<string, unknown>) =>
        [...accounts.values()].reduce<number>((a, b) => a + Number(b), 0);
      let picked = 0;
      const account = () => `account/${picks[picked++ % picks.length]!}`;
      const stopped = new AbortController();
      const transfer = async (): Promise<void> => {
        while (!stopped.signal.aborted) {
          const [from, to] = [account(), account()];
          const outcome = await store.tryTransact(tx => {
            const amount = Math.min(7, Number(tx.get(from)));
            tx.put(from, Number(tx.get(from)) - amount);
            tx.put(to, Number(tx.get(to)) + amount);
            tx.put(`count/${name}`, Number(tx.get(`count/${name}`) ?? 0) + 1);
          });
          if (outcome.ok) bank.committed++;
          else if (outcome.reason === 'in-doubt') bank.inDoubt++;
          bank.totals.add(sum(await store.list('account/')));
        }
      };
      const running = transfer();
      globalThis.bank = {
        totals: new Set(),
        committed: 0,
        inDoubt: 0,
        stop: () => (stopped.abort(), running),
      };
      store.watch('account/', accounts => accounts.size > 0 && bank.totals.add(sum(accounts)));
    },
    { name, picks: accountsFor(name) },
  );
async function commitsMore(page: Page): Promise<void> {
  const committed = () => page.evaluate(() => bank.committed);
  const before = await committed();
  await expect.poll(committed).toBeGreaterThan(before + 5);
}
/** The total never changed, and each transfer that was confirmed happened once. */
async function stopAndAudit(page: Page, name: string): Promise<void> {
  const { totals, committed, inDoubt, counted } = await page.evaluate(async name => {
    await bank.stop();
    const { committed, inDoubt } = bank;
    return {
      totals: [...bank.totals],
      committed,
      inDoubt,
      counted: Number(await space!.store.get(`count/${name}`)),
    };
  }, name);
  expect(totals).toEqual([100]);
  expect(counted).toBeGreaterThanOrEqual(committed);
  expect(counted).toBeLessThanOrEqual(committed + inDoubt);
}

test('three browsers move money while the leader is killed, and the total never changes @rest', async ({
  browser,
}) => {
  const open = async (link?: string) =>
    library.openSpace(await soonStable(await browser.newContext()), { store: true, ...(link && { link }) });
  const first = await open();
  const link = await linkOf(first);
  await openAccounts(first);
  const pages = [first, ...(await Promise.all([open(link), open(link)]))];
  for (const page of pages) await hasVoters(page, 3);
  await Promise.all(pages.map((page, at) => startTransfers(page, String(at))));
  await Promise.all(pages.map(commitsMore));

  const statuses = await Promise.all(pages.map(statusOf));
  const leader = pages[statuses.findIndex(({ decider }) => decider?.isThisDevice)]!;
  expect(await leader.evaluate(() => [...bank.totals])).toEqual([100]);
  await crashPage(leader);
  const others = pages.filter(page => page !== leader);
  await Promise.all(others.map(commitsMore));
  const back = await library.openSpace(leader.context(), { link, store: true });
  await startTransfers(back, 'back');
  await commitsMore(back);

  await Promise.all([
    ...others.map(page => stopAndAudit(page, String(pages.indexOf(page)))),
    stopAndAudit(back, 'back'),
  ]);
  for (const page of others) expect(await listOf(page)).toEqual(await listOf(back));
});

test('a second tab reads after a token, waits for a lock, and decides once the first tab is gone @slow', async ({
  browser,
}) => {
  const context = await browser.newContext();
  const first = await library.openSpace(context, { store: true });
  const link = await linkOf(first);
  const [token, fencingToken] = await first.evaluate(async () => {
    const lock = await space!.store.lock('printer', { ttlMs: 3000 });
    await space!.store.transact(tx => tx.put('page', 1), { lock });
    return [space!.store.token, lock.fencingToken] as const;
  });
  const second = await library.openSpace(context, { link, store: true });
  expect(await second.evaluate(after => space!.store.get('page', { after }), token)).toBe(1);
  // For longer than its lease: the holder renews it.
  const refused = await second.evaluate(() =>
    space!.store
      .lock('printer', { signal: AbortSignal.timeout(4000) })
      .catch((error: unknown) => String(error)),
  );
  expect(refused).toContain('StoreFailure');

  await first.close();
  const next = await second.evaluate(async () => {
    const lock = await space!.store.lock('printer');
    await space!.store.transact(tx => tx.put('page', Number(tx.get('page')) + 1), { lock });
    return lock.fencingToken;
  });
  expect(next > fencingToken).toBe(true);
  await second.close();
  expect(await listOf(await library.openSpace(context, { link, store: true }))).toEqual({ page: 2 });
});
