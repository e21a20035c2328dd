/** The five things to try. */
import type { NetworkEvent } from '../../app/network/observation.ts';
import type { Booking, SampleDocument } from '../device.ts';
import { sampleNames } from '../sample-names.ts';
import type { FramedDevice } from './framed-device.ts';
import { slowDelayMs } from './network-faults.ts';
import { nowMs, type Playground } from './playground.ts';
import { toHeal, toRun, type Instruction, type Step, type Story } from './story.ts';

const { card, tag, counter } = sampleNames;
const [boat] = sampleNames.slots;
/** An event is in the panes this long after it has happened, at the latest. */
const reportedWithinMs = 3000;

function showEverywhere(playground: Playground, document: SampleDocument): void {
  for (const { app } of playground.devices) app?.show(document);
}

/** The leader, and as many followers as leave the others a majority. */
export function leadersMinority({ leader, running, voters }: Playground): FramedDevice[] {
  const rank = (device: FramedDevice): number =>
    device === leader ? 0 : device.raft?.role === 'learner' ? 2 : 1;
  return running.toSorted((a, b) => rank(a) - rank(b)).slice(0, (voters - 1) / 2);
}

/** A step that needs all devices running. */
const step = (playground: Playground, isDone: () => boolean, instruction: () => Instruction): Step => ({
  isDone,
  instruction: () => toRun(playground, playground.devices) ?? instruction(),
});
const toPartition = (playground: Playground): Instruction => ({
  text: 'Press Partition…, and split the devices in any way.',
  run: () => playground.splitOff(leadersMinority(playground)),
});
const partitionStep = (playground: Playground): Step =>
  step(
    playground,
    () => playground.sides.length > 1,
    () => toPartition(playground),
  );
const isHealed = (playground: Playground): boolean =>
  playground.running.length === playground.devices.length &&
  !playground.hasNetworkFault &&
  playground.areCopiesEqual;
const healStep = (playground: Playground, text: string, isSettled = (): boolean => true): Step =>
  step(
    playground,
    () => isHealed(playground) && isSettled(),
    () => ({ text: `${text} Now press Heal.`, run: () => playground.heal() }),
  );

type Test = (device: FramedDevice) => boolean;

/** Two devices of different sides that pass these tests. */
function opposites({ devices, faults }: Playground, isOne: Test, isOther: Test) {
  return devices
    .filter(isOne)
    .flatMap(one => devices.filter(isOther).map(other => [one, other] as const))
    .find(([one, other]) => faults.sideOf(one.name) !== faults.sideOf(other.name));
}
const any: Test = () => true;

/** Done when two opposite devices pass the tests. It names those that have done their part already. */
function onBothSides(
  playground: Playground,
  [isOne, isOther]: readonly [Test, Test],
  instruction: (one: FramedDevice, other: FramedDevice) => Instruction,
): Step {
  return step(
    playground,
    () => opposites(playground, isOne, isOther) !== undefined,
    () => {
      const pair =
        opposites(playground, isOne, any) ??
        opposites(playground, any, isOther) ??
        opposites(playground, any, any);
      return pair === undefined ? toPartition(playground) : instruction(...pair);
    },
  );
}

/** Whether a device has edited the document so often from now on. */
function watchEdits({ devices }: Playground, document: SampleDocument, times = 1): Test {
  const before = new Map(devices.map(device => [device, device.editsOf(document)]));
  return device => device.editsOf(document) >= (before.get(device) ?? 0) + times;
}
/** Whether an event of this type has happened from now on. It stays true. */
function watchEvents(playground: Playground, type: NetworkEvent['type'], subject?: string): () => boolean {
  const sinceMs = nowMs();
  let hasHappened = false;
  return () => {
    hasHappened ||= playground
      .eventsSince(sinceMs)
      .some(event => event.type === type && event.subject === subject);
    return hasHappened;
  };
}

