/** A vault and its devices in this process, on a real server and real WebRTC. */
import { createHash, randomBytes } from 'node:crypto';
import {
  cpSync,
  mkdirSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  renameSync,
  rmSync,
  writeFileSync,
} from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeAll, expect, test, vi } from 'vitest';
import { createSignalingServer, type SignalingServer } from '../signaling-server/server.ts';
import { concatBytes } from '../src/base/bytes.ts';
import { vaultPieceBytesMax } from '../src/base/limits.ts';
import { encodeLinkFragment } from '../src/base/space-keys.ts';
import { endNodeWebRtc } from '../src/net/node-webrtc/node-platform.ts';
import { nobleCrypto } from '../src/base/crypto.ts';
import { openEnd } from '../src/net/webrtc/mesh-end.testing.ts';
import { newIdentity, newSpace } from '../src/net/webrtc/space.testing.ts';
import { Mesh } from '../src/net/webrtc/mesh.ts';
import { asVisitor } from '../src/space/vault/fetch.ts';
import { bringUpToDate, generateKey, entryOf } from '../src/space/vault/keeper.ts';
import { nobody } from '../src/space/vault/room.ts';
import { Visit } from '../src/space/vault/visit.ts';
import { encodeEntry, signedPartOf } from '../src/services/vault/entry.ts';
import { encodeKeepFragment, roomKeysOf } from '../src/services/vault/link.ts';
import { readOptions } from './options.ts';
import { VaultFolder, vaultPoints } from './vault-folder.ts';
import { readKeepLink, readVaultOptions } from './vault-options.ts';
import { nodeNetwork } from './vault.ts';
import { Laptop, leaksOnDisk, never } from './vault.testing.ts';

const root = mkdtempSync(join(tmpdir(), 'peerloom-vault-'));
const newFolder = (): string => mkdtempSync(join(root, 'vault-'));
const opened: { close(): unknown }[] = [];
let server: SignalingServer;
let url: string;

beforeAll(async () => {
  server = await createSignalingServer({ distDir: '/nowhere', host: '127.0.0.1', port: 0 });
  url = `ws://127.0.0.1:${String(server.port)}/signal`;
});
afterAll(async () => {
  for (const thing of opened) await thing.close();
  await server.close();
  await endNodeWebRtc();
  rmSync(root, { recursive: true, force: true });
});

function closedAfterwards<T extends { close(): unknown }>(thing: T): T {
  opened.push(thing);
  return thing;
}
const laptop = async (secret?: Uint8Array) => closedAfterwards(await Laptop.open(url, secret));

/** Ana has set up a vault, which has a whole file and one more. */
async function filled(bytesMax?: number, reach?: Parameters<Laptop['startVault']>[2]) {
  const [ana, dataDir] = [await laptop(), newFolder()];
  const vault = closedAfterwards(await ana.startVault(dataDir, bytesMax, reach));
  for (const text of ['One. ', 'Two. ']) {
    await ana.write(text);
    await ana.bringUpToDate();
  }
  return { ana, vault, dataDir };
}
const kindsIn = (dataDir: string) => readdirSync(join(dataDir, 'files')).map(name => name.split('.').at(-1));
const keyIn = (dataDir: string): Uint8Array =>
  readKeepLink((JSON.parse(readFileSync(join(dataDir, 'vault.json'), 'utf8')) as { link: string }).link)!.key;
const failure = (reason: string) => ({ name: 'VisitFailed', reason });
const diskFull = () => Promise.reject(Object.assign(new Error('no space left'), { code: 'ENOSPC' }));

