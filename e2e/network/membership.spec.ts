/**
 * Who is there, in twelve and in sixteen real tabs: more than have links with each other. A tab that is killed is
 * grey soon and then gone, on every other screen; a reload is one person; a person who left stays
 * away.
 */
import type { Browser, BrowserContext } from '@playwright/test';
import { expect, test } from '../support/test.ts';
import { Writer } from '../support/writer.ts';
import { crashPage } from '../../src/playwright/page-faults.ts';

/** What costs most is sixteen pages painted by software: small ones paint less. */
const small = { viewport: { width: 900, height: 240 } };
/** Five seconds, and ten. */
const greyBeatsMax = 20;
const goneBeatsMax = 40;
/** Three rounds in which records, tombstones and sums are told. */
const gossipRoundsMs = 3 * 3000;

interface Crowd {
  readonly contexts: readonly BrowserContext[];
  readonly writers: readonly Writer[];
  readonly link: string;
}

/** So many tabs, each of a device of its own but for the last two, which are two tabs of one. */
async function crowdOf(browser: Browser, url: string, count: number): Promise<Crowd> {
  const contexts: BrowserContext[] = [];
  const next = async () => {
    const context = await browser.newContext(small);
    contexts.push(context);
    return context;
  };
  const first = await Writer.open(await next(), url, 'P0');
  await first.type('Together.');
  const link = await first.shareLink();
  const writers = [first];
  while (writers.length < count) {
    const name = `P${String(writers.length)}`;
    const context = writers.length === count - 1 ? (contexts.at(-1) ?? (await next())) : await next();
    writers.push(await Writer.open(context, link, name));
  }
  return { contexts, writers, link };
}

/** Members that this tab believes to be there, besides itself. */
async function here(writer: Writer): Promise<string[]> {
  const { peers } = await writer.status();
  return peers
    .filter(({ state }) => state === 'connected' || state === 'through')
    .map(({ replicaId }) => replicaId);
}
async function allHere(writers: readonly Writer[]): Promise<void> {
  for (const writer of writers)
    await expect.poll(async () => (await here(writer)).length, { timeout: 90_000 }).toBe(writers.length - 1);
}
/** How the line of a person in People begins, and how the avatar looks. */
async function lineOf({ page }: Writer, name: string) {
  const person = page.locator('ws-people li.person').filter({ hasText: new RegExp(`${name}\\b`) });
  const all = await person.evaluateAll(rows =>
    rows.map(row => ({
      words: (row.querySelector('.line')?.textContent ?? '').trim().replaceAll(/\s+/g, ' '),
      grey: row.querySelector('ws-avatar')?.hasAttribute('doubted') === true,
    })),
  );
  return { count: all.length, words: all[0]?.words ?? '', grey: all[0]?.grey === true };
}

/** Whose avatars are in the top bar. */
function barOf({ page }: Writer): Promise<(string | null)[]> {
  return page
    .locator('ws-topbar ws-avatar')
    .evaluateAll(avatars => avatars.map(avatar => avatar.getAttribute('name')));
}
/** Of how many others this tab knows where their carets are. */
function caretsSeenBy({ page }: Writer): Promise<number> {
  return page.evaluate(() => {
    const session = globalThis.peerloom?.session;
    if (session === undefined) return 0;
    const { peers } = session.status();
    return peers.filter(({ replicaId }) => session.caretOf(replicaId) !== undefined).length;
  });
}

interface Seen {
  /**
   * When the page's beats were, four a second: its own measure of time, which a busy machine
   * stretches as well.
   */
  readonly beatsMs: readonly number[];
  /** When the peer was doubted, and gone. */
  readonly greyMs: number | null;
  readonly goneMs: number | null;
  /** Where its avatar was grey. */
  readonly greyIn: readonly string[];
}

/**
 * From now on each page notes when a peer is doubted, and gone, and where that is shown: it may be
 * over before a busy page answers what it shows now.
 */
async function watchFor(writers: readonly Writer[], replicaId: string, name: string): Promise<void> {
  await Promise.all(
    writers.map(({ page }) =>
      page.evaluate(
        ([id, name]) => {
          const session = globalThis.peerloom?.session;
          if (session === undefined) throw new Error('no session');
          const beatsMs: number[] = [];
          const greyIn: string[] = [];
          const seen = { beatsMs, greyMs: null as number | null, goneMs: null as number | null, greyIn };
          const look = (root: Document | ShadowRoot): void => {
            if (
              root.querySelector(`ws-avatar[name="${name}"][doubted]`) !== null &&
              root instanceof ShadowRoot
            )
              greyIn.push(root.host.localName);
            for (const { shadowRoot } of root.querySelectorAll('*'))
              if (shadowRoot !== null) look(shadowRoot);
          };
          Object.assign(globalThis, { seen });
          const tick = () => {
            const nowMs = Date.now();
            beatsMs.push(nowMs);
            const state = session.status().peers.find(peer => peer.replicaId === id)?.state ?? 'gone';
            if (state === 'silent' || state === 'gone') seen.greyMs ??= nowMs;
            if (state === 'gone') seen.goneMs ??= nowMs;
            if (state === 'silent') look(document);
          };
          session.runtime.use({ tick });
        },
        [replicaId, name] as const,
      ),
    ),
  );
}
function seenBy({ page }: Writer): Promise<Seen> {
  return page.evaluate(() => (globalThis as unknown as { seen: Seen }).seen);
}

