/** Who votes: see SPEC.md. */
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import {
  changeConfiguration,
  emptyConfiguration,
  isJoint,
  leaveJoint,
  type Configuration,
  type ConfigurationChange,
} from '../raft/configuration.ts';
import type { MemberId } from '../member.ts';
import { classOf, policyBoundsDefault, protectionOf, VoterPolicy, type Candidate } from './policy.ts';

const bounds = { ...policyBoundsDefault, stableMs: 1000, goneMs: 300, learnerGoneMs: 900 };
const tab = (member: MemberId, more: Partial<Candidate> = {}): Candidate => ({
  member,
  device: `device ${member}`,
  isUp: true,
  lag: 0,
  isAlwaysOn: false,
  isVisible: true,
  isPersisted: true,
  isInstalled: false,
  isMobile: false,
  thereMinutes: 0,
  ...more,
});
const hours = (count: number): { thereMinutes: number } => ({ thereMinutes: 60 * count });
const server = { isAlwaysOn: true, isVisible: false };

/**
 * A group whose leader proposes what the policy says. Changes apply as soon as their majorities are
 * there.
 */
class Group {
  configuration: Configuration;
  readonly proposed: ConfigurationChange[] = [];
  nowMs = 0;
  /** The members on the chosen person's devices. */
  chosen: MemberId[] | undefined;
  #leader: MemberId = 0;
  #policy = new VoterPolicy(0);