test.concurrent(
  '[VAULT7] a new device gets a space from the vault alone, also a file of many pieces',
  { tags: 'slow' },
  async () => {
    const { ana, vault, dataDir } = await filled();
    await ana.write(randomBytes(vaultPieceBytesMax * 1.5).toString('hex'));
    await ana.bringUpToDate();
    await ana.bringUpToDate();
    expect(kindsIn(dataDir)).toEqual(['whole', 'part', 'part']);
    expect(vault.listing.files[2]?.bytes).toBeGreaterThan(3 * vaultPieceBytesMax);
    const next = await laptop(ana.secret);
    expect(await next.fetch(ana.firstKey)).toMatchObject({ refused: undefined });
    expect(next.text).toBe(ana.text);
    expect(await (await laptop()).fetch(ana.firstKey)).toMatchObject({ refused: 'another-space', added: 0 });
  },
);

test.concurrent(
  '[LOCK11] a vault’s disk holds none of a thousand words, and no id of the space',
  { tags: 'slow' },
  async () => {
    const { files, found, search, batches } = await leaksOnDisk(url, newFolder());
    expect({ files, found }).toEqual({ files: 2, found: {} });
    expect(search.in(batches.map(batch => Buffer.from(batch)))).toMatchObject({
      word: 1000,
      'space id': 1,
      'replica id': 1,
    });
  },
);

test.concurrent.each([
  ['changed', (bytes: Buffer) => bytes.fill(bytes[100]! ^ 1, 100, 101)],
  ['shortened', (bytes: Buffer) => bytes.subarray(0, -1)],
])(
  '[LOCK11] [VAULT9] a %s file is refused, the vault says so, and the next visit replaces it',
  { tags: 'slow' },
  async (_how, damage) => {
    const { ana, vault, dataDir } = await filled();
    const path = join(dataDir, 'files', readdirSync(join(dataDir, 'files'))[1]!);
    writeFileSync(`${path}.new`, damage(readFileSync(path)));
    renameSync(`${path}.new`, path);
    const next = await laptop(ana.secret);
    expect(await next.fetch(ana.firstKey)).toMatchObject({ refused: 'seal' });
    expect(next.text).toBe('One. ');
    expect(vault.listing.files.map(({ isDamaged }) => isDamaged)).toEqual([false, true]);
    await ana.bringUpToDate();
    expect(kindsIn(dataDir)).toEqual(['whole']);
    expect(await next.fetch(ana.firstKey)).toMatchObject({ refused: undefined });
    expect(next.text).toBe('One. Two. ');
  },
);

test.each(['put.written', 'put.kept'])(
  '[VAULT14] an upload survives a direct link that replaces its relayed one at %s',
  { tags: 'rest' },
  async point => {
    const ana = await laptop();
    const dataDir = newFolder();
    const { platform } = ana.network;
    const heldSignals: (() => void)[] = [];
    const subscribe = vi.spyOn(Mesh.prototype, 'subscribe');
    let isHeld = true;
    const makePeer: typeof platform.makePeer = options => {
      const peer = platform.makePeer(options);
      const signal = peer.signal.bind(peer);
      peer.signal = data => {
        if (isHeld) heldSignals.push(() => signal(data));
        else signal(data);
      };
      return peer;
    };
    closedAfterwards(
      await ana.startVault(dataDir, undefined, async reached => {
        if (reached !== point || !isHeld) return;
        isHeld = false;
        for (const deliver of heldSignals) deliver();
        const [host, visitor] = new Set(subscribe.mock.contexts as Mesh[]);
        subscribe.mockRestore();
        await vi.waitUntil(() => host!.routeOf(visitor!.self) === 'direct', 30_000);
      }),
    );
    await ana.write(randomBytes(vaultPieceBytesMax).toString('hex'));
    const network = {
      ...ana.network,
      platform: { ...platform, makePeer },
    };
    await bringUpToDate(ana.space, network, never);
    expect(kindsIn(dataDir)).toEqual(['whole']);
    const next = await laptop(ana.secret);
    await next.fetch(ana.firstKey);
    expect(next.text).toBe(ana.text);
  },
);

