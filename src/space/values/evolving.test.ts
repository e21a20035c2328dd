/** Two versions of an app on one document. */
import * as fc from 'fast-check';
import * as v from 'valibot';
import { describe, expect, expectTypeOf, test, vi } from 'vitest';
import * as z from 'zod';
import { share } from '../../../scripts/commit.mjs';
import { diskOf } from '../../sim/year/erasures.ts';
import { story } from '../readers/committee.testing.ts';
import type { ChangeEvent, SpaceDocument } from '../space-document.ts';
import { documentSource } from '../views/sources.ts';
import { tick, useDevices } from './devices.testing.ts';

const devices = useDevices();
const plain = (document: SpaceDocument) => document.collection('sites');
const texts = (document: SpaceDocument) => document.collection('sites', { texts: ['notes'] });

describe('kinds under one name', () => {
  const kinds = {
    list: { write: d => d.list('it').push(1), read: d => d.list('it').toJSON(), twice: [1, 1] },
    map: { write: d => d.map('it').counter('n').add(1), read: d => d.map('it').toJSON(), twice: { n: 2 } },
    set: { write: d => d.set('it').add(1), read: d => d.set('it').toJSON(), twice: [1] },
    counter: { write: d => d.counter('it').add(1), read: d => d.counter('it').toJSON(), twice: 2 },
    collection: {
      write: d => d.collection('it').add({ x: 1 }),
      read: d => d.collection('it').toJSON(),
      twice: [0, 1].map(() => ({ id: expect.any(String) as unknown, x: 1 })),
    },
  } satisfies Record<string, Record<'write' | 'read', (d: SpaceDocument) => unknown> & { twice: unknown }>;

  test('[MAP8] each handle and each program’s snapshot shows its own kind, and can go on writing', async () => {
    const { spaces, sync } = await devices();
    const pairs = Object.values(kinds).flatMap(a =>
      Object.values(kinds).flatMap(b => (a === b ? [] : [[a, b]])),
    );
    const sides = pairs.flatMap((pair, at) =>
      pair.map((kind, side) => ({ ...kind, document: spaces[side]!.document(String(at)) })),
    );
    for (let round = 0; round < 2; round++) {
      for (const { write, document } of sides) write(document);
      await sync();
    }
    for (const { read, twice, document } of sides) {
      expect([read(document), document.toJSON()], document.name).toEqual([twice, { it: twice }]);
      expect(read(spaces[2].document(document.name))).toEqual(twice);
    }
  });

  test('[MAP3] a first record over an earlier list or map throws with a way out, and reading does not', async () => {
    const { ana } = await devices();
    ana.list('list').push(1);
    ana.map('map').set('a', 1);
    for (const name of ['list', 'map']) {
      const records = ana.collection(name);
      expect([records.toJSON(), records.get('a'), records.invalid()]).toEqual([[], undefined, []]);
      expect(() => records.add({})).toThrow('by ensure(id, fields) into a collection of another name');
      expect(() => records.ensure('a', {})).toThrow(`holds a ${name}`);
    }
    expect(ana.toJSON()).toEqual({ list: [1], map: { a: 1 } });
  });
});

