/** The five things to try. */
import type { NetworkEvent } from '../../app/network/observation.ts';
import type { Booking, SampleDocument } from '../device.ts';
import { sampleNames } from '../sample-names.ts';
import type { FramedDevice } from './framed-device.ts';
import { slowDelayMs } from './network-faults.ts';
import { nowMs, type Playground } from './playground.ts';
import type { Step, Story } from './story.ts';

const { card, tag, counter } = sampleNames;
const [boat] = sampleNames.slots;

function showEverywhere(playground: Playground, document: SampleDocument): void {
  for (const { app } of playground.devices) app?.show(document);
}

/** The leader, and as many followers as leave the others a majority. */
export function leadersMinority({ leader, running, voters }: Playground): FramedDevice[] {
  const rank = (device: FramedDevice): number =>
    device === leader ? 0 : device.raft?.role === 'learner' ? 2 : 1;
  return running.toSorted((a, b) => rank(a) - rank(b)).slice(0, (voters - 1) / 2);
}

const partitionStep = (playground: Playground): Step => ({
  text: 'Press Partition…, and split the devices in any way.',
  isDone: () => playground.sides.length > 1,
  run: () => playground.splitOff(leadersMinority(playground)),
});
const healStep = (playground: Playground, text: string, isSettled = (): boolean => true): Step => ({
  text: `${text} Now press Heal.`,
  isDone: () => !playground.hasNetworkFault && playground.areCopiesEqual && isSettled(),
  run: () => playground.heal(),
});

/** A device of each of two sides. */
function opposites({ sides }: Playground): [FramedDevice, FramedDevice] {
  const [one, other] = sides.map(side => side.find(({ app }) => app) ?? side[0]);
  if (one === undefined || other === undefined) throw new Error('There is no partition.');
  return [one, other];
}
/** Whether a device of `device`'s side has edited the document from now on. */
function watchEdits(playground: Playground, device: FramedDevice, document: SampleDocument): () => boolean {
  const side = playground.sides.find(one => one.includes(device)) ?? [];
  const before = side.map(({ reading }) => reading?.edits[document] ?? 0);
  return () => side.some(({ reading }, at) => (reading?.edits[document] ?? 0) > (before[at] ?? 0));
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
  shows: 'RGA, vector clocks',
  stepCount: 3,
  *steps(playground) {
    showEverywhere(playground, 'page');
    yield partitionStep(playground);
    const [one, other] = opposites(playground);
    const haveWritten = [one, other].map(device => watchEdits(playground, device, 'page'));
    yield {
      text: `Type on ${one.name}’s page and on ${other.name}’s, best at the same spot.`,
      isDone: () => haveWritten.every(hasWritten => hasWritten()),
      run: () => {
        one.app?.appendLine('Map');
        other.app?.appendLine('Stove');
      },
    };
    yield healStep(playground, 'In Replication, each side’s vector clock has entries that the other lacks.');
    return 'The clocks and Merkle roots are equal again. RGA has put both texts in the same order on every device.';
  },
};

const tagAndCount: Story = {
  title: 'Tag and untag, count up and down',
  shows: 'OR-Set, PN-Counter',
  stepCount: 5,
  *steps(playground) {
    playground.running[0]?.app?.setTag(true);
    showEverywhere(playground, 'board');
    const isTagged = (): boolean => playground.readings.every(({ sample }) => sample.hasTag);
    const partition = partitionStep(playground);
    yield { ...partition, isDone: () => partition.isDone() && isTagged() };
    const [one, other] = opposites(playground);
    yield {
      text: `On ${one.name}, open the card “${card}” and remove its tag.`,
      isDone: () => one.reading?.sample.hasTag === false,
      run: () => one.app?.setTag(false),
    };
    const hasEdited = watchEdits(playground, other, 'board');
    yield {
      text: `On ${other.name}, remove the same tag, and add “${tag}” again.`,
      isDone: () => hasEdited() && other.reading?.sample.hasTag === true,
      run: () => [false, true].forEach(isOn => other.app?.setTag(isOn)),
    };
    showEverywhere(playground, 'poll');
    const countOn = ({ reading }: FramedDevice): number => reading?.sample.count ?? 0;
    const [oneBefore, otherBefore] = [countOn(one), countOn(other)];
    yield {
      text: `Count ${counter} up twice on ${one.name}, and down once on ${other.name}.`,
      isDone: () => countOn(one) >= oneBefore + 2 && countOn(other) < otherBefore,
      run: () => {
        one.app?.count(1);
        one.app?.count(1);
        other.app?.count(-1);
      },
    };
    yield healStep(playground, 'The sides disagree on the tag and on the count.');
    const tagText = isTagged()
      ? 'The tag stays: in an OR-Set, a removal takes only the additions that it has seen.'
      : 'The tag is gone.';
    return `All count ${String(countOn(one))}: a PN-Counter adds up each device’s steps. ${tagText}`;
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
    const others = playground.devices.filter(one => one !== device);
    const hasRefuted = watchEvents(playground, 'refutation', name);
    // A constant delay causes a single silence. Phi may stay below its threshold in it: young links and busy
    // devices get more time.
    const wasTolerated = (): boolean =>
      playground.faults.hasLinkFaults && nowMs() - (playground.lastFaultMs ?? 0) > 3 * slowDelayMs;
    yield {
      get text() {
        return wasTolerated()
          ? `${name} has not had to refute anything: a detector allows for some delay. Press Heal, wait a moment, and slow its links to all again.`
          : `In ${name}’s ⋯ menu, slow its links to all. Its heartbeats come ${String(slowDelayMs / 1000)} s late, and phi climbs.`;
      },
      isDone: hasRefuted,
      run: async () => {
        if (playground.hasNetworkFault) {
          playground.heal();
          // The delayed messages are still arriving, and would fill the next silence.
          await new Promise(resolve => setTimeout(resolve, slowDelayMs));
        }
        playground.setLinkFault(device, others, 'slow');
      },
    };
    const statesOfIt = () =>
      others.flatMap(
        ({ reading }) =>
          reading?.observation.members.find(({ actor }) => actor.id === device.replicaId)?.state ?? [],
      );
    yield {
      text: `${name} was suspected, heard that by gossip, and refuted it. Now crash ${name}, in the same menu.`,
      isDone: () => device.state.type === 'crashed' && statesOfIt().every(state => state === 'dead'),
      run: () => playground.crash(device),
    };
    playground.heal();
    yield {
      text: `Nobody refuted the suspicion this time, so all hold ${name} dead. Restart it.`,
      isDone: () => device.app !== undefined && statesOfIt().every(state => state === 'alive'),
      run: () => playground.restart(device),
    };
    return 'To a failure detector, slow and dead look alike. Only a refutation tells them apart.';
  },
};