for (const tabs of [12, 16])
  test(
    `${String(tabs)} tabs: one that is killed is grey and then gone everywhere, a reload is one person, and a person who left stays away`,
    { tag: '@slow', lock: '-exclusive-' },
    async ({ browser, server }) => {
      test.setTimeout(600_000);
      const { writers, contexts } = await crowdOf(browser, server.url, tabs);
      await allHere(writers);
      const [first] = writers;
      if (first === undefined) throw new Error('nobody');
      // Watched are those links that were agreed on; one more may be about to be refused.
      for (const writer of writers) {
        const linked = (await writer.status()).peers.filter(({ phi }) => phi !== undefined).length;
        expect(linked).toBeGreaterThan(0);
        expect(linked).toBeLessThanOrEqual(8);
      }
      // What one types crosses the overlay.
      await first.append(' And apart.');
      for (const writer of writers) await expect.poll(() => writer.text()).toBe('Together. And apart.');

      // Whether or not there is a link: everyone's caret is seen, and every device's copy counted.
      for (const { editor, page } of writers) {
        await editor.focus();
        await page.keyboard.press('ControlOrMeta+End');
      }
      for (const writer of writers) {
        await expect.poll(() => caretsSeenBy(writer)).toBe(tabs - 1);
        await expect
          .poll(async () => (await writer.status()).pill)
          .toMatchObject({ type: 'together', holding: tabs - 1, known: tabs - 1 });
      }

      // Two tabs of one device are one person.
      const both = `(P${String(tabs - 2)}|P${String(tabs - 1)})`;
      await expect.poll(async () => (await lineOf(first, both)).count).toBe(1);

      // Killed: its renderer is gone, and says nothing.
      const shown = await barOf(first);
      const victimIndex = writers.findIndex(
        (_, index) => index > 0 && index < tabs - 2 && shown.includes(`P${String(index)}`),
      );
      const victim = writers[victimIndex];
      if (victim === undefined) throw new Error('nobody');
      const victimName = `P${String(victimIndex)}`;
      const victimId = await victim.replicaId();
      const rest = writers.filter(writer => writer !== victim);
      await watchFor(rest, victimId, victimName);
      const killedMs = Date.now();
      await crashPage(victim.page);
      for (const writer of rest) await expect.poll(async () => (await seenBy(writer)).goneMs).not.toBeNull();
      const seen = await Promise.all(rest.map(seenBy));
      expect(new Set(seen[0]?.greyIn)).toEqual(new Set(['ws-topbar', 'ws-people']));
      for (const [type, beatsMax] of [
        ['grey', greyBeatsMax],
        ['gone', goneBeatsMax],
      ] as const) {
        const times = seen.map(one => one[`${type}Ms`] ?? Infinity);
        const beats = seen.map(
          ({ beatsMs }, index) => beatsMs.filter(ms => ms > killedMs && ms <= (times[index] ?? 0)).length,
        );
        const range = (values: number[]) =>
          `${String(Math.min(...values))} to ${String(Math.max(...values))}`;
        const seconds = times.map(ms => Math.round((ms - killedMs) / 100) / 10);
        test.info().annotations.push({
          type,
          description: `after ${range(beats)} beats, ${range(seconds)} s`,
        });
        expect(Math.max(...beats)).toBeLessThanOrEqual(beatsMax);
      }
      await expect.poll(async () => (await lineOf(first, victimName)).grey).toBe(false);
      expect((await lineOf(first, victimName)).words).not.toMatch(/^(Here|Reconnecting)/);
      await expect.poll(() => barOf(first)).not.toContain(victimName);

      // A reload: one person, the same.
      const [, reloaded, left] = rest as [Writer, Writer, Writer];
      const reloadedName = `P${String(writers.indexOf(reloaded))}`;
      const reloadedId = await reloaded.replicaId();
      await reloaded.page.reload();
      await reloaded.ready();
      expect(await reloaded.replicaId()).toBe(reloadedId);
      await allHere(rest);
      for (const writer of rest) {
        const { peers } = await writer.status();
        if (writer !== reloaded)
          expect(peers.filter(({ replicaId }) => replicaId === reloadedId).length).toBe(1);
      }
      await expect.poll(async () => (await lineOf(first, reloadedName)).words).toMatch(/^Here/);
      expect((await lineOf(first, reloadedName)).count).toBe(1);

      // A person who left stays away: after rounds of gossip, and when all others have reloaded.
      const leftId = await left.replicaId();
      await left.page.close();
      const others = rest.filter(writer => writer !== left);
      const nobody = async () => {
        for (const writer of others) {
          const ids = await here(writer);
          expect(ids).not.toContain(leftId);
          expect(ids).not.toContain(victimId);
        }
      };
      for (const writer of others)
        await expect.poll(async () => (await here(writer)).includes(leftId), { timeout: 60_000 }).toBe(false);
      await first.page.waitForTimeout(gossipRoundsMs);
      await nobody();
      for (const writer of others) {
        await writer.page.reload();
        await writer.ready();
      }
      await allHere(others);
      await nobody();
      expect(others.flatMap(({ errors }) => errors)).toEqual([]);
      expect(contexts.length).toBe(tabs - 1);
    },
  );