describe('a field that becomes a text', () => {
  async function withSite() {
    const made = await devices();
    const id = plain(made.cy).add({ notes: 'Roof leaks. Door sticks.' });
    await made.sync();
    made.part();
    const expectNotes = async (notes: unknown) => {
      await made.sync();
      for (const document of made.all)
        expect([plain(document).get(id)?.notes, texts(document).text(id, 'notes').toString()]).toEqual([
          notes,
          notes,
        ]);
    };
    return { ...made, id, expectNotes };
  }

  test('[FIELD2] concurrent conversions give one text, which reading does not store, and an undo keeps', async () => {
    const { ana, bo, id, expectNotes, spaces, network } = await withSite();
    const notes = texts(bo).text(id, 'notes');
    const caret = notes.relativePosition(5, 1);
    expect([notes.toString(), bo.canUndo]).toEqual(['Roof leaks. Door sticks.', false]);
    texts(ana).update(id, { notes: 'Roof leaks. Door is fine 👍' });
    notes.insert(0, 'Urgent: ');
    await expectNotes('Urgent: Roof leaks. Door is fine 👍');
    expect(notes.indexOf(caret)).toBe(13);
    ana.undo();
    await expectNotes('Urgent: Roof leaks. Door sticks.');
    await spaces[0].close();
    expect(plain((await network.open('Ana')).document('d')).get(id)?.notes).toBe(
      'Urgent: Roof leaks. Door sticks.',
    );
  });

  test('[FIELD3] the plain string of an old version is merged, once, however many devices edit on', async () => {
    const { ana, bo, cy, id, expectNotes, part } = await withSite();
    texts(ana).update(id, { notes: 'Urgent: Roof leaks. Door sticks.' });
    plain(cy).update(id, { notes: 'Roof leaks badly. Door works.' });
    await expectNotes('Urgent: Roof leaks badly. Door works.');
    part();
    texts(ana).text(id, 'notes').delete(0, 8);
    plain(bo).update(id, { notes: 'Urgent: Roof leaks badly. Door works. Bye' });
    await expectNotes('Roof leaks badly. Door works. Bye');
  });

  test('[FIELD3] conversions of different strings keep the later one, and what was typed into both', async () => {
    const { ana, bo, id, expectNotes, sync } = await withSite();
    texts(ana).text(id, 'notes').insert(0, '[ana]');
    plain(bo).update(id, { notes: 'Roof leaks badly.' });
    texts(bo).text(id, 'notes').insert(0, '[bo]');
    await sync();
    const notes = plain(ana).get(id)?.notes as string;
    expect(notes.replace('[ana]', '')).toBe('[bo]Roof leaks badly.');
    expect(notes).toContain('[ana]');
    await expectNotes(notes);
  });

  test('[REVERT5] an undo takes back one step, also an overwritten or a converted one', async () => {
    const { ana, bo, sync } = await devices();
    for (const [hers, undone] of [
      [plain, 'ANA one BO 👍'],
      [texts, 'ANA one two'],
    ] as const) {
      const id = plain(bo).add({ notes: 'one two' });
      plain(bo).update(id, { notes: 'one BO 👍' });
      await sync();
      hers(ana).update(id, { notes: 'ANA one BO 👍' });
      await sync();
      expect(bo.undo()).toBe(true);
      await sync();
      expect(plain(ana).get(id)?.notes).toBe(undone);
      bo.redo();
      expect(plain(bo).get(id)?.notes).toBe('ANA one BO 👍');
    }
  });

  test('[REVERT5] an undo takes back a plain string whose merge is stored', async () => {
    const { ana, bo, id, expectNotes } = await withSite();
    texts(ana).text(id, 'notes').insert(0, '!');
    plain(bo).update(id, { notes: 'Roof leaks badly. Door works.' });
    await expectNotes('!Roof leaks badly. Door works.');
    texts(ana).text(id, 'notes').insert(0, '!');
    await expectNotes('!!Roof leaks badly. Door works.');
    bo.undo();
    await expectNotes('!!Roof leaks. Door sticks.');
  });

  test('a removed text begins empty again, and a rolled back conversion leaves nothing', async () => {
    const { ana, id, expectNotes } = await withSite();
    const fail = () =>
      ana.transact(() => {
        texts(ana).update(id, { notes: 'Roof leaks.' });
        throw new Error('no');
      });
    expect(fail).toThrow('no');
    await expectNotes('Roof leaks. Door sticks.');
    for (const notes of ['Roof', undefined, '', undefined, 'New']) {
      texts(ana).update(id, { notes });
      expect(plain(ana).get(id)?.notes).toBe(notes);
    }
    await expectNotes('New');
  });
});

