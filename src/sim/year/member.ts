/** A member of the club: a device with the app's services, and what the checkers remember of it. */
import { mailboxKeysOf } from '../../mailbox/keys.ts';
import { promisesOf, type Promises } from '../../space/mailbox/promises.ts';
import { GroupService } from '../../space/services/group.ts';
import { MailboxService } from '../../space/services/mailbox.ts';
import { NamesService } from '../../space/services/names.ts';
import { nobleCrypto } from '../../sync/crypto.ts';
import { VirtualDevice } from './device.ts';

export const wordsOf = ({ page }: VirtualDevice): string[] => page.text().match(/<\d+>/g) ?? [];

export class Member extends VirtualDevice {
  mailbox!: MailboxService;
  isOpen = false;
  /** The host has lost its folder during this visit. */
  hasOutlivedFolder = false;
  /** The words that it has written, and was shown as saved. */
  readonly saved: string[] = [];
  #unsaved: string[] = [];

  /** Changes with the key. */
  get mailboxName(): string {
    return mailboxKeysOf(nobleCrypto, this.runtime.keys.storage).name;
  }
  get promises(): Promises {
    return promisesOf(this.mailbox.status);
  }

  async visit(): Promise<void> {
    if (this.isOpen) return;
    const runtime = await this.open();
    const names = new NamesService(runtime);
    names.mailbox = this.mailbox = new MailboxService(runtime);
    names.setName(this.name);
    new GroupService(runtime);
    [this.isOpen, this.hasOutlivedFolder, this.#unsaved] = [true, false, []];
    runtime.use({
      tick: () => {
        if (this.#unsaved.length > 0 && runtime.replica.status().keeping.type === 'kept')
          this.saved.push(...this.#unsaved.splice(0));
      },
      close: () => void (this.isOpen = false),
    });
  }

  write(word: string): void {
    this.#unsaved.push(word);
    this.append(word);
  }
}
