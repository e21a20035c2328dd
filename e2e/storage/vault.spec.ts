/** A copy at a neighbour's that he cannot read: the real command, and real browsers. */
import { execFileSync } from 'node:child_process';
import {
  existsSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  rmSync,
  statfsSync,
  truncateSync,
  writeFileSync,
} from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import type { Browser, BrowserContext, Locator } from '@playwright/test';
import { diskOf, randomWords, memoryOf, Search } from '../../headless/vault-search.testing.ts';
import type { AppServer } from '../support/server.ts';
import { expect, test } from '../support/test.ts';
import { PeerProcess } from './vault-process.ts';
import { withoutWebRtc } from '../network/without-webrtc.ts';
import { Writer } from '../support/writer.ts';

let root: string;
let dataDir: string;
let processes: PeerProcess[];
test.beforeEach(() => {
  root = mkdtempSync(join(tmpdir(), 'peerloom-e2e-vault-'));
  [dataDir, processes] = [join(root, 'vault'), []];
});
test.afterEach(async () => {
  await Promise.all(processes.map(one => one.end('SIGKILL')));
  rmSync(root, { recursive: true, force: true });
});

function start(...args: string[]): PeerProcess {
  const started = new PeerProcess(...args);
  processes.push(started);
  return started;
}
const startVault = (link: string) => start('--vault', '--link', link, '--data', dataDir, '--vitals', '0');
const filesOf = () => readdirSync(join(dataDir, 'files')).map(name => join(dataDir, 'files', name));
const kinds = () => filesOf().map(path => path.split('.').at(-1));

async function settings({ page }: Writer): Promise<Locator> {
  const vault = page.locator('ws-vault');
  // A space that has just got its first words writes its page's address over this one.
  await expect(async () => {
    await page.evaluate(() => (location.hash = '#/settings'));
    await expect(vault).toBeAttached({ timeout: 2000 });
  }).toPass();
  if (!(await vault.isVisible())) await page.getByText('Advanced').click();
  await expect(vault).toContainText('sees sizes, times and network addresses');
  return vault;
}
async function press(vault: Locator, name: string): Promise<void> {
  const button = vault.getByRole('button', { name, exact: true });
  await expect(button).toBeEnabled();
  await button.click();
}
async function bringUpToDate(vault: Locator): Promise<void> {
  await press(vault, 'Bring up to date');
  await expect(vault.locator('.said')).toHaveText('The vault is up to date.');
}
/** As the editor would, from whichever screen. */
async function write(writer: Writer, text: string): Promise<void> {
  await writer.page.evaluate(text => {
    const page = globalThis.peerloom?.session.page;
    page?.replace(page.text().length, page.text().length, text);
  }, text);
  await expect.poll(async () => (await writer.status()).keeping.type).toBe('kept');
}
/** The file that "Save both links" saves, and the links in it. */
async function bothLinks({ page }: Writer, vault: Locator) {
  const [download] = await Promise.all([page.waitForEvent('download'), press(vault, 'Save both links')]);
  const file = readFileSync(await download.path(), 'utf8');
  const [spaceLink = '', keepLink = ''] = file.match(/^http\S+/gm) ?? [];
  return { file, spaceLink, keepLink };
}

/** Ana has written something and set up a vault, which has its first file. */
async function setUp(server: AppServer, browser: Browser, text = 'Dig first.') {
  const ana = await Writer.open(await browser.newContext(), server.url, 'Ana');
  await write(ana, text);
  const vault = await settings(ana);
  await press(vault, 'Set up a vault');
  await expect(vault).toContainText('Keep both links somewhere safe');
  const links = await bothLinks(ana, vault);
  await expect(vault.locator('code')).toContainText(`--link '${links.keepLink}'`);
  const peer = startVault(links.keepLink);
  await peer.says(/It is empty[^]*It keeps 1 file, [\d.]+ (bytes|kB) of at most 2 GB\. The newest came 20/);
  await expect(vault.locator('.state')).toContainText('The vault has 1 file');
  return { ana, vault, peer, ...links };
}

/** A new device that waits for a space, since nobody is there. */
async function waiting(context: BrowserContext, link: string) {
  const writer = await Writer.open(context, link);
  const screen = writer.page.locator('ws-waiting');
  await expect(screen).not.toContainText('vault');
  await screen.getByText('I had this space before').click();
  await screen.getByText('Fetch from a vault…').click();
  const fetch = async (text: string): Promise<void> => {
    await screen.getByRole('textbox', { name: 'Keep link of the vault' }).fill(text);
    await press(screen, 'Fetch');
  };
  return { writer, screen, fetch };
}