const bothSides: Story = {
  title: 'Write on both sides of a partition',
  shows: 'Fugue, vector clocks',
  stepCount: 3,
  *steps(playground) {
    showEverywhere(playground, 'page');
    yield partitionStep(playground);
    const hasWritten = watchEdits(playground, 'page');
    yield onBothSides(playground, [hasWritten, hasWritten], (one, other) => ({
      text: `Type on ${one.name}’s page and on ${other.name}’s, best at the same spot.`,
      run: () => {
        one.app?.appendLine('Map');
        other.app?.appendLine('Stove');
      },
    }));
    yield healStep(playground, 'In Replication, compare the vector clocks of the two sides.');
    return 'The clocks and Merkle roots are equal again. Fugue has put both texts in the same order on every device.';
  },
};

const tagAndCount: Story = {
  title: 'Tag and untag, count up and down',
  shows: 'OR-Set, PN-Counter',
  stepCount: 5,
  *steps(playground) {
    for (const { app } of playground.devices) app?.setTag(true);
    showEverywhere(playground, 'board');
    yield partitionStep(playground);
    const hasEdited = watchEdits(playground, 'board');
    const hasRemoved: Test = device => hasEdited(device) && device.reading?.sample.hasTag === false;
    const hasAdded: Test = device => hasEdited(device) && device.reading?.sample.hasTag === true;
    const toRemove = (one: FramedDevice): Instruction => ({
      text: `On ${one.name}, open the card “${card}” and remove its tag.`,
      run: () => [true, false].forEach(isOn => one.app?.setTag(isOn)),
    });
    yield onBothSides(playground, [hasRemoved, any], toRemove);
    yield onBothSides(playground, [hasRemoved, hasAdded], (one, other) =>
      hasRemoved(one)
        ? {
            text: `On ${other.name}, remove the same tag, and add “${tag}” again.`,
            run: () => [false, true].forEach(isOn => other.app?.setTag(isOn)),
          }
        : toRemove(one),
    );
    showEverywhere(playground, 'poll');
    const haveCounted = [watchEdits(playground, 'poll', 2), watchEdits(playground, 'poll')] as const;
    yield onBothSides(playground, haveCounted, (one, other) => ({
      text: `Count ${counter} up twice on ${one.name}, and down once on ${other.name}.`,
      run: () => {
        one.app?.count(1);
        one.app?.count(1);
        other.app?.count(-1);
      },
    }));
    yield healStep(playground, 'Each side has changed the tag and the count.');
    const sample = playground.readings[0]?.sample;
    const tagText =
      sample?.hasTag === true
        ? 'The tag stays: in an OR-Set, a removal takes only the additions that it has seen.'
        : 'The tag is gone.';
    return `All count ${String(sample?.count)}: a PN-Counter adds up each device’s steps. ${tagText}`;
  },
};

