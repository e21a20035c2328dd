/**
 * Checks the rules of src/sync/access/SPEC.md that hold at every moment, judged by `history.ts`. Those that
 * hold in the end are in `run.ts`. An **offer** is an access list that users must accept. The **gate** is a
 * replica's write filter. Eli is the member who is removed.
 */
import { fromHex, toHex } from '../../base/bytes.ts';
import type { BatchId, DocumentId } from '../../base/ids.ts';
import { readingSecretOf, spaceKeysOf } from '../../base/space-keys.ts';
import type { TraceEvent } from '../../base/trace.ts';
import type { Keyring } from '../../base/keyring.ts';
import { isCheckpoint } from '../../replica/history/checkpoint.ts';
import { deviceOf } from '../../space/access/access-state.ts';
import { nobleCrypto } from '../../base/crypto.ts';
import type { StoreTransaction } from '../../storage/store.ts';
import { decodeBatch } from '../../sync/batch.ts';
import type { Access } from '../../sync/access/access.ts';
import { bytesIn } from '../../sync/access/keyring.ts';
import type { AccessList, AccessRecord } from '../../sync/access/records.ts';
import { rootIn } from '../../sync/access/key-rotation.ts';
import { must, type Ending, type SyncChecker } from '../checker.ts';
import { Causality, keySum, nameOf } from '../sync/checkers/causality.ts';
import { Convergence } from '../sync/checkers/convergence.ts';
import { ClaimedCopies } from '../sync/checkers/copies.ts';
import { Durability } from '../sync/checkers/durability.ts';
import { Queues } from '../sync/checkers/queues.ts';
import { Sessions } from '../sync/checkers/sessions.ts';
import type { Log } from '../sync/ledger.ts';
import { codeOf } from '../sync/peek.ts';
import type { Written } from './history.ts';
import { marksPage, type TabView } from './tab-view.ts';
import type { AccessNode, AccessWorld } from './access-world.ts';

export const rules = {
  same: '[LOCK1] those who stay have the same',
  arrives: '[LOCK2] what they write arrives with all that it stands on',
  removed: '[LOCK3] what a removed device wrote counts only if it is named',
  fork: '[LOCK4] a fork of a removed log adds nothing',
  secret: '[LOCK5] a removed device gets nothing that is made later',
  twoLocks: '[LOCK6] of two locks, both must let a device in',
  founder: '[LOCK7] only the founder makes later locks',
  reader: '[LOCK8] nothing by a reader counts',
  oldRoom: '[LOCK9] an old room gives out no key',
  typed: '[LOCK10] what is typed while a lock arrives stays',
  unlocked: '[LOCK13] without a lock nothing is said or kept of locks',
  offer: '[LOCK15] nobody follows a stranger unasked',
  stale: '[LOCK19] no tab links or sends under a key that its device has replaced',
  behind: '[LOCK20] an accepted offer stops those whom it leaves out, and nothing else does',
  owners: '[LOCK21] two owners of one slot are both told',
};

/** A reader's log begins at the floor, whenever it learns of that. It has a state in place of the batches below. */
class CausalityFromFloor extends Causality {
  readonly #world: AccessWorld;
  readonly #started = new WeakSet<TabView>();

  constructor(world: AccessWorld) {
    super(world);
    this.#world = world;
  }

  override opened(tab: TabView): void {
    super.opened(tab);
    // Until the states have come, it shows less than a writer with the same clock.
    if (tab.replica.isReader) tab.seenKey = keySum(tab.seenKey, 1);
  }
  override traced(tab: TabView, event: TraceEvent): void {
    this.#startAtFloor(tab);
    super.traced(tab, event);
  }
  sending(tab: TabView): void {
    this.#startAtFloor(tab);
  }

  #startAtFloor(tab: TabView): void {
    const { floor } = tab;
    if (floor === undefined || this.#started.has(tab)) return;
    this.#started.add(tab);
    tab.seenKey = keySum(tab.seenKey, parseInt(floor.hash.slice(0, 13), 16));
    for (const [replicaId, count] of floor.clock) {
      const { index } = this.#world.ledger.log(replicaId);
      for (const counts of [tab.seen, tab.confirmed]) counts[index] = Math.max(counts[index] ?? 0, count);
    }
  }
}

