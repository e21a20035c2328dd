/** Scenarios of atomic commit: what each protocol promises under its faults, and what it does not. */
import { SeededRandom } from '../../base/random.ts';
import type { CommitEffect } from '../../consensus/commit/journal.ts';
import { decodeCommitMessage } from '../../consensus/commit/messages.ts';
import { must } from '../checker.ts';
import { generatePlan, type Plan, type PlanShape } from '../generic/plan.ts';
import { fromSeeds, planned, type Scenario } from '../scenario.ts';
import { agreement, Audit, realTimeOrder } from './audit.ts';
import { openBank, type Bank, type BankDevice, type BankOptions } from './bank.ts';

interface Variant extends Pick<Scenario, 'name' | 'plays' | 'invariant' | 'mustBreak'> {
  readonly phases: 2 | 3;
  /** Absent: all kinds, with lost and late messages. Otherwise these alone, and delay is bounded. */
  readonly faults?: PlanShape['faults'];
  /** Coordinators have interval clocks, and wait or do not. */
  readonly commitWait?: boolean;
  readonly needs: readonly string[];
}

const coordinators = 2;
const settleMs = 20_000;

const variants: readonly Variant[] = [
  {
    name: 'two-phase-commit',
    plays: 'transfers between accounts by two-phase commit, under all faults',
    invariant: agreement,
    phases: 2,
    needs: ['blocked'],
  },
  {
    name: 'three-phase-commit',
    plays: 'three-phase commit with bounded delay, while members die for good',
    invariant: 'nobody blocks',
    phases: 3,
    faults: { die: 1 },
    needs: ['takeovers'],
  },
  {
    name: 'three-phase-recovery',
    plays: 'three-phase commit with bounded delay, while members crash and restart',
    invariant: agreement,
    phases: 3,
    faults: { crash: 1 },
    needs: ['takeovers'],
  },
  {
    name: 'three-phase-partition',
    plays: 'three-phase commit under partitions, where it decides both ways',
    invariant: agreement,
    mustBreak: true,
    phases: 3,
    faults: { cut: 1 },
    needs: [],
  },
  {
    name: 'commit-wait',
    plays: 'two-phase commit with interval clocks, while one of three time sources is wrong',
    invariant: realTimeOrder,
    phases: 2,
    commitWait: true,
    needs: ['boundedReadings'],
  },
  {
    name: 'no-commit-wait',
    plays: 'the same without commit wait, where a later transaction gets an earlier timestamp',
    invariant: realTimeOrder,
    mustBreak: true,
    phases: 2,
    commitWait: false,
    needs: [],
  },
];

export const commitScenarios = variants.map(({ needs, ...variant }): Scenario => {
  const pickPlan = (seed: string, minutes: number): Plan => {
    const { faults } = variant;
    const devices = coordinators + 3 + new SeededRandom(seed).below(2);
    const plan = generatePlan(seed, minutes, { devices, ...(faults && { faults }) });
    return faults ? { ...plan, loss: 0, late: 0 } : plan;
  };
  return {
    ...variant,
    needs: variant.mustBreak ? {} : fromSeeds(10, 'commits', 'aborts', 'crashes', ...needs),
    swarm: { seeds: variant.mustBreak ? 100 : 20, minutes: 2 },
    ...planned(pickPlan, (plan, trace) => run(plan, variant, trace)),
  };
});

function run(plan: Plan, variant: Omit<Variant, 'needs'>, trace?: (line: string) => void) {
  const { phases, commitWait, faults } = variant;
  const random = new SeededRandom(`commit ${plan.seed}`);
  const isCrashStop = faults?.die !== undefined;
  const audit = new Audit();
  const timeoutMs = 1.05 * (2 * (plan.latencyMs[1] + 1) + 4 * plan.diskMs[1]) + 5;
  const bank: Bank = openBank(plan, {
    coordinators,
    phases,
    trace,
    timeoutMs,
    ...(commitWait !== undefined && { commitWait, time: pickTime(random.split('time'), plan) }),
    began(id, transfer) {
      audit.began(id, transfer);
    },
    effect(device, effect) {
      if (effect.type !== 'send' && effect.type !== 'persist')
        bank.say(device, () => JSON.stringify({ ...effect, payload: undefined }));
      must(!isCrashStop || effect.type !== 'blocked', 'nobody blocks', () => JSON.stringify(effect));
      if (!bank.isCalm && faults?.cut === undefined && random.fraction() < crashChance(device, effect)) {
        const [common, downMs] = [{ atMs: bank.nowMs, device: device.index }, 4 ** random.below(8)];
        bank.inflict(
          isCrashStop ? { ...common, type: 'die' } : { ...common, type: 'crash', downMs, keepsWrite: false },
        );
      } else audit.effect(device, effect);
    },
    after(device) {
      audit.after(device, bank.nowMs);
      audit.checkCommitWait(device, 5000 + 4 * timeoutMs);
    },
  });
  for (const device of bank.devices.slice(0, coordinators))
    startClient(bank, device, random.split(`client ${device.member}`));
  return bank.outcomeOf(() => {
    bank.run(plan.safetyMs);
    bank.heal();
    if (phases === 2) {
      for (let device = 0; device < coordinators; device++)
        bank.inflict({ type: 'die', device, atMs: bank.nowMs });
      bank.run(bank.nowMs + settleMs);
      audit.checkBlocked(bank);
      for (const device of bank.devices) device.isDead = false;
      bank.heal();
    }
    bank.run(bank.nowMs + settleMs);
    audit.checkBooks(bank);
  }, audit.counts);
}

/**
 * The hard cases are crashes in the middle of a broadcast, and again while a backup coordinator
 * cleans up. Random moments hit them too seldom, so members also crash just before a send.
 */
function crashChance({ member }: BankDevice, effect: CommitEffect): number {
  const message = effect.type === 'send' ? decodeCommitMessage(effect.bytes) : undefined;
  if (!message?.ok) return 0;
  if (!['precommit', 'preabort', 'decision'].includes(message.value.type)) return 0.001;
  return member > coordinators ? 0.2 : 0.02;
}

function startClient(bank: Bank, device: BankDevice, random: SeededRandom): void {
  const next = (): void => {
    if (bank.isCalm) return;
    const accounts = bank.members.slice(coordinators);
    const [payer = 0] = accounts.splice(random.below(accounts.length), 1);
    if (random.below(2) === 0) accounts.splice(random.below(accounts.length), 1);
    const amount = 1 + random.below(30);
    const transfer = new Map(accounts.map(to => [to, amount])).set(payer, -amount * accounts.length);
    if (!device.asleep) bank.ask(device, transfer, () => undefined);
    bank.schedule(random.below(2 * bank.plan.thinkMs), next);
  };
  bank.schedule(random.below(bank.plan.thinkMs), next);
}

/** One source is wrong, by a little or a lot. Coordinator 1 is far from all of them. */
function pickTime(random: SeededRandom, { loss }: Plan): NonNullable<BankOptions['time']> {
  const wrong = random.below(3);
  const sources = [0, 1, 2].map(source => ({
    uncertaintyMs: 5,
    errorMs: (random.below(11) - 5) * (source === wrong ? 10 ** (1 + random.below(4)) : 1),
  }));
  const delayMs = (coordinator: number): number =>
    random.fraction() < loss ? Infinity : random.below(coordinator === 1 ? 300 : 10);
  // The plan's clocks run up to 0.4 % fast or slow.
  return { sources, driftPpm: 4000, delayMs };
}