  constructor(voters: readonly MemberId[]) {
    this.configuration = { ...emptyConfiguration, incoming: voters };
  }
  pass(ms: number, candidates: readonly Candidate[]): void {
    const isUp = (member: MemberId) => candidates.some(one => one.member === member && one.isUp);
    for (const untilMs = this.nowMs + ms; this.nowMs < untilMs; this.nowMs += 100) {
      const { incoming } = this.configuration;
      if (2 * incoming.filter(isUp).length <= incoming.length) continue;
      if (!incoming.includes(this.#leader) || !isUp(this.#leader)) {
        this.#leader = incoming.find(isUp) ?? 0;
        this.#policy = new VoterPolicy(this.#leader, bounds);
      }
      const sole = this.chosen && {
        type: 'person' as const,
        chosen: this.chosen.map(one => tab(one).device),
        own: [tab(this.#leader).device],
      };
      const change = this.#policy.decide(this.nowMs, this.configuration, candidates, false, sole);
      if (change === undefined) continue;
      this.proposed.push(change);
      const changed = changeConfiguration(this.configuration, change);
      expect(changed.ok).toBe(true);
      if (!changed.ok) return;
      this.configuration = changed.configuration;
      if (!isJoint(this.configuration)) continue;
      const left = leaveJoint(this.configuration);
      if (left.ok) this.configuration = left.configuration;
    }
  }
  get voters(): readonly MemberId[] {
    return this.configuration.incoming;
  }
}

test('[VOTE2][VOTE3] one voter becomes three in one change, and not before two more are stable', () => {
  const group = new Group([1]);
  group.pass(500, [tab(1), tab(2), tab(3)]);
  expect(group.voters).toEqual([1]);
  expect(group.configuration.learners).toEqual([2, 3]);
  group.pass(2000, [tab(1), tab(2)]);
  expect(group.voters).toEqual([1]);
  group.pass(2000, [tab(1), tab(2), tab(3)]);
  expect(group.voters).toEqual([1, 2, 3]);
  expect(group.proposed.filter(({ changes }) => changes.length === 2)).toHaveLength(1);
});

test('[VOTE2] a member that comes and goes, or lags behind, is not stable', () => {
  const group = new Group([1]);
  for (let n = 0; n < 20; n++) {
    group.pass(800, [tab(1), tab(2), tab(3, { lag: 1000 })]);
    group.pass(100, [tab(1), tab(2, { isUp: false }), tab(3, { lag: 1000 })]);
  }
  expect(group.voters).toEqual([1]);
});

test('[VOTE1] a device has one voter, however many tabs it has', () => {
  const group = new Group([1]);
  group.pass(5000, [tab(1), tab(2, { device: 'one' }), tab(3, { device: 'one' })]);
  expect(group.voters).toEqual([1]);
});

test('[VOTE3] no more than three vote, however many are there; more that others left become three', () => {
  const tabs = [1, 2, 3, 4, 5, 6, 7].map(member => tab(member, hours(member)));
  const grown = new Group([1]);
  grown.pass(5000, tabs);
  expect(grown.voters).toEqual([1, 6, 7]);
  const five = new Group([1, 2, 3, 4, 5]);
  five.pass(5000, tabs);
  expect(five.voters).toEqual([1, 4, 5]);
  expect(five.configuration.learners).toEqual([2, 3, 6, 7]);
});

test('[VOTE1][VOTE4] a voter that is gone is swapped in one joint change, the founder too', () => {
  const group = new Group([1, 2, 3]);
  const standBys = [tab(4), tab(5)];
  group.pass(2000, [tab(1), tab(2), tab(3), ...standBys]);
  const before = group.proposed.length;
  group.pass(600, [tab(1), tab(3), ...standBys]);
  expect(group.voters).toEqual([1, 3, 4]);
  expect(group.proposed.slice(before)).toEqual([
    {
      transition: 'auto',
      changes: [
        { type: 'remove', id: 2 },
        { type: 'add-voter', id: 4 },
      ],
    },
  ]);
  group.pass(2000, [tab(3), tab(4), tab(5)]);
  expect(group.voters).toEqual([3, 4, 5]);
});

test('[VOTE4] a new leader swaps the leader before it for one that is there', () => {
  const group = new Group([1, 2, 3]);
  group.pass(2000, [tab(1), tab(2), tab(3), tab(4)]);
  group.pass(500, [tab(2), tab(3), tab(4)]);
  expect(group.voters).toEqual([2, 3, 4]);
});

test('[VOTE5] with nobody to swap for, three shrink to one while two are there, at once, and one after another', () => {
  const group = new Group([1, 2, 3]);
  group.pass(2000, [tab(1), tab(2), tab(3)]);
  group.pass(200, [tab(2), tab(3)]);
  expect(group.voters).toEqual([1, 2, 3]);
  group.pass(300, [tab(2), tab(3)]);
  expect(group.voters).toEqual([2]);
  expect(group.configuration.learners).toEqual([3]);
  // Three again, then one again: nothing is saved up.
  group.pass(1500, [tab(2), tab(3), tab(4)]);
  expect(group.voters).toEqual([2, 3, 4]);
  group.pass(500, [tab(2), tab(4)]);
  expect(group.voters).toEqual([2]);
});

test('[VOTE5] one of three that is left alone can change nothing, and keeps what it is', () => {
  const group = new Group([1, 2, 3]);
  group.pass(20_000, [tab(1)]);
  expect(group.voters).toEqual([1, 2, 3]);
});

test('[VOTE6] an always-on server replica is the sole voter, however many are online; with two more such replicas, three vote', () => {
  const group = new Group([1]);
  const tabs = [tab(1, hours(100)), tab(2, hours(100)), tab(3, hours(100))];
  group.pass(3000, tabs);
  expect(group.voters).toEqual([1, 2, 3]);
  group.pass(3000, [...tabs, tab(4, server)]);
  expect(group.voters).toEqual([4]);
  group.pass(3000, [...tabs, tab(4, server), tab(5, server)]);
  expect(group.voters).toEqual([4]);
  group.pass(3000, [...tabs, tab(4, server), tab(5, server), tab(6, server)]);
  expect(group.voters).toEqual([4, 5, 6]);
  group.pass(3000, [...tabs, tab(4, server), tab(6, server)]);
  expect(group.voters).toEqual([4]);
});

test('[VOTE9] a device that is online at least twice as long takes over as sole voter, and stays so', () => {
  const group = new Group([1]);
  group.pass(3000, [tab(1, hours(10)), tab(2, hours(18))]);
  expect(group.voters).toEqual([1]);
  group.pass(3000, [tab(1, hours(10)), tab(2, hours(21))]);
  expect(group.voters).toEqual([2]);
  group.pass(3000, [tab(1, hours(10)), tab(2, hours(21))]);
  expect(group.voters).toEqual([2]);
  // After a few minutes, nobody can tell who will be there most.
  const young = new Group([1]);
  young.pass(3000, [tab(1, { thereMinutes: 5 }), tab(2, { thereMinutes: 15 })]);
  expect(young.voters).toEqual([1]);
});

test('[VOTE9] a voter in a hidden tab hands over to a visible one, unless that is online less than half as long', () => {
  const group = new Group([1]);
  const hidden = { isVisible: false };
  group.pass(3000, [tab(1, { ...hours(10), ...hidden }), tab(2, hours(4))]);
  expect(group.voters).toEqual([1]);
  group.pass(3000, [tab(1, { ...hours(10), ...hidden }), tab(2, { ...hours(6), ...hidden })]);
  expect(group.voters).toEqual([1]);
  group.pass(3000, [tab(1, { ...hours(10), ...hidden }), tab(2, hours(6))]);
  expect(group.voters).toEqual([2]);
  expect(group.configuration.learners).toEqual([1]);
  group.pass(3000, [tab(1, hours(10)), tab(2, hours(6))]);
  expect(group.voters).toEqual([2]);
});

test('[VOTE6] among devices that are online equally long, the better device class is preferred', () => {
  const classes = [
    tab(1, { isAlwaysOn: true, isVisible: false }),
    tab(1),
    tab(1, { isPersisted: false }),
    tab(1, { isVisible: false, isInstalled: true }),
    tab(1, { isVisible: false, isPersisted: false }),
    tab(1, { isVisible: false, isMobile: true }),
  ].map(classOf);
  expect(classes).toEqual([5, 4, 3, 2, 1, 0]);
  const group = new Group([1]);
  group.pass(3000, [tab(1), tab(2, { isVisible: false }), tab(3, { isPersisted: false }), tab(4)]);
  expect(group.voters).toEqual([1, 3, 4]);
});

test('[VOTE7] while a change is on its way nothing is proposed', () => {
  const policy = new VoterPolicy(1, bounds);
  const configuration = { ...emptyConfiguration, incoming: [1] };
  expect(policy.decide(0, configuration, [tab(1), tab(2)], true)).toBeUndefined();
  const joint = { ...configuration, outgoing: [1, 2, 3] };
  expect(policy.decide(0, joint, [tab(1), tab(2)], false)).toBeUndefined();
});

test('[VOTE8] a group reports its fault tolerance', () => {
  const of = (incoming: readonly MemberId[]) => protectionOf({ ...emptyConfiguration, incoming });
  expect(of([4])).toEqual({ type: 'alone', decides: 4 });
  expect(of([4, 5])).toEqual({ type: 'unprotected' });
  expect(of([1, 2, 3, 4, 5])).toEqual({ type: 'protected', spare: 2 });
});

test(
  '[VOTE1][VOTE3][VOTE5] under any churn there are one or three voters, one per device, and the group progresses while two of three are online',
  { tags: 'rest' },
  async () => {
    const step = fc.record({
      up: fc.uniqueArray(fc.integer({ min: 1, max: 9 }), { maxLength: 8 }),
      hidden: fc.uniqueArray(fc.integer({ min: 2, max: 9 }), { maxLength: 4 }),
      ms: fc.integer({ min: 1, max: 30 }).map(n => 100 * n),
    });
    await fc.assert(
      fc.property(fc.array(step, { maxLength: 25 }), steps => {
        const group = new Group([1]);
        for (const { up, hidden, ms } of [{ up: [1, 2, 4], hidden: [], ms: 3000 }, ...steps]) {
          const candidates = up.map(id =>
            tab(id, { device: `d${id >> 1}`, isVisible: !hidden.includes(id), ...hours(id) }),
          );
          const before = group.voters;
          group.pass(ms, candidates);
          const { voters } = group;
          expect([1, 3]).toContain(voters.length);
          expect(new Set(voters.map(id => id >> 1)).size).toBe(voters.length);
          const isUp = (id: MemberId) => up.includes(id);
          if (2 * before.filter(isUp).length > before.length && ms > 1000)
            expect(voters.every(isUp)).toBe(true);
        }
      }),
      { numRuns: 60 },
    );
  },
);

test('[VOTE11] deciding moves only among one person’s devices, or to an always-on copy', () => {
  const group = new Group([1]);
  group.chosen = [1, 4];
  const lesson = [tab(1, { isVisible: false }), tab(2, hours(9)), tab(3)];
  group.pass(5000, lesson);
  expect(group.voters).toEqual([1]);
  group.pass(5000, [...lesson, tab(4)]);
  expect(group.voters).toEqual([4]);
  group.pass(9000, [...lesson, tab(4), tab(5, server)]);
  expect(group.voters).toEqual([5]);
});

test.each([[[1]], [[1, 2, 3]]])('[VOTE12] the voters %j stay until the chosen person is there', voters => {
  const group = new Group(voters);
  group.chosen = [4];
  const others = [tab(1, { isVisible: false }), tab(2), tab(3)];
  group.pass(5000, others);
  expect(group.voters).toEqual(voters);
  group.pass(3000, [...others, tab(4)]);
  expect(group.voters).toEqual([4]);
});
