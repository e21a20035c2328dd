/**
 * An open space, as programs use it. It is the same in a browser and in Node; only the way its
 * member is opened differs.
 */
import { firstPageIdOf, type SpaceId } from '../base/ids.ts';
import type { ReplicaDriver, Shown } from '../replica/replica-driver.ts';
import { nobleCrypto } from '../sync/crypto.ts';
import { SpaceDocuments } from './documents.ts';
import { Edits, isolated } from './edits.ts';
import type { Locks } from './locks/locks.ts';
import { namedDocumentIdOf, namedTextIdOf } from './names.ts';
import { Presence, someone } from './presence.ts';
import { SpaceDocument } from './space-document.ts';
import { SpaceText } from './space-text.ts';
import { spaceStatusOf, type SpaceStatus } from './status.ts';

/**
 * A running replica, with its disk and its links.
 * @internal
 */
export interface Member {
  readonly spaceId: SpaceId;
  readonly driver: ReplicaDriver;
  readonly locks: Locks;
  /** Starts to meet others, once it is known who we are. */
  begin(): void;
  /** Says goodbye, and releases disk and links. */
  close(): Promise<void>;
}

/** @internal */
export interface MemberEvents {
  shown(effect: Shown): void;
  /** Called four times a second. */
  tick(): void;
  /** The member cannot go on: it has followed a lock, or its page goes away. */
  reopen(): void;
}

/** Changes of status are gathered for this long: nobody can read words that change more often. */
const statusSoonMs = 60;
/** How long closing waits for a disk that does not say whether it has kept what was written. */
const closeWithinMs = 5000;
const lookEveryMs = 10;

export class Space {
  /** Who may read and write, links of each kind, and new locks. */
  readonly locks: Locks;
  readonly presence: Presence;
  /** The page that the app shows first. */
  readonly page: SpaceText;
  readonly #spaceId: SpaceId;
  readonly #member: Member;
  readonly #documents: SpaceDocuments;
  readonly #edits: Edits;
  readonly #named = new Map<string, SpaceDocument>();
  readonly #watchers = new Set<(status: SpaceStatus) => void>();
  #told: string;
  #mustReopen = false;
  #isTelling = false;
  #closing: Promise<void> | undefined;

  private constructor(member: Member) {
    const { driver, spaceId } = member;
    this.locks = member.locks;
    this.#spaceId = spaceId;
    this.#member = member;
    this.#documents = new SpaceDocuments(driver);
    this.#edits = new Edits(this.#documents);
    this.page = new SpaceText(this.#edits, firstPageIdOf(nobleCrypto, spaceId));
    const own = someone();
    this.presence = new Presence(driver, own);
    driver.open(own);
    this.#told = JSON.stringify(this.status);
  }

  /** @internal */
  static async open(open: (events: MemberEvents) => Promise<Member>): Promise<Space> {
    // Nothing is heard before there is a space, since the member has met nobody.
    const opened: { space?: Space } = {};
    const member = await open({
      shown: effect => {
        if (opened.space !== undefined) opened.space.#shown(effect);
      },
      tick: () => {
        if (opened.space !== undefined) opened.space.#documents.closeSeams();
      },
      reopen: () => {
        if (opened.space !== undefined) opened.space.#ended();
      },
    });
    const space = new Space(member);
    opened.space = space;
    member.begin();
    return space;
  }

  /**
   * Opens the space elsewhere, including in the app. Anyone who has it can do what this device can:
   * read, and write unless it came by a reading link. Empty while `locks` can give none.
   */
  get link(): string {
    return this.locks.link(this.#member.driver.replica.isReader ? 'read' : 'edit') ?? '';
  }

  /** The same document on every device, without anybody creating it. */
  document(name: string): SpaceDocument {
    let document = this.#named.get(name);
    if (document === undefined) {
      document = new SpaceDocument(
        name,
        this.#edits,
        namedDocumentIdOf(nobleCrypto, this.#spaceId, name),
        text => namedTextIdOf(nobleCrypto, this.#spaceId, name, text),
        () => this.#ended(),
      );
      this.#named.set(name, document);
    }
    return document;
  }

  get status(): SpaceStatus {
    return spaceStatusOf(this.#member.driver.replica.status(), this.#mustReopen);
  }
  /** Called now, and each time that anything in the status has changed. */
  onStatus(notify: (status: SpaceStatus) => void): () => void {
    this.#watchers.add(notify);
    notify(this.status);
    return () => this.#watchers.delete(notify);
  }

  /**
   * Resolves once the disk has everything that was written, as far as it accepts it, and nothing of
   * the space is running any more. From the call on, edits throw `SpaceClosed`.
   */
  close(): Promise<void> {
    this.#closing ??= this.#close();
    return this.#closing;
  }
  async #close(): Promise<void> {
    this.#edits.close();
    // If called inside a transaction, that transaction ends first.
    await Promise.resolve();
    const untilMs = performance.now() + closeWithinMs;
    while (!this.status.kept && this.status.refused === undefined && performance.now() < untilMs)
      await new Promise(resolve => setTimeout(resolve, lookEveryMs));
    this.#watchers.clear();
    await this.#member.close();
  }

  #shown(effect: Shown): void {
    switch (effect.type) {
      case 'text-changed':
        this.#documents.textChanged(effect.documentId, effect.changes, this.#authorOf(effect.author));
        break;
      case 'document-changed':
        this.#documents.valuesChanged(effect.documentId, effect.changes, this.#authorOf(effect.author));
        break;
      case 'beginning-came':
        this.#documents.beginningCame(effect.documentId, effect.author);
        break;
      case 'presence-changed':
        this.#documents.cursorsMoved();
        // Subscribers may edit, which must wait until the replica's step is over.
        queueMicrotask(() => this.presence.changed());
        this.#changed();
        break;
      case 'own-log-elsewhere':
      case 'snapshot-refuted':
        this.#ended();
        break;
      case 'status-changed':
        this.#changed();
        break;
      default:
      // Only the app uses looks, traces and the group.
    }
  }

  #authorOf(replicaId: Parameters<ReplicaDriver['replica']['presenceOf']>[0]) {
    const presence = this.#member.driver.replica.presenceOf(replicaId);
    return presence && { name: presence.name, colour: presence.colour };
  }

  #ended(): void {
    this.#mustReopen = true;
    this.#changed();
  }

  #changed(): void {
    if (this.#isTelling) return;
    this.#isTelling = true;
    setTimeout(() => {
      this.#isTelling = false;
      if (this.#member.driver.isClosed && !this.#mustReopen) return;
      const { status } = this;
      const text = JSON.stringify(status);
      if (text === this.#told) return;
      this.#told = text;
      this.presence.changed();
      for (const notify of this.#watchers) isolated(() => notify(status));
    }, statusSoonMs);
  }
}