/** What a device has read may be gone when it opens again: a removed device wrote it. */
class SessionsUnderRotations extends Sessions {
  override opened(): void {
    return;
  }
}

/** A device that only reads now does not show what it once wrote, unless that counts. */
class DurabilityUnderRotations extends Durability {
  override opened(tab: TabView): void {
    if (tab.replica.isReader) Object.assign(tab.confirmed, tab.seen);
    else super.opened(tab);
  }
  /** Another tab may write while this one reads. */
  protected override owed({ node }: TabView, { index }: Log): number {
    // What a changed client has written on top of a floor waits for the past, once it opens another key.
    if (node.device.part === 'cheat') return 0;
    return node.process?.promisedAtRead[index] ?? 0;
  }
}

export function accessCheckers(world: AccessWorld): readonly SyncChecker<TabView>[] {
  return [
    new CausalityFromFloor(world),
    world.checker,
    new DurabilityUnderRotations(world),
    new Convergence(world),
    new SessionsUnderRotations(world),
    new Queues(),
    new ClaimedCopies(world),
  ];
}

/** The same for both secrets of an access list. */
export const forReaders = (secret: string): string => toHex(readingSecretOf(nobleCrypto, bytesIn(secret)));

const short = (ids: readonly string[]): string => ids.map(id => id.slice(0, 8)).join(' and ');

export class AccessChecker implements SyncChecker<TabView> {
  readonly invariant = rules.removed;
  readonly #world: AccessWorld;
  /** For each tab, what was found to count there. Under one secret that set only grows. */
  readonly #counting = new WeakMap<TabView, Set<BatchId>>();
  readonly #access = new WeakMap<TabView, Access>();
  /** The page of marks as each tab showed it when it was last typed in. */
  readonly #marks = new WeakMap<TabView, string>();
  /** The same for a node's tab that has closed for a key rotation. */
  readonly #owed = new Map<AccessNode, string>();
  readonly #aside = new Set<BatchId>();
  /**
   * What no access list prevents: a person has accepted a link to another chain of access lists that admits
   * Eli, or a changed client has taken what it read back to him.
   */
  #isGivenAway = false;
  #hasCheatRead = false;

  constructor(world: AccessWorld) {
    this.#world = world;
  }

  // ── What counts ───────────────────────────────────────────────────────────────────────────────────────────

