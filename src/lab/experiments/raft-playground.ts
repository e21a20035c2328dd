/** The Lab's experiment “Raft: a cluster to play with”, with its story. */
import type { Change, Story } from '../story.ts';
import { ask } from './ask.ts';
import { endsWith } from './expectations.ts';
import { clusterControls, clusterView, raftPaper } from './raft-cluster.ts';

const [s1, s2, s3, s4, s5] = [0, 1, 2, 3, 4];
const serversOf = (count: number): readonly string[] =>
  Array.from({ length: count }, (_, at) => `S${at + 1}`);
const threeGroups: Change = {
  add: [{ atMs: 5000, type: 'part', groups: [[s1, s2], [s3, s4], [s5]] }, ask(5200, s1, 'write x')],
};
const rejoining = [
  { atMs: 5000, type: 'part', groups: [[s1, s2, s3, s4], [s5]] },
  { atMs: 12_000, type: 'heal' },
] as const;

/** Bare Raft servers, and no planned step. */
export const story: Story = {
  id: 'raft-playground',
  title: 'Raft: a cluster to play with',
  subtitle: 'Break it yourself',
  module: 'consensus',
  terms: ['Raft', 'Election timeout', 'Commit index', 'Membership change'],
  goal: 'Predict what a Raft cluster does after a crash, a partition or a change of its members, and check it.',
  setup: [
    {
      atMs: 1000,
      text: 'Five servers run *Raft*. The ring around each is its *election timeout*. Press Play. Click a server to crash it, time it out or make a request, and click a message to read it. Each line that you draw splits the network further.',
    },
    {
      atMs: 4500,
      text: '**S1** timed out first, and leads. Its heartbeats reset the other timers. Click it to add or remove a server: such a *membership change* is an entry in the log.',
      isKey: true,
    },
  ],
  question: 'The network splits into groups of two, two and one. S1 gets a request. Is it committed?',
  answers: [
    {
      words: 'Yes. S1 still leads.',
      isRight: false,
      reply: 'It believes so, but its entry reaches only two of five logs.',
    },
    { words: 'Yes, by a new leader.', isRight: false, reply: 'No candidate can get three votes.' },
    { words: 'No.', isRight: true, reply: 'Electing and committing both take three of five.' },
  ],
  explanation: [
    {
      atMs: 10_000,
      text: 'S1 appends x, and its *commit index* stays behind. The other groups time out again and again, so their terms rise, and nobody wins. *Heal all*, and watch what becomes of x.',
      change: threeGroups,
    },
  ],
  concept: {
    called:
      'This is **Raft**, by figure 2 of its paper: a replicated state machine in which one leader orders all commands. Members change one at a time.',
    paper: `${raftPaper}. Pre-vote and single-server changes: Ongaro, *Consensus: Bridging Theory and Practice*, 2014.`,
    differs:
      'These servers run Peerloom’s core, which mostly follows etcd. A heartbeat is a message of its own, not an empty AppendEntries. The commit index is stored, not volatile. A new configuration counts once it is applied, not once it is appended. A follower forwards a request, where the paper redirects the client. A candidate gives up when a majority refuses it. A refused AppendEntries carries a hint of where the logs may match.',
    usedIn: 'The group that confirms bookings.',
    source: 'src/consensus/raft/raft.ts',
  },
  tries: [
    {
      title: 'A server rejoins',
      text: 'S5 is cut off for seven seconds, and its term rises. What happens to the leader when it returns?',
      atMs: 4500,
      change: { add: rejoining },
      expect: endsWith(/leads in term ([4-9]|\d\d)/),
    },
    {
      title: 'The same with pre-vote',
      text: 'S5 now asks before it raises its term.',
      atMs: 4500,
      change: { add: rejoining, settings: { preVote: 'on' } },
      expect: endsWith(/^S1 leads in term 2\./),
    },
    {
      title: 'Remove the leader',
      text: 'S1 commits its own removal, and steps down.',
      atMs: 4500,
      change: { add: [ask(5000, s1, 'remove S1')] },
      expect: endsWith(/^S[2-5] leads/),
    },
    {
      title: 'A timeout below the round trip',
      text: 'Votes arrive after their candidate has timed out again. Safety does not depend on timing, but progress does.',
      atMs: 0,
      change: { settings: { timeoutMs: 300, latencyMs: 500 } },
      expect: endsWith(/^Nobody leads\. Committed up to #1\./),
    },
  ],
  questions: [
    {
      asks: 'Why may only one server be added or removed at a time?',
      answer:
        'Then every majority of the old members overlaps every majority of the new ones. Larger changes need joint consensus.',
    },
  ],
  controls: [
    { setting: 'nodes', label: 'Nodes', options: [3, 4, 5, 6, 7] },
    { setting: 'spares', label: 'Spare nodes', options: [0, 1, 2] },
    ...clusterControls,
  ],
  devicesOf: ({ nodes, spares }) => serversOf(Number(nodes) + Number(spares)),
  view: { ...clusterView, opensDevicesInPlace: true },
  experiment: {
    version: 1,
    seed: 'raft 18',
    devices: serversOf(5),
    rules: {
      protocol: {
        name: 'raft-cluster',
        settings: { nodes: 5, spares: 0, latencyMs: 100, timeoutMs: 1500, preVote: 'off' },
      },
    },
    text: '',
    places: [],
    forMs: 30_000,
    steps: [],
    story: 'raft-playground',
  },
  mustHappen: [endsWith(/^S1 leads in term 2\. Committed up to #2\./)],
  hash: 'fea1d5b119db18c4',
};
