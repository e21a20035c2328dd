import { describe, expect, test } from 'vitest';
import { page, userEvent } from 'vitest/browser';
import { faultsInTheme } from '../testing/axe.ts';
import { expectFocus } from '../testing/focus.ts';
import { openSession, type TestSession } from '../testing/session.ts';
import { peer, replica, status } from '../testing/plain-status.ts';
import { screenForEach } from '../testing/screen.ts';
import { showSpace } from '../shell.ts';

const together = (changes: Parameters<typeof status>[1] = {}) =>
  status(
    { type: 'together', holding: 2, known: 3, keeping: false, signaling: 'connected' },
    { peers: [peer(1), peer(2, { state: 'gone', silentMs: 41_000, behind: 2 })], ...changes },
  );
const clock = new Map([
  [replica(0), 5],
  [replica(1), 7],
]);

const root = screenForEach();
let session: TestSession;
const pill = () => page.getByRole('button', { name: /^(?:Saved|Offline)/ });
const view = () => page.getByRole('region', { name: 'Network view' });

async function open(): Promise<void> {
  session = await openSession('# Plan\n\nwords');
  session.network.reading = {
    ...session.network.reading,
    clock,
    clocks: new Map([
      [replica(1), clock],
      [replica(2), new Map(clock).set(replica(1), 5)],
    ]),
    links: new Map([[replica(1), { inBytes: 1234, outBytes: 950, delayMs: 0 }]]),
  };
  session.show(together(), ['Ana', 'Bo']);
  showSpace(root(), session);
  await expect.element(page.getByRole('textbox', { name: 'Page' })).toBeVisible();
  await pill().click();
  await page.getByRole('button', { name: 'Network view', exact: true }).click();
  await expect.element(view()).toBeVisible();
}

describe.each(['light', 'dark'])('accessibility, %s', scheme => {
  test.each([
    [1280, 800],
    [390, 780],
  ])('of the network view on %d × %d', { tags: 'slow' }, async (width, height) => {
    document.documentElement.style.setProperty('color-scheme', scheme);
    await page.viewport(width, height);
    await open();
    expect(await faultsInTheme(scheme)).toEqual([]);
    expect(document.documentElement.scrollWidth).toBeLessThanOrEqual(width);
  });
});

describe('keyboard', () => {
  test('Escape closes it, and the focus is where it was opened', { tags: 'rest' }, async () => {
    await open();
    (view().getByRole('switch', { name: 'Link to Ana' }).element() as HTMLElement).focus();
    await userEvent.keyboard('{Escape}');
    await expect.element(view()).not.toBeInTheDocument();
    await expectFocus(pill());
  });

  test('on a phone it covers the page and takes the place of People', { tags: 'rest' }, async () => {
    await page.viewport(390, 780);
    await open();
    expect(root().querySelector('ws-page')?.inert).toBe(true);
    await page.getByRole('button', { name: 'People' }).click();
    await expect.element(view()).not.toBeInTheDocument();
  });
});