test.concurrent(
  '[VAULT3] another device with the vault’s link cannot upload, delete or change its key',
  { tags: 'slow' },
  async () => {
    const { ana, vault, dataDir } = await filled();
    const before = readdirSync(join(dataDir, 'files'));
    const bytes = randomBytes(100);
    const file = { name: createHash('sha256').update(bytes).digest('hex'), isWhole: true, bytes: 100 };
    await asVisitor(ana.network, { key: ana.firstKey }, never, async visit => {
      await expect(visit.put(file, bytes)).rejects.toMatchObject(failure('not-owner'));
      await expect(visit.drop(vault.listing.files[0]!.name)).rejects.toMatchObject(failure('not-owner'));
      await expect(visit.rekey(generateKey())).rejects.toMatchObject(failure('not-owner'));
    });
    await Visit.during(ana.network, { key: ana.firstKey }, ana.device, never, visit =>
      expect(visit.put(file, randomBytes(100))).rejects.toMatchObject(failure('wrong-name')),
    );
    expect(readdirSync(join(dataDir, 'files'))).toEqual(before);
    expect(keyIn(dataDir)).toEqual(ana.firstKey);
  },
);

test.concurrent(
  '[VAULT4] beyond its quota a vault takes nothing, says so, and keeps what it has',
  { tags: 'slow' },
  async () => {
    const { ana, vault, dataDir } = await filled(5000);
    await ana.write(randomBytes(5000).toString('hex'));
    await expect(ana.bringUpToDate()).rejects.toMatchObject(failure('quota'));
    expect(vault.news.at(-1)).toMatchObject({ type: 'refused', reason: 'quota' });
    expect(kindsIn(dataDir)).toEqual(['whole', 'part']);
  },
);

test.concurrent(
  '[VAULT6] wherever a vault is stopped, its folder has a valid chain of backups with all that it acknowledged',
  { tags: 'slow' },
  async () => {
    const stops: { point: string; copy: string; acknowledged: string }[] = [];
    let [dataDir, acknowledged] = ['', ''];
    const all = await filled(undefined, point => {
      // What `kill -9` would leave here.
      if (dataDir !== '')
        cpSync(dataDir, stops[stops.push({ point, copy: newFolder(), acknowledged }) - 1]!.copy, {
          recursive: true,
        });
      return Promise.resolve();
    });
    const { ana } = all;
    const keys = [ana.keys];
    dataDir = all.dataDir;
    for (const isLocked of [false, true]) {
      acknowledged = ana.text;
      await ana.write('More. ');
      if (isLocked) ana.rotateKey();
      await ana.bringUpToDate();
    }
    keys.push(ana.keys);
    expect(new Set(stops.map(({ point }) => point))).toEqual(new Set(vaultPoints));
    for (const { point, copy, acknowledged } of stops) {
      const folder = new VaultFolder(copy);
      await folder.scan();
      const next = await laptop(ana.secret);
      for (const { name, isDamaged } of folder.files) {
        expect(isDamaged, point).toBe(false);
        const encrypted = new Uint8Array(await folder.read(name, 0));
        for (next.keys of keys) await next.space.take(encrypted);
      }
      expect(next.text, point).toContain(acknowledged);
      expect([ana.firstKey, keyIn(dataDir)], point).toContainEqual(keyIn(copy));
    }
  },
);

test.concurrent(
  '[VAULT6] a disk that is full at any step loses nothing, and the vault goes on when there is room',
  { tags: 'slow' },
  async () => {
    let fullAt = '';
    const { ana, vault, dataDir } = await filled(undefined, point =>
      point === fullAt ? diskFull() : Promise.resolve(),
    );
    for (fullAt of vaultPoints.filter(point => point.startsWith('put.'))) {
      const before = readdirSync(join(dataDir, 'files'));
      await ana.write('More. ');
      await expect(ana.bringUpToDate()).rejects.toMatchObject(failure('disk-full'));
      expect(kindsIn(dataDir)).not.toContain('incoming');
      expect(readdirSync(join(dataDir, 'files'))).toEqual(expect.arrayContaining(before));
    }
    fullAt = '';
    await ana.bringUpToDate();
    expect(vault.trouble).toBeUndefined();
    const next = await laptop(ana.secret);
    await next.fetch(ana.firstKey);
    expect(next.text).toBe(ana.text);
  },
);