test('a vault is set up in Settings, and gets what is written later', async ({ browser, server }) => {
  const { ana, vault } = await setUp(server, browser);
  await write(ana, ' Then sow.');
  await bringUpToDate(vault);
  expect(kinds()).toEqual(['whole', 'part']);
});

test('[VAULT19] the store comes back from a vault @rest', async ({ browser, server }) => {
  const { ana, vault, file, spaceLink } = await setUp(server, browser);
  // The keys that a program's commit writes.
  for (const key of ['app/order', 'store/head/first'])
    await expect
      .poll(() =>
        ana.page.evaluate(key => {
          const client = globalThis.peerloom?.session.group.client;
          return client && new Promise(resolve => client.put(key, Uint8Array.of(7), ({ ok }) => resolve(ok)));
        }, key),
      )
      .toBe(true);
  await bringUpToDate(vault);
  await ana.page.context().close();

  const { writer, fetch } = await waiting(await browser.newContext(), spaceLink);
  await fetch(file);
  await expect(writer.page.getByText(/added from the vault/)).toBeVisible();
  await expect
    .poll(() => writer.page.evaluate(() => globalThis.peerloom?.session.group.takeOver()))
    .toBeUndefined();
  await expect
    .poll(() =>
      writer.page.evaluate(() => globalThis.peerloom?.session.group.client?.peek('app/order')?.value?.[0]),
    )
    .toBe(7);
  expect(writer.errors).toEqual([]);
});

test('a lost laptop comes back from a vault that was killed in between @rest', async ({
  browser,
  server,
}) => {
  const { ana, vault, peer, file, spaceLink, keepLink } = await setUp(server, browser);
  await write(ana, ' Then sow.');
  await expect(vault.locator('.state')).toContainText('Not there yet: 1 change.');
  await bringUpToDate(vault);
  await peer.end('SIGKILL');
  expect(kinds()).toEqual(['whole', 'part']);
  const [anas, had] = [await ana.replicaId(), await ana.durable()];
  expect(ana.errors).toEqual([]);
  await ana.page.context().close();

  const again = start('--vault', '--data', dataDir, '--vitals', '0');
  expect(await (await again.vitals('/healthz')).json()).toMatchObject({
    ok: true,
    files: 2,
    bytesMax: 2e9,
  });
  expect(await (await again.vitals('/metrics')).text()).toMatch(/^peerloom_peer_vault_age_seconds \d+$/m);
  const { writer, screen, fetch } = await waiting(await browser.newContext(), spaceLink);
  await fetch(spaceLink);
  await expect(screen).toContainText('That’s the link of a space.');
  await fetch(file);
  await expect(writer.editor).toContainText('Dig first. Then sow.');
  await expect(writer.page.getByText(/changes added from the vault/)).toBeVisible();
  expect(await writer.clockOf(anas)).toBe(had);
  const seen = await settings(writer);
  await expect(seen).toContainText('If that device is lost, set up another vault.');
  await expect(seen.locator('.state')).toContainText('The vault has 2 files');
  await expect(seen.getByRole('button', { name: 'Bring up to date' })).toHaveCount(0);
  await press(seen, 'Fetch from it');
  await expect(seen.locator('.said')).toContainText('You already have everything in the vault.');
  await press(seen, 'Stop using it');
  await press(seen, 'Stop for everyone');
  await expect(seen.getByRole('button', { name: 'Set up a vault' })).toBeFocused();
  expect(writer.errors).toEqual([]);

  const opened = await writer.page.context().newPage();
  await opened.goto(keepLink);
  await expect(opened.getByRole('heading')).toHaveText('This is the keep link of a vault');
  expect(await again.end('SIGTERM')).toBe(0);
});