describe('a schema', () => {
  const Task = z.object({ title: z.string().min(1), tags: z.array(z.string()).default([]) });
  const schemas = {
    zod: Task,
    'zod, with the id': Task.extend({ id: z.string() }),
    valibot: v.strictObject({
      title: v.pipe(v.string(), v.minLength(1)),
      tags: v.optional(v.array(v.string()), []),
    }),
  };

  test.each(Object.entries(schemas))(
    '[SCHEMA1] of %s refuses a wrong write, and fills defaults on reading',
    async (_, schema) => {
      const { ana } = await devices();
      const tasks = ana.collection('sites', { schema });
      expect(() => tasks.add({ title: '' })).toThrow(/does not fit the schema of "sites": title: /);
      expect(() => tasks.ensure('a', { title: 7 as never })).toThrow(TypeError);
      const id = tasks.add({ title: 'Milk' });
      expect(() => tasks.update(id, { tags: [1 as never] })).toThrow('tags.0: ');
      expect(() => tasks.update(id, { title: undefined as never })).toThrow('title: ');
      tasks.update(id, { title: 'Tea' });
      expect([ana.toJSON(), plain(ana).toJSON()]).toEqual([
        { sites: [{ id, title: 'Tea', tags: [] }] },
        [{ id, title: 'Tea' }],
      ]);
      expect(Object.isFrozen(tasks.get(id)?.tags)).toBe(true);
      expectTypeOf(tasks.get(id)?.tags).toEqualTypeOf<readonly string[] | undefined>();
    },
  );

  test('[SCHEMA2] what does not fit is stored, synced, left out and listed, and can be repaired or deleted', async () => {
    const { ana, bo, cy, sync } = await devices();
    const [wrong, first, worse, last] = [
      { title: 7, tags: 7, due: 'May' },
      { title: 'a' },
      {},
      { title: 'b' },
    ].map(one => plain(bo).add(one)) as [string, string, string, string];
    await sync();
    const source = documentSource(ana);
    const notify = vi.fn();
    source.subscribe(notify);
    source.get();
    const tasks = ana.collection('sites', { schema: Task });
    await Promise.resolve();
    expect(notify).toHaveBeenCalledOnce();
    const ids = () => tasks.toJSON().map(({ id }) => id);
    expect([ids(), tasks.get(wrong), source.get().sites]).toEqual([[first, last], undefined, tasks.toJSON()]);
    expect(tasks.invalid()).toMatchObject([
      { id: wrong, record: { title: 7 }, issues: [{ path: ['title'] }, { path: ['tags'] }] },
      { id: worse },
    ]);
    const between = tasks.add({ title: 'c' }, 1);
    tasks.move(first, 1);
    expect(ids()).toEqual([between, first, last]);
    expect(() => tasks.update(wrong, { title: '' })).toThrow('title');
    expect([
      tasks.update(wrong, { title: '7' }),
      tasks.update(wrong, { tags: [] }),
      tasks.delete(worse),
    ]).toEqual([true, true, true]);
    await sync();
    expect([tasks.invalid(), plain(cy).get(wrong)]).toEqual([
      [],
      { id: wrong, title: '7', tags: [], due: 'May' },
    ]);
  });

  test('[SCHEMA3] only what has changed is validated, and an equal schema keeps the snapshot', async () => {
    const { ana, bo, sync } = await devices();
    const ids = Array.from({ length: 50 }, () => plain(bo).add({ title: 'a' }));
    await sync();
    const validate = vi.fn(Task['~standard'].validate);
    const schema = { '~standard': { validate } };
    const before = ana.collection('sites', { schema }).toJSON();
    validate.mockClear();
    plain(bo).update(ids[7]!, { title: 'b' });
    plain(bo).move(ids[0]!, 30);
    await sync();
    const snapshot = ana.toJSON();
    expect(ana.collection('sites', { schema }).toJSON()[0]).toBe(before[1]);
    expect(validate).toHaveBeenCalledOnce();
    ana.collection('sites', { schema: Task.extend({}) });
    expect(ana.toJSON()).toBe(snapshot);
  });

  test('[FIELD2] a default is the seed of a text', async () => {
    const { ana, bo, part, sync } = await devices();
    const schema = z.object({ notes: z.string().default('todo') });
    const of = (document: SpaceDocument) => document.collection('sites', { schema, texts: ['notes'] });
    const [typed, updated, emptied] = [of(ana).add({}), of(ana).add({}), of(ana).add({})];
    await sync();
    part();
    expect([of(ana).text(typed, 'notes').toString(), plain(ana).get(typed)]).toEqual(['todo', { id: typed }]);
    of(ana).text(typed, 'notes').insert(4, '!');
    of(bo).text(typed, 'notes').insert(0, '?');
    of(ana).update(updated, { notes: 'A todo' });
    of(bo).update(updated, { notes: 'todo B' });
    of(bo).update(emptied, { notes: '' });
    await sync();
    expect(
      of(ana)
        .toJSON()
        .map(({ notes }) => notes),
    ).toEqual(['?todo!', 'A todo B', '']);
  });

  test('[SCHEMA1] a value that equals the default is stored', async () => {
    const { ana } = await devices();
    const schema = z.object({ urgent: z.boolean().default(false), notes: z.string().default('todo') });
    const tasks = ana.collection('sites', { schema, texts: ['notes'] });
    const id = tasks.add({});
    tasks.update(id, { urgent: false, notes: 'todo' });
    expect(plain(ana).get(id)).toEqual({ id, urgent: false, notes: 'todo' });
  });

  test('reading never throws, and bad options do', async () => {
    const { ana } = await devices();
    plain(ana).add({ title: 'a' });
    const throwing = v.pipe(
      v.any(),
      v.check(() => JSON.parse('{') as boolean),
    );
    for (const schema of [throwing, Task.refine(() => Promise.resolve(true))]) {
      const tasks = ana.collection('sites', { schema });
      expect([tasks.toJSON(), tasks.invalid().length]).toEqual([[], 1]);
      expect(() => tasks.add({ title: 'a' })).toThrow(/synchronous|JSON/);
    }
    expect(() => ana.collection('sites', { schema: {} as never })).toThrow('Standard Schema');
    for (const storedAs of [{ a: 'x', b: 'x' }, { a: 'id' }, { id: 'a' }, { a: 1 }, 'a', ['a']])
      expect(() => ana.collection('sites', { storedAs: storedAs as never })).toThrow('storedAs must');
  });

  test('[FIELD1] storedAs lets both versions edit one field, and events use the program’s names', async () => {
    const { ana, bo, sync, spaces } = await devices();
    const renamed = ana.collection('sites', { storedAs: { title: 'name' }, texts: ['title'] });
    const events: ChangeEvent[] = [];
    ana.subscribe(event => events.push(event));
    const id = plain(bo).add({ name: 'Barn' });
    plain(bo).ensure('own', {});
    plain(bo).move(id, 1);
    await sync();
    renamed.update(id, { title: 'Old Barn' });
    await sync();
    expect([plain(bo).get(id), renamed.get(id)]).toEqual([
      { id, name: 'Old Barn' },
      { id, title: 'Old Barn' },
    ]);
    expect(() => renamed.update(id, { name: 'x' })).toThrow('"name" is where storedAs keeps "title"');
    renamed.delete('own');
    ana.undo();
    const changes = events.flatMap(event => event.changes);
    expect(JSON.stringify(changes)).not.toMatch(/peerloom:|\\u0000|"name"[,\]]/);
    expect(changes.filter(({ kind }) => kind === 'collection').flatMap(change => change.changes)).toEqual([
      { type: 'added', id },
      { type: 'added', id: 'own' },
      { type: 'moved' },
      { type: 'removed', id: 'own' },
      { type: 'added', id: 'own' },
    ]);
    const written = changes.filter(({ path }) => path.join() === `sites,${id},title`);
    expect(written.map(({ author }) => [author?.deviceId, author?.mine])).toEqual([
      [spaces[1].runtime.replica.deviceId, false],
      [spaces[0].runtime.replica.deviceId, true],
    ]);
  });
});

