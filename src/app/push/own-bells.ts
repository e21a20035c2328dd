/**
 * Maintains this browser's push subscription, and its **bells** in each of its spaces. A bell is a push
 * message that this browser prepares for itself; another member "rings" it by handing it to the server.
 */
import { catalogueIdOf, firstPageIdOf } from '../../base/ids.ts';
import { truncate } from '../../base/shorten.ts';
import { isLive, rotationMarkOf, readGuestLinks } from '../../services/guest-links/links.ts';
import { pushKeysOf, type PushKeys } from '../../services/push/client.ts';
import { TransientFailure } from '../../space/runtime/failures.ts';
import { inOneTab } from '../../space/runtime/frozen-tabs.ts';
import type { SpaceRuntime } from '../../space/runtime/space-runtime.ts';
import { webLocks } from '../../space/tab/web-locks.ts';
import { nobleCrypto } from '../../base/crypto.ts';
import { bellsMap, type BellReason } from '../../workspace/model/bells.ts';
import { readNotes, writeNotes, isInOtherLanguage } from '../news/push/notes.ts';
import { wantsPush } from '../news/push/refusal.ts';
import { makeBell, subscribe, unsubscribe } from '../news/push/subscription.ts';
import { OpenSpaces, spacesTaskLock, type OpenSpace } from '../safety/open-spaces.ts';
import { appRoot } from '../session/app-root.ts';
import { documentHref } from '../session/route.ts';
import type { SpaceSession } from '../session/space-session.ts';
import { pageLanguage, wantedLanguage } from '../../ui/language.ts';
import { strings } from '../news/push/strings.ts';

const dayMs = 24 * 3_600_000;
/** Each renewal adds 3 kB to a space's history. */
const renewAfterMs = 7 * dayMs;
/** The time in a note while its bells are being written. */
const unfinishedMs = 0;

const catalogueOf = ({ documents, spaceId }: SpaceRuntime) =>
  documents.valuesOf(catalogueIdOf(nobleCrypto, spaceId));

/** Nobody rings without a mailbox. */
const takesBells = ({ runtime: { locks, replica, state }, mailbox }: OpenSpace): boolean =>
  mailbox?.status.isOn === true && state === 'running' && !replica.isReader && !locks.isRemoved;

function audienceOf(runtime: SpaceRuntime): string {
  const { document } = catalogueOf(runtime);
  const { gate } = runtime.replica;
  const ended = readGuestLinks(document).filter(link => !isLive(link, document, gate));
  return [rotationMarkOf(gate), ended.length, runtime.locks.isRemoved].join();
}

export class OwnBells {
  readonly #session: Pick<SpaceSession, 'mailbox' | 'spaceList'>;
  readonly #runtime: SpaceRuntime;
  readonly #server: string;
  /** All inputs of the last finished renewal. */
  #renewedFor = '';
  #subscriptionChanges = 0;

  constructor(session: Pick<SpaceSession, 'mailbox' | 'spaceList'>, runtime: SpaceRuntime, server: string) {
    this.#session = session;
    this.#runtime = runtime;
    this.#server = server;
    const changed = (): void => {
      this.#subscriptionChanges++;
    };
    const { stopped: signal } = runtime;
    addEventListener('push-refused', changed, { signal });
    navigator.serviceWorker.addEventListener(
      'message',
      ({ data }: MessageEvent<{ type?: string }>) => data.type === 'push-changed' && changed(),
      { signal },
    );
  }

  async renew(): Promise<void> {
    const shown = { runtime: this.#runtime, mailbox: this.#session.mailbox };
    const state = [
      wantsPush(),
      this.#subscriptionChanges,
      takesBells(shown),
      audienceOf(this.#runtime),
      Math.floor(Date.now() / dayMs),
    ].join();
    if (state === this.#renewedFor || shown.mailbox === undefined) return;
    const { pushManager } = await navigator.serviceWorker.ready;
    const keys = wantsPush() ? await pushKeysOf(this.#server) : 'not-offered';
    if (keys === 'unreachable') throw new TransientFailure('the server has not sent its push keys');
    await inOneTab(webLocks, spacesTaskLock, async () => {
      if (keys === 'not-offered') await unsubscribe(pushManager);
      else {
        const subscription = await this.#subscribe(pushManager, keys, shown);
        if (subscription === undefined) return;
        await this.#writeAll(subscription, keys, shown);
      }
      this.#renewedFor = state;
    });
  }

  /** A bell cannot be recalled, but all of them end with their subscription. */
  async #subscribe(
    manager: PushManager,
    keys: PushKeys,
    { runtime }: OpenSpace,
  ): Promise<PushSubscription | undefined> {
    const notes = readNotes();
    const note = notes.get(runtime.spaceId);
    const spaces = await this.#session.spaceList.spaces();
    const hasLeftSpace = [...notes.keys()].some(id => !spaces.some(({ spaceId }) => spaceId === id));
    if (hasLeftSpace || (note?.isWritten === true && note.audience !== audienceOf(runtime)))
      await unsubscribe(manager);
    return subscribe(manager, this.#server, keys);
  }

  async #writeAll(subscription: PushSubscription, keys: PushKeys, shown: OpenSpace): Promise<void> {
    const { endpoint } = subscription;
    const { language } = pageLanguage();
    // A tab from before the change, or without its catalogue, must not change the language back.
    const isChosen = language === wantedLanguage();
    const done = new AbortController();
    const spaces = new OpenSpaces(this.#session, this.#runtime, done.signal);
    try {
      for (const { spaceId, name, isOpen } of await this.#session.spaceList.spaces()) {
        const note = readNotes().get(spaceId);
        const isOutdated =
          (isChosen && isInOtherLanguage(note, language)) ||
          (isOpen &&
            takesBells(shown) &&
            (note?.isWritten !== true || Date.now() - note.atMs > renewAfterMs));
        if (note?.endpoint === endpoint && note.atMs !== unfinishedMs && !isOutdated) continue;
        const space = await spaces.open(spaceId);
        const isWritten = takesBells(space);
        // The note must name the first audience of this subscription, and before anybody can have a bell.
        // Otherwise a link could end unnoticed, and its guests could still ring.
        const wasWritten = note?.endpoint === endpoint && note.isWritten;
        const audience = wasWritten ? note.audience : audienceOf(space.runtime);
        const keepNote = (atMs: number): void =>
          writeNotes(
            readNotes().set(spaceId, {
              endpoint,
              audience,
              language,
              isWritten: isWritten || wasWritten,
              atMs,
            }),
          );
        keepNote(unfinishedMs);
        if (isWritten) await writeBells(space, name, subscription, keys);
        keepNote(Date.now());
      }
    } finally {
      done.abort();
    }
  }
}

async function writeBells(
  { runtime, mailbox }: OpenSpace,
  name: string,
  subscription: PushSubscription,
  keys: PushKeys,
): Promise<void> {
  const { replica, spaceId } = runtime;
  const navigate = appRoot + documentHref(spaceId, firstPageIdOf(nobleCrypto, spaceId));
  for (const [reason, title] of Object.entries(strings.titles satisfies Record<BellReason, unknown>)) {
    const notification = { title: title(truncate(name, 60) || 'Peerloom'), navigate };
    const bell = await makeBell(subscription, keys, notification);
    catalogueOf(runtime).transact(
      catalogue => void catalogue.map(bellsMap).map(replica.deviceId).set(reason, bell),
    );
  }
  await mailbox?.sync();
}