test(
  '[LOCK11] a vault’s disk and memory hold none of a thousand words and no id; an always-on copy’s do',
  { tag: '@slow' },
  async ({ browser, server }) => {
    test.skip(process.platform !== 'linux', 'only Linux shows the memory of a process');
    const words = randomWords(1000);
    const { ana, vault, peer, spaceLink } = await setUp(server, browser, words.slice(0, 500).join(' '));
    const copyDir = join(root, 'copy');
    const copy = start('--link', spaceLink, '--data', copyDir);
    await write(ana, ` ${words.slice(500).join(' ')}`);
    await expect.poll(async () => (await ana.status()).pill).toMatchObject({ holding: 2, known: 2 });
    await bringUpToDate(vault);
    await press(vault, 'Fetch from it');
    await expect(vault.locator('.said')).toContainText('You already have everything');
    const { spaceId, replicaIds, batches } = await ana.page.evaluate(() => {
      const { spaceId = '', replica } = globalThis.peerloom?.session ?? {};
      const log = replica as unknown as { batchesBeyond(clock: Map<string, number>): Iterable<Uint8Array> };
      const batches = [...log.batchesBeyond(new Map())].map(batch => [...batch]);
      return { spaceId, replicaIds: [...(replica?.clock.keys() ?? [])], batches };
    });
    const search = new Search({
      words,
      spaceId,
      replicaIds,
      batches: batches.map(batch => Uint8Array.from(batch)),
    });
    const searched = async (one: PeerProcess, folder: string) => ({
      disk: search.in(diskOf(folder)),
      memory: search.in(memoryOf(one.pid)),
      heap: search.in([await one.heapSnapshot()]),
      log: search.in([Buffer.from(one.said)]),
    });
    expect(await searched(peer, dataDir)).toEqual({ disk: {}, memory: {}, heap: {}, log: {} });
    const { disk, memory, heap } = await searched(copy, copyDir);
    const all = { word: 1000, 'space id': 1, 'replica id': replicaIds.length, 'batch id': batches.length };
    expect({ disk, memory }).toEqual({ disk: all, memory: all });
    // A snapshot shows strings, but not the content of buffers.
    expect(heap).toMatchObject({ 'space id': 1, 'replica id': replicaIds.length });
  },
);

test(
  'a truncated backup file is refused and reported, and the device that set the vault up replaces it',
  { tag: '@slow' },
  async ({ browser, server }) => {
    const { ana, peer, spaceLink, keepLink } = await setUp(server, browser);
    await ana.switchNetwork(false);
    const [path = ''] = filesOf();
    truncateSync(path, readFileSync(path).length - 1);
    const { writer, screen, fetch } = await waiting(await browser.newContext(), spaceLink);
    await fetch(keepLink);
    await expect(screen).toContainText(
      'A file in the vault was changed or cut short, and was refused. Nothing was added.',
    );
    await peer.says('A file on this disk is damaged.');
    expect((await peer.vitals('/healthz')).status).toBe(503);
    await writer.page.context().close();
    await ana.switchNetwork(true);
    // A visit to the settings is enough.
    await ana.page.reload();
    await expect.poll(() => existsSync(path)).toBe(false);
    await expect.poll(async () => (await peer.vitals('/healthz')).status).toBe(200);
    expect(kinds()).toEqual(['whole']);
  },
);

test(
  'of two tabs one uploads, unasked once ten minutes have passed',
  { tag: '@slow' },
  async ({ browser, server }) => {
    const { ana, vault, spaceLink } = await setUp(server, browser);
    const second = await Writer.open(ana.page.context(), spaceLink);
    await write(second, ' Then sow.');
    await expect.poll(() => ana.text()).toContain('Then sow.');
    const other = await settings(second);
    for (const one of [vault, other])
      await expect(one.locator('.state')).toContainText('Not there yet: 2 changes');
    expect(kinds()).toEqual(['whole']);
    await ana.page.evaluate(() => {
      const key = `peerloom vault ${globalThis.peerloom?.session.spaceId ?? ''}`;
      const earlier = (_all: string, ms: string) => `"wallMs":${String(Number(ms) - 600_000)}`;
      localStorage.setItem(key, localStorage.getItem(key)?.replace(/"wallMs":(\d+)/, earlier) ?? '');
    });
    for (const one of [vault, other])
      await expect(one.locator('.state')).toContainText('has sent it everything');
    await Promise.all([bringUpToDate(vault), bringUpToDate(other)]);
    expect(kinds()).toEqual(['whole', 'part']);
  },
);

test(
  'a vault refuses a space’s invitation link, and neither stores nor prints it',
  { tag: '@slow' },
  async ({ browser, server }) => {
    const link = await (await Writer.open(await browser.newContext(), server.url)).shareLink();
    const peer = startVault(link);
    expect(await peer.exit).toBe(1);
    expect(peer.said).toContain('This is the link of a space');
    expect(peer.said).not.toContain(new URL(link).hash.slice(1));
    expect(existsSync(dataDir)).toBe(false);
  },
);

test(
  'a vault whose disk is full says so, starts again, and gives what it has',
  { tag: '@slow' },
  async ({ browser, server }) => {
    test.skip(process.getuid?.() !== 0, 'only root may mount a small file system');
    execFileSync('mount', ['-t', 'tmpfs', '-o', 'size=1m', 'tmpfs', root]);
    try {
      const { ana, vault, peer, keepLink } = await setUp(server, browser);
      const { bfree, bsize } = statfsSync(root);
      writeFileSync(join(root, 'filler'), new Uint8Array(bfree * bsize));
      await write(ana, ` ${randomWords(2000).join(' ')}`);
      await press(vault, 'Bring up to date');
      await expect(vault).toContainText('The vault’s disk is full.');
      await peer.says('It can’t take more: the disk is full.');
      await peer.end('SIGKILL');
      await startVault(keepLink).says('It keeps 1 file');
      await press(vault, 'Fetch from it');
      await expect(vault.locator('.said')).toContainText('You already have everything in the vault.');
      rmSync(join(root, 'filler'));
      await bringUpToDate(vault);
      expect(kinds()).toEqual(['whole', 'part']);
    } finally {
      execFileSync('umount', ['-l', root]);
    }
  },
);

