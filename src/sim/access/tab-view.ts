/** What people and checkers see of a tab while it has one replica. Reopening in place begins another view. */
import { fromHex, toBase64Url, toHex } from '../../base/bytes.ts';
import { deviceIdOf, type BatchId, type DeviceId, type DocumentId } from '../../base/ids.ts';
import { isReplaced } from '../../base/keyring.ts';
import type { TextChange } from '../../crdt/text/messages.ts';
import type { Replica } from '../../replica/replica.ts';
import type { SpaceRuntime } from '../../space/runtime/space-runtime.ts';
import { nobleCrypto } from '../../base/crypto.ts';
import type { AccessChain } from '../../sync/access/access.ts';
import type { Floor } from '../../sync/access/floor.ts';
import type { Session } from '../network.ts';
import type { CheckedReplica } from '../sync/checkers/checked.ts';
import type { AccessNode, AccessWorld } from './access-world.ts';

/** A page beside the typists', where each word is written once and none is deleted. */
export const marksPage = 'e'.repeat(32) as DocumentId;

export class TabView implements CheckedReplica {
  readonly node: AccessNode;
  readonly runtime: SpaceRuntime;
  readonly replica: Replica;
  readonly mirrors: CheckedReplica['mirrors'];
  /** The secret under which the replica was opened, and that secret's access lists. */
  readonly secret: string;
  readonly under: readonly BatchId[];
  /** The device's key, in hex. */
  readonly device: string;
  readonly seen: number[] = [];
  readonly confirmed: number[] = [];
  seenKey = 0;
  changed = true;
  alive = true;
  session: Session | undefined;
  /** The runtime has ended this replica for a new key. */
  hasMoved = false;
  readonly #world: AccessWorld;

  constructor(world: AccessWorld, node: AccessNode, runtime: SpaceRuntime, mirrors: TabView['mirrors']) {
    const { keyring, secret = new Uint8Array() } = runtime.credentials;
    this.#world = world;
    this.node = node;
    this.runtime = runtime;
    this.replica = runtime.replica;
    this.mirrors = mirrors;
    this.secret = keyring?.key?.secret ?? toBase64Url(secret);
    this.under = world.secrets.get(this.secret) ?? [];
    this.device = toHex(node.device.deviceKey);
  }

  get isMoving(): boolean {
    return this.runtime.locks.loaded?.state.isMoving === true;
  }
  /** Its device has another key by now. */
  get isStale(): boolean {
    return isReplaced(this.node.device.disk.keyring, this.replica.gate && this.secret);
  }
  /** Where its log begins, if it is a reader's. */
  get floor(): Floor | undefined {
    const { gate } = this.replica;
    return gate?.isAboveFloor === true ? gate.floor : undefined;
  }
  get line(): AccessChain {
    return this.runtime.locks.loaded?.admins.context.chain() ?? [];
  }
  /** A known writer who has accepted an offer that leaves this device out. */
  get acceptedBy(): DeviceId | undefined {
    return this.runtime.locks.loaded?.state.leftBehind?.acceptedBy;
  }
  /** The secrets in whose rooms it can receive access lists. */
  get rooms(): string[] {
    const { rooms = [], invited } = this.node.device.disk.keyring ?? {};
    return [this.secret, ...[...rooms, invited].flatMap(room => room?.secret ?? [])];
  }
  /** Whether this key is of another device that may write, and whose log is here. */
  knows(deviceKey: string): boolean {
    const id = deviceIdOf(nobleCrypto, fromHex(deviceKey));
    return this.replica.status().devices.some(({ deviceId }) => deviceId === id);
  }

  edit(documentId: DocumentId, changes: readonly TextChange[]): void {
    // Bypasses the editor, which is read-only there: the replica itself must refuse.
    if (this.replica.isReader) this.runtime.driver.edit(documentId, changes);
    else this.#write(documentId, changes);
    if (this.node.random.below(4) === 0) this.mark();
  }
  mark(): void {
    const { replica } = this;
    if (replica.isReader || replica.isRecovering || !this.#world.isTyping) return;
    const at = replica.text(marksPage).length;
    const insert = `${this.node.device.part}${String(this.#world.counts.events)} `;
    this.#write(marksPage, [{ from: at, to: at, insert }]);
  }
  #write(documentId: DocumentId, changes: readonly TextChange[]): void {
    this.runtime.documents.textOf(documentId).write(changes);
    this.#world.watch.edited(this, documentId, changes);
  }
  select(documentId: DocumentId, anchor: number, head: number): void {
    this.runtime.documents.textOf(documentId).select({ anchor, head });
  }
  setProfile(name: string, colour: number): void {
    this.runtime.setProfile({ name, colour });
  }
}
