/**
 * A lesson of ninety minutes, part by part. Each experiment that ships has its place: it is a part,
 * or it takes the place of one, in the same minutes. So whatever a teacher chooses, the sum is the
 * same. The questions and answers are the experiment's own. Pure.
 */
import type { Prose, Question, Tale } from '../../experiment/experiment.ts';
import { bugOf } from '../hunt/bugs.ts';

interface Timed {
  readonly minutes: number;
  /** What can be shown in these minutes in its place. */
  readonly instead?: readonly Instead[];
}
interface Instead {
  readonly tale: string;
  /** What it brings to this part, or for whom it is. */
  readonly suits: Prose;
}
/** Between the experiments, or around them. */
interface Talk extends Timed {
  readonly title: string;
  readonly does: Prose;
  readonly questions: readonly Question[];
  /** A bug to be planted for it. */
  readonly bug?: string;
}
interface Shown extends Timed {
  readonly tale: string;
}

export interface Part {
  readonly title: string;
  readonly does: Prose;
  readonly questions: readonly Question[];
  readonly minutes: number;
  readonly fromMinute: number;
  /** The address of what is shown. */
  readonly href: string | undefined;
  readonly tale: Tale | undefined;
  readonly instead: readonly { readonly tale: Tale; readonly suits: Prose }[];
}

export const lessonMinutes = 90;

export const plan: readonly (Talk | Shown)[] = [
  {
    title: 'Nobody is in charge',
    minutes: 8,
    does: 'Show the map while it plays: five devices, no server, a word that takes its time. Let the room say what could go wrong. Write the list on the board, and tick it off as the lesson goes on.',
    questions: [
      {
        asks: 'Ana hears nothing from Bo. What does she know?',
        answer:
          'That she hears nothing. He may be gone, slow, or cut off. From where she is, these look the same.',
      },
    ],
    instead: [
      {
        tale: 'eight-beliefs',
        suits: 'Has a list already: eight sentences. Each row of the room takes one, and says what it cost.',
      },
    ],
  },
  {
    tale: 'one-sentence',
    minutes: 12,
    instead: [
      {
        tale: 'clock-cannot-decide',
        suits: 'Asks which of the two words was written first, and whether a clock can tell.',
      },
      {
        tale: 'who-lacks-what',
        suits:
          'Shows how two devices find what differs without sending everything. For a class that knows hashes.',
      },
    ],
  },
  {
    tale: 'slow-is-not-dead',
    minutes: 14,
    instead: [
      {
        tale: 'you-are-the-network',
        suits: 'Goes on to the theory: by being late alone, the class keeps two devices from ever agreeing.',
      },
      {
        tale: 'holder-slept',
        suits: 'Asks what a device breaks when it wakes up and goes on as if nothing had happened.',
      },
    ],
  },
  {
    tale: 'ten-o-clock',
    minutes: 18,
    instead: [
      { tale: 'three-times-three', suits: 'Asks what people can still do when no side has a majority.' },
      {
        tale: 'four-failures',
        suits: 'Asks which failures a majority gets through. For a class that knows what a majority is.',
      },
      {
        tale: 'one-lies',
        suits: 'Asks how many it takes against one who lies. For a class that has met signatures.',
      },
    ],
  },
  {
    tale: 'leader-goes-home',
    minutes: 14,
    instead: [
      {
        tale: 'short-log',
        suits: 'Lets a device lead that has missed everything. For a class that knows Raft.',
      },
      { tale: 'epoch-begins', suits: 'Asks what becomes of an entry that only the old leader has.' },
      { tale: 'no-leader', suits: 'Does the same without any leader, and asks what that costs.' },
    ],
  },
  {
    title: 'Find the bug',
    minutes: 18,
    bug: 'commits-by-one-too-few',
    does: 'In twos, on their own laptops. The code now has a known mistake. Who first has two owners of one boat sends the link to the wall. After ten minutes let the machine hunt, and compare its schedule with theirs.',
    questions: [
      {
        asks: 'Why does it take a cut at the right moment?',
        answer:
          'While all hear each other, one leader decides everything, with too few copies or enough. Only when two sides decide without each other does the missing copy count.',
      },
      {
        asks: 'Here are three devices, not five. Why is that enough to find it?',
        answer:
          'With the bug one copy of three is enough, so a leader decides alone. Most mistakes show among few, and few are searched faster.',
      },
    ],
  },
  {
    title: 'What stays',
    minutes: 6,
    does: 'Go back to the list on the board. For each thing that can go wrong: what is lost, and who has to wait?',
    questions: [
      {
        asks: 'When may two sides go on without each other, and when must one of them wait?',
        answer:
          'What can be merged, such as a page, goes on everywhere. What exists once, such as a boat at ten, waits for more than half.',
      },
    ],
  },
];

function taleOf(id: string, tales: readonly Tale[]): Tale {
  const tale = tales.find(one => one.id === id);
  if (tale === undefined) throw new Error(`the plan has a tale that does not ship: ${id}`);
  return tale;
}

function shownIn(one: Talk | Shown, tales: readonly Tale[]) {
  if (!('tale' in one)) {
    const { title, does, questions } = one;
    const bug = bugOf(one.bug);
    return { title, does, questions, tale: undefined, href: bug && `#/bugs/${bug.name}` };
  }
  const tale = taleOf(one.tale, tales);
  const { title, invites, question, lesson = [] } = tale;
  const right = tale.answers.find(({ isRight }) => isRight);
  const answer = right === undefined ? '' : `${right.words} ${right.reply.replace(/^Yes\. /, '')}`;
  const questions = [{ asks: question, answer }, ...lesson];
  return { title, does: invites, questions, tale, href: `#/${tale.id}` };
}

export function partsOf(tales: readonly Tale[], parts = plan): readonly Part[] {
  let fromMinute = 0;
  return parts.map(one => {
    const { minutes, instead = [] } = one;
    const others = instead.map(({ tale, suits }) => ({ tale: taleOf(tale, tales), suits }));
    const part = { ...shownIn(one, tales), minutes, fromMinute, instead: others };
    fromMinute += minutes;
    return part;
  });
}
