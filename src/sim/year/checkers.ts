/** Tests what a member's screen promises against the whole world. */
import type { DeviceId } from '../../base/ids.ts';
import { MailboxService } from '../../space/services/mailbox.ts';
import { must } from '../checker.ts';
import { VirtualDevice } from './device.ts';
import { wordsOf, type Member } from './member.ts';
import type { VirtualWorld } from './world.ts';
import { useFiles } from '../../space/services/files.ts';

/** Time for a removed device to end its links. */
const unlinkMs = 2000;

/** What a mailbox was given. It is forgotten when the host loses the mailbox, or lets it expire. */
interface Uploads {
  readonly members: Set<Member>;
  /** Saved words of those members that it had no room for. */
  readonly refused: Set<string>;
}

export class Checkers {
  isFounderReplaced = false;
  readonly #world: VirtualWorld;
  readonly #count: (name: string) => void;
  readonly #uploads = new WeakMap<object, Uploads>();
  readonly #removedMs = new Map<Member, number>();

  constructor(world: VirtualWorld, count: (name: string) => void) {
    this.#world = world;
    this.#count = count;
  }

  #uploadsTo({ mailboxName }: Member): Uploads {
    const mailbox = this.#world.host.folder.get(mailboxName)?.parts ?? {};
    const uploads = this.#uploads.get(mailbox) ?? { members: new Set(), refused: new Set() };
    this.#uploads.set(mailbox, uploads);
    return uploads;
  }

  /** What a new device gets by this link from the host alone. It leaves no trace. */
  async #wordsBy(link: string, fileIds: readonly string[] = []): Promise<string[]> {
    const joiner = Object.assign(new VirtualDevice(this.#world, 'Guest', link), { isProbe: true });
    const files = useFiles(await joiner.open());
    const mailbox = new MailboxService(joiner.runtime, { isUnattended: true });
    await mailbox.sync();
    const patience = new AbortController();
    const cancel = this.#world.system.after(20_000, () => patience.abort());
    const blobs = await Promise.all(
      fileIds.map(async id =>
        files
          .get(id)
          ?.blob(patience)
          .catch(() => undefined),
      ),
    );
    cancel();
    if (blobs.length > 0) this.#count('fileChecks');
    must(!blobs.includes(undefined), 'a guest gets everything', () => 'a guest cannot get an attached file');
    await joiner.runtime.stop();
    return wordsOf(joiner);
  }

  /** The mailbox has just refused an upload. A joiner that lacks some of `saved` must be able to tell. */
  async #overflowShows(link: string, saved: readonly string[]): Promise<void> {
    const joiner = Object.assign(new VirtualDevice(this.#world, 'Guest', link), { isProbe: true });
    const { isIncomplete, isFetched } = await new MailboxService(await joiner.open(), {
      isUnattended: true,
    }).sync();
    await joiner.runtime.stop();
    this.#count('overflowChecks');
    const lacked = saved.find(word => !wordsOf(joiner).includes(word));
    must(
      lacked === undefined || isIncomplete || !isFetched,
      'a full mailbox does not look complete',
      () => `a guest lacks ${String(lacked)}`,
    );
  }

  /** Share was opened, and its exchange has just ended. `saved`: the member's typed words before that. */
  async canClose(member: Member, link: string, saved: readonly string[]): Promise<void> {
    const [{ name, mailbox, runtime }, uploads, words] = [member, this.#uploadsTo(member), wordsOf(member)];
    if (mailbox.status.failure === 'mailbox-full' && uploads.members.has(member)) {
      for (const word of saved) uploads.refused.add(word);
      await this.#overflowShows(link, saved);
    }
    if (!member.promises.canClose) return;
    if (runtime.locks.state.role === 'writer') uploads.members.add(member);
    this.#count('canCloseChecks');
    const refused = [...uploads.refused].find(word => !words.includes(word));
    must(
      refused === undefined,
      'a full mailbox does not look complete',
      () => `${name} lacks ${String(refused)}`,
    );
    const got = await this.#wordsBy(
      link,
      member.files.list().map(({ id }) => id),
    );
    const missing = words.filter(word => !got.includes(word));
    must(
      missing.length === 0,
      'a guest gets everything',
      () => `${name} may close, but a guest lacks ${missing.join()}`,
    );
  }

  /** As `canClose`. `endedLink`: from before the access list under which `member` works. */
  async removal(member: Member, all: readonly Member[], endedLink: string): Promise<void> {
    const { name, mailbox, promises, runtime } = member;
    // A loss cannot be noticed without an answer from the host.
    if (!promises.isAccessListHandedOver || (member.hasOutlivedFolder && !mailbox.status.isFetched)) return;
    this.#count('removalChecks');
    for (const other of mailbox.status.isOn ? all : []) {
      const isListed = runtime.locks.state.lock?.devices.some(
        ({ deviceId }) => deviceId === other.runtime.replica.deviceId,
      );
      if (isListed !== true || other.mailboxName === member.mailboxName) continue;
      must(
        this.#world.host.partsOf(other.mailboxName).some(({ isLock }) => isLock),
        'a removal waits for all who lack it',
        () => `${name} has synced, but ${other.name} would not find the lock`,
      );
    }
    // Anybody can make an offer (an access list that members must accept), so it does not stop a joiner. The
    // screen names what is left.
    if (this.#world.host.isDown || (this.isFounderReplaced && mailbox.status.hasLeftovers)) return;
    const got = await this.#wordsBy(endedLink);
    must(
      got.length === 0,
      'an ended link opens nothing',
      () => `${name} is shown that links have ended, but one opens ${got.join()}`,
    );
  }

  /** The founder is shown `listed` as everybody who can stay. */
  unseenJoiners(founder: Member, listed: readonly DeviceId[]): void {
    if (!founder.promises.areGuestsKnown) return;
    for (const joiner of this.#uploadsTo(founder).members)
      must(
        joiner === founder || listed.includes(joiner.runtime.replica.deviceId),
        'no guest is shut out unannounced',
        () => `${joiner.name} came through the mailbox, and is not listed`,
      );
  }

  /** The only device of a space has removed it, and was shown that it is gone for good. */
  async goneForGood(link: string): Promise<void> {
    this.#count('goneChecks');
    const got = await this.#wordsBy(link);
    must(got.length === 0, 'what is gone for good is off the server', () => `its link opens ${got.join()}`);
  }

  afterStep(all: readonly Member[]): void {
    const { nowMs } = this.#world;
    for (const member of all) {
      const { isOpen, name, runtime } = member;
      must(!runtime.mustReopen, 'a space reopens in place', () => name);
      must(!isOpen || runtime.replica.status().lost === 0, 'a sound disk reports no damage', () => name);
      // An offer removes nobody who has not accepted it.
      const { leftOut, founder } = runtime.locks.state;
      if (!isOpen || leftOut === undefined || leftOut.deviceId !== founder) continue;
      if (!this.#removedMs.has(member)) this.#removedMs.set(member, nowMs);
      if (member.disk.isFull || nowMs - (this.#removedMs.get(member) ?? nowMs) < unlinkMs) continue;
      must(
        [...runtime.replica.links].length === 0,
        'a removed device stops linking',
        () => `${name} knows it, and has a link`,
      );
    }
  }

  async persons(paired: readonly (readonly [Member, Member])[], staying: readonly Member[]): Promise<void> {
    for (const member of paired.length > 0 ? staying : []) await member.answerPairing();
    for (const [a, b] of paired.filter(pair => pair.every(one => staying.includes(one)))) {
      this.#count('pairChecks');
      for (const { name, persons } of staying)
        must(
          persons.of(a.runtime.replica.deviceId).includes(b.runtime.replica.deviceId),
          'paired devices are one person',
          () => `${name} does not know that of ${a.name} and ${b.name}`,
        );
    }
  }

  convergence(founder: Member, staying: readonly Member[]): void {
    const text = founder.page.text();
    for (const { name, page, saved } of staying) {
      must(
        page.text() === text,
        'those who stay have the same',
        () => `${name} differs from ${founder.name}`,
      );
      for (const word of saved)
        must(text.includes(word), 'what was saved arrives', () => `${word} of ${name} is lost`);
    }
  }
}
