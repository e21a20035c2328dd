/** One run of a tab: a `SpaceRuntime`, the person who answers its questions, and its reports to the checkers. */
import type { DocumentId } from '../../base/ids.ts';
import { documentEngine } from '../../replica/documents/document-engine.ts';
import type { Shown } from '../../replica/replica-driver.ts';
import type { HostEvent, Platform } from '../../space/runtime/platform.ts';
import { SpaceRuntime, type RuntimeOptions } from '../../space/runtime/space-runtime.ts';
import { must, type Ending } from '../checker.ts';
import { Mirror } from '../sync/mirror.ts';
import { lineOf } from '../sync/replica-process.ts';
import type { Booker } from './booker.ts';
import type { AccessNode, AccessWorld } from './access-world.ts';
import { openTabPlatform } from './tab-platform.ts';
import { TabView } from './tab-view.ts';

const answerWithinMs = 3000;

/** As the app has them. A program always reopens in place. */
const browserOptions: Partial<RuntimeOptions> = {
  reopensInPlace: reason => reason === 'key-changed',
  accepts: (next, previous) => next.isReader === previous.isReader && next.replicaId === previous.replicaId,
};

export class TabProcess {
  readonly node: AccessNode;
  /** Undefined until the runtime starts. */
  view: TabView | undefined;
  /** By index of the log: how many batches were reported as stored when it last began to read its disk. */
  promisedAtRead: number[] = [];
  booker: Booker | undefined;
  onHostEvent: ((event: HostEvent) => void) | undefined;
  readonly #world: AccessWorld;
  readonly #mirrors = new Map<DocumentId, Mirror>();
  #platform: Platform | undefined;
  #runtime: SpaceRuntime | undefined;
  #isAlive = true;
  #isAsked = false;
  #isCheckDue = false;

  constructor(world: AccessWorld, node: AccessNode) {
    this.#world = world;
    this.node = node;
  }

  async start(): Promise<void> {
    const world = this.#world;
    const { part, isBrowser } = this.node.device;
    this.beginRead();
    const opened = await openTabPlatform(world, this);
    this.#platform = opened.platform;
    await new Promise<void>(resolve => this.whenAwake(resolve));
    const runtime = await SpaceRuntime.open(opened, {
      profile: { name: part, colour: 1 },
      replica: { documents: documentEngine, traced: 'all' },
      reopensInPlace: () => true,
      ...(isBrowser && browserOptions),
    });
    this.#runtime = runtime;
    await new Promise<void>(resolve => this.whenAwake(resolve));
    for (const documentId of world.documents) {
      const text = runtime.documents.textOf(documentId);
      const mirror = new Mirror(text.text());
      text.subscribe(changes => mirror.apply(changes));
      this.#mirrors.set(documentId, mirror);
    }
    runtime.use({
      onEffect: effect => world.check(() => this.#onEffect(effect)),
      tick: () => this.#tick(runtime),
      detach: () => this.#endView('close', true),
      mustReopen: cause => {
        if (cause !== undefined) world.fail(cause);
      },
    });
    runtime.driver.subscribe(() => this.#checkSoon());
    await runtime.start();
    if (this.#isAlive) this.booker = world.bookerFor(this.node, runtime);
  }

  /** Commits that are under way are lost. */
  stop(ending: Ending, isReload = false): void {
    const { device, tabIndex } = this.node;
    if (ending !== 'close') this.view?.session?.vanish();
    this.#isAlive = false;
    void (this.#runtime?.stop() ?? this.#platform?.disk.close(undefined));
    if (ending !== 'close') device.disk.cleanEnds.delete(tabIndex);
    this.#endView(ending, isReload);
  }
  setOnline(): void {
    this.onHostEvent?.('connectivity');
  }

  /** Never runs if the tab ends first. */
  whenAwake(run: () => void): void {
    this.node.whenAwake(() => {
      if (this.#isAlive) run();
    });
  }
  after(ms: number, run: () => void): void {
    this.#world.at(this.#world.nowMs + ms, () => this.whenAwake(run));
  }

  beginRead(): void {
    this.promisedAtRead = this.#world.ledger.logs.map(({ confirmed: promised }) => promised);
  }
  beginView(): void {
    const world = this.#world;
    const view = new TabView(world, this.node, this.#runtime as SpaceRuntime, this.#mirrors);
    this.view = view;
    world.say(this.node.index, () => `opens as ${view.replica.replicaId.slice(0, 8)}`);
    world.check(() => world.watch.opened(view));
  }
  #endView(ending: Ending, isByRuntime: boolean): void {
    const { view } = this;
    if (view === undefined) return;
    const own = this.#world.ledger.log(view.replica.replicaId);
    this.promisedAtRead[own.index] = own.confirmed;
    view.alive = false;
    view.hasMoved = isByRuntime && view.isMoving;
    this.view = undefined;
    this.#world.watch.stopped(view, ending);
  }

  #onEffect(effect: Shown): void {
    const world = this.#world;
    const { view, node } = this;
    if (view === undefined) return;
    if (effect.type === 'group') world.watch.raftGroupEvent(view, effect.told);
    else if (effect.type === 'trace') {
      world.say(node.index, () => lineOf(effect.event));
      world.watch.traced(view, effect.event);
    } else if (effect.type === 'snapshot-refuted')
      must(
        node.device.damaged || world.forked,
        'a snapshot says what its log says',
        () => `node ${String(node.index)} opened from one that does not`,
      );
  }

  /** Editors learn of a local edit only after the replica's step. */
  #checkSoon(): void {
    if (this.#isCheckDue) return;
    this.#isCheckDue = true;
    void Promise.resolve().then(() => {
      this.#isCheckDue = false;
      if (this.view !== undefined) this.#world.handled(this.view);
    });
  }

  #tick(runtime: SpaceRuntime): void {
    const world = this.#world;
    const { node } = this;
    const { locks, replica } = runtime;
    world.signaling.tick(node);
    world.booked(this);
    if (runtime.mustReopen && replica.status().keeping.type === 'kept') {
      world.reload(node);
      return;
    }
    const { offer, leftBehind } = locks.loaded?.state ?? {};
    if (leftBehind !== undefined)
      world.saw(leftBehind.acceptedBy === undefined ? 'leftByOfferAlone' : 'leftBehind', node.device);
    if (offer === undefined || this.#isAsked) return;
    this.#isAsked = true;
    this.after(answerWithinMs * node.random.fraction(), () => this.#answer(runtime));
  }

  #answer({ locks }: SpaceRuntime): void {
    const { offer, isMoving } = locks.state;
    this.#isAsked = false;
    if (offer === undefined || isMoving) return;
    const accepts = this.#world.devices.some(one => one.isHonest && one.deviceId === offer.deviceId);
    this.#world.saw(accepts ? 'offersTaken' : 'offersDeclined', this.node.device);
    locks.answer(accepts);
  }
}
