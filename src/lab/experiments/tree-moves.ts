/** The Lab's experiment “Tree CRDT: concurrent moves”, with its story. */
import type { Story } from '../story.ts';
import { endsWith } from './expectations.ts';
import { ask } from './ask.ts';

const [ana, bo] = [0, 1];

/** Two moves that are each fine, and a cycle together. */
export const story: Story = {
  id: 'tree-moves',
  title: 'Tree CRDT: concurrent moves',
  subtitle: 'Each inside the other',
  module: 'crdts',
  terms: ['Tree CRDT', 'CRDT', 'Move'],
  goal: 'Say why concurrent moves can make a cycle, and how a tree CRDT prevents it.',
  setup: [
    {
      atMs: 1500,
      text: '**Ana** and **Bo** share three folders. The simplest replicated tree stores a parent pointer in each folder, and lets the last writer win.',
    },
    {
      atMs: 4200,
      text: 'While they are apart, Ana moves Trips into Photos. Bo moves Photos into Trips. Each *move* is fine by itself.',
      highlight: /into/,
      sinceMs: 3000,
    },
  ],
  question: 'What do the parent pointers give after the merge?',
  answers: [
    {
      words: 'The later move wins.',
      isRight: false,
      reply: 'The moves changed different folders, so neither overwrites the other.',
    },
    {
      words: 'Both folders vanish.',
      isRight: true,
      reply: 'Each is now the other’s parent, and neither can be reached from the top.',
    },
    {
      words: 'The merge is refused.',
      isRight: false,
      reply: 'Nothing conflicts, as far as two registers can see.',
    },
  ],
  explanation: [
    {
      atMs: 7200,
      text: 'The pointers form a cycle. The *tree CRDT* applies all moves in the order of their timestamps, and skips one that would make a cycle.',
      highlight: /into/,
      sinceMs: 6000,
      isKey: true,
    },
    {
      atMs: 7300,
      text: 'Ana’s move is the earlier one. So Bo’s replica undoes his move, does hers, and redoes his, which is now skipped. Both end with the same tree.',
    },
  ],
  concept: {
    called:
      'This is a **tree CRDT** with a move operation: undo, do, redo. No folder is ever lost or doubled.',
    paper:
      'Kleppmann, Mulligan, Gomes and Beresford, *A Highly-Available Move Operation for Replicated Trees*, 2021.',
    differs:
      'The paper suggests Lamport timestamps, and leaves the order of siblings to an extension. Peerloom uses hybrid timestamps, and orders siblings.',
    usedIn: 'The columns and cards of a board.',
    source: 'src/crdt/tree/concurrent-moves.ts',
  },
  tries: [
    {
      title: 'Move one folder to two places',
      text: 'Bo moves Trips into Maps instead. Is Trips doubled?',
      atMs: 2500,
      change: {
        drop: step => step.type === 'ask' && step.device === bo,
        add: [ask(4000, bo, 'Trips into Maps')],
      },
      expect: endsWith(/^The CRDT agrees everywhere: Trips in Maps\.$/),
    },
  ],
  questions: [
    {
      asks: 'Why not build a move from a delete and an insert?',
      answer: 'Two concurrent moves of one folder would then insert it twice.',
    },
  ],
  view: {
    isPictureCentral: true,
    // Two blocks fit: the parent pointers give way to Bo's undo and redo.
    panel: (timeline, ms) => (ms < 7300 ? timeline.blocks(ms).slice(0, 2) : timeline.blocks(ms).slice(1)),
  },
  experiment: {
    version: 1,
    seed: 'tree-moves',
    devices: ['Ana', 'Bo'],
    rules: { protocol: { name: 'tree', settings: {} } },
    text: '',
    places: [],
    forMs: 9000,
    steps: [
      { atMs: 2000, type: 'part', groups: [[ana], [bo]] },
      ask(3000, ana, 'Trips into Photos'),
      ask(4000, bo, 'Photos into Trips'),
      { atMs: 6000, type: 'heal' },
    ],
    story: 'tree-moves',
  },
  mustHappen: [
    {
      words: 'Bo undoes, does, and skips the redo',
      isSo: ({ frames }) => /"undo".*"do".*"redo".*skipped/.test(JSON.stringify(frames?.at(-1))),
    },
    endsWith(/everywhere: Trips in Photos\. Parent pointers have lost Trips and Photos/),
  ],
  hash: '2fa87ca6d165924b',
};
