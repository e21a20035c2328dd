/** Access control as a program uses it: real folders, real links, and the real signaling server. */
import { cp, mkdtemp, readdir, readFile, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, afterEach, beforeAll, beforeEach, expect, test, vi } from 'vitest';
import { releasedPath } from '../../../e2e/released/unpack.ts';
import { AlwaysOn } from '../../../headless/always-on.ts';
import { exportTo, importFrom } from '../../../headless/backup.ts';
import { createSignalingServer, type SignalingServer } from '../../../signaling-server/server.ts';
import { invitationOf } from '../link.ts';
import { openSpace, ReadOnly, type Space } from '../node.ts';

let server: SignalingServer;
let folder: string;
let signaling: string[];
const open = new Set<Space>();
const soon = { timeout: 90_000 };

beforeAll(async () => {
  server = await createSignalingServer({ distDir: '/nowhere', host: '127.0.0.1', port: 0 });
  signaling = [`ws://127.0.0.1:${String(server.port)}/signal`];
});
afterAll(() => server.close());
beforeEach(async () => {
  folder = await mkdtemp(join(tmpdir(), 'peerloom-locks-'));
});
afterEach(async () => {
  await Promise.all([...open].map(space => space.close()));
  open.clear();
  await rm(folder, { recursive: true, force: true });
});

/** A program that keeps the link that it was given at first. */
class Program {
  space!: Space;
  readonly name: string;
  link: string | undefined;

  private constructor(name: string, link: string | undefined) {
    this.name = name;
    this.link = link;
  }
  static async start(name: string, link?: string): Promise<Program> {
    const program = new Program(name, link);
    await program.open();
    program.link ??= program.space.link;
    return program;
  }
  async open(): Promise<void> {
    await (this.space as Space | undefined)?.close();
    const { link } = this;
    this.space = await openSpace({ folder: join(folder, this.name), signaling, link, autoReopen: false });
    open.add(this.space);
  }
  async follows(): Promise<void> {
    await vi.waitFor(() => expect(this.space.status.mustReopen).toBe(true), soon);
    await this.open();
  }
  async locks(stay: (id: string) => boolean, keepsLink = false): Promise<void> {
    const { locks: access } = this.space;
    const ids = (await access.candidates()).map(({ deviceId }) => deviceId).filter(stay);
    expect(await access.lock({ stay: ids, name: this.name, keepsLink })).toEqual({ ok: true });
    await this.follows();
  }
  write(words: string): void {
    this.space.page.insert(this.space.page.length, words);
  }
  reads(words: string): Promise<void> {
    return vi.waitFor(() => expect(this.space.page.toString()).toContain(words), soon);
  }
}

test(
  '[LOCK17] [LOCK8] links of each kind: the first stays good, a reader reads, and a new access list ends them all',
  { tags: 'slow' },
  async () => {
    const ana = await Program.start('Ana');
    ana.write('Before. ');
    expect(ana.space.locks.link('read')).toBeUndefined();
    expect(ana.space.locks.state).toMatchObject({ role: 'writer', isFounder: true, lock: undefined });
    await ana.locks(() => true, true);
    const [reader, bo] = [
      await Program.start('Reader', ana.space.locks.link('read')),
      await Program.start('Bo', ana.link),
    ];
    await bo.follows();
    await bo.reads('Before.');
    bo.write('By the first link. ');
    await reader.reads('By the first link.');
    expect(() => reader.write('No.')).toThrow(ReadOnly);
    expect(() => reader.space.document('todo').map('items').set('milk', true)).toThrow(ReadOnly);
    expect([reader.space.link, reader.space.locks.link('edit')]).toEqual([reader.link, undefined]);
    expect(await reader.space.locks.lock({ stay: [], name: '' })).toEqual({ ok: false, reason: 'reader' });

    const cy = await Program.start('Cy', bo.space.link);
    cy.write('By Bo’s link. ');
    // Cy's log may come before Bo's, and only a device whose log has come can stay.
    await Promise.all([ana.reads('By Bo’s link.'), ana.reads('By the first link.')]);
    expect(
      ana.space.locks.state.links.map(({ deviceId, entered }) => [deviceId === undefined, entered.length]),
    ).toEqual([
      [true, 1],
      [false, 1],
    ]);
    const invited = (await ana.space.locks.candidates()).find(one => one.invitedBy !== undefined);

    cy.space.network.setOnline(false);
    await Promise.all([ana.locks(id => id !== invited?.deviceId), bo.follows()]);
    cy.write(' Meanwhile.');
    cy.space.network.setOnline(true);
    ana.write('After.');
    await bo.reads('After.');
    for (const { space } of [
      reader,
      cy,
      await Program.start('Late', ana.link),
      await Program.start('Later', cy.link),
    ]) {
      await vi.waitFor(() => expect(space.locks.state.leftOut?.name).toBe('Ana'), soon);
      expect(space.page.toString()).not.toContain('After.');
    }

    expect(() => cy.write('No.')).toThrow(ReadOnly);
    expect(ana.space.page.toString()).not.toContain('Meanwhile.');

    // With a new link Cy goes on with the same copy, and what he wrote before he knew comes along.
    cy.link = ana.space.link;
    await cy.open();
    await cy.follows();
    await Promise.all([cy.reads('After.'), ana.reads('Meanwhile.')]);
  },
);