const oneBoat: Story = {
  title: 'Two people, one boat',
  shows: 'a Raft election, a minority that waits',
  stepCount: 3,
  *steps(playground) {
    for (const { app } of playground.devices) app?.cancelBookings();
    showEverywhere(playground, 'sheet');
    const termBefore = playground.leader?.raft?.term ?? 0;
    const waiting = (): FramedDevice | undefined =>
      playground.running.findLast(({ reading }) => reading?.hasQuorum === false);
    const isElected = (): boolean =>
      (playground.leader?.raft?.term ?? 0) > termBefore && playground.leader?.reading?.hasQuorum === true;
    const sideOf = (device: FramedDevice | undefined): number => playground.faults.sideOf(device?.name ?? '');
    yield {
      text: 'Press Partition…, and put the leader in the minority. Watch the others elect a new one.',
      isDone: () => isElected() && waiting() !== undefined && sideOf(waiting()) !== sideOf(playground.leader),
      run: () => playground.splitOff(leadersMinority(playground)),
    };
    const { leader } = playground;
    // The first device made the sheet, and the editing controls push its slots out of a small frame.
    const alone = playground.running.findLast(device => sideOf(device) === sideOf(waiting()));
    const requestsOn = (device: FramedDevice | undefined, state: Booking['state']): Booking[] =>
      device?.reading?.bookings.filter(one => one.slot === boat && one.state === state) ?? [];
    yield {
      text: `Book the ${boat} on ${alone?.name ?? ''} and on ${leader?.name ?? ''}.`,
      isDone: () => requestsOn(alone, 'waiting').length > 0 && requestsOn(leader, 'confirmed').length > 0,
      run: () => [alone, leader].forEach(device => device?.app?.book(boat)),
    };
    const majority = `${String((playground.voters + 1) / 2)} of ${String(playground.voters)} votes`;
    const isDecided = (): boolean =>
      playground.running.every(device => requestsOn(device, 'waiting').length === 0);
    yield healStep(
      playground,
      `Both sides asked for the ${boat}. Only the side with ${majority} could commit.`,
      isDecided,
    );
    const owner = requestsOn(alone, 'confirmed')[0]?.who ?? 'nobody';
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
    yield {
      text: 'Press Add a device. It gets no vote: a voter must never lose its disk.',
      isDone: () => learner() !== undefined && playground.areCopiesEqual,
      run: () => playground.addDevice(),
    };
    const device = learner();
    if (device === undefined) return 'Every device has a vote.';
    const { name, backup, restores } = device;
    yield {
      text: `In ${name}’s ⋯ menu, back up its disk.`,
      isDone: () => device.backup !== backup,
      run: () => device.backUp(),
    };
    const hasWritten = watchEdits(playground, device, 'page');
    yield {
      text: `Type on ${name}’s page. The others get it, and the backup lacks it.`,
      isDone: () => hasWritten() && playground.areCopiesEqual,
      run: () => device.app?.appendLine('Lamp'),
    };
    const hasForked = watchEvents(playground, 'fork');
    const hasWalked = watchEvents(playground, 'walk');
    yield {
      text: `Switch ${name} off, restore its backup in the ⋯ menu, and type on its page again.`,
      isDone: () =>
        device.restores > restores && device.reading?.isOnline === false && device.reading.edits.page > 0,
      run: async () => {
        playground.setNetwork(device, false);
        await playground.restore(device);
        (await device.whenRunning()).appendLine('Rope');
      },
    };
    const text = `${name} has signed a second batch under a number that it had used. Vector clocks cannot show that.`;
    yield healStep(playground, text, () => hasForked() && hasWalked());
    return 'The Merkle roots differed, and a walk down the trees found the fork. Every device has kept both branches.';
  },
};

export const stories: readonly Story[] = [bothSides, tagAndCount, slowOrDead, oneBoat, restoredBackup];
