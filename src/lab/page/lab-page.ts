/**
 * The Lab's page: the story on the left, the map, what one device shows and knows, and under them the
 * space-time diagram and the verdict. All of it shows one recording at one moment; `Stage` holds both.
 */
import { LitElement, html, nothing, type TemplateResult } from 'lit';
import { customElement, property, query, state } from 'lit/decorators.js';
import { base, brand, tones } from '../../ui/base.styles.ts';
import { MediaController } from '../../ui/media-controller.ts';
import { icons, mark, wordmark } from '../../ui/icons.ts';
import type { Action, DeviceIndex, Rules } from '../../recording/experiment.ts';
import { underRules, type Entry, type Story, type View } from '../story.ts';
import { modules } from '../handbook.ts';
import { Guide } from './guide.ts';
import './lab-aside.ts';
import type { LabAside } from './lab-aside.ts';
import './lab-legend.ts';
import type { Bug } from '../hunt/bugs.ts';
import type { Linked } from '../../recording/link.ts';
import type { Recording } from '../../recording/recording.ts';
import './lab-compare.ts';
import type { LabCompare } from './lab-compare.ts';
import './lab-devices.ts';
import '../../recording/diagram/lab-events.ts';
import './lab-hunt.ts';
import './lab-link.ts';
import './lab-list.ts';
import '../../recording/diagram/lab-loom.ts';
import './lab-map.ts';
import './lab-part.ts';
import './lab-share.ts';
import './lab-story.ts';
import './lab-inspector.ts';
import type { LabInspector } from './lab-inspector.ts';
import { wallStyles } from './lab-wall.styles.ts';
import { SizeController } from '../../recording/diagram/size-controller.ts';
import { fragmentOf, type Location } from './location.ts';
import './lab-transport.ts';
import type { StartHunt } from './lab-hunt-workers.ts';
import type { LabLink } from './lab-link.ts';
import type { LabShare, ShownPicture } from './lab-share.ts';
import { styles } from './lab-page.styles.ts';
import { OpenedRuns } from './opened-runs.ts';
import { verdictLine } from './verdict-line.ts';
import { Related } from '../../recording/diagram/related.ts';
import { Stage, type Play } from './stage.ts';
import type { Stand } from './worlds.ts';
import type { Happening, Timeline } from '../../recording/diagram/timeline.ts';
import { engineText, textOf } from '../../recording/diagram/label-text.ts';

/** With reduced motion, moments are shown one by one, this far apart. */
const stillMs = 500;
type Picture = 'map' | 'loom';
/** The names of the saved files. */
const pictureNames = { 'lab-map': 'Map', 'lab-loom': 'Loom', 'lab-panel': 'Panel' };
const plainView: View = {};

/** A visitor who looks away misses no more than this. */
const frameMaxMs = 100;
const restMs = 200;
/** For a projector the page is laid out in at least this size, and enlarged to fill the screen. */
const wallSize = { width: 700, height: 525 };

@customElement('lab-page')
export class LabPage extends LitElement {
  static override styles = [base, brand, tones, styles, wallStyles];