/** Signs an access list that lists nobody else, and waits until the tab has opened the space again. */
async function lockAlone(writer: Writer): Promise<void> {
  await writer.page.evaluate(async () => {
    const locks = await globalThis.peerloom?.session.locks();
    void locks?.lock({ stay: [], name: 'Ana' });
  });
  await writer.page.waitForFunction(() => globalThis.peerloom?.session.lockState()?.lock !== undefined);
}

test(
  'after a key rotation the vault has a new key: the removed fetches nothing, and the new links bring all back',
  { tag: '@slow' },
  async ({ browser, server }) => {
    const { ana, vault, peer, ...old } = await setUp(server, browser);
    const eli = await Writer.open(await browser.newContext(), old.spaceLink, 'Eli');
    await expect.poll(() => eli.text()).toBe('Dig first.');
    await write(eli, ' Eli was here.');
    await expect.poll(() => ana.text()).toContain('Eli was here.');
    const elis = await settings(eli);
    await expect(elis.locator('.state')).toContainText('The vault has 1 file');
    const [before = ''] = filesOf();

    await lockAlone(ana);
    await peer.says('The vault has a new key.');
    await expect.poll(() => existsSync(before)).toBe(false);
    expect(kinds()).toEqual(['whole']);
    await settings(ana);
    await expect(vault).toContainText('The keep link has changed');
    await write(ana, ' Eli has left.');
    const now = await bothLinks(ana, vault);
    expect(now.keepLink).not.toBe(old.keepLink);
    await expect(vault).not.toContainText('The keep link has changed');
    await bringUpToDate(vault);
    expect(ana.errors).toEqual([]);
    await ana.page.context().close();

    // Its host starts it as he always has.
    await peer.end('SIGKILL');
    const again = startVault(old.keepLink);
    await expect
      .poll(async () => (await again.vitals('/healthz')).json())
      .toMatchObject({ signaling: 'connected' });
    await press(elis, 'Fetch from it');
    await expect(elis.locator('.said')).toContainText('The vault doesn’t answer.');
    expect(await eli.text()).toBe('Dig first. Eli was here.');

    // Where it is now, only the server's relay gets through.
    const { writer, fetch } = await waiting(await withoutWebRtc(browser), now.spaceLink);
    await fetch(now.keepLink);
    await expect(writer.editor).toContainText('Dig first. Eli was here. Eli has left.');
    await expect(writer.page.getByText(/changes added from the vault\. Its newest/)).toBeVisible();
    await expect
      .poll(() => writer.page.evaluate(() => globalThis.peerloom?.session.lockState()?.role))
      .toBe('writer');
    expect(writer.errors).toEqual([]);
  },
);

test(
  'if the device that set a vault up is removed, the others are told to set up another; a reader cannot',
  { tag: '@slow' },
  async ({ browser, server }) => {
    const ana = await Writer.open(await browser.newContext(), server.url, 'Ana');
    await write(ana, 'Dig first.');
    const eli = await Writer.open(await browser.newContext(), await ana.shareLink(), 'Eli');
    await expect.poll(() => eli.text()).toBe('Dig first.');
    const elis = await settings(eli);
    await press(elis, 'Set up a vault');
    startVault((await bothLinks(eli, elis)).keepLink);
    const vault = await settings(ana);
    await expect(vault).toContainText('The device that set it up keeps it fresh.');

    await lockAlone(ana);
    await settings(ana);
    await expect(vault).toContainText('no longer in the space. The vault gets nothing new. Set up another.');
    const link = await ana.page.evaluate(async () =>
      (await globalThis.peerloom?.session.locks())?.link('read'),
    );
    const reader = await Writer.open(await browser.newContext(), link ?? '');
    const readers = await settings(reader);
    await expect(readers.getByRole('button')).toHaveText(['Fetch from it']);

    await press(vault, 'Set up another');
    dataDir = join(root, 'another');
    await startVault((await bothLinks(ana, vault)).keepLink).says('It keeps 1 file');
    await expect(vault).toContainText('This device adds what’s new every ten minutes');
    await press(vault, 'Stop using it');
    await press(vault, 'Stop for everyone');
    await expect(readers).toContainText('Only those who can edit can set one up.');
    await expect(readers.getByRole('button')).toHaveCount(0);
  },
);
