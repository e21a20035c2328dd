/**
 * The rules of src/sync/locks/SPEC.md that hold at every moment, judged by `history.ts`. Those that
 * hold in the end are in `play.ts`.
 */
import { fromHex, toHex } from '../../base/bytes.ts';
import type { BatchId, DocumentId } from '../../base/ids.ts';
import { spaceKeysOf } from '../../base/space-keys.ts';
import type { TraceEvent } from '../../base/trace.ts';
import type { TransportEvent } from '../../net/transport.ts';
import type { CommitResult, StoreTransaction } from '../../storage/store.ts';
import { decodeBatch } from '../../sync/batch.ts';
import type { Access } from '../../sync/locks/access.ts';
import { bytesIn, type Move } from '../../sync/locks/keyring.ts';
import type { Lock, LockRecord } from '../../sync/locks/records.ts';
import type { LockTransition } from '../../sync/locks/succession.ts';
import { must, type Ending, type SyncChecker } from '../checker.ts';
import { Causality, nameOf } from '../sync/checkers/causality.ts';
import { Convergence } from '../sync/checkers/convergence.ts';
import { ClaimedCopies } from '../sync/checkers/copies.ts';
import { Durability } from '../sync/checkers/durability.ts';
import { Queues } from '../sync/checkers/queues.ts';
import { Sessions } from '../sync/checkers/sessions.ts';
import type { Node } from '../node.ts';
import { codeOf } from '../sync/peek.ts';
import type { World } from '../sync/world.ts';
import type { Written } from './history.ts';
import { marksPage, type Tab } from './tab.ts';
import type { LocksWorld } from './world.ts';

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

/** What a device has read may be gone when it opens again: a removed device wrote it. */
class SessionsUnderLocks extends Sessions {
  override opened(): void {
    return;
  }
}

/** A device that only reads now does not show what it once wrote, unless that counts. */
class DurabilityUnderLocks extends Durability {
  override opened(tab: Tab): void {
    if (tab.replica.isReader) Object.assign(tab.confirmed, tab.seen);
    else super.opened(tab);
  }
}

export function locksCheckers(world: World, checker: LocksChecker): readonly SyncChecker[] {
  return [
    new Causality(world),
    checker,
    new DurabilityUnderLocks(world),
    new Convergence(world),
    new SessionsUnderLocks(world),
    new Queues(),
    new ClaimedCopies(world),
  ];
}

const short = (ids: readonly string[]): string => ids.map(id => id.slice(0, 8)).join(' and ');

export class LocksChecker implements SyncChecker {
  readonly invariant = rules.removed;
  readonly #worldOf: () => LocksWorld;
  /** For each tab, what was found to count there. Under one secret that only becomes more. */
  readonly #counting = new WeakMap<Tab, Set<BatchId>>();
  readonly #access = new WeakMap<Tab, Access>();
  /** The page of marks as each tab showed it when it was last typed in. */
  readonly #marks = new WeakMap<Tab, string>();
  /** The same of a node's tab that has closed for a lock. */
  readonly #owed = new Map<Node, string>();
  readonly #aside = new Set<BatchId>();
  /**
   * What no lock prevents: a person has accepted the offer of a link to another root that lets Eli in,
   * or a changed client has taken what it read back to him.
   */
  #isGivenAway = false;
  #hasCheatRead = false;