test.concurrent(
  '[VAULT8] a device that was restored from long ago fetches before it replaces anything',
  { tags: 'slow' },
  async () => {
    const { ana, dataDir } = await filled();
    const restored = Object.assign(await laptop(ana.secret), {
      device: ana.device,
      entry: ana.entry,
      notes: {},
    });
    await restored.bringUpToDate();
    expect(kindsIn(dataDir)).toEqual(['whole']);
    const next = await laptop(ana.secret);
    await next.fetch(ana.firstKey);
    expect(next.text).toBe('One. Two. ');
  },
);

test.concurrent(
  '[VAULT10] a vault is recorded in the space only once it has answered, and only its owner’s entry is trusted',
  { tags: 'rest' },
  async () => {
    const [ana, stop] = [await laptop(), new AbortController()];
    const waiting = bringUpToDate(ana.space, ana.network, stop.signal);
    await ana.write('One. ');
    stop.abort();
    await expect(waiting).rejects.toMatchObject(failure('cut'));
    expect(ana.entry).toBeUndefined();
    closedAfterwards(await ana.startVault(newFolder()));
    await ana.bringUpToDate();
    const entry = { ...(await entryOf(ana.space))!, key: generateKey() };
    const signature = await (await nobody()).sign(signedPartOf(ana.keys.spaceId, entry));
    ana.entry = concatBytes(encodeEntry(entry), signature);
    expect(await entryOf(ana.space)).toBeUndefined();
    expect(await ana.bringUpToDate()).toBeUndefined();
  },
);

test.concurrent(
  '[VAULT11] after key rotations the vault gets the last key, another vault in its room gets none, and the old key finds nothing',
  { tags: 'slow' },
  async () => {
    const { ana, vault, dataDir } = await filled();
    await vault.close();
    ana.rotateKey();
    await expect(ana.bringUpToDate()).rejects.toMatchObject(failure('away'));
    const elis = newFolder();
    const impostor = closedAfterwards(await ana.startVault(elis));
    const again = closedAfterwards(await ana.startVault(dataDir));
    ana.rotateKey();
    await ana.bringUpToDate();
    const { key, former } = (await entryOf(ana.space))!;
    expect([keyIn(dataDir), former, keyIn(elis)]).toEqual([key, [], ana.firstKey]);
    expect(kindsIn(dataDir)).toEqual(['whole']);
    await Promise.all([impostor.close(), again.close()]);

    // It is started with the link of the first time, as ever.
    expect(closedAfterwards(await ana.startVault(dataDir)).ignoresLink).toBe(false);
    const eli = await laptop(ana.secret);
    await expect(eli.fetch(ana.firstKey)).rejects.toMatchObject(failure('away'));
    expect(await eli.fetch(key)).toMatchObject({ refused: 'another-space', added: 0 });
    const next = Object.assign(await laptop(ana.secret), { keys: ana.keys });
    await next.fetch(key);
    expect(next.text).toBe('One. Two. ');
  },
);

