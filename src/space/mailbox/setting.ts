/**
 * Whether the space uses a mailbox, and whether this device may upload to it (MAIL12). It survives key
 * rotations.
 */
import { catalogueIdOf, type DocumentId } from '../../base/ids.ts';
import type { Document } from '../../crdt/document/document.ts';
import { nobleCrypto } from '../../base/crypto.ts';
import type { SpaceRuntime } from '../runtime/space-runtime.ts';
import { mailboxEntryOf, overruledIn, writeMailboxEntry } from './entry.ts';

export class MailboxSetting {
  /** As `Exchange.offNotices`. An emptied mailbox cannot bring the change that has switched it off. */
  offNotices = (): readonly string[] => [];
  readonly #runtime: SpaceRuntime;
  readonly #catalogueId: DocumentId;

  constructor(runtime: SpaceRuntime) {
    this.#runtime = runtime;
    this.#catalogueId = catalogueIdOf(nobleCrypto, runtime.spaceId);
  }

  get catalogue(): Document {
    return this.#runtime.replica.document(this.#catalogueId);
  }
  get entry(): unknown {
    const isOff = this.offNotices().some(id => !overruledIn(this.catalogue).includes(id));
    return isOff ? false : mailboxEntryOf(this.catalogue);
  }
  get isOn(): boolean {
    return typeof this.entry === 'string';
  }
  get wasEverOn(): boolean {
    return this.entry !== undefined;
  }
  get hasCodes(): boolean {
    return this.catalogue.root.has('recovery');
  }
  get uploads(): boolean {
    return this.isOn && this.mayPut;
  }
  /** A device that still has erased history neither uploads nor withdraws anything (ERASE3, ERASE5). */
  get mayPut(): boolean {
    const { isReader, gate, history } = this.#runtime.replica;
    // What builds on unverified history could be useless to everybody else (MAIL18).
    return !isReader && history?.unverified === undefined && gate?.isBehind !== true;
  }

  /** `entry`: the server's address, or false for off. */
  write(entry: string | false): void {
    const { driver } = this.#runtime;
    driver.transact(this.#catalogueId, catalogue => writeMailboxEntry(catalogue, entry, this.offNotices()));
  }
}