describe('behaviour', () => {
  test('each link is a row with its state, traffic and controls', { tags: 'rest' }, async () => {
    await open();
    const ana = view().getByRole('row', { name: /^Ana Connected/ });
    await expect.element(ana).toMatchTextContent('12 ms');
    await expect.element(ana).toMatchTextContent(/1\.2 kB ↓ in,\s+950 B ↑ out/);
    await expect.element(view().getByRole('row', { name: /^Bo No link, 41 s/ })).toBeVisible();
    await expect.element(view().getByRole('img', { name: '1 of 2 links connected.' })).toBeVisible();
    await ana.getByRole('combobox', { name: 'Delay to and from Ana' }).selectOptions('200 ms');
    expect(session.network.delays).toEqual([[replica(1), 200]]);
    await ana.getByRole('switch', { name: 'Link to Ana' }).click();
    expect(session.calls).toEqual(['link 1 off']);
    await expect.element(view().getByRole('row', { name: /^Ana Cut here/ })).toBeVisible();
    await expect.element(view().getByRole('img', { name: '0 of 2 links connected.' })).toBeVisible();
  });

  test('each copy is a row of counts, and in words what it lacks', async () => {
    await open();
    await expect.element(view().getByRole('row', { name: 'You 5 7 – This copy' })).toBeVisible();
    await expect.element(view().getByRole('row', { name: 'Ana 5 7 – Same as here' })).toBeVisible();
    await expect.element(view().getByRole('row', { name: 'Bo 5 5 – Lacks 2 batches' })).toBeVisible();
  });

  test(
    'the woven pattern and its words come from the fingerprint, and change with it',
    { tags: 'rest' },
    async () => {
      await open();
      const weave = root()
        .querySelector('ws-space')
        ?.shadowRoot?.querySelector('ws-network')
        ?.shadowRoot?.querySelector('ws-weave');
      const looks = () => weave?.shadowRoot?.innerHTML ?? '';
      const before = looks();
      expect(before).toContain('<rect');
      const fingerprint = session.network.reading.fingerprint.slice();
      fingerprint[7] = (fingerprint[7] ?? 0) ^ 1;
      session.network.reading = { ...session.network.reading, fingerprint };
      await expect.poll(looks).not.toBe(before);
    },
  );

  test('while the tab is off every link says so', { tags: 'rest' }, async () => {
    await open();
    await view().getByRole('switch', { name: 'Network of this tab' }).click();
    session.show(status({ type: 'offline', changes: 0 }, { peers: [peer(1, { state: 'gone' })] }), ['Ana']);
    await expect.element(view().getByRole('row', { name: /^Ana This tab is off/ })).toBeVisible();
    await expect.element(view().getByRole('img', { name: /This tab is off/ })).toBeVisible();
  });
});

const memberEvent = (n: number, state: 'alive' | 'left', afterMs = 0) =>
  ({
    atMs: performance.now() + afterMs,
    event: { type: 'member', replicaId: replica(n), state, incarnation: 0 },
  }) as const;

test('a long list of events leaves its heading whole', async () => {
  await page.viewport(1280, 800);
  await open();
  const heading = view()
    .getByRole('heading', { name: /^Events/ })
    .element();
  const { height } = heading.getBoundingClientRect();
  const traced = Array.from({ length: 40 }, (_, n) =>
    memberEvent(1, n % 2 === 0 ? 'alive' : 'left', 3000 * n),
  );
  session.network.minute = { ...session.network.minute, traced };
  session.show(together(), ['Ana', 'Bo']);
  await expect.poll(() => view().getByText('Gossip: Ana has left').elements().length).toBe(20);
  expect(heading.getBoundingClientRect().height).toBe(height);
});

test('events name a member that left before the view was opened', async () => {
  await open();
  const writerOf = session.writerOf.bind(session);
  session.writerOf = id =>
    id === replica(3) ? { profile: { name: 'Cleo', colour: 4 }, self: false } : writerOf(id);
  session.network.minute = {
    ...session.network.minute,
    traced: [memberEvent(3, 'left'), memberEvent(4, 'alive')],
  };
  session.show(together(), ['Ana', 'Bo']);
  await expect.element(view().getByText('Gossip: Cleo has left')).toBeInTheDocument();
  await expect.element(view().getByText('Gossip: Someone is alive')).toBeInTheDocument();
});

test('its upper edge makes it taller, by keyboard and by drag', { tags: 'rest' }, async () => {
  await page.viewport(1024, 700);
  await open();
  const grip = page.getByRole('separator', { name: 'Height of the network view' });
  const height = () => view().element().getBoundingClientRect().height;
  const first = height();
  (grip.element() as HTMLElement).focus();
  await userEvent.keyboard('{ArrowUp}');
  await expect.poll(height).toBeGreaterThan(first + 40);
  await userEvent.dragAndDrop(grip, pill());
  await expect.element(grip).toHaveAttribute('aria-valuenow', '80');
});
