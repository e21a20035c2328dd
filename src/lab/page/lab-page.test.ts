import { describe, expect, onTestFinished, test } from 'vitest';
import { page, userEvent, type Locator } from 'vitest/browser';
import '../../ui/fonts.css';
import '../../ui/tokens.css';
import { accessibilityFaults, faultsInTheme } from '../../app/testing/axe.ts';
import { focused } from '../../app/testing/focus.ts';
import { screenForEach } from '../../app/testing/screen.ts';
import type { Experiment } from '../../recording/experiment.ts';
import { openLink } from '../../recording/link.ts';
import type { Story } from '../story.ts';
import './lab-page.ts';
import { experiment, recording } from './recording.testing.ts';

const story: Story = {
  id: 'model',
  title: 'Consensus in a partition',
  subtitle: 'Ten o’clock, twice',
  module: 'consensus',
  terms: ['Quorum'],
  goal: 'Explain it.',
  setup: [
    { atMs: 7000, text: 'Five friends share a boat.' },
    { atMs: 8000, text: '**Ana** and **Bo** are cut off.' },
  ],
  question: 'Who has the boat?',
  answers: [
    { words: 'The one who was first', isRight: false, reply: 'Nobody can say who that was.' },
    { words: 'The one who is among the three', isRight: true, reply: 'Three of five decide.' },
  ],
  explanation: [
    { atMs: 9800, text: 'Any three have one in common with any other three.', highlight: /granted/ },
  ],
  concept: {
    called: 'This is a quorum.',
    paper: 'A paper.',
    differs: 'Not at all.',
    usedIn: 'Bookings.',
    source: 'src/raft.ts',
  },
  tries: [
    {
      title: 'Leave out the partition',
      text: 'Who has it now?',
      atMs: 7500,
      change: { drop: ({ type }) => type === 'part' },
      expect: { words: 'anything', isSo: () => true },
    },
  ],
  questions: [],
  experiment,
  mustHappen: [],
  hash: '',
};

const root = screenForEach();
/** What was asked to be run, the last at the end. */
let played: Experiment[] = [];

async function open(atMs = 12_000) {
  played = [];
  const lab = document.createElement('lab-page');
  Object.assign(lab, { listings: [story, { ...story, id: 'other', title: 'The other', terms: ['Gossip'] }] });
  lab.play = async asked => {
    played.push(asked);
    return { ...recording, experiment: asked };
  };
  root().append(lab);
  lab.show(recording, atMs, story);
  await lab.updateComplete;
  return lab;
}
const moment = () => page.getByRole('slider', { name: 'The moment shown' }).first();
const device = (name: string) =>
  page.getByRole('button', { name: new RegExp(`^${name} (?:leader|follows|candidate|no leader)`) });
const lastStep = () => played.at(-1)?.steps.find(step => !experiment.steps.includes(step));

describe.each(['light', 'dark'])('accessibility, %s', scheme => {
  test.each([
    [1440, 900],
    [1024, 768],
    [390, 844],
    [844, 390],
  ])('of the whole page on %d × %d', { tags: 'rest' }, async (width, height) => {
    document.documentElement.style.setProperty('color-scheme', scheme);
    await page.viewport(width, height);
    await open();
    await expect.element(page.getByRole('button', { name: 'Play' })).toBeVisible();
    expect(await faultsInTheme(scheme)).toEqual([]);
    expect(document.documentElement.scrollWidth).toBeLessThanOrEqual(width);
  });
});