  /** It is made before its world is. */
  constructor(worldOf: () => LocksWorld) {
    this.#worldOf = worldOf;
  }
  get #world(): LocksWorld {
    return this.#worldOf();
  }

  // ── What counts ───────────────────────────────────────────────────────────────────────────────────────────

  opened(tab: Tab): void {
    const world = this.#world;
    const { replica, node } = tab;
    if (world.isElis(node.device))
      must(
        !this.#isEliOut(tab.under),
        rules.secret,
        () => `${nameOf(tab)} has the key of ${short(tab.under)}`,
      );
    if (world.partOf(node.device) === 'cheat') {
      if (this.#isEliOut(tab.under)) this.#hasCheatRead = true;
      else this.#isGivenAway ||= this.#hasCheatRead;
    }
    if (!this.#isJudged(tab)) return;
    if (replica.isReader) world.saw('readersOpened');
    if (replica.verification.type === 'reading') world.saw('resumesUnderLock');
    for (const written of world.history.batches.values()) {
      if (replica.has(written.batch.id)) this.#mustCount(tab, written);
      else if (replica.gate?.isAside(written.batch.id) === true) world.saw('droppedAtOpening');
    }
    this.#keepsMarks(tab);
  }

  traced(tab: Tab, event: TraceEvent): void {
    if (event.type === 'batch-closed')
      must(!tab.replica.isReader, rules.reader, () => `${nameOf(tab)} only reads, and writes a log`);
    if (event.type !== 'batch-delivered' || !this.#isJudged(tab)) return;
    for (const written of this.#world.history.at(event)) {
      if (!tab.replica.has(written.batch.id)) continue;
      this.#mustCount(tab, written);
      if (tab.replica.gate?.mayWrite(fromHex(written.author)) === false) this.#world.saw('namedBatches');
    }
  }

  #isJudged({ replica, node }: Tab): boolean {
    return replica.gate !== undefined && this.#world.isHonest(node.device);
  }

  #mustCount(tab: Tab, written: Written): void {
    const { history, secrets } = this.#world;
    const { id, replicaId, sequence } = written.batch;
    const under = secrets.get(tab.secret) ?? [];
    // The gate's writers have been compared with the model's.
    if (this.#access.get(tab)?.writers.has(written.author) === true) return;
    if (this.#counting.get(tab)?.has(id) === true) return;
    const writers = history.writers(under);
    // A device that is coming in reads its own words.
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
    if (world.partOf(world.device(device)) === 'cheat') return rules.reader;
    return world.history.at(batch).length > 1 ? rules.fork : rules.removed;
  }

  after(tab: Tab): void {
    const { gate } = tab.replica;
    if (gate === undefined || this.#access.get(tab) === gate.access || !this.#isJudged(tab)) return;
    const world = this.#world;
    const under = world.secrets.get(tab.secret) ?? [];
    const writers = world.history.writers(under);
    for (const writer of gate.access.writers) {
      const isCheat = world.devices.some(
        one => world.partOf(one) === 'cheat' && toHex(one.keys.deviceKey) === writer,
      );
      const rule = isCheat ? rules.reader : under.length > 1 ? rules.twoLocks : rules.removed;
      must(
        writers.has(writer),
        rule,
        () => `${nameOf(tab)} lets ${short([writer])} write under ${short(under)}`,
      );
    }
    for (const { type, batch } of gate.records) if (type === 'lock') this.#mustBeFounders(tab, batch.id);
    this.#access.set(tab, gate.access);
  }

  /** Only counts what has reached a gate in vain. */
  checkpoint(tabs: readonly Tab[]): void {
    const world = this.#world;
    const gates = tabs.flatMap(tab => (this.#isJudged(tab) ? (tab.replica.gate ?? []) : []));
    for (const [id, written] of world.history.batches) {
      if (world.isHonest(world.device(written.device)) || this.#aside.has(id)) continue;
      if (!gates.some(gate => gate.isAside(id))) continue;
      this.#aside.add(id);
      const rule = this.#ruleOf(written);
      world.saw(rule === rules.reader ? 'readersAside' : rule === rules.fork ? 'forksAside' : 'removedAside');
    }
  }

  // ── Locks and keys ────────────────────────────────────────────────────────────────────────────────────────

  moved(tab: Tab, way: LockTransition, { key, under }: Move): void {
    const world = this.#world;
    const { device } = tab.node;
    for (const [secret, locks] of world.secrets) {
      const isSame = String(locks.toSorted()) === String(under.toSorted());
      const said = () => `${nameOf(tab)} follows ${short(under)}, and another followed ${short(locks)}`;
      if (isSame) must(secret === key.secret, rules.same, () => `${said()} to another key`);
      else must(secret !== key.secret, rules.twoLocks, () => `${said()} to the same key`);
    }
    if (!world.isHonest(device)) return;
    for (const id of under) this.#mustBeFounders(tab, id);
    if (way.key !== undefined) world.saw('movesByLink');
    const isOffer = way.key !== undefined && way.line[0] !== tab.line[0];
    this.#isGivenAway ||= isOffer && this.#isEliOut(tab.under) && !this.#isEliOut(under);
    if (under.length > 1) world.saw('movesToTwo');
    if (new Set(under.map(id => this.#isEliOut([id]))).size > 1) world.saw('movesToTwoAgainstEli');
    const hasEntry = (lock: Lock) => world.history.writers([lock.batch.id]).size > lock.devices.length;
    if (under.length > 1 && way.locks.some(hasEntry)) world.saw('movesToTwoPastAnEntry');
    const isNext = ({ before }: Lock) => before.length === 0 || String(before) === String(tab.under);
    if (under.length === 1 && !way.locks.every(isNext)) world.saw('movesOverALock');
  }

  #mustBeFounders(tab: Tab, id: BatchId): void {
    const { history } = this.#world;
    const first = history.locksOf([id]).map(lock => history.firstOf(lock))[0];
    const said = () => `${nameOf(tab)} goes by ${short([id])}`;
    must(first !== undefined, rules.founder, said);
    must(!this.#world.isHostile(fromHex(first?.signer ?? '')), rules.offer, said);
  }

  #isEliOut(under: readonly BatchId[]): boolean {
    const world = this.#world;
    const lists = ({ devices }: Lock) => devices.some(({ deviceKey }) => world.isHostile(fromHex(deviceKey)));
    return world.history.locksOf(under).some(lock => !lists(lock) && (!lock.keptLink || under.length > 1));
  }

  kept(tab: Tab, { batches = [], snapshot }: StoreTransaction, { ok }: CommitResult): void {
    const world = this.#world;
    const { history } = world;
    const { replica, node } = tab;
    if (snapshot && replica.gate === undefined)
      must(
        snapshot.state[0] === 1,
        rules.unlocked,
        () => `${nameOf(tab)} keeps a snapshot of a later version`,
      );
    for (const { batchId, bytes } of ok ? batches : []) {
      const known = history.batches.get(batchId);
      if (known !== undefined) {
        if (world.isElis(node.device)) this.#mayRead(tab, known);
        continue;
      }
      const batch = decodeBatch(world.crypto, bytes);
      if (!batch.ok) continue;
      history.add({
        batch: batch.value,
        author: tab.device,
        device: node.device.index,
        under: tab.writesUnder,
      });
      const record = history.records.get(batchId);
      if (record !== undefined && world.isHonest(node.device)) this.#recorded(tab, record);
    }
  }

  #mayRead(tab: Tab, { batch, under }: Written): void {
    must(
      this.#isGivenAway || !this.#isEliOut(under),
      rules.secret,
      () =>
        `${nameOf(tab)} has ${short([batch.replicaId])}.${String(batch.sequence)}, written under ${short(under)}`,
    );
  }

  #recorded(tab: Tab, record: LockRecord): void {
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
      history.locks.filter(({ before, signer }) => before.length === 0 && signer === tab.device).length > 1 &&
      record.before.length === 0
    )
      world.saw('twoRoots');
    const under = world.secrets.get(tab.secret);
    if (under === undefined) return;
    const writers = history.writers(under);
    for (const { deviceKey } of record.devices)
      must(
        writers.has(deviceKey),
        rules.secret,
        () => `${nameOf(tab)} lists ${short([deviceKey])}, which is out`,
      );
  }

  noted(tab: Tab, bytes: Uint8Array): void {
    const world = this.#world;
    if (!world.isHonest(tab.node.device)) return;
    world.saw('notes');
    const note = toHex(bytes);
    for (const secret of world.secrets.keys()) {
      const keys = [bytesIn(secret).subarray(0, 16), this.#storageOf(secret)];
      must(
        !keys.some(key => note.includes(toHex(key))),
        rules.oldRoom,
        () => `${nameOf(tab)} says a key aloud`,
      );
    }
  }
  readonly #storage = new Map<string, Uint8Array>();
  #storageOf(secret: string): Uint8Array {
    const key = this.#storage.get(secret) ?? spaceKeysOf(this.#world.crypto, bytesIn(secret)).storage;
    this.#storage.set(secret, key);
    return key;
  }

  heard(tab: Tab, { type }: TransportEvent): void {
    if (type === 'link-up') must(!tab.isStale, rules.stale, () => `${nameOf(tab)} links under an old key`);
  }

  /** Checks why a tab has stopped, and that it decides nothing more. */
  told(tab: Tab): void {
    const { group } = tab.replica;
    if (group?.view().isPaused !== true) {
      this.#pausedAt.delete(tab);
      return;
    }
    const { history } = this.#world;
    const receipt = tab.acceptance && history.records.get(tab.acceptance.batch.id);
    const [lock] = receipt?.type === 'receipt' ? history.locksOf(receipt.under) : [];
    must(
      lock !== undefined && lock.signer !== receipt?.signer,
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
  /** For each tab that has stopped: its member, and where that one's log ended. */
  readonly #pausedAt = new WeakMap<Tab, string>();

  sending(tab: Tab, [code]: Uint8Array): void {
    if (code === codeOf.records)
      must(tab.replica.gate !== undefined, rules.unlocked, () => `${nameOf(tab)} sends records`);
    if (code === codeOf.look)
      must(tab.replica.gate === undefined, rules.reader, () => `${nameOf(tab)} asks for unsigned words`);
  }

  // ── Typing ────────────────────────────────────────────────────────────────────────────────────────────────

  edited(tab: Tab, documentId: DocumentId): void {
    if (documentId !== marksPage) return;
    this.#marks.set(tab, tab.replica.text(marksPage).toString());
    if (!tab.isMoving) return;
    this.#world.saw('typedWhileMoving', tab.node.device);
  }

  stopped(tab: Tab, ending: Ending): void {
    if (tab.isMoving && ending !== 'close') this.#world.saw('crashesWhileMoving', tab.node.device);
    this.#owed.set(tab.node, tab.hasMoved ? (this.#marks.get(tab) ?? '') : '');
  }

  #keepsMarks(tab: Tab): void {
    const owed = this.#owed.get(tab.node) ?? '';
    if (owed === '' || tab.replica.isReader || tab.node.device.damaged) return;
    const marks = new Set(tab.replica.text(marksPage).toString().split(' '));
    const lost = owed.split(' ').filter(mark => !marks.has(mark));
    must(lost.length === 0, rules.typed, () => `${nameOf(tab)} opens without the marks ${lost.join(' ')}`);
    if (owed.includes('eli') && this.#isEliOut(tab.under)) this.#world.saw('typedOnRemoved');
  }
}
