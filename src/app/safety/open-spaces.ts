/** Runs several spaces of this device at once, with links and mailboxes, while one task needs them. */
import { catalogueIdOf, firstPageIdOf, type SpaceId } from '../../base/ids.ts';
import { browserPlatform } from '../../net/webrtc/platform.ts';
import { invitationOf } from '../../space/link.ts';
import { keyringWith, spaceIdOf } from '../../space/access/opening.ts';
import type { Mailbox } from '../../space/mailbox/mailbox.ts';
import { PersonService } from '../../space/recovery/person-sync.ts';
import type { SpaceRuntime } from '../../space/runtime/space-runtime.ts';
import { useFiles } from '../../space/services/files.ts';
import { MailboxService } from '../../space/services/mailbox.ts';
import { useNames, type NamesService } from '../../space/services/names.ts';
import { claimTabIndex } from '../../space/runtime/tab-locks.ts';
import { readSpace } from '../../space/tab/tab-platform.ts';
import { until } from '../../space/until.ts';
import { webNetwork } from '../../space/web/network.ts';
import { ProfileStore } from '../../storage/indexeddb/profile-store.ts';
import { nobleCrypto } from '../../base/crypto.ts';
import { readCatalogue } from '../../workspace/model/catalogue.ts';
import { titleOf } from '../../workspace/model/titles.ts';
import { askWhileSending } from '../mailbox/before-unload.ts';
import { openUnseen } from '../mailbox/unseen-space.ts';
import { ownPerson } from '../people/own-person.ts';
import { pageServers } from '../session/page-servers.ts';
import { documentHref } from '../session/route.ts';
import type { SpaceSession } from '../session/space-session.ts';
import { webLocks } from '../../space/tab/web-locks.ts';
import { TaskFailure } from './task-failure.ts';

export interface OpenSpace {
  readonly runtime: SpaceRuntime;
  readonly mailbox: (Mailbox & Pick<MailboxService, 'salvage'>) | undefined;
  /** Undefined for the space on the screen, which writes its name itself. */
  readonly names?: NamesService;
}

/** A Web Lock. Tasks share it, and work in the background waits until nobody holds it. */
export const spacesTaskLock = 'peerloom spaces task';

const services = new WeakMap<SpaceRuntime, PersonService>();

/** From now on the space is kept in step with the person's record of devices and codes. */
export async function applyRecord(runtime: SpaceRuntime): Promise<void> {
  const person = await ownPerson(runtime);
  const service = services.get(runtime) ?? new PersonService(runtime, person);
  services.set(runtime, service);
  await service.apply();
}

export async function applyAndSend({ runtime, mailbox }: OpenSpace): Promise<void> {
  await applyRecord(runtime);
  await mailbox?.sync();
}

export class OpenSpaces {
  readonly #profiles = ProfileStore.open();
  readonly #shown: OpenSpace;
  readonly #opened = new Map<SpaceId, Promise<OpenSpace>>();
  readonly #signal: AbortSignal;

  /** `signal` closes all but the space on the screen. */
  constructor({ mailbox }: Pick<SpaceSession, 'mailbox'>, runtime: SpaceRuntime, signal: AbortSignal) {
    this.#shown = { runtime, mailbox };
    this.#signal = signal;
    const close = async (): Promise<void> => {
      await Promise.allSettled([...this.#opened.keys()].map(spaceId => this.#close(spaceId)));
      (await this.#profiles).close();
    };
    signal.addEventListener('abort', () => void close());
  }

  async open(spaceId: SpaceId): Promise<OpenSpace> {
    this.#signal.throwIfAborted();
    if (spaceId === this.#shown.runtime.spaceId) return this.#shown;
    const opening = this.#opened.get(spaceId) ?? this.#open(spaceId);
    this.#opened.set(spaceId, opening);
    return opening;
  }
  /** As if the link were opened on this device. */
  async join(link: string): Promise<OpenSpace> {
    const [profiles, { secret, locked }] = [await this.#profiles, invitationOf(link)];
    const spaceId = spaceIdOf({ secret, locked });
    await this.#close(spaceId);
    if (locked) await profiles.storeKeyring(spaceId, held => keyringWith(held, secret, locked));
    await profiles.storeSpace({ spaceId, ...(locked === undefined && { secret }), openedMs: Date.now() });
    return this.open(spaceId);
  }

  /** Waits for the disk, and names the space in the device's list. */
  async addToSpaceList({
    runtime,
    mailbox,
  }: OpenSpace): Promise<{ readonly name: string; readonly href: string }> {
    const { driver, spaceId } = runtime;
    if (!(await until(driver, () => runtime.replica.status().whole, this.#signal)))
      throw new TaskFailure('unsaved');
    await mailbox?.sync();
    const lastDocument = firstPageIdOf(nobleCrypto, spaceId);
    const catalogue = readCatalogue(
      runtime.replica.document(catalogueIdOf(nobleCrypto, spaceId)),
      lastDocument,
    );
    const name = catalogue.name || titleOf(runtime.documents.textOf(lastDocument).start(1000).split('\n'));
    await (
      await this.#profiles
    ).storePosition(spaceId, { lastDocument, name, documents: catalogue.documents.length });
    return { name, href: documentHref(spaceId, lastDocument) };
  }

  async #open(spaceId: SpaceId): Promise<OpenSpace> {
    const profiles = await this.#profiles;
    const record = await profiles.space(spaceId);
    const tabClaim = record && (await claimTabIndex(webLocks, spaceId));
    if (record === undefined || tabClaim === undefined) throw new TaskFailure('unavailable');
    const runtime = await openUnseen(
      { profiles, record, tabClaim, stored: await readSpace(spaceId, 'resume') },
      outbox => webNetwork({ webRtc: browserPlatform, signalingUrls: pageServers(), outbox }),
    );
    const names = useNames(runtime);
    await runtime.start();
    useFiles(runtime);
    const mailbox = new MailboxService(runtime);
    askWhileSending(mailbox, runtime);
    // A new access list may be waiting there.
    await mailbox.catchUp();
    await until(runtime.driver, () => !runtime.locks.state.isMoving, this.#signal);
    return { runtime, mailbox, names };
  }
  async #close(spaceId: SpaceId): Promise<void> {
    const opening = this.#opened.get(spaceId);
    this.#opened.delete(spaceId);
    await (await opening)?.runtime.close();
  }
}