describe('by keys alone', () => {
  test(
    'arrow keys move the time, and the period key steps from event to event',
    { tags: 'rest' },
    async () => {
      await open();
      const slider = moment();
      (slider.element() as HTMLElement).focus();
      await userEvent.keyboard('{ArrowLeft}{Shift>}{ArrowLeft}{/Shift}');
      await expect.element(slider).toHaveAttribute('aria-valuenow', '11.89');
      await userEvent.keyboard('{Home}.');
      await expect.element(slider).not.toHaveAttribute('aria-valuenow', '3.00');
      await userEvent.keyboard('{End}');
      await expect.element(slider).toHaveAttribute('aria-valuenow', '20.00');
    },
  );

  test('the visitor partitions devices by name, and cuts a link one way', { tags: 'slow' }, async () => {
    await open();
    await userEvent.click(page.getByRole('button', { name: 'Partition' }));
    expect(focused()?.matches('input')).toBe(true);
    await userEvent.keyboard(' {Tab}{Tab} ');
    await userEvent.click(page.getByRole('button', { name: 'Cut', exact: true }));
    await expect.poll(lastStep).toEqual({
      type: 'part',
      atMs: 12_000,
      // It goes through the story's partition.
      groups: [[0], [1], [2], [3, 4]],
    });

    await userEvent.click(page.getByText('More', { exact: true }));
    await userEvent.click(page.getByRole('button', { name: /^Dov:/ }));
    await userEvent.click(page.getByRole('button', { name: 'Dov → Cleo' }));
    await userEvent.click(page.getByRole('button', { name: 'cut', exact: true }));
    await expect
      .poll(() => played.at(-1)?.steps.find(({ type }) => type === 'link'))
      .toMatchObject({ from: 3, to: 2, state: 'cut', bothWays: false });
  });
});

const button = (name: string) => page.getByRole('button', { name, exact: true });

test(
  'each step of the story moves the time and highlights its messages, by button and by key',
  { tags: 'rest' },
  async () => {
    const lab = await open(7000);
    const arrows = () =>
      lab.renderRoot.querySelector('lab-map')!.renderRoot.querySelectorAll('.arrow').length;
    await userEvent.click(button('Next'));
    await expect.element(moment()).toHaveAttribute('aria-valuenow', '8.00');
    await userEvent.click(button('The one who was first'));
    await expect.element(page.getByText('Nobody can say who that was.')).toBeVisible();
    expect([page.getByText('Any three have one in common').query(), arrows()]).toEqual([null, 0]);

    await userEvent.keyboard('{ArrowRight}');
    await expect.element(page.getByText('Any three have one in common')).toBeVisible();
    await expect.element(moment()).toHaveAttribute('aria-valuenow', '9.80');
    await expect.poll(arrows).toBe(2);
    await userEvent.keyboard('{ArrowRight}');
    await expect.element(page.getByText('src/raft.ts')).toBeVisible();
    expect(await accessibilityFaults()).toEqual([]);
    await userEvent.keyboard('{ArrowLeft}{ArrowLeft}');
    await expect.element(moment()).toHaveAttribute('aria-valuenow', '8.00');
  },
);

test('own steps replace the story, and can be undone and removed', { tags: 'rest' }, async () => {
  await open();
  await userEvent.click(button('Heal all'));
  const steps = page.getByRole('list', { name: 'Steps' });
  await expect.element(steps).toMatchTextContent('Heal all added');
  expect(page.getByText('Any three have one in common').query()).toBeNull();
  expect(await accessibilityFaults()).toEqual([]);
  await userEvent.keyboard('{ArrowRight}');
  await userEvent.click(button('Remove: Ana books 10:00'));
  await expect.poll(() => played.at(-1)?.steps.map(({ type }) => type)).toEqual(['part', 'book', 'heal']);
  await userEvent.click(button('Undo'));
  await userEvent.click(button('Undo'));
  await expect.poll(() => played.at(-1)).toEqual(experiment);
  await expect.element(page.getByText('Any three have one in common')).toBeVisible();
});

test('the list is grouped by module, and searched by term', { tags: 'rest' }, async () => {
  await open();
  await userEvent.click(button('Experiments'));
  await expect.element(page.getByRole('heading', { name: '3. Consensus' })).toBeVisible();
  expect(await accessibilityFaults()).toEqual([]);
  await userEvent.keyboard('goss');
  const list = page.getByRole('navigation', { name: 'Experiments' });
  await expect.element(list.getByRole('link', { name: /^The other/ })).toHaveAttribute('href', '#/other');
  expect(list.getByRole('link', { name: /^Consensus/ }).query()).toBeNull();
});

