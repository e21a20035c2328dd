/**
 * Scenarios in which two people edit the same position while partitioned. Single random steps collide too
 * rarely for that.
 */
import type { Snapshot } from './driver.ts';
import { lettersIn, pick } from './letters.ts';
import type { Person, Stage } from './person.ts';
import { textsOn } from './screen.ts';

interface Scene {
  readonly first: Person;
  readonly second: Person;
  readonly stage: Stage;
  /** Delivers everything. */
  readonly meet: () => Promise<void>;
}

type Clash = (scene: Scene, where: number) => Promise<void>;

async function apart(
  { first, second, meet }: Scene,
  ...work: readonly ((person: Person) => Promise<unknown>)[]
): Promise<void> {
  await second.setOnline(false);
  for (const [n, person] of [first, second].entries()) {
    await person.resume();
    await work[n % work.length]?.(person);
  }
  await meet();
  await first.resume();
}

/** A match outside code. */
function matchOf({ source }: Snapshot, pattern: RegExp, where: number): RegExpExecArray | undefined {
  return pick(
    [...source.matchAll(pattern)].filter(({ index }) => !source.slice(0, index).includes('`')),
    where,
  );
}

/** Both replace one value. Then one of them decides in Review, or writes over it. */
const replaceValue: Clash = async (scene, where) => {
  const { first, stage } = scene;
  const value = matchOf(first.look, /(?<= )(?:\d{3}|\p{L}{2})(?= |$)/gmu, where);
  if (value === undefined) return;
  const typed: string[] = [];
  await apart(scene, async person => {
    await person.select(value.index, value.index + value[0].length);
    typed.push(await person.type('N'));
  });
  const shown = (): string[] => typed.filter(text => first.look.conflicts.flat().includes(text));
  const stored = shown().find(text => first.look.source.includes(text));
  if (stored === undefined || where % 8 === 0) return;
  if (where % 8 > 2) return first.act('review', where >> 3);
  const from = first.look.source.indexOf(stored);
  await first.select(from, from + stored.length);
  await first.type('xx');
  stage.model.faults.push(...shown().map(text => `unsettled: ${text} was overwritten`));
};

const addWords: Clash = async (scene, where) => {
  const { first, stage, meet } = scene;
  const line = matchOf(first.look, /^[^|`\n]*\p{L}$/gmu, where);
  if (line === undefined) return;
  await first.select(line.index + line[0].length);
  await first.type(' ');
  await meet();
  const { from } = first.look;
  const typed: string[] = [];
  await apart(scene, async person => {
    await person.select(from);
    typed.push(await person.type('xx'));
  });
  const screen = textsOn(first.look).join('\n');
  if (![typed, typed.toReversed()].some(words => screen.includes(words.join(' '))))
    stage.model.faults.push(`joined: ${typed.join(' and ')}`);
};

/** One moves a task, and the other ticks it or its neighbour. */
const moveTask: Clash = async (scene, where) => {
  const tasks = matchOf(scene.first.look, /^(- \[ \] \p{L}[\p{L} ]*)\n- \[ \] \p{L}[\p{L} ]*$/gmu, where);
  if (tasks === undefined) return;
  const ticked = tasks[where % 2] ?? '';
  const letter = lettersIn(ticked).at(-1) ?? '';
  await apart(
    scene,
    person => person.select(tasks.index + tasks[0].length).then(() => person.press('Alt-ArrowUp')),
    person => person.select(tasks.index + ticked.length).then(() => person.press('Mod-Enter')),
  );
  if (!scene.first.look.lines.some(({ text, isTicked }) => isTicked && text.includes(letter)))
    scene.stage.model.faults.push(`tick: ${letter} has lost it in a move`);
};

/** One moves a line, and the other replaces its last word. */
const moveLine: Clash = async (scene, where) => {
  const line = matchOf(scene.first.look, /^(?:- \[.\] |#+ )?(\p{L})[\p{L} ]* (\p{L}+)$/gmu, where);
  if (line === undefined) return;
  const [{ length }, letter = '', word = ''] = line;
  const end = line.index + length;
  let typed = '';
  await apart(
    scene,
    person => person.select(end).then(() => person.press('Alt-ArrowDown')),
    async person => {
      await person.select(end - word.length, end);
      typed = await person.type('xx');
    },
  );
  if (!textsOn(scene.first.look).some(text => text.includes(letter) && text.includes(typed)))
    scene.stage.model.faults.push(`left behind: ${typed}`);
  await scene.first.act('review', where >> 3);
};

export async function clash(scene: Scene, where: number, which: number): Promise<void> {
  await scene.meet();
  await scene.first.resume();
  if (scene.first.look.conflicts.length > 0) return scene.first.act('review', which);
  return pick([replaceValue, addWords, replaceValue, moveTask, replaceValue, moveLine], which)?.(
    scene,
    where,
  );
}
