import { describe, expect, test } from 'vitest';
import { page, userEvent } from 'vitest/browser';
import '../../ui/fonts.css';
import '../../ui/tokens.css';
import { faultsInTheme } from '../../app/testing/axe.ts';
import { screenForEach } from '../../app/testing/screen.ts';
import { stories } from '../experiments/stories.ts';
import './lab-page.ts';
import './lab-teach.ts';
import { experiment, recording } from './recording.testing.ts';

const root = screenForEach();
const [story] = stories;

describe.each(['light', 'dark'])('accessibility, %s', scheme => {
  test.each([
    [1280, 800],
    [390, 844],
  ])('of the lesson on %d × %d', { tags: 'rest' }, async (width, height) => {
    document.documentElement.style.setProperty('color-scheme', scheme);
    await page.viewport(width, height);
    const lesson = document.createElement('lab-teach');
    lesson.stories = stories;
    root().append(lesson);
    await expect.element(page.getByRole('heading', { name: 'A lesson in 90 minutes' })).toBeVisible();
    for (const { id } of stories)
      expect(lesson.renderRoot.querySelector(`.experiment [href='#/wall/${id}']`)).not.toBeNull();
    expect(await faultsInTheme(scheme)).toEqual([]);
    expect(document.documentElement.scrollWidth).toBeLessThanOrEqual(width);
  });
  test('of the view for a projector', { tags: 'rest' }, async () => {
    document.documentElement.style.setProperty('color-scheme', scheme);
    await onWall();
    expect(await faultsInTheme(scheme)).toEqual([]);
  });
});

async function onWall(width = 1280, height = 720) {
  await page.viewport(width, height);
  const lab = document.createElement('lab-page');
  Object.assign(lab, { listings: stories, isOnWall: true });
  const played: unknown[] = [];
  lab.play = async asked => {
    played.push(asked.steps.find(step => !story!.experiment.steps.includes(step)));
    return { ...recording, experiment: asked };
  };
  root().append(lab);
  lab.show({ ...recording, experiment: story!.experiment }, 12_000, story, story!.setup.length - 1);
  await expect.element(page.getByRole('group', { name: story!.question })).toBeVisible();
  // It is enlarged once it knows its size.
  await expect.poll(() => lab.renderRoot.querySelector('main')!.offsetWidth).toBeLessThan(width);
  return { lab, played };
}

/** A slide's letters are a twentieth of its height; what is a fortieth is still read. */
test.each([
  [1280, 720],
  [1024, 768],
  [1920, 1080],
])('on a projector of %d × %d all words are large', async (width, height) => {
  const { lab } = await onWall(width, height);
  const told = lab.renderRoot.querySelector('lab-story')!;
  const map = lab.renderRoot.querySelector('lab-map')!;
  await expect.poll(() => map.renderRoot.querySelectorAll('.name').length).toBe(experiment.devices.length);
  const heights = [
    ...told.renderRoot.querySelectorAll('h1, legend, [aria-live] p, .guess button'),
    ...lab.renderRoot.querySelector('lab-transport')!.renderRoot.querySelectorAll('output'),
    ...map.renderRoot.querySelectorAll('.name'),
  ].map(element => Number.parseFloat(getComputedStyle(element).fontSize));
  const main = lab.renderRoot.querySelector('main')!;
  // The scale as it is set. One from the width of a word would depend on how that width is rounded.
  expect(Math.min(...heights) * Number(getComputedStyle(main).scale)).toBeGreaterThan(height / 40);
  expect(Math.round(main.getBoundingClientRect().right)).toBeLessThanOrEqual(width + 1);
});

test(
  'on a projector the class votes, sees the right answer, and partitions the devices by a line',
  { tags: 'rest' },
  async () => {
    const { lab, played } = await onWall();
    const right = story!.answers.find(({ isRight }) => isRight)!;
    const verdict = page.getByText('Nobody has booked yet.');
    expect(verdict.query()).toBeNull();
    await userEvent.click(page.getByRole('button', { name: story!.answers[0]!.words }));
    await expect.element(verdict).toBeVisible();
    const lit = lab.renderRoot.querySelector('lab-story')!.renderRoot.querySelector('.right')!;
    expect(lit.textContent.trim()).toBe(right.words);

    await userEvent.keyboard('{PageDown}');
    await expect.element(page.getByText('7.5 s', { exact: true })).toBeVisible();

    const map = lab.renderRoot.querySelector('lab-map')!;
    const ground = map.renderRoot.querySelector<HTMLElement>('.ground')!;
    const { left, top, width, height } = ground.getBoundingClientRect();
    ground.setPointerCapture = () => undefined;
    const fire = (type: string, x: number, y: number) =>
      ground.dispatchEvent(
        new PointerEvent(type, {
          clientX: left + x * width,
          clientY: top + y * height,
          pointerId: 1,
          bubbles: true,
        }),
      );
    fire('pointerdown', 0.42, 0.1);
    fire('pointermove', 0.42, 0.5);
    fire('pointerup', 0.42, 0.97);
    await expect
      .poll(() => played.at(-1))
      .toMatchObject({
        type: 'part',
        groups: [
          [0, 1],
          [2, 3, 4],
        ],
      });
  },
);
