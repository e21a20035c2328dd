/** Plain writes beside a converted text, with floors and erasures. */
import { expect, test } from 'vitest';
import { diskOf } from '../../sim/year/erasures.ts';
import { story, type Person } from '../readers/committee.testing.ts';

const plain = ({ space }: Person) => space.document('d').collection('r');
const texts = ({ space }: Person) => space.document('d').collection('r', { texts: ['t'] });
const shown = (person: Person) =>
  plain(person)
    .toJSON()
    .map(({ t }) => t as string);

type Edit = (string: string) => string;
const seed = 'one zebra two okapi three';
/** Every pair is tried: one as a plain write, the other as an edit of the text. */
const edits: Edit[] = [
  string => `${string} end 👍`,
  string => string.replace('zebra ', ''),
  string => string.replace('zebra', 'horse'),
  string => string.replace(' okapi', '').replace('one', 'first'),
  string => string.replace('two', 'two more'),
];
const pairs = edits.flatMap(a => edits.map(b => [a, b] as const));
const secrets = pairs.map((_, at) => (string: string) => string.replace(/zebra|okapi/g, `$&${String(at)}x`));

test.each(['nothing', 'the plain write', 'the text’s edit'])(
  '[FIELD4] a floor and an erasure change no merge and keep no deleted word, if %s comes late',
  async late => {
    const run = async (erases: boolean) => {
      let result: unknown[] = [];
      await story(async (committee, world) => {
        const ana = await committee.join('Ana');
        let bo = await committee.join('Bo', ana.space.link);
        await committee.keepOnly(ana, bo);
        const ids = secrets.map(mark => plain(ana).add({ t: mark(seed) }));
        await world.sleep(10_000);
        await bo.space.close();
        bo = await committee.open(bo.device, { mailbox: false, signaling: [] });
        const [old, current] = late === 'the text’s edit' ? [ana, bo] : [bo, ana];
        for (const [at, [write, edit]] of pairs.entries()) {
          plain(old).update(ids[at]!, { t: secrets[at]!(write(seed)) });
          texts(current).update(ids[at]!, { t: secrets[at]!(edit(seed)) });
        }
        await world.sleep(1000);
        await bo.space.close();
        const comeBack = async () => {
          bo = await committee.open(bo.device);
          await world.sleep(60_000);
        };
        const expectClean = async (person: Person) => {
          expect(shown(person)).toEqual(shown(ana));
          const words = new Set((await diskOf(person.device)).match(/(zebra|okapi)\d+x/g));
          expect([...words].filter(word => !shown(ana).join().includes(word))).toEqual([]);
        };
        const erase = async () => {
          const before = shown(ana);
          const erased = ana.space.locks.eraseHistory('Ana');
          await world.sleep(30_000);
          expect([await erased, shown(ana)]).toEqual([{ ok: true }, before]);
          await expectClean(ana);
        };
        if (late === 'nothing') await comeBack();
        else {
          if (erases) await erase();
          await comeBack();
        }
        result = shown(ana);
        expect(shown(bo)).toEqual(result);
        if (!erases) return;
        await expectClean(await committee.join('Rita', ana.space.locks.link('read')));
        await erase();
        for (const id of ids) texts(ana).text(id, 't').insert(0, '>');
        await world.sleep(10_000);
        expect(shown(bo)).toEqual(result.map(one => `>${String(one)}`));
      });
      return result;
    };
    expect(await run(true)).toEqual(await run(false));
  },
  60_000,
);
