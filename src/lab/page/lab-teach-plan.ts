/**
 * A lesson of ninety minutes, part by part. An alternative takes the same minutes as the part that it
 * replaces. Goals, questions and answers are the experiments' own.
 */
import type { Prose } from '../../recording/experiment.ts';
import type { Question, Story } from '../story.ts';
import { bugOf } from '../hunt/bugs.ts';

interface Timed {
  readonly minutes: number;
  /** Alternatives for these minutes. */
  readonly instead?: readonly Instead[];
}
interface Instead {
  readonly story: string;
  /** What it brings to this part, or for whom it is. */
  readonly suits: Prose;
}
/** A part without an experiment: between the experiments, or around them. */
interface Talk extends Timed {
  readonly title: string;
  readonly does: Prose;
  readonly questions: readonly Question[];
  /** A bug to be planted for it. */
  readonly bug?: string;
  /** Or the story whose map it shows. */
  readonly shows?: string;
}
interface Shown extends Timed {
  readonly story: string;
}

export interface Part {
  readonly title: string;
  readonly does: Prose;
  readonly questions: readonly Question[];
  readonly minutes: number;
  readonly fromMinute: number;
  /** The address of what is shown. */
  readonly href: string | undefined;
  readonly story: Story | undefined;
  readonly instead: readonly { readonly story: Story; readonly suits: Prose }[];
}

export const lessonMinutes = 90;

export const plan: readonly (Talk | Shown)[] = [
  {
    title: 'What can go wrong?',
    shows: 'ten-o-clock',
    minutes: 8,
    does: 'Show the map while it plays: five devices, no server, and messages that take time. Let the room say what could go wrong. Write the list on the board, and tick it off as the lesson goes on.',
    questions: [
      {
        asks: 'Ana hears nothing from Bo. What does she know?',
        answer:
          'That she hears nothing. He may be gone, slow, or cut off. From where she is, these look the same.',
      },
    ],
    instead: [
      {
        story: 'eight-beliefs',
        suits: 'Has a list already: eight sentences. Each row of the room takes one, and says what it cost.',
      },
    ],
  },
  {
    story: 'one-sentence',
    minutes: 12,
    instead: [
      {
        story: 'clock-cannot-decide',
        suits:
          'Asks whose text last-writer-wins keeps when one clock is wrong, and shows clocks that do better.',
      },
      {
        story: 'who-lacks-what',
        suits:
          'Shows how two devices find what differs without sending everything. For a class that knows hashes.',
      },
    ],
  },
  {
    story: 'slow-is-not-dead',
    minutes: 14,
    instead: [
      {
        story: 'you-are-the-network',
        suits: 'Goes on to the theory: by being late alone, the class keeps two devices from ever agreeing.',
      },
      {
        story: 'holder-slept',
        suits: 'Asks what a device breaks when it wakes up and goes on as if nothing had happened.',
      },
    ],
  },
  {
    story: 'ten-o-clock',
    minutes: 18,
    instead: [
      { story: 'three-times-three', suits: 'Asks what people can still do when no side has a majority.' },
      {
        story: 'four-failures',
        suits: 'Asks which failures a majority gets through. For a class that knows what a majority is.',
      },
      {
        story: 'one-lies',
        suits: 'Asks how many it takes against one who lies. For a class that has met signatures.',
      },
    ],
  },
  {
    story: 'leader-goes-home',
    minutes: 14,
    instead: [
      {
        story: 'short-log',
        suits: 'Lets a device lead that has missed everything. For a class that knows Raft.',
      },
      { story: 'epoch-begins', suits: 'Asks what becomes of an entry that only the old leader has.' },
      { story: 'no-leader', suits: 'Does the same without any leader, and asks what that costs.' },
      {
        story: 'paxos-by-hand',
        suits: 'Lets the class send each message of Paxos, and pick between two reported values.',
      },
    ],
  },
  {
    title: 'Find the bug',
    minutes: 18,
    bug: 'commits-by-one-too-few',
    does: 'In twos, on their own laptops. The code now has a known mistake. The first pair to get two owners for one boat shares its link. After ten minutes let the machine hunt, and compare its schedule with theirs.',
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

function storyOf(id: string, stories: readonly Story[]): Story {
  const story = stories.find(one => one.id === id);
  if (story === undefined) throw new Error(`the plan has a story that does not ship: ${id}`);
  return story;
}

function shownIn(one: Talk | Shown, stories: readonly Story[]) {
  if (!('story' in one)) {
    const { title, does, questions } = one;
    const bug = bugOf(one.bug);
    return {
      title,
      does,
      questions,
      story: undefined,
      href: bug === undefined ? one.shows && `#/wall/${one.shows}` : `#/bugs/${bug.name}`,
    };
  }
  const story = storyOf(one.story, stories);
  return {
    title: story.title,
    does: story.goal,
    questions: questionsOf(story),
    story,
    href: `#/${story.id}`,
  };
}

/** The story's own question with its right answer, and then those for a class. */
export function questionsOf({ question, answers, questions }: Story): readonly Question[] {
  const right = answers.filter(({ isRight }) => isRight).map(({ words, reply }) => `${words} ${reply}`);
  return [{ asks: question, answer: right.join(' ') }, ...questions];
}

export function partsOf(stories: readonly Story[], parts = plan): readonly Part[] {
  let fromMinute = 0;
  return parts.map(one => {
    const { minutes, instead = [] } = one;
    const others = instead.map(({ story, suits }) => ({ story: storyOf(story, stories), suits }));
    const part = { ...shownIn(one, stories), minutes, fromMinute, instead: others };
    fromMinute += minutes;
    return part;
  });
}
