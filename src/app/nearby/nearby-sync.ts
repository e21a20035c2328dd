/**
 * One attempt to sync with a device nearby, from the first code to its outcome. Both people begin with an offer on
 * their screens. Whoever scans first answers, and the other scans that.
 */
import { assertNever } from '../../base/assert.ts';
import type { LinkId } from '../../net/transport.ts';
import type { CodeRefusal, NearbyLinks, NearbyOutcome, NoCode } from '../../net/webrtc/nearby-links.ts';
import type { SpaceSession } from '../session/space-session.ts';
import { Exchange, type Count } from './exchange.ts';

export type Cause =
  | NoCode['reason']
  | Exclude<NearbyOutcome, 'up'>
  | 'switched-off'
  | 'lost'
  | 'stalled'
  | 'unloaded';

export type Step =
  | { readonly type: 'preparing' | 'connecting' }
  /** `note`: the other device has missed a change of access. That answer is too long for a camera. */
  | { readonly type: 'offer' | 'answer' | 'note'; readonly text: string }
  /** This device had missed a change of access, and has it now. */
  | { readonly type: 'access-came' }
  | { readonly type: 'syncing'; readonly name: string }
  | { readonly type: 'done'; readonly name: string; readonly sent: Count; readonly received: Count }
  | { readonly type: 'failed'; readonly cause: Cause };

type Session = Pick<SpaceSession, 'access' | 'mailbox' | 'nearby' | 'runtime' | 'writerOf'>;

export class NearbySync {
  step: Step = { type: 'preparing' };
  /** Why the last code that was read was of no use. The step stays. */
  refusal: CodeRefusal | undefined;
  readonly #session: Session;
  readonly #changed: () => void;
  readonly #unsubscribe: () => void;
  #links: NearbyLinks | undefined;
  #exchange: Exchange | undefined;
  /** That of the attempt whose end counts. Reading an offer ends our own. */
  #outcome: Promise<NearbyOutcome> | undefined;
  #isOver = false;

  constructor(session: Session, changed: () => void) {
    this.#session = session;
    this.#changed = changed;
    this.#unsubscribe = session.runtime.driver.subscribe(() => this.#follow());
  }

  async offer(): Promise<void> {
    const cause = this.#isSwitchedOff ? 'switched-off' : await this.#makeOffer();
    if (cause !== undefined) this.#end({ type: 'failed', cause });
  }

  async #makeOffer(): Promise<Cause | undefined> {
    const loaded = await this.#session.runtime.jobs.attempt('loading the links', () =>
      this.#session.nearby(),
    );
    if (!loaded.ok) return 'unloaded';
    if (this.#isOver) return undefined;
    this.#links = loaded.value;
    const made = await loaded.value.offer();
    if (made.type === 'no-code') return made.reason;
    this.#await(made.outcome);
    this.#show({ type: 'offer', text: made.text });
    return undefined;
  }

  /** Takes what was scanned or pasted. */
  async read(text: string): Promise<void> {
    const [links, offer, outcome] = [this.#links, this.step, this.#outcome];
    if (links === undefined || offer.type !== 'offer' || outcome === undefined) return;
    this.#outcome = undefined;
    const note = await this.#session.access.loaded?.answerNearby(text);
    if (note !== undefined) {
      this.#end({ type: 'note', text: note });
      return;
    }
    const read = await links.read(text);
    this.refusal = read.type === 'refused' ? read.reason : undefined;
    switch (read.type) {
      case 'refused':
        this.#await(outcome);
        this.#show(offer);
        break;
      case 'no-code':
        this.#end({ type: 'failed', cause: read.reason });
        break;
      case 'note':
        this.#end({ type: 'access-came' });
        break;
      case 'answered':
        this.#await(read.outcome);
        this.#expect(read.peer, { type: 'answer', text: read.text });
        break;
      case 'accepted':
        this.#await(outcome);
        this.#expect(read.peer, { type: 'connecting' });
        break;
      case 'linked':
        this.#expect(read.peer, { type: 'connecting' });
        break;
      default:
        assertNever(read);
    }
  }

  /** A link that is up stays. */
  close(): void {
    if (this.#isOver) return;
    this.#isOver = true;
    this.#unsubscribe();
    this.#links?.cancel();
  }

  get #isSwitchedOff(): boolean {
    const { online, isLocalOnly } = this.#session.runtime.replica.status();
    return !online && isLocalOnly !== true;
  }

  #await(outcome: Promise<NearbyOutcome>): void {
    this.#outcome = outcome;
    void outcome.then(cause => {
      if (this.#outcome === outcome && cause !== 'up') this.#end({ type: 'failed', cause });
    });
  }

  #expect(peer: LinkId, step: Step): void {
    this.#exchange = new Exchange(this.#session.runtime, peer);
    this.#show(step);
    this.#follow();
  }

  #follow(): void {
    const progress = this.#exchange?.progress() ?? { type: 'unlinked' };
    if (progress.type === 'unlinked') return;
    if (!('peer' in progress)) {
      this.#end({ type: 'failed', cause: progress.type });
      return;
    }
    const { name } = this.#session.writerOf(progress.peer).profile;
    if (progress.type === 'done') {
      this.#end({ ...progress, name });
      // People part as soon as they read that it is done.
      void this.#session.mailbox?.holdings.acknowledge();
    } else if (this.step.type !== 'syncing' || this.step.name !== name) this.#show({ type: 'syncing', name });
  }

  #show(step: Step): void {
    if (this.#isOver) return;
    this.step = step;
    this.#changed();
  }
  #end(step: Step): void {
    this.#show(step);
    this.close();
  }
}