test(
  '[LOCK13] [LOCK15] [LOCK18] in a space from the first release, members must accept the first access list, and its files still open',
  { tags: 'rest' },
  async () => {
    const released = releasedPath('a15199c');
    const link = (await readFile(join(released, 'link.txt'), 'utf8')).trim();
    await cp(join(released, 'always-on'), join(folder, 'Ana'), { recursive: true });
    const [ana, bo] = [await Program.start('Ana', link), await Program.start('Bo', link)];
    const text = ana.space.page.toString();
    expect(text).not.toBe('');
    await bo.reads(text);
    bo.write('Bo is here.');
    await ana.reads('Bo is here.');
    expect(ana.space.locks.state).toMatchObject({ isFounder: false, founder: undefined });
    await ana.locks(() => true);
    await vi.waitFor(() => expect(bo.space.locks.state.offer?.name).toBe('Ana'), soon);
    expect(bo.space.status.mustReopen).toBe(false);
    bo.space.locks.answer(true);
    await bo.follows();
    bo.write(' Along.');
    await ana.reads(`${text}Bo is here. Along.`);

    // A device that never had the first secret opens a file from then, once it has the access list.
    const newLink = ana.space.link;
    await ana.space.close();
    const offline = (name: string, by: string) =>
      AlwaysOn.open({
        ...invitationOf(by),
        signalingUrls: [],
        dataDir: join(folder, name),
        name,
        offline: true,
      });
    const [old, fresh] = [await offline('Ana', link), await offline('Fresh', newLink)];
    await exportTo(join(folder, 'new.peerloom'), old.runtime);
    for (const file of [join(folder, 'new.peerloom'), join(released, 'space.peerloom')])
      expect(await importFrom(file, fresh.runtime)).toMatchObject({ ok: true });
    expect(fresh.replica.clock.size).toBe(old.replica.clock.size + 1);
    await Promise.all([old.close(), fresh.close()]);
  },
);

test(
  'candidates for an access list show their invitation link and last edit, and a device that was not shown blocks the list',
  { tags: 'rest' },
  async () => {
    const ana = await Program.start('Ana');
    const bo = await Program.start('Bo', ana.link);
    bo.write('Bo brings caxe');
    bo.space.page.delete('Bo brings ca'.length, 2);
    bo.write('ke.');
    await ana.reads('Bo brings cake.');
    const { locks: access } = ana.space;
    expect(await access.candidates()).toMatchObject([
      { link: undefined, wasKept: false, lastEdit: { text: 'Bo brings cake.' } },
    ]);
    expect(await access.lock({ stay: [], leave: [], name: 'Ana' })).toEqual({
      ok: false,
      reason: 'new-device',
    });
    await Promise.all([ana.locks(() => true), bo.follows()]);

    expect(bo.space.locks.state.hasEditLink).toBe(false);
    const cy = await Program.start('Cy', bo.space.link);
    expect(bo.space.locks.state.hasEditLink).toBe(true);
    cy.write('Cy.');
    await ana.reads('Cy.');
    // Cy's entry record is a batch of its own, which need not be delivered with the text.
    await vi.waitFor(async () => {
      const [bos, cys] = await ana.space.locks.candidates();
      expect([bos?.wasKept, cys?.wasKept, cys?.link?.deviceId]).toEqual([true, false, bos?.deviceId]);
    }, soon);
  },
);

test(
  'a device that missed more key rotations than old signaling rooms stay open needs no new link; a removed one remembers its removal',
  { tags: 'slow' },
  async () => {
    const ana = await Program.start('Ana');
    const [cy, eli] = [await Program.start('Cy', ana.link), await Program.start('Eli', ana.link)];
    cy.write('Cy. ');
    await ana.reads('Cy. ');
    await cy.space.close();
    const stays = (await ana.space.locks.candidates()).find(({ lastEdit }) => lastEdit)?.deviceId;
    for (let n = 0; n < 4; n++) await ana.locks(id => id === stays);
    ana.write('After four.');
    await cy.open();
    await cy.follows();
    await cy.reads('After four.');
    await vi.waitFor(() => expect(eli.space.locks.state.leftOut).toBeDefined(), soon);
    await Promise.all([ana.space.close(), cy.space.close()]);
    await eli.open();
    expect(eli.space.locks.state.leftOut?.name).toBe('Ana');
  },
);

test('a keyring that cannot be read opens nothing, and stays as it is', async () => {
  const ana = await Program.start('Ana');
  await ana.locks(() => true);
  await ana.space.close();
  const [name = ''] = await readdir(join(folder, 'Ana/keyrings'));
  const file = join(folder, 'Ana/keyrings', name);
  const text = await readFile(file, 'utf8');
  await writeFile(file, text.slice(0, 40));
  await expect(ana.open()).rejects.toMatchObject({ reason: 'disk', cause: { name: 'KeyringUnreadable' } });
  expect(await readFile(file, 'utf8')).toBe(text.slice(0, 40));
  await writeFile(file, text);
  await ana.open();
  expect(ana.space.locks.state.lock?.name).toBe('Ana');
});