test.for(['Experiments', 'Partition'])('%s takes the focus before the next key can arrive', async name => {
  await open();
  const trigger = button(name).element() as HTMLElement;
  trigger.click();
  expect((trigger.getRootNode() as ShadowRoot).activeElement?.localName).toBe('input');
});

test('a line drawn over the map partitions the devices on either side', async () => {
  const lab = await open();
  const map = lab.renderRoot.querySelector('lab-map')!;
  // Where the devices stand is known once the map has a size.
  await expect.poll(() => map.renderRoot.querySelector('svg')!.viewBox.baseVal.width).toBeGreaterThan(0);
  const ground = map.renderRoot.querySelector('.ground')!;
  const { left, top, width, height } = ground.getBoundingClientRect();
  const fire = (type: string, x: number, y: number) =>
    ground.dispatchEvent(
      new PointerEvent(type, {
        clientX: left + x * width,
        clientY: top + y * height,
        pointerId: 1,
        bubbles: true,
      }),
    );
  // A pointer that is none cannot be captured.
  (ground as HTMLElement).setPointerCapture = () => undefined;
  fire('pointerdown', 0.42, 0.15);
  fire('pointermove', 0.43, 0.5);
  fire('pointermove', 0.42, 0.95);
  fire('pointerup', 0.42, 0.95);
  await expect.poll(lastStep).toMatchObject({
    type: 'part',
    groups: [
      [0, 1],
      [2, 3, 4],
    ],
  });
});

test(
  'the visitor writes and books on an opened device, and each action is a step',
  { tags: 'rest' },
  async () => {
    await open();
    await userEvent.click(device('Eli'));
    const paper = page.getByRole('textbox', { name: 'Eli’s page' });
    await expect.element(paper).toHaveValue(experiment.text);
    await userEvent.click(paper);
    await userEvent.keyboard('{Control>}{Home}{/Control}N');
    await expect
      .poll(lastStep)
      .toEqual({ type: 'write', atMs: 12_000, device: 4, at: 0, remove: 0, insert: 'N' });
    await userEvent.click(page.getByRole('button', { name: 'Book 11:00' }));
    await expect
      .poll(() => played.at(-1)?.steps.find(step => step.type === 'book' && step.device === 4))
      .toMatchObject({ place: '11:00' });
  },
);

test('the diagrams and their tables agree, and either can be used to select', { tags: 'rest' }, async () => {
  await open();
  const [ofMap, ofLoom] = [0, 1].map(n => page.getByRole('button', { name: 'As a table' }).nth(n)) as [
    Locator,
    Locator,
  ];
  await userEvent.click(ofLoom);
  await expect.element(page.getByRole('cell', { name: 'Cleo leads in term 3' })).toBeVisible();
  await userEvent.click(page.getByRole('button', { name: '9.80 s' }));
  await userEvent.click(ofLoom);
  await expect.element(moment()).toHaveAttribute('aria-valuenow', '9.80');

  await userEvent.click(ofMap);
  const ana = page.getByRole('row', { name: /^Ana follows/ });
  await expect.element(ana).toMatchTextContent('10:00: Requested. Waiting for Dov’s device');
  await expect.element(ana).toMatchTextContent('whole: Bo; cut: Cleo, Dov, Eli');
  expect(await accessibilityFaults()).toEqual([]);
  await userEvent.click(ana.getByRole('button'));
  await expect.element(page.getByRole('heading', { name: 'Ana’s device' })).toBeVisible();
});

test('what is reported at this moment appears on the map and in the verdict', async () => {
  await open(10_000);
  await expect.element(device('Ana')).toMatchTextContent('Requested. Waiting for Dov’s device');
  await expect.element(page.getByText('Nobody has booked yet.')).toBeVisible();
  (moment().element() as HTMLElement).focus();
  await userEvent.keyboard('{End}');
  await expect.element(device('Cleo')).toMatchTextContent('Confirmed');
  await expect.element(page.getByText('One owner at every moment: 10:00 is Cleo’s.')).toBeVisible();
});

