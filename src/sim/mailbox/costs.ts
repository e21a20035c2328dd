/**
 * Measures what a mailbox costs, on production runtimes and the production host in virtual time. For tests
 * and `bench -- mailbox`.
 */
import { assert } from '../../base/assert.ts';
import { voucherBytes } from '../../services/mailbox/keys.ts';
import { encodeAnswer, encodeRequest } from '../../services/mailbox/messages.ts';
import { MailboxService } from '../../space/services/mailbox.ts';
import { isAcknowledgement } from '../../sync/acknowledgement.ts';
import { decodeBackup } from '../../sync/backup.ts';
import { signatureBytes } from '../../sync/batch.ts';
import { VirtualDevice } from '../year/device.ts';
import { VirtualWorld } from '../year/world.ts';

const note = 'I can row. ';
const notesEach = 10;

class Writer extends VirtualDevice {
  mailbox!: MailboxService;

  async visit(): Promise<this> {
    this.mailbox = new MailboxService(await this.open());
    await this.mailbox.sync();
    return this;
  }
  async writeNotes(): Promise<void> {
    for (let written = 0; written < notesEach; written++) {
      this.append(note);
      await this.world.sleep(2200);
    }
  }
}

function inSpace<Value>(
  story: (world: VirtualWorld, ana: Writer, link: string) => Promise<Value>,
): Promise<Value> {
  const world = new VirtualWorld(1);
  return world.run(async () => {
    const ana = await new Writer(world, 'Ana').visit();
    ana.append('#');
    ana.mailbox.setOn(true);
    await world.sleep(3000);
    return story(world, ana, ana.runtime.locks.shareLink());
  });
}

/** The simulator's parts are not encrypted. */
function hasAcknowledgements(part: Uint8Array): boolean {
  const backup = decodeBackup(part.subarray(voucherBytes + signatureBytes));
  return backup.ok && backup.value.batches.some(isAcknowledgement);
}

/** Bodies and socket messages, without HTTP's headers. `partBytes`: of downloaded parts without acknowledgements. */
export async function trafficOf({ host }: VirtualWorld, work: () => Promise<unknown>) {
  const traffic = { requests: 0, bytes: -host.socketBytes, partBytes: 0, acknowledgementBytes: 0 };
  host.intercept = async (request, _address, serve) => {
    const answer = await serve();
    traffic.requests++;
    traffic.bytes += encodeRequest(request).length + encodeAnswer(answer).length;
    for (const { bytes } of answer.type === 'parts' ? answer.parts : [])
      if (bytes !== undefined)
        traffic[hasAcknowledgements(bytes) ? 'acknowledgementBytes' : 'partBytes'] += bytes.length;
    return answer;
  };
  await work();
  host.intercept = undefined;
  traffic.bytes += host.socketBytes;
  return traffic;
}

/** Returns how many got all their notes stored. The host hides them from each other, which keeps this linear. */
async function writeInTurn(world: VirtualWorld, ana: Writer, link: string, count: number): Promise<number> {
  const { host } = world;
  await ana.runtime.close();
  host.intercept = async (_request, address, serve) => {
    const answer = await serve();
    if (answer.type !== 'parts') return answer;
    return {
      ...answer,
      parts: answer.parts.filter(({ owner }) =>
        [address, ana.name].includes(host.uploaders.get(owner) ?? ''),
      ),
    };
  };
  let stored = 0;
  for (let number = 0; number < count; number++) {
    const writer = await new Writer(world, `Writer ${String(number)}`, link).visit();
    await writer.writeNotes();
    if (writer.mailbox.status.isCurrent) stored++;
    await writer.runtime.stop();
  }
  host.intercept = undefined;
  return stored;
}

export const idleHour = (writers: number) =>
  inSpace(async (world, ana, link) => {
    await writeInTurn(world, ana, link, writers);
    await ana.visit();
    await world.sleep(120_000);
    assert(ana.page.text().length === 1 + writers * notesEach * note.length, 'all notes arrive');
    return trafficOf(world, () => world.sleep(3_600_000));
  });

export const pastWriters = (writers: number) =>
  inSpace(async (world, ana, link) => {
    const stored = await writeInTurn(world, ana, link, writers);
    return { stored, parts: [...world.host.folder.keys()].flatMap(name => world.host.partsOf(name)).length };
  });

/** The first ten seconds, a day later, while one member has missed all key rotations. */
export const openingAfterRotations = (rotations: number) =>
  inSpace(async (world, ana, link) => {
    const { runtime } = await new Writer(world, 'Bo', link).visit();
    await world.sleep(5000);
    await runtime.close();
    for (let made = 0; made < rotations; made++) {
      assert(
        (await ana.runtime.locks.lock({ name: 'Ana', stay: [runtime.replica.deviceId] })).ok,
        'the founder can lock',
      );
      await world.sleep(3000);
      await ana.mailbox.sync();
    }
    await ana.runtime.close();
    await world.sleep(24 * 3_600_000);
    return trafficOf(world, () => ana.visit().then(() => world.sleep(10_000)));
  });

export const linkedMembers = (members: number) =>
  inSpace(async (world, ana, link) => {
    const all = [ana];
    while (all.length < members)
      all.push(await new Writer(world, `Member ${String(all.length)}`, link).visit());
    await world.sleep(30_000);
    return trafficOf(world, async () => {
      await Promise.all(
        all.map(member => world.sleep(world.random.below(2000)).then(() => member.writeNotes())),
      );
      await world.sleep(60_000);
      assert(
        all.every(({ mailbox }) => mailbox.status.isCurrent),
        'all know that the mailbox has everything',
      );
    });
  });

/** The longest time from an upload until a tab without links shows it. */
export const waitingMs = (acceptsSockets: boolean) =>
  inSpace(async (world, ana, link) => {
    world.host.acceptsSockets = acceptsSockets;
    const bo = await Object.assign(new Writer(world, 'Bo', link), { isLinking: false }).visit();
    let longestMs = 0;
    for (let written = 0; written < notesEach; written++) {
      await world.sleep(20_000 + world.random.below(15_000));
      ana.append(note);
      await ana.mailbox.sync();
      const uploadedMs = world.nowMs;
      while (bo.page.text() !== ana.page.text()) await world.sleep(20);
      longestMs = Math.max(longestMs, world.nowMs - uploadedMs);
    }
    return longestMs;
  });
