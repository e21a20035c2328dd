/** A member of the club: a device with the app's services, and what the checkers remember of it. */
import { mailboxKeysOf } from '../../services/mailbox/keys.ts';
import { promisesOf, type Promises } from '../../space/mailbox/promises.ts';
import type { RaftGroupService } from '../../space/services/raft-group.ts';
import { MailboxService } from '../../space/services/mailbox.ts';
import { useNames } from '../../space/services/names.ts';
import { nobleCrypto } from '../../base/crypto.ts';
import { VirtualDevice } from './device.ts';
import { catalogueIdOf } from '../../base/ids.ts';
import { useGuests } from '../../guests/members/serve.ts';
import type { GuestService } from '../../guests/members/service.ts';
import type { Checkpoint } from '../../replica/log/concurrent-batches.ts';
import { MergeService } from '../../workspace/merge/merge-service.ts';
import { mergeSessionOf } from '../../workspace/merge/session.ts';
import type { KnownDecisions } from '../../services/bookings/known-decisions.ts';
import type { ValuesSession } from '../../space/document-sessions.ts';
import type { Files } from '../../space/files/files.ts';
import { useBookings } from '../../space/services/bookings.ts';
import { useFiles } from '../../space/services/files.ts';
import { Takeover } from '../../space/services/takeover.ts';
import { PersonBook } from '../../workspace/model/person-book.ts';
import { isSignedBy } from '../signer.ts';

export const wordsOf = ({ page }: VirtualDevice): string[] => page.text().match(/<\d+>/g) ?? [];

export class Member extends VirtualDevice {
  mailbox!: MailboxService;
  files!: Files;
  group!: RaftGroupService;
  decisions!: KnownDecisions;
  guests!: GuestService;
  takeover!: Takeover;
  persons!: PersonBook;
  restoredMs: number | undefined;
  acceptsOffers = true;
  override startsFromCheckpoint = true;
  usedMs = 0;
  isOpen = false;
  /** The host has lost its folder during this visit. */
  hasOutlivedFolder = false;
  /** The words that it has written, and was shown as saved. */
  readonly saved: string[] = [];
  #unsaved: string[] = [];
  /** As a browser's local storage has it. */
  #searched: Checkpoint = { clock: new Map(), frontier: [] };
  #isWriting = false;

  /** Changes with the key. */
  get mailboxName(): string {
    return mailboxKeysOf(nobleCrypto, this.runtime.keys.storage).name;
  }
  get catalogue(): ValuesSession {
    return this.runtime.documents.valuesOf(catalogueIdOf(nobleCrypto, this.runtime.spaceId));
  }
  /** As far as this device knows. */
  mayWrite({ runtime }: Member): boolean {
    return this.runtime.replica.gate?.mayWrite(runtime.platform.device.deviceKey) !== false;
  }
  get promises(): Promises {
    return promisesOf(this.mailbox.status);
  }

  async visit(): Promise<void> {
    this.usedMs = this.world.nowMs;
    if (this.isOpen) return;
    const runtime = await this.open();
    const names = useNames(runtime);
    this.files = useFiles(runtime);
    this.mailbox = new MailboxService(runtime);
    names.setName(this.name);
    this.#joinGroup();
    if (this.world.repairs) this.#startRepair();
    [this.isOpen, this.hasOutlivedFolder, this.#unsaved] = [true, false, []];
    runtime.use({
      tick: () => {
        if (this.acceptsOffers && runtime.locks.loaded?.state.offer !== undefined) runtime.locks.answer(true);
        if (this.#unsaved.length > 0 && runtime.replica.status().keeping.type === 'kept')
          this.saved.push(...this.#unsaved.splice(0));
      },
      close: () => void (this.isOpen = false),
    });
  }

  #joinGroup(): void {
    const { runtime } = this;
    const bookings = useBookings(runtime);
    const { group } = bookings;
    this.group = group;
    this.decisions = bookings.knownDecisions();
    this.guests = useGuests(runtime, { mailbox: this.mailbox, decisions: this.decisions });
    const isRestored = (): boolean => this.restoredMs !== undefined;
    this.takeover = new Takeover(runtime, group, bookings, {
      get isSet() {
        return isRestored();
      },
      clear: () => (this.restoredMs = undefined),
    });
    const { device, randomBytes } = runtime.platform;
    const verify = (...signed: Parameters<typeof isSignedBy>) => Promise.resolve(isSignedBy(...signed));
    this.persons = new PersonBook(
      group.client,
      this.catalogue,
      { ...device, spaceId: runtime.spaceId, randomBytes, verify },
      () => undefined,
    );
  }

  #startRepair(): void {
    const { runtime } = this;
    new MergeService(runtime, mergeSessionOf(runtime), {
      read: () => this.#searched,
      write: searched => (this.#searched = searched),
    });
    runtime.documents.subscribe((_documentId, { type, local }) => {
      if (type === 'text' && local && !this.#isWriting) this.world.repairCount += 1;
    });
  }

  /** Opens People, and says yes to a device that asks whether it is the same person's. */
  async answerPairing(): Promise<void> {
    const { gate, group } = this.runtime.replica;
    for (;;) {
      await this.persons.refresh(
        group?.view().founderKey,
        gate?.access.writers,
        this.runtime.locks.storedPersons,
      );
      if (this.persons.asker === undefined) return;
      await this.persons.answer(true);
    }
  }

  write(word: string): void {
    this.#unsaved.push(word);
    this.#isWriting = true;
    if (this.world.repairs) this.#changePrice(word);
    this.append(word);
    this.#isWriting = false;
  }
  /** Members who are apart replace the same number and tick the same box, which leaves damage to repair. */
  #changePrice(word: string): void {
    const price = String(100 + Number(word.slice(1, -1)));
    const found = /^- \[(.)\] Price: (\d+)/.exec(this.page.text());
    if (found === null) {
      if (this.page.text() === '') this.append(`- [ ] Price: ${price} euros\n\n`);
      return;
    }
    const [line, box, before = ''] = found;
    this.page.write([{ from: line.length - before.length, to: line.length, insert: price }]);
    this.page.write([{ from: 3, to: 4, insert: box === 'x' ? ' ' : 'x' }]);
  }
}