const slowOrDead: Story = {
  title: 'Slow or dead',
  shows: 'phi accrual, suspicion, gossip, refutation',
  stepCount: 3,
  *steps(playground) {
    const device = playground.running.findLast(one => one !== playground.leader);
    if (device === undefined) return 'This needs a running device beside the leader.';
    const { name } = device;
    const others = () => playground.devices.filter(one => one !== device);
    /** All must hear each other, however late. */
    const detour = () => toRun(playground, others()) ?? toHeal(playground, playground.losesMessages);
    const hasRefuted = watchEvents(playground, 'refutation', name);
    // A constant delay causes a single silence. Phi may stay below its threshold in it: young links and busy
    // devices get more time.
    const wasTolerated = (): boolean =>
      playground.faults.hasLinkFaults && nowMs() - (playground.lastFaultMs ?? 0) > 3 * slowDelayMs;
    const toSlow = (): Instruction => ({
      text: wasTolerated()
        ? `${name} has not had to refute anything: a detector allows for some delay. Press Heal, wait a moment, and slow its links to all again.`
        : `In ${name}’s ⋯ menu, slow its links to all. Its heartbeats come ${String(slowDelayMs / 1000)} s late, and phi climbs.`,
      run: async () => {
        if (playground.hasNetworkFault) {
          playground.heal();
          // The delayed messages are still arriving, and would fill the next silence.
          await new Promise(resolve => setTimeout(resolve, slowDelayMs));
        }
        playground.setLinkFault(device, others(), 'slow');
      },
    });
    yield step(playground, hasRefuted, () => detour() ?? toSlow());
    const allHoldIt = (wanted: 'alive' | 'dead'): boolean =>
      others().every(({ reading }) => {
        const row = reading?.observation.members.find(({ actor }) => actor.id === device.replicaId);
        // A device that has started since the crash does not know it.
        return reading !== undefined && (row?.state ?? 'dead') === wanted;
      });
    const toCrash = {
      text: `${name} was suspected, heard that by gossip, and refuted it. Now crash ${name}, in the same menu.`,
      run: () => playground.crash(device),
    };
    const isCrashed = (): boolean => device.state.type === 'crashed';
    yield {
      isDone: () => isCrashed() && allHoldIt('dead'),
      instruction: () => detour() ?? (isCrashed() ? undefined : toRun(playground, [device])) ?? toCrash,
    };
    playground.heal({ keepsEvents: true });
    const toRestart = {
      text: `Nobody refuted the suspicion this time, so all hold ${name} dead. Restart it.`,
      run: () => playground.bringBack(device),
    };
    yield {
      isDone: () => device.app !== undefined && allHoldIt('alive'),
      instruction: () => detour() ?? toRestart,
    };
    return 'To a failure detector, slow and dead look alike. Only a refutation tells them apart.';
  },
};

const oneBoat: Story = {
  title: 'Two people, one boat',
  shows: 'a Raft election, a minority that waits',
  stepCount: 3,
  *steps(playground) {
    const cancelAll = (): void => playground.devices.forEach(({ app }) => app?.cancelBookings());
    cancelAll();
    showEverywhere(playground, 'sheet');
    const termBefore = playground.leader?.raft?.term ?? 0;
    const requestsOn = (device: FramedDevice | undefined, state: Booking['state']): Booking[] =>
      device?.reading?.bookings.filter(one => one.slot === boat && one.state === state) ?? [];
    const leads: Test = device => device === playground.leader && device.reading?.hasQuorum === true;
    const isAlone: Test = ({ reading }) => reading?.hasQuorum === false;
    const toElect = (): Instruction =>
      toHeal(playground, playground.hasOwnFaults || playground.faults.hasLinkFaults) ?? {
        text: 'Press Partition…, and put the leader in the minority. Watch the others elect a new one.',
        run: () => playground.splitOff(leadersMinority(playground)),
      };
    const isSplit = (): boolean => opposites(playground, leads, isAlone) !== undefined;
    yield step(playground, () => isSplit() && (playground.leader?.raft?.term ?? 0) > termBefore, toElect);

    const hasAsked: Test = device => isAlone(device) && requestsOn(device, 'waiting').length > 0;
    const hasBoat: Test = device => leads(device) && requestsOn(device, 'confirmed').length > 0;
    const toBook = (): Instruction => {
      const [leader, waiting] = opposites(playground, leads, isAlone) ?? [];
      // The first device made the sheet, and the editing controls push its slots out of a small frame.
      const alone = playground.sides.find(side => side.some(device => device === waiting))?.at(-1);
      if (leader === undefined || alone === undefined) return toElect();
      if (requestsOn(alone, 'confirmed').length === 0 && requestsOn(leader, 'other').length === 0)
        return {
          text: `Book the ${boat} on ${alone.name} and on ${leader.name}.`,
          run: () => [alone, leader].forEach(device => device.app?.book(boat)),
        };
      return {
        text: `The ${boat} is taken already. Press Heal, and cancel the requests for it.`,
        run: () => {
          playground.heal();
          cancelAll();
        },
      };
    };
    yield step(playground, () => opposites(playground, hasBoat, hasAsked) !== undefined, toBook);
    const majority = `${String((playground.voters + 1) / 2)} of ${String(playground.voters)} votes`;
    const isDecided = (): boolean =>
      playground.running.every(device => requestsOn(device, 'waiting').length === 0);
    yield healStep(
      playground,
      `Both sides asked for the ${boat}. Only the side with ${majority} could commit.`,
      isDecided,
    );
    const owner = requestsOn(playground.running[0], 'confirmed')[0]?.who ?? 'nobody';
    return `Every device says that ${owner} has the ${boat}. The minority waited, and never showed a confirmation.`;
  },
};