test.concurrent(
  '[VAULT12] device and vault find each other again, whichever of them stops while the key changes',
  { tags: 'slow' },
  async () => {
    let isFull = false;
    const { ana, dataDir } = await filled(undefined, point =>
      point === 'link.written' && isFull ? diskFull() : Promise.resolve(),
    );
    const first = ana.entry;
    ana.rotateKey();
    // The space has the new key, and the vault has not.
    isFull = true;
    await expect(ana.bringUpToDate()).rejects.toMatchObject(failure('disk-full'));
    isFull = false;
    const entryThen = ana.entry;
    const { key, former } = (await entryOf(ana.space))!;
    expect([keyIn(dataDir), former]).toEqual([ana.firstKey, [ana.firstKey]]);
    await ana.bringUpToDate();
    // The vault has it, and the space has not noted that. Or a second tab has not learned of it at all.
    for (ana.entry of [entryThen, first]) {
      await ana.write('More. ');
      await ana.bringUpToDate();
      expect([keyIn(dataDir), await entryOf(ana.space)]).toMatchObject([key, { key, former: [] }]);
    }
    expect(kindsIn(dataDir)).toEqual(['whole', 'part', 'part']);
  },
);

test.concurrent(
  '[PEER7] a vault refuses a folder that is in use, has a readable copy, or has a damaged link',
  { tags: 'rest' },
  async () => {
    const [ana, other, dataDir] = [await laptop(), await laptop(), newFolder()];
    const vault = await ana.startVault(dataDir);
    await expect(ana.startVault(dataDir)).rejects.toThrow(/Another process/);
    await vault.close();
    const same = await other.startVault(dataDir);
    expect([same.ignoresLink, keyIn(dataDir)]).toEqual([true, ana.firstKey]);
    await same.close();
    writeFileSync(join(dataDir, 'vault.json'), '{"ver');
    await expect(ana.startVault(dataDir)).rejects.toThrow(/is damaged/);
    mkdirSync(join(dataDir, 'spaces'));
    await expect(ana.startVault(dataDir)).rejects.toThrow(/can be read/);
  },
);

test.concurrent('[PEER7] each kind of link is refused where the other belongs, and no refusal repeats it', async () => {
  const fragment = encodeLinkFragment(generateKey());
  const space = `https://x/s#${fragment}`;
  const keep = `https://x/s#${encodeKeepFragment({ key: generateKey(), owner: (await nobody()).deviceKey })}`;
  const read = (...args: string[]) => readVaultOptions(['--vault', '--data', 'here', ...args], {});
  expect(read('--link', keep, '--vault-max', '1.5GB')).toMatchObject({
    value: { link: keep, bytesMax: 1.5e9 },
  });
  expect(read()).toMatchObject({ value: { link: undefined, bytesMax: 2e9 } });
  expect(JSON.stringify(read('--link', space))).toContain('This is the link of a space');
  expect(JSON.stringify(readOptions(['--link', keep, '--data', 'here'], {}))).toContain(
    'This is a keep link',
  );
  const wrong = [
    [space],
    [`--link=${space}`],
    ['--link', keep.slice(0, -1)],
    ['--export', space],
    ['--link'],
  ];
  const values = ['--link', '--vault-max', '--vitals', '--signaling'].map(flag => [flag, space]);
  for (const args of [...wrong, ...values, ['--vault-max', '0MB'], ['--vault-max', '500']]) {
    expect(read(...args).ok).toBe(false);
    expect(JSON.stringify(read(...args))).not.toContain(fragment);
  }
});

test.each([
  [4, 'must-update'],
  [2, 'vault-outdated'],
])('[VAULT15] a visit to a vault of version %i fails as %s', async (version, reason) => {
  const key = generateKey();
  const room = { ...newSpace(), ...roomKeysOf(nobleCrypto, key) };
  const place = { ...nodeNetwork([url]), self: '0'.repeat(32) };
  const { transport } = await openEnd(place, room, 1, newIdentity(room, { version }));
  const ticking = setInterval(() => transport.tick(), 50);
  closedAfterwards({
    close() {
      clearInterval(ticking);
      transport.close();
    },
  });
  transport.setOnline(true);
  const visit = Visit.during(nodeNetwork([url]), { key, isExpected: true }, await nobody(), never, one =>
    one.list(),
  );
  await expect(visit).rejects.toMatchObject({ reason });
});