  opened(tab: TabView): void {
    const world = this.#world;
    const { replica, node } = tab;
    if (node.device.isElis)
      must(
        !this.#isEliOut(tab.under),
        rules.secret,
        () => `${nameOf(tab)} has the key of ${short(tab.under)}`,
      );
    if (node.device.part === 'cheat') {
      if (this.#isEliOut(tab.under)) this.#hasCheatRead = true;
      else this.#isGivenAway ||= this.#hasCheatRead;
    }
    const isResumed = replica.batchLog.delivered.heldFrom > 0;
    if (isResumed) world.counts.resumes++;
    if (!this.#isJudged(tab)) return;
    if (replica.isReader) world.saw('readersOpened');
    if (isResumed) world.saw('resumesUnderLock');
    for (const written of world.history.batches.values()) {
      if (replica.has(written.batch.id, written.batch)) this.#mustCount(tab, written);
      else if (replica.gate?.isAside(written.batch.id) === true) world.saw('droppedAtOpening');
    }
    this.#keepsMarks(tab);
  }

  traced(tab: TabView, event: TraceEvent): void {
    if (event.type === 'batch-closed')
      must(!tab.replica.isReader, rules.reader, () => `${nameOf(tab)} only reads, and writes a log`);
    if (event.type !== 'batch-delivered' || !this.#isJudged(tab)) return;
    for (const written of this.#world.history.at(event)) {
      if (!tab.replica.has(written.batch.id, written.batch)) continue;
      this.#mustCount(tab, written);
      if (tab.replica.gate?.mayWrite(fromHex(written.author)) === false) this.#world.saw('namedBatches');
    }
  }

  #isJudged({ replica, node }: TabView): boolean {
    return replica.gate !== undefined && node.device.isHonest;
  }

  #mustCount(tab: TabView, written: Written): void {
    const { history } = this.#world;
    const { id, replicaId, sequence } = written.batch;
    const under = this.#world.accessListsOf(tab.secret) ?? [];
    // A reader answers for these by their numbers alone, and has none of them.
    if (tab.floor?.covers(written.batch) === true) return;
    // The gate's writers have been compared with the model's.
    if (this.#access.get(tab)?.writers.has(written.author) === true) return;
    if (this.#counting.get(tab)?.has(id) === true) return;
    const writers = history.writers(under);
    // A device that is not admitted yet reads its own text.
    if (!tab.replica.isReader) writers.add(tab.device);
    const counting = history.closure(({ author }) => writers.has(author));
    this.#counting.set(tab, counting);
    must(
      counting.has(id),
      this.#ruleOf(written),
      () =>
        `${nameOf(tab)} has ${short([replicaId])}.${String(sequence)} of device ${String(written.device)} under ${short(under)}`,
    );
  }

  #ruleOf({ batch, device }: Written): string {
    const world = this.#world;
    if (world.device(device).part === 'cheat') return rules.reader;
    return world.history.at(batch).length > 1 ? rules.fork : rules.removed;
  }

  after(tab: TabView): void {
    const { gate } = tab.replica;
    if (gate === undefined || this.#access.get(tab) === gate.access || !this.#isJudged(tab)) return;
    const world = this.#world;
    const under = world.accessListsOf(tab.secret) ?? [];
    const writers = world.history.writers(under);
    for (const writer of gate.access.writers) {
      const isCheat = world.devices.some(one => one.part === 'cheat' && toHex(one.deviceKey) === writer);
      const rule = isCheat ? rules.reader : under.length > 1 ? rules.twoLocks : rules.removed;
      must(
        writers.has(writer),
        rule,
        () => `${nameOf(tab)} lets ${short([writer])} write under ${short(under)}`,
      );
    }
    for (const { type, batch } of gate.records) if (type === 'lock') this.#mustBeFounders(tab.node, batch.id);
    this.#access.set(tab, gate.access);
  }

  /** Only counts what a gate has refused. */
  checkpoint(tabs: readonly TabView[]): void {
    const world = this.#world;
    const gates = tabs.flatMap(tab => (this.#isJudged(tab) ? (tab.replica.gate ?? []) : []));
    for (const [id, written] of world.history.batches) {
      if (world.device(written.device).isHonest || this.#aside.has(id)) continue;
      if (!gates.some(gate => gate.isAside(id))) continue;
      this.#aside.add(id);
      const rule = this.#ruleOf(written);
      world.saw(rule === rules.reader ? 'readersAside' : rule === rules.fork ? 'forksAside' : 'removedAside');
    }
  }

  // ── Access lists and keys ─────────────────────────────────────────────────────────────────────────────────

  moved(node: AccessNode, before: Keyring | undefined, next: string, under: readonly BatchId[]): void {
    const world = this.#world;
    for (const [secret, accessLists] of world.secrets) {
      const isSame = String(accessLists.toSorted()) === String(under.toSorted());
      const describe = () =>
        `node ${String(node.index)} follows ${short(under)}, and another followed ${short(accessLists)}`;
      const isSameKey = forReaders(secret) === forReaders(next);
      if (isSame) must(isSameKey, rules.same, () => `${describe()} to another key`);
      else must(!isSameKey, rules.twoLocks, () => `${describe()} to the same key`);
    }
    if (!node.device.isHonest) return;
    for (const id of under) this.#mustBeFounders(node, id);
    const previous = before?.key?.secret ?? '';
    const left = world.accessListsOf(previous) ?? [];
    const followed = world.history.accessListsOf(under);
    const isByLink = before?.invited?.secret === next;
    if (isByLink) world.saw('movesByLink');
    else if (under.some(id => node.process?.view?.replica.has(id) === false)) world.saw('movesByNote');
    const isOffer = isByLink && rootIn(bytesIn(next)) !== rootIn(bytesIn(previous));
    this.#isGivenAway ||= isOffer && this.#isEliOut(left) && !this.#isEliOut(under);
    if (under.length > 1) world.saw('movesToTwo');
    if (new Set(under.map(id => this.#isEliOut([id]))).size > 1) world.saw('movesToTwoAgainstEli');
    const hasEntry = (accessList: AccessList) =>
      world.history.writers([accessList.batch.id]).size > accessList.devices.length;
    if (under.length > 1 && followed.some(hasEntry)) world.saw('movesToTwoPastAnEntry');
    const isNext = (accessList: AccessList) =>
      accessList.before.length === 0 || String(accessList.before) === String(left);
    if (under.length === 1 && !followed.every(isNext)) world.saw('movesOverALock');
  }

  #mustBeFounders(node: AccessNode, id: BatchId): void {
    const { history } = this.#world;
    const first = history.accessListsOf([id]).map(accessList => history.firstOf(accessList))[0];
    const describe = () => `node ${String(node.index)} goes by ${short([id])}`;
    must(first !== undefined, rules.founder, describe);
    must(!this.#world.isHostile(fromHex(first?.signer ?? '')), rules.offer, describe);
  }

  #isEliOut(under: readonly BatchId[]): boolean {
    const world = this.#world;
    const lists = ({ devices }: AccessList) =>
      devices.some(({ deviceKey }) => world.isHostile(fromHex(deviceKey)));
    return world.history
      .accessListsOf(under)
      .some(accessList => !lists(accessList) && (!accessList.keptLink || under.length > 1));
  }

  stored(tab: TabView, { batches = [], snapshot }: StoreTransaction): void {
    const world = this.#world;
    const { history } = world;
    const { replica, node } = tab;
    // A checkpoint's version depends on the log's length and forks, not on access lists.
    if (snapshot && replica.gate === undefined)
      must(
        isCheckpoint(snapshot.state),
        rules.unlocked,
        () => `${nameOf(tab)} keeps a snapshot of version ${String(snapshot.state[0])}`,
      );
    for (const { batchId } of node.device.isElis ? batches : []) {
      const known = history.batches.get(batchId);
      if (known !== undefined) this.#mayRead(tab, known);
    }
  }

  /** `under`: the access lists of its device's keyring when it began to write. */
  wrote(tab: TabView, bytes: Uint8Array, under: readonly BatchId[]): void {
    const { history } = this.#world;
    const { index: device, isHonest } = tab.node.device;
    const batch = decodeBatch(nobleCrypto, bytes.slice());
    if (!batch.ok) throw new Error(`an own batch does not decode: ${batch.reason}`);
    history.add({ batch: batch.value, author: tab.device, device, under });
    const record = history.records.get(batch.value.id);
    if (record !== undefined && isHonest) this.#recorded(tab, record);
  }

  #mayRead(tab: TabView, { batch, under }: Written): void {
    must(
      this.#isGivenAway || !this.#isEliOut(under),
      rules.secret,
      () =>
        `${nameOf(tab)} has ${short([batch.replicaId])}.${String(batch.sequence)}, written under ${short(under)}`,
    );
  }

  #recorded(tab: TabView, record: AccessRecord): void {
    const world = this.#world;
    const { history } = world;
    if (record.type === 'entry') {
      world.saw('entries');
      const link = [...history.records.values()].find(one => one.type === 'link' && one.link === record.link);
      const giver = link && history.batches.get(link.batch.id)?.device;
      if (giver !== undefined && world.plan.parts[giver] === 'newcomer') world.saw('entriesByNewcomersLink');
    }
    if (record.type !== 'lock') return;
    world.say(
      tab.node.index,
      () =>
        `signs ${short([record.batch.id])} after ${short(record.before)} for ${short(record.devices.map(one => one.deviceKey))}`,
    );
    world.saw('locks');
    if (record.keptLink !== undefined) world.saw('keptLinks');
    if (this.#isEliOut([record.batch.id]) && !this.#isEliOut(tab.under)) world.saw('removals');
    if (
      history.accessLists.filter(({ before, signer }) => before.length === 0 && signer === tab.device)
        .length > 1 &&
      record.before.length === 0
    )
      world.saw('twoRoots');
    const under = world.accessListsOf(tab.secret);
    if (under === undefined) return;
    const writers = history.writers(under);
    for (const { deviceKey } of record.devices)
      must(
        writers.has(deviceKey),
        rules.secret,
        () => `${nameOf(tab)} lists ${short([deviceKey])}, which is out`,
      );
  }

  noted(node: AccessNode, bytes: Uint8Array): void {
    const world = this.#world;
    if (!node.device.isHonest) return;
    world.saw('notes');
    const note = toHex(bytes);
    for (const secret of world.secrets.keys()) {
      const keys = [bytesIn(secret).subarray(0, 16), this.#storageOf(secret)];
      must(
        !keys.some(key => note.includes(toHex(key))),
        rules.oldRoom,
        () => `node ${String(node.index)} says a key aloud`,
      );
    }
  }
  readonly #storage = new Map<string, Uint8Array>();
  #storageOf(secret: string): Uint8Array {
    const key = this.#storage.get(secret) ?? spaceKeysOf(nobleCrypto, bytesIn(secret)).storage;
    this.#storage.set(secret, key);
    return key;
  }

  /** `wasStale`: its device had replaced the key before the handshake began. */
  signedHandshake(tab: TabView, wasStale: boolean): void {
    must(!wasStale, rules.stale, () => `${nameOf(tab)} links under an old key`);
  }

  /** Checks why a tab has stopped, and that it decides nothing more. */
  raftGroupEvent(tab: TabView): void {
    const { group } = tab.replica;
    if (group?.view().isPaused !== true) {
      this.#pausedAt.delete(tab);
      return;
    }
    const { history } = this.#world;
    const { acceptedBy } = tab;
    const isAcceptance = (record: AccessRecord): boolean =>
      record.type === 'receipt' &&
      deviceOf(record.signer) === acceptedBy &&
      history.accessListsOf(record.under).some(({ signer }) => signer !== record.signer);
    must(
      [...history.records.values()].some(isAcceptance),
      rules.behind,
      () => `${nameOf(tab)} stops for an offer alone`,
    );
    const end = `${String(group.member?.status().id)} ${String(group.member?.status().lastIndex)}`;
    const before = this.#pausedAt.get(tab) ?? end;
    const isOtherMember = before.split(' ')[0] !== end.split(' ')[0];
    must(
      isOtherMember || before === end,
      rules.behind,
      () => `${nameOf(tab)} has stopped, and its log grows`,
    );
    this.#pausedAt.set(tab, end);
  }
  /** For each tab that has stopped: its Raft member, and where that member's log ended. */
  readonly #pausedAt = new WeakMap<TabView, string>();

  sending(tab: TabView, [code]: Uint8Array): void {
    if (code === codeOf.records)
      must(tab.replica.gate !== undefined, rules.unlocked, () => `${nameOf(tab)} sends records`);
    if (code === codeOf.look)
      must(tab.replica.gate === undefined, rules.reader, () => `${nameOf(tab)} asks for unsigned words`);
  }

  // ── Typing ────────────────────────────────────────────────────────────────────────────────────────────────

  edited(tab: TabView, documentId: DocumentId): void {
    if (documentId !== marksPage) return;
    this.#marks.set(tab, tab.replica.text(marksPage).toString());
    if (!tab.isMoving) return;
    this.#world.saw('typedWhileMoving', tab.node.device);
  }

  stopped(tab: TabView, ending: Ending): void {
    if (tab.isMoving && ending !== 'close') this.#world.saw('crashesWhileMoving', tab.node.device);
    this.#owed.set(tab.node, tab.hasMoved ? (this.#marks.get(tab) ?? '') : '');
  }

  #keepsMarks(tab: TabView): void {
    const owed = this.#owed.get(tab.node) ?? '';
    if (owed === '' || tab.replica.isReader || tab.node.device.damaged) return;
    const marks = new Set(tab.replica.text(marksPage).toString().split(/\s/));
    const lost = owed.split(/\s/).filter(mark => !marks.has(mark));
    must(lost.length === 0, rules.typed, () => `${nameOf(tab)} opens without the marks ${lost.join(' ')}`);
    if (owed.includes('eli') && this.#isEliOut(tab.under)) this.#world.saw('typedOnRemoved');
  }
}