describe('ensure', () => {
  const seed = { size: 1, colour: 'red', notes: 'Welcome.' };

  test('[ENSURE1] adds a record once, below every edit, with its text once', async () => {
    const { ana, bo, cy, all, part, sync } = await devices();
    part();
    expect([texts(ana).ensure('home', seed), texts(ana).ensure('home', {}), ana.canUndo]).toEqual([
      true,
      false,
      false,
    ]);
    texts(ana).update('home', { size: 2, colour: undefined, notes: 'Welcome. Hi!' });
    await tick();
    texts(bo).ensure('home', seed);
    texts(bo).text('home', 'notes').insert(0, '> ');
    const last = texts(bo).add({});
    texts(cy).ensure('home', { ...seed, notes: 'Hello.' });
    await sync();
    const home = { id: 'home', size: 2, notes: '> Welcome. Hi!' };
    for (const document of all) expect(texts(document).toJSON()).toEqual([home, { id: last }]);
    for (const index of [1, 0, 1]) {
      texts(cy).move('home', index);
      expect(texts(cy).toJSON()[index]).toEqual(home);
    }
  });

  test('[ENSURE2] never revives a deleted record, of which an erasure and a floor keep only a hash', () =>
    story(async (committee, world) => {
      const ana = await committee.join('Ana');
      const bo = await committee.join('Bo', ana.space.link);
      await committee.keepOnly(ana, bo);
      await bo.space.close();
      const sites = texts(ana.space.document('d'));
      const added = sites.add(seed);
      for (const id of ['zebra-id', 'kept'])
        sites.ensure(id, { notes: `${id.slice(0, 4)}-words and zebra-words` });
      sites.update('kept', { notes: 'kept-words' });
      sites.move('zebra-id', 2);
      for (const id of [added, 'zebra-id']) sites.delete(id);
      const kept = [{ id: 'kept', notes: 'kept-words' }];
      const rita = await committee.join('Rita', ana.space.locks.link('read'));
      expect(await diskOf(rita.device)).not.toContain('zebr');
      expect(texts(rita.space.document('d')).toJSON()).toEqual(kept);
      ana.space.document('d').undo();
      await world.sleep(10_000);
      expect(texts(rita.space.document('d')).get('zebra-id')).toBeDefined();
      sites.delete('zebra-id');

      const erased = ana.space.locks.eraseHistory('Ana');
      await world.sleep(30_000);
      expect(await erased).toEqual({ ok: true });
      expect(await diskOf(ana.device)).not.toMatch(new RegExp(`zebr|${added}`));
      for (const id of [added, 'zebra-id'])
        expect([sites.ensure(id, seed), sites.update(id, seed)]).toEqual([false, false]);

      const { space } = await committee.open(bo.device);
      const late = texts(space.document('d'));
      for (const id of [added, 'zebra-id']) expect(late.ensure(id, seed)).toBe(true);
      late.ensure('kept', { notes: 'kept-words and zebra-words' });
      late.text('kept', 'notes').insert(0, 'late ');
      await world.sleep(60_000);
      for (const one of [sites, late])
        expect(one.toJSON()).toEqual([{ id: 'kept', notes: 'late kept-words' }]);
      const history = sites.history('kept');
      world.pauseFor(history);
      expect((await history).map(({ author, fields }) => [author, fields.notes?.to])).toEqual([
        [undefined, 'kept-words'],
        [undefined, expect.stringContaining('late kept-words')],
      ]);
    }));
});