test(
  'from a run that the comparison opened, Back leads to the comparison, and Forward to the run',
  { tags: 'rest' },
  async () => {
    await open();
    const trigger = page.getByRole('button', { name: 'Compare engines' });
    const table = page.getByRole('dialog', { name: 'One schedule, every engine' });
    const isZab = page.getByText('The same, decided by Zab.');
    await userEvent.click(trigger);
    await userEvent.click(page.getByRole('button', { name: 'Zab', exact: true }));
    await expect.element(isZab).toBeVisible();
    expect(table.query()).toBeNull();

    await userEvent.click(page.getByRole('button', { name: 'Back to the comparison' }));
    await expect.element(table).toBeVisible();
    expect(focused()).toBe(page.getByRole('button', { name: 'Zab', exact: true }).element());
    await userEvent.keyboard('{Escape}');
    expect(isZab.query()).toBeNull();
    await expect.element(moment()).toHaveAttribute('aria-valuenow', '12.00');

    history.forward();
    await expect.element(isZab).toBeVisible();
    history.back();
    await expect.element(table).toBeVisible();
  },
);

test('a "Try it" runs from before its change, under its name', { tags: 'rest' }, async () => {
  await open();
  await userEvent.click(button('Next'));
  await userEvent.click(button('Leave out the partition'));
  await expect.poll(() => played.at(-1)?.steps.map(({ type }) => type)).toEqual(['book', 'book']);
  await expect.element(page.getByRole('heading', { name: 'Leave out the partition' })).toBeVisible();
  await expect.element(button('Pause')).toBeVisible();
  await userEvent.click(button('Back'));
  await expect.poll(() => played.at(-1)).toEqual(experiment);
});

test('a message on the map opens with its fields', async () => {
  const lab = await open();
  const messages = recording.messages.map(message => ({
    ...message,
    fields: { term: '3', voteGranted: 'true' },
  }));
  lab.show({ ...recording, messages }, 9800, story, 2);
  await userEvent.click(page.getByRole('button', { name: 'Message from Dov to Cleo: vote granted' }));
  await expect
    .element(page.getByRole('dialog', { name: 'Message' }))
    .toMatchTextContent(/Dov → Cleo.*voteGranted\s*true/);
});

test('the projector keeps the visitor’s run, and has its timeline and tools', async () => {
  await open();
  await userEvent.click(button('Heal all'));
  await userEvent.click(page.getByRole('link', { name: 'Projector' }));
  await expect.element(page.getByRole('list', { name: 'Steps' })).toMatchTextContent('Heal all added');
  await expect.element(moment()).toBeVisible();
  await userEvent.click(device('Eli'));
  await userEvent.click(page.getByRole('button', { name: /^Break it/ }));
  await userEvent.click(page.getByRole('menuitem', { name: 'Crash' }));
  await expect
    .poll(() => played.at(-1)?.steps.map(({ type }) => type))
    .toEqual(['part', 'book', 'book', 'heal', 'kill']);
  await userEvent.click(page.getByRole('link', { name: 'Leave' }));
  await expect.element(button('Undo')).toBeEnabled();
});

test('Back leaves the projector before a timer can write its address again, and keeps the steps in the address', async () => {
  const lab = await open();
  const address = location.href;
  onTestFinished(() => history.replaceState(null, '', address));
  lab.locate = fragment => history.replaceState(history.state, '', `#${fragment}`);
  await userEvent.click(page.getByRole('link', { name: 'Projector' }));
  await userEvent.click(device('Eli'));
  await userEvent.click(page.getByRole('button', { name: /^Break it/ }));
  await userEvent.click(page.getByRole('menuitem', { name: 'Crash' }));
  await expect.poll(() => location.hash).toMatch(/^#\/wall\/link\//);

  const wentBack = new Promise<[boolean, string]>(resolve =>
    addEventListener('popstate', () => resolve([lab.isOnWall, location.hash]), { once: true }),
  );
  history.back();
  const [isOnWall, hash] = await wentBack;
  expect(isOnWall).toBe(false);
  expect(openLink(hash.slice(1))).toMatchObject({ experiment: { steps: played.at(-1)?.steps } });
});