const restoredBackup: Story = {
  title: 'A restored backup',
  shows: 'a fork, a Merkle walk',
  stepCount: 5,
  *steps(playground) {
    showEverywhere(playground, 'page');
    const learner = (): FramedDevice | undefined =>
      playground.running.findLast(({ raft }) => raft?.role === 'learner');
    const toAdd = {
      text: 'Press Add a device. It gets no vote: a voter must never lose its disk.',
      run: () => playground.addDevice(),
    };
    // The number of voters is fixed, so any further device becomes a learner once it has joined.
    const toWait = (): Instruction | undefined =>
      playground.devices.length > playground.voters
        ? { text: 'Waiting until the new device has joined.' }
        : undefined;
    yield step(
      playground,
      () => learner() !== undefined && isHealed(playground),
      () => toHeal(playground) ?? toWait() ?? toAdd,
    );
    const device = learner();
    if (device === undefined) return 'Every device has a vote.';
    const { name, backup, restores } = device;
    yield step(
      playground,
      () => device.backup !== backup,
      () => ({ text: `In ${name}’s ⋯ menu, back up its disk.`, run: () => device.backUp() }),
    );
    const hasWritten = watchEdits(playground, 'page');
    const toType = {
      text: `Type on ${name}’s page. The others get it, and the backup lacks it.`,
      run: () => device.app?.appendLine('Lamp'),
    };
    yield step(
      playground,
      () => hasWritten(device) && isHealed(playground),
      () => toHeal(playground) ?? toType,
    );
    const hasForked = watchEvents(playground, 'fork');
    const hasWalked = watchEvents(playground, 'walk');
    const toRestore = {
      text: `Switch ${name} off, restore its backup in the ⋯ menu, and type on its page again.`,
      run: async () => {
        playground.setNetwork(device, false);
        await playground.restore(device);
        (await device.whenRunning()).appendLine('Rope');
      },
    };
    const hasVote = (): boolean => device.raft?.role === 'follower' || device.raft?.role === 'leader';
    const hasRewritten = (): boolean =>
      device.restores > restores && device.reading?.isOnline === false && device.reading.edits.page > 0;
    yield step(
      playground,
      () => hasRewritten() || hasVote(),
      () => toRestore,
    );
    if (!hasRewritten()) return `${name} has got a vote meanwhile, so it must keep its disk.`;
    const text = `${name} has signed a new batch, under a number that it had used if its backup was old. Vector clocks cannot show that.`;
    let unhealedMs = nowMs();
    const isFound = (): boolean => hasForked() && hasWalked();
    const heal = healStep(playground, text, () => isFound() || nowMs() - unhealedMs > reportedWithinMs);
    yield {
      ...heal,
      isDone: () => {
        if (!isHealed(playground)) unhealedMs = nowMs();
        return heal.isDone();
      },
    };
    return hasForked()
      ? 'The Merkle roots differed, and a walk down the trees found the fork. Every device has kept both branches.'
      : `There was no fork: ${name} had all its batches when it wrote again, or has lost the new one.`;
  },
};

export const stories: readonly Story[] = [bothSides, tagAndCount, slowOrDead, oneBoat, restoredBackup];