test(
  'two versions on three devices, with partitions: no edit is lost, and each reads only valid records',
  { tags: 'rest', timeout: 300_000 },
  async () => {
    const { spaces, network, sync } = await devices();
    const names = ['Ana', 'Bo', 'Cy'];
    const V1 = z.object({ name: z.string(), notes: z.string(), size: z.number() });
    const V2 = z.object({
      title: z.string(),
      notes: z.string(),
      size: z.number().max(4),
      done: z.boolean().default(false),
    });
    const action = fc.record({
      device: fc.nat(2),
      type: fc.constantFrom(
        'add',
        'ensure',
        'title',
        'size',
        'done',
        'notes',
        'notes',
        'notes',
        'mistake',
        'move',
        'delete',
      ),
      at: fc.nat(7),
    });
    const round = fc.record({ actions: fc.array(action, { maxLength: 8 }), absent: fc.nat(2) });
    let count = 0;
    const property = fc.property(fc.array(round, { minLength: 2, maxLength: 4 }), async rounds => {
      const documents = spaces.map(space => space.document(String(count)));
      count++;
      // Cy has not updated.
      const apps = documents.map((document, device) =>
        device === 2
          ? document.collection('sites', { schema: V1 })
          : document.collection('sites', { schema: V2, storedAs: { title: 'name' }, texts: ['notes'] }),
      ) as unknown as ReturnType<typeof plain>[];
      const [added, deleted] = [new Set<string>(), new Set<string>()];
      const words: [id: string, word: string][] = [];
      const writes: { id: string; field: string; value: unknown }[] = [];
      const expectValid = () =>
        apps.forEach((app, device) => {
          for (const record of app.toJSON()) (device === 2 ? V1 : V2).parse(record);
          expect(documents[device]?.toJSON().sites ?? []).toEqual(app.toJSON());
        });
      for (const { actions, absent } of rounds) {
        network.partition(...names.map(name => [name]));
        for (const { device, type, at } of actions) {
          const [app, title] = [apps[device]!, device === 2 ? 'name' : 'title'];
          const record = app.toJSON()[at % app.toJSON().length];
          const fields = { [title]: 'new', notes: 'start.', size: 0 };
          const write = (id: string, field: string, value: string | number | boolean) => {
            if (app.get(id)?.[field] !== value)
              writes.push({ id, field: field === title ? 'name' : field, value });
            app.update(id, { [field]: value });
          };
          if (type === 'ensure') added.add((app.ensure(String(at % 2), fields), String(at % 2)));
          else if (type === 'add' || record === undefined) added.add(app.add(fields));
          else if (type === 'title') write(record.id, title, `title${String(count++)}`);
          else if (type === 'size') write(record.id, 'size', device === 2 ? at : at % 5);
          else if (type === 'done' && device < 2) write(record.id, 'done', record.done !== true);
          else if (type === 'move') app.move(record.id, at);
          else if (type === 'delete' && at < 3) deleted.add((app.delete(record.id), record.id));
          else if (type === 'mistake') {
            app.update(record.id, { [title]: 'MISTAKE', notes: `MISTAKE ${record.notes as string}` });
            documents[device]?.undo();
          } else {
            const word = `<${String(count++)}>`;
            words.push([record.id, word]);
            app.update(record.id, {
              notes: at % 2 ? `${word} ${record.notes as string}` : `${record.notes as string} ${word}`,
            });
          }
        }
        network.partition([names[absent]!]);
        await network.sync(...spaces.filter((_, device) => device !== absent));
        expectValid();
      }
      await sync();
      expectValid();
      const stored = plain(documents[0]!);
      for (const document of documents) expect(plain(document).toJSON()).toEqual(stored.toJSON());
      const live = [...added].filter(id => !deleted.has(id)).sort();
      for (const app of apps)
        expect([...app.toJSON(), ...app.invalid()].map(({ id }) => id).sort()).toEqual(live);
      expect(JSON.stringify(stored.toJSON())).not.toContain('MISTAKE');
      for (const [id, word] of words) if (!deleted.has(id)) expect(stored.get(id)?.notes).toContain(word);
      for (const id of live) {
        expect((stored.get(id)?.notes as string).match(/start/g)).toHaveLength(1);
        const history = await stored.history(id);
        expect(
          (await plain(documents[2]!).history(id)).map(({ version, fields }) => ({ version, fields })),
        ).toEqual(history.map(({ version, fields }) => ({ version, fields })));
        for (const [field, all] of Map.groupBy(
          writes.filter(write => write.id === id),
          write => write.field,
        )) {
          // One of the edits shows, never the first value; and the history has every other.
          expect(all.map(({ value }) => value)).toContain(stored.get(id)?.[field]);
          for (const { value } of all)
            expect(history.map(({ fields }) => fields[field]?.to)).toContain(value);
        }
      }
    });
    await fc.assert(property, { numRuns: Number(process.env.RUNS ?? share(40)) });
  },
);
