/**
 * A tab of whichever browser: what tests do inside of the page, the same for Playwright's pages and
 * puppeteer's.
 */
import type { DocumentId } from '../../src/base/ids.ts';
import type { PeerState } from '../../src/replica/status.ts';
import { expect } from './test.ts';
import type {} from './writer.ts';

export interface Tab {
  evaluate<A, R>(run: (arg: A) => R | Promise<R>, arg: A): Promise<R>;
}

/** Either kind of page. */
export function tabOf({
  page,
}: {
  readonly page: { evaluate(run: never, arg: never): Promise<unknown> };
}): Tab {
  return {
    evaluate: <A, R>(run: (arg: A) => R | Promise<R>, arg: A) =>
      page.evaluate(run as never, arg as never) as Promise<R>,
  };
}

export function connectedOf(tab: Tab): Promise<number> {
  return tab.evaluate(
    () =>
      globalThis.peerloom?.session.status().peers.filter(({ state }) => state === 'connected').length ?? 0,
    null,
  );
}

/**
 * From now on the page counts its beats, four a second, and notes how its peers stand at each;
 * every call begins anew.
 */
export function countBeats(tab: Tab): Promise<void> {
  return tab.evaluate(() => {
    const session = globalThis.peerloom?.session;
    if (session === undefined) throw new Error('no session');
    const isCounting = globalThis.beats !== undefined;
    globalThis.beats = { count: 0, atMs: [], peerStates: new Set() };
    if (isCounting) return;
    const tick = () => {
      if (globalThis.beats === undefined) return;
      globalThis.beats.count++;
      globalThis.beats.atMs.push(Date.now());
      for (const { state } of session.status().peers) globalThis.beats.peerStates.add(state);
    };
    if (Object.hasOwn(session, 'runtime')) session.runtime.use({ tick });
    else {
      // In a tab of c81ba9bf or earlier, the session itself ticks.
      const released = session as unknown as { tick: () => void };
      const ownTick = released.tick.bind(session);
      released.tick = () => {
        ownTick();
        tick();
      };
    }
  }, null);
}

/** How many beats after `countBeats` some peer stood so. */
export function beatsUntilPeerIs(tab: Tab, state: PeerState): Promise<number> {
  return tab.evaluate(async state => {
    const beats = globalThis.beats;
    if (beats === undefined) throw new Error('nobody counts');
    while (!beats.peerStates.has(state)) await new Promise(resolve => setTimeout(resolve, 20));
    return beats.count;
  }, state);
}

/** All that the space says, as plain values, in one text. */
export function everything(tab: Tab): Promise<string> {
  return tab.evaluate(() => {
    const session = globalThis.peerloom?.session;
    if (session === undefined) throw new Error('no session');
    const { document } = session.catalogue;
    const ids = [session.firstPage, ...document.map('documents').keys()] as DocumentId[];
    const treeOf = (id: DocumentId, name: 'board' | 'answers') => {
      const tree = session.valuesOf(id).document.tree(name);
      return [...tree.walk('root')].map(({ id: node }) => [node, tree.spotOf(node), tree.get(node, 'title')]);
    };
    return JSON.stringify([
      document.list('order').toArray(),
      ids.map(id => {
        const values = session.valuesOf(id).document;
        const comments = values.map('comments');
        const ballots = values.map('ballots');
        return [
          id,
          session.pageOf(id).text(),
          treeOf(id, 'board'),
          treeOf(id, 'answers'),
          ballots.keys().map(key => [key, ballots.orSet(key).values()]),
          comments
            .keys()
            .map(key => [comments.map(key).get('quote'), comments.map(key).list('words').toArray()]),
        ];
      }),
    ]);
  }, null);
}

/** The fingerprint as the network view shows it: every crossing of the cloth, and its words. */
export function clothOf(tab: Tab): Promise<string> {
  return tab.evaluate(() => {
    const within = (root: Document | ShadowRoot): ShadowRoot | undefined => {
      for (const element of root.querySelectorAll('*')) {
        const { shadowRoot } = element;
        if (shadowRoot === null) continue;
        if (element.localName === 'ws-weave') return shadowRoot;
        const found = within(shadowRoot);
        if (found !== undefined) return found;
      }
      return undefined;
    };
    const cloth = within(document);
    return [...(cloth?.querySelectorAll('rect') ?? [])]
      .map(rect => (rect.classList.contains('weft') ? '-' : '|'))
      .join('')
      .concat(' ', cloth?.querySelector('p')?.textContent ?? '');
  }, null);
}

/** Until all have the same, and what they have is not nothing. */
export async function allTheSame(tabs: readonly Tab[], what: (tab: Tab) => Promise<string>): Promise<string> {
  let all: string[] = [];
  await expect
    .poll(async () => {
      all = await Promise.all(tabs.map(what));
      return new Set(all).size;
    })
    .toBe(1);
  expect(all[0]?.length).toBeGreaterThan(20);
  return all[0] ?? '';
}
