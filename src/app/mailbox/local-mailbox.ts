/** The mailbox of the space that is open in this tab. */
import type { ReplicaDriver } from '../../replica/replica-driver.ts';
import type { MailboxHost, MailboxLocks } from '../../space/mailbox/ports.ts';
import { TabMailbox } from '../../space/tab/tab-mailbox.ts';
import type { MailboxSession, MailboxView } from '../session/mailbox-session.ts';
import type { SpaceShelf } from '../session/space-session.ts';
import { pageServers } from '../session/page-servers.ts';
import { markNews } from '../session/space-news.ts';
import { setVisitMark, visitMarkOf } from './visit-marks.ts';
import { mailboxWords, withMailbox, words } from './words.ts';
import './ws-delivery.ts';

interface Session {
  tick(): void;
  readonly shelf: SpaceShelf;
  readonly keys: ReturnType<MailboxHost['keys']>;
  readonly lazyLocks: {
    readonly loaded: MailboxLocks | undefined;
    load(): Promise<MailboxLocks>;
    current(): Promise<void>;
  };
}
type Signer = Pick<MailboxHost, 'deviceKey' | 'sign'>;

/** The device's other spaces are looked after this long after opening, and then so often. */
const othersMs = { first: 3000, every: 120_000 };

export class LocalMailbox extends TabMailbox implements MailboxSession {
  readonly #session: Session;
  readonly #driver: ReplicaDriver;

  constructor(session: Session, driver: ReplicaDriver, signer: Signer, changed: () => void) {
    const { lazyLocks, keys } = session;
    super({
      driver,
      keys: () => session.keys,
      deviceKey: signer.deviceKey,
      sign: signer.sign,
      // The page's policy allows no request to a server that only a link names.
      servers: pageServers(),
      locks: isNeeded => (isNeeded ? lazyLocks.load() : lazyLocks.current().then(() => lazyLocks.loaded)),
    });
    this.#session = session;
    this.#driver = driver;
    const noteStatus = (): void => {
      if (this.status.isOn) setVisitMark(keys.spaceId, '');
      changed();
    };
    this.subscribe(noteStatus);
    noteStatus();
    markNews(keys.spaceId, false);
    void this.sync().then(() => this.#visitOthersIn(othersMs.first));
  }

  override setOn(isOn: boolean): void {
    super.setOn(isOn);
    // This writes the device's name, so that the first upload has it.
    this.#session.tick();
  }

  #visitOthersIn(ms: number): void {
    const visit = async (): Promise<void> => {
      const isWanted = (): boolean => this.#driver.replica.isOnline && !this.#driver.isClosed;
      const others = isWanted() ? (await this.#session.shelf.spaces()).filter(({ isOpen }) => !isOpen) : [];
      if (others.some(({ spaceId }) => this.status.isOffered === true || visitMarkOf(spaceId) !== undefined))
        await (await import('./other-spaces.ts')).visitOtherSpaces(isWanted);
    };
    if (this.#driver.isClosed) return;
    setTimeout(
      () =>
        void visit()
          .catch(console.warn)
          .then(() => this.#visitOthersIn(othersMs.every)),
      ms,
    );
  }

  get view(): MailboxView {
    const { status } = this;
    const { tone, strong, rest } = mailboxWords(status, this.#driver.replica.isReader);
    return {
      ...status,
      evidence: { tone, sentence: `${strong} ${rest} ${words.noFiles}` },
      pill: (said, sync) => withMailbox(said, sync, status),
    };
  }
}
