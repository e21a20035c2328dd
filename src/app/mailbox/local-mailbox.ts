/** The mailbox of the space that is open in this tab. */
import { readFileList } from '../../space/files/file-list.ts';
import { fileListIdOf } from '../../space/files/list-id.ts';
import { promisesOf } from '../../space/mailbox/promises.ts';
import type { SpaceRuntime } from '../../space/runtime/space-runtime.ts';
import { MailboxService } from '../../space/services/mailbox.ts';
import type { NamesService } from '../../space/services/names.ts';
import type { MailboxSession, MailboxView } from '../session/mailbox-session.ts';
import type { SpaceShelf } from '../session/shelf-session.ts';
import { pageServers } from '../session/page-servers.ts';
import { markNews } from '../session/space-news.ts';
import { askWhileSending } from './before-unload.ts';
import { setVisitMark, visitMarkOf } from './visit-marks.ts';
import { mailboxWords, withMailbox } from './words.ts';
import './ws-delivery.ts';

export { tabMailbox } from '../../space/tab/tab-mailbox.ts';

/** The device's other spaces are looked after this long after opening, and then so often. */
const othersMs = { first: 3000, every: 120_000 };

export class LocalMailbox extends MailboxService implements MailboxSession {
  readonly #runtime: SpaceRuntime;
  readonly #names: NamesService;
  readonly #shelf: SpaceShelf;
  #fileNames: readonly string[] | undefined;

  constructor(runtime: SpaceRuntime, names: NamesService, shelf: SpaceShelf, changed: () => void) {
    // The page's policy allows no request to a server that only a link names.
    super(runtime, { servers: pageServers() });
    this.#runtime = runtime;
    this.#names = names;
    this.#shelf = shelf;
    names.mailbox = this;
    askWhileSending(this, runtime.stopped);
    runtime.documents.valuesOf(fileListIdOf(runtime.spaceId)).subscribe(() => (this.#fileNames = undefined));
    const noteStatus = (): void => {
      if (this.status.isOn) setVisitMark(runtime.spaceId, '');
      changed();
    };
    this.subscribe(noteStatus);
    noteStatus();
    markNews(runtime.spaceId, false);
    void this.sync().then(() => this.#visitOthersIn(othersMs.first));
  }

  override setOn(isOn: boolean): void {
    super.setOn(isOn);
    // This writes the device's name, so that the first upload has it.
    this.#names.tick();
  }

  #visitOthersIn(ms: number): void {
    const visit = async (): Promise<void> => {
      const isWanted = (): boolean => this.#runtime.replica.isOnline && !this.#runtime.driver.isClosed;
      const others = isWanted() ? (await this.#shelf.spaces()).filter(({ isOpen }) => !isOpen) : [];
      if (others.some(({ spaceId }) => this.status.isOffered === true || visitMarkOf(spaceId) !== undefined))
        await (await import('./other-spaces.ts')).visitOtherSpaces(isWanted);
    };
    if (this.#runtime.driver.isClosed) return;
    setTimeout(
      () =>
        void visit()
          .catch(console.warn)
          .then(() => this.#visitOthersIn(othersMs.every)),
      ms,
    );
  }

  get filesLeftOut(): readonly string[] {
    const { documents, spaceId } = this.#runtime;
    const namesIn = () => [
      ...readFileList(documents.valuesOf(fileListIdOf(spaceId)).document, () => true).files.values(),
    ];
    return (this.#fileNames ??= namesIn().flatMap(({ name, deletedMs }) =>
      deletedMs === undefined ? name : [],
    ));
  }

  get view(): MailboxView {
    const { status } = this;
    const { tone, strong, rest } = mailboxWords(status, this.#runtime.replica.isReader, this.filesLeftOut);
    return {
      ...status,
      ...promisesOf(status),
      evidence: { tone, sentence: `${strong} ${rest}` },
      pill: (said, sync) => withMailbox(said, sync, status),
    };
  }
}