  @property({ attribute: false }) listings: readonly (Entry | Story)[] = [];
  /** In place of a story: a bug that can be planted, or all of them. */
  @property({ attribute: false }) bug: Bug | 'all' | undefined;
  @property({ attribute: false }) startHunt: StartHunt = () => () => undefined;
  /** Runs an experiment, in the Worker. */
  @property({ attribute: false }) play: Play = () => Promise.reject(new Error('Nothing plays here.'));
  /** Advances the Worker to this moment, so that the next action is quick. */
  @property({ attribute: false }) stand: Stand = () => undefined;
  /** The address that shows a moment. */
  @property({ attribute: false }) linkOf: (moment: Linked) => string = () => location.href;
  /** Is called with the fragment that the address should have, so that a reload shows the same. */
  @property({ attribute: false }) locate: (fragment: string) => void = () => undefined;
  /** For a projector. */
  @property({ type: Boolean, reflect: true, attribute: 'wall' }) isOnWall = false;
  /** Why what was asked for is not shown. */
  @property() notice = '';
  @state() private opened: DeviceIndex | undefined;
  /** Which pictures are shown as tables. */
  @state() private asTables: ReadonlySet<Picture> = new Set();
  @query('lab-link') private link!: LabLink;
  @query('lab-inspector') private inspector!: LabInspector;
  @query('lab-share') private share!: LabShare;
  @query('lab-compare') private compare!: LabCompare | null;
  @query('lab-aside') private aside!: LabAside | null;
  #stage: Stage | undefined;
  #story: Story | undefined;
  readonly #guides = new WeakMap<Stage, Guide>();
  readonly plays = new OpenedRuns(this, (stage, isBack) => void this.#return(stage, isBack));
  #lit: { readonly of: unknown; readonly all: ReadonlySet<unknown> | undefined } | undefined;
  #located: Timeline | undefined;
  #frame = 0;
  #frameAt = 0;
  #resting: ReturnType<typeof setTimeout> | undefined;
  /** On a phone the map needs all its room, and its tools are below the verdict. */
  readonly #phone = new MediaController(this, '(max-width: 699px)');
  readonly #sized = new SizeController(this);
  readonly #still = matchMedia('(prefers-reduced-motion: reduce)');

  /** Shows a recording at a moment, with its story if it has one, and there the scene with this index. */
  show(recording: Recording, ms: number, story?: Story, scene?: number): void {
    this.#story = story;
    const stage = this.#stageOf(recording, ms);
    this.plays.begin(stage);
    this.#enter(stage);
    if (scene !== undefined) this.#guide?.go(scene);
    if (story === undefined) void this.updateComplete.then(() => this.aside?.reveal());
  }
  get #guide(): Guide | undefined {
    return this.#stage && this.#guides.get(this.#stage);
  }
  /** A link of an earlier version may name a story that has since moved to another world. */
  get #view(): View {
    const [story, shown] = [this.#story, this.#stage?.timeline.recording.experiment];
    const isAlike =
      shown?.rules.protocol?.name === story?.experiment.rules.protocol?.name &&
      (story?.devicesOf !== undefined || shown?.devices.length === story?.experiment.devices.length);
    return (isAlike ? story?.view : undefined) ?? plainView;
  }
  #stageOf(recording: Recording, ms: number): Stage {
    const stage = new Stage(
      recording,
      ms,
      experiment => this.play(experiment),
      () => this.#changed(),
    );
    const story = this.#story;
    if (story !== undefined) this.#guides.set(stage, new Guide(story, stage));
    if (story?.view?.kinds !== undefined) stage.kinds = new Set(story.view.kinds);
    return stage;
  }
  #enter(stage: Stage): void {
    this.#stage?.pause();
    this.opened = undefined;
    this.#stage = stage;
    this.#changed();
  }
  #open({ recording, atMs }: HTMLElementEventMap['play-opened']['detail']): void {
    const stage = this.#stageOf(recording, atMs);
    this.plays.open(stage);
    this.#enter(stage);
  }
  /** Follows Back or Forward. Between the page and the projector view they keep the stage. */
  async #return(stage: Stage, isBack: boolean): Promise<void> {
    this.isOnWall = location.hash.startsWith('#/wall');
    // The entry's address lacks what was done since it was left.
    this.#located = undefined;
    if (stage === this.#stage) {
      this.#changed();
      return;
    }
    this.#enter(stage);
    await this.updateComplete;
    if (isBack) await this.compare?.open();
  }

  constructor() {
    super();
    this.addController({
      hostConnected: () => document.addEventListener('keydown', this.#key),
      hostDisconnected: () => {
        document.removeEventListener('keydown', this.#key);
        this.#stage?.pause();
        clearTimeout(this.#resting);
      },
    });
  }

  /** Debounced while dragging, throttled while playing. */
  #standSoon(): void {
    if (this.#stage?.isPlaying === true && this.#resting !== undefined) return;
    clearTimeout(this.#resting);
    this.#resting = setTimeout(() => {
      this.#resting = undefined;
      if (this.#stage?.isWaiting !== false) return;
      this.stand(this.#stage.experiment, Math.floor(this.#stage.ms));
      if (!this.#stage.isPlaying) this.#locate(this.#stage);
    }, restMs);
  }
  /** A scene of the story, or else a link. A bug that nobody has tried yet keeps its own address. */
  #locationOf({ experiment, ms, timeline, canUndo }: Stage): Location | undefined {
    const guide = this.#guide;
    if (guide !== undefined && !guide.isModified && guide.trying === undefined)
      return { story: guide.story.id, scene: guide.at };
    const isUntried =
      guide === undefined && this.bug !== undefined && !canUndo && experiment.steps.length === 0;
    return isUntried ? undefined : { experiment, atMs: ms, hash: timeline.recording.hash };
  }

  #locate(stage: Stage): void {
    const location = this.#locationOf(stage);
    this.#located = stage.timeline;
    if (location !== undefined) this.locate(fragmentOf(location, this.isOnWall));
  }

  /** Enters or leaves the projector view. The stage stays; the address is for another window, and for Back. */
  #wallLink(stage: Stage | undefined): TemplateResult | typeof nothing {
    const location = stage && this.#locationOf(stage);
    if (location === undefined) return nothing;
    const href = `#${fragmentOf(location, !this.isOnWall)}`;
    const follow = (event: MouseEvent): void => {
      if (event.ctrlKey || event.metaKey || event.shiftKey) return;
      event.preventDefault();
      history.pushState(history.state, '');
      this.isOnWall = !this.isOnWall;
      this.locate(href.slice(1));
    };
    return html`<a class=${this.isOnWall ? 'leave' : 'other'} href=${href} @click=${follow}
      >${this.isOnWall ? 'Leave' : 'Projector'}</a
    >`;
  }

  #openDevice(device: DeviceIndex): void {
    const corner = this.renderRoot.querySelector('lab-map')?.cornerOf(device) ?? { x: innerWidth / 2, y: 0 };
    this.opened = device;
    if (this.#opensInPlace) void this.inspector.show({ type: 'device', device }, corner);
    else void this.aside?.reveal();
  }

  get #opensInPlace(): boolean {
    return this.isOnWall || this.#view.opensDevicesInPlace === true;
  }

  #changed(): void {
    this.requestUpdate();
    // A new run is in the address at once. The moment follows when it rests: browsers limit these calls.
    if (this.#stage?.isWaiting === false && this.#stage.timeline !== this.#located) this.#locate(this.#stage);
    this.#standSoon();
    if (this.#stage?.isPlaying !== true || this.#frame !== 0) return;
    this.#frameAt = performance.now();
    this.#frame = requestAnimationFrame(this.#tick);
  }
  readonly #tick = (now: number): void => {
    this.#frame = 0;
    const elapsedMs = Math.max(0, now - this.#frameAt);
    const isStill = this.#still.matches;
    if (!isStill || elapsedMs >= stillMs) {
      this.#frameAt = now;
      this.#stage?.tick(Math.min(isStill ? stillMs : frameMaxMs, elapsedMs));
    }
    if (this.#stage?.isPlaying === true && this.#frame === 0) this.#frame = requestAnimationFrame(this.#tick);
  };

  readonly #key = (event: KeyboardEvent): void => {
    const stage = this.#stage;
    const [target] = event.composedPath();
    const isIn = (selector: string): boolean =>
      target instanceof Element && target.closest(selector) !== null;
    // A presenter's remote sends these, and must work wherever the focus was left.
    const isRemote = this.isOnWall && event.key.startsWith('Page');
    const isInControl = isIn('input, textarea, select, [popover], [role=menu], dialog');
    const isTaken = event.defaultPrevented || (isInControl && !isRemote);
    if (stage === undefined || isTaken || event.altKey || event.ctrlKey || event.metaKey) return;
    if (event.key === ' ' && isIn('button, a, summary')) return;
    const [next, back] = [1 as const, -1 as const].map(direction => () => this.#guide?.move(direction));
    const does: Readonly<Record<string, (() => void) | undefined>> = {
      ' ': () => (stage.isPlaying ? stage.pause() : stage.play()),
      '.': () => stage.step(1),
      ',': () => stage.step(-1),
      Escape: () => stage.choose(undefined),
      ArrowRight: next,
      ArrowLeft: back,
      ...(this.isOnWall ? { PageDown: next, PageUp: back } : {}),
    };
    const run = does[event.key];
    if (run === undefined) return;
    event.preventDefault();
    run();
  };

  /** The causes and effects of the chosen event, or else what the scene highlights. */
  #related({ chosen, timeline }: Stage): ReadonlySet<unknown> | undefined {
    const highlighted = this.#guide?.highlighted ?? [];
    if (chosen === undefined && highlighted.length === 0) return undefined;
    const of = chosen ?? highlighted;
    if (this.#lit?.of !== of) {
      const all =
        chosen === undefined
          ? new Set([...highlighted, ...timeline.recording.knots, ...timeline.bars])
          : new Related(timeline).of(chosen);
      this.#lit = { of, all };
    }
    return this.#lit.all;
  }

  async #copy(stage: Stage): Promise<void> {
    stage.pause();
    // A link holds whole milliseconds, and must open what its sender sees.
    if (!Number.isInteger(stage.ms)) stage.goTo(Math.ceil(stage.ms));
    const { experiment, ms, timeline } = stage;
    const link = this.linkOf({ experiment, atMs: ms, hash: timeline.recording.hash });
    await this.share.show(link, this.#pictures());
  }
  #pictures(): readonly ShownPicture[] {
    return Object.entries(pictureNames).flatMap(([tag, name]) => {
      const part =
        this.renderRoot.querySelector<HTMLElement>(tag) ??
        this.aside?.renderRoot.querySelector<HTMLElement>(tag) ??
        null;
      return part === null || part.offsetWidth === 0 ? [] : [{ name, part }];
    });
  }

  // ── What is shown ──────────────────────────────────────────────────────────────────────────────

  #head(stage: Stage | undefined): TemplateResult {
    return html`<header>
      <a class="brand" href=${import.meta.env.BASE_URL} title="Peerloom">${mark}${wordmark}</a
      ><span class="lab">Lab</span>
      <lab-list .listings=${this.listings} current=${this.#story?.id ?? ''}></lab-list>
      <a class="other" href="#/bugs">Plant a bug</a>
      <a class="other" href="#/lesson">For teachers</a>
      ${import.meta.env.VITE_IS_BESIDE_APP === true ? html`<a class="other" href="playground.html">Playground</a>` : nothing}
      ${this.#wallLink(stage)}
      ${
        stage === undefined
          ? nothing
          : html`<button type="button" class="button primary copy" @click=${() => void this.#copy(stage)}>
              ${icons.copy}<span>Copy the link</span>
            </button>`
      }
    </header>`;
  }

  #verdict(stage: Stage): TemplateResult {
    // On a projector the verdict could give the answer away, so it waits until the class has voted.
    const guide = this.#guide;
    const isWithheld = this.isOnWall && guide?.isAnswered === false && !guide.isModified;
    const verdict = isWithheld ? undefined : stage.timeline.verdict(stage.ms);
    const { failure } = stage;
    if (failure !== undefined)
      return html`<p class="verdict broken" role="status">
        ${icons.warning}<span>This could not be run: ${failure}</span>
      </p>`;
    return verdict === undefined ? html`<p class="verdict"></p>` : verdictLine(verdict);
  }

  #asTable(picture: Picture): TemplateResult {
    const isTable = this.asTables.has(picture);
    const others = [...this.asTables].filter(other => other !== picture);
    return html`<button
      type="button"
      class="as-table"
      aria-pressed=${isTable ? 'true' : 'false'}
      @click=${() => (this.asTables = new Set(isTable ? others : [...others, picture]))}
    >
      As a table
    </button>`;
  }

  #diagram(stage: Stage): TemplateResult {
    const { timeline, ms, seenMs, kinds, other } = stage;
    return html`<section
      class="loom"
      aria-label="The Loom: what happened when"
      @event-chosen=${({ detail }: CustomEvent<Happening | null>) => stage.choose(detail ?? undefined)}
    >
      <lab-transport .stage=${stage} .ms=${ms} .playing=${stage.isPlaying} .kinds=${kinds}>
        ${this.#asTable('loom')}
      </lab-transport>
      ${
        this.asTables.has('loom')
          ? html`<lab-events .timeline=${timeline} .ms=${ms} .seenMs=${seenMs} .kinds=${kinds}></lab-events>`
          : html`<lab-loom
                .timeline=${timeline}
                .ms=${ms}
                .seenMs=${seenMs}
                .kinds=${kinds}
                .lit=${this.#related(stage)}
                .other=${other}
                .reached=${stage.reached}
              ></lab-loom
              ><lab-legend></lab-legend>`
      }
      ${this.#verdict(stage)} ${this.#phone.matches ? this.#tools(stage) : nothing}
      <p class="sr-only" role="status">${stage.reached && textOf(stage.reached, timeline)}</p>
    </section>`;
  }

  #tools(stage: Stage): TemplateResult {
    const { timeline } = stage;
    return html`<div class="tools">
      <p>Draw a line to partition. Click a device, a link or a message.</p>
      ${this.#asTable('map')}
      <lab-part .devices=${timeline.devices}></lab-part>
      <button type="button" class="button" @click=${() => stage.act({ type: 'heal' })}>Heal all</button>
    </div>`;
  }

  #stageView(stage: Stage): TemplateResult {
    const { timeline, ms, kinds } = stage;
    const view = this.#view;
    return html`<section class="map" aria-label="The map: who hears whom">
        ${this.#phone.matches ? nothing : this.#tools(stage)}
        ${
          this.asTables.has('map')
            ? html`<lab-devices .timeline=${timeline} .ms=${ms} .kinds=${kinds}></lab-devices>`
            : html`<lab-map
                ?bare=${this.#phone.matches || (this.isOnWall && !view.isPictureCentral)}
                .timeline=${timeline}
                .ms=${ms}
                .kinds=${kinds}
                .opened=${this.opened}
                .view=${view}
                .highlighted=${this.#guide?.highlighted ?? []}
              ></lab-map>`
        }
      </section>
      <aside aria-label="The picture" tabindex="0">
        <lab-aside
          .stage=${stage}
          .view=${view}
          .controls=${this.#story?.controls ?? []}
          .play=${this.play}
          .opened=${this.opened}
          .showsDevice=${!this.#opensInPlace}
        ></lab-aside>
      </aside>
      ${this.#diagram(stage)}
      <lab-link .timeline=${timeline} .ms=${ms}></lab-link><lab-inspector .stage=${stage}></lab-inspector>`;
  }

  #wayBack({ experiment }: Stage): TemplateResult | typeof nothing {
    const { group } = experiment.rules;
    if (!this.plays.leadBack || group === undefined) return nothing;
    return html`<p class="other-play">
      <span>The same, decided by <b>${engineText[group.engine]}</b>.</span>
      <button type="button" class="button" @click=${() => history.back()}>Back to the comparison</button>
    </p>`;
  }

  override render(): TemplateResult {
    const stage = this.#stage;
    const guide = this.#guide;
    const { width, height } = this.#sized.size;
    const scale =
      this.isOnWall && !this.#phone.matches
        ? Math.max(1, Math.min(width / wallSize.width, height / wallSize.height))
        : 1;
    const inOrder = modules.flatMap(({ id }) => this.listings.filter(({ module }) => module === id));
    const following = inOrder[inOrder.findIndex(({ id }) => id === guide?.story.id) + 1];
    return html`${this.isOnWall ? nothing : this.#head(stage)}
      <main
        class="${this.#view.isPictureCentral ? 'picture-central' : ''} ${this.isOnWall ? 'wall' : ''}"
        .style=${`--wall-scale: ${scale.toFixed(3)}`}
        aria-busy=${stage?.isWaiting === false ? 'false' : 'true'}
        @step-taken=${({ detail }: CustomEvent<Action>) => (detail.type === 'part' ? stage?.partition(detail.groups) : stage?.act(detail))}
        @rules-chosen=${({ detail }: CustomEvent<Rules>) => stage?.playBy(underRules(stage.experiment, detail, this.#story))}
        @schedule-found=${({ detail: { recording, verdict } }: HTMLElementEventMap['schedule-found']) => this.show(recording, verdict.atMs)}
        @device-opened=${({ detail }: CustomEvent<DeviceIndex>) => this.#openDevice(detail)}
        @message-opened=${({ detail: { message, ...point } }: HTMLElementEventMap['message-opened']) => {
          stage?.pause();
          void this.inspector.show({ type: 'message', message }, point);
        }}
        @moment-dragged=${({ detail }: CustomEvent<number>) => {
          stage?.pause();
          stage?.goTo(detail);
        }}
        @link-opened=${({ detail: { from, to, x, y } }: HTMLElementEventMap['link-opened']) =>
          void this.link.show(from, to, x, y)}
      >
        <div class="story" tabindex="0" role="region" aria-label="The story">
          ${this.isOnWall ? this.#wallLink(stage) : nothing}
          ${this.isOnWall && stage !== undefined ? html`<button type="button" class="leave" @click=${() => void this.#copy(stage)}>Copy the link</button>` : nothing}
          ${stage === undefined ? nothing : this.#wayBack(stage)}
          ${this.notice === '' ? nothing : html`<p class="notice" role="alert">${icons.warning}<span>${this.notice}</span></p>`}
          ${guide === undefined ? nothing : html`<lab-story ?wall=${this.isOnWall} .guide=${guide} .following=${following}></lab-story>`}
          ${
            this.bug === undefined
              ? nothing
              : html`<lab-hunt
                  .bug=${this.bug === 'all' ? undefined : this.bug}
                  .experiment=${stage?.experiment}
                  .start=${this.startHunt}
                ></lab-hunt>`
          }
          ${
            stage === undefined
              ? nothing
              : html`<lab-compare
                  .recording=${stage.timeline.recording}
                  .play=${this.play}
                  @play-opened=${({ detail }: HTMLElementEventMap['play-opened']) => this.#open(detail)}
                ></lab-compare>`
          }
        </div>
        ${stage === undefined ? html`<p class="loading" role="status">Starting the devices…</p>` : this.#stageView(stage)}
      </main>
      <lab-share></lab-share>`;
  }
}

declare global {
  interface HTMLElementTagNameMap {
    'lab-page': LabPage;
  }
}
