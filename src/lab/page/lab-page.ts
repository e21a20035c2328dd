/**
 * The Lab: the tale on the left, the map, what one device shows and knows, and under them the Loom
 * with its moment and the verdict. All of it is one recording at one moment; the stage has both.
 */
import { LitElement, html, nothing, type TemplateResult } from 'lit';
import { customElement, property, query, state } from 'lit/decorators.js';
import { base, brand, tones } from '../../ui/base.styles.ts';
import { icons, mark, wordmark } from '../../ui/icons.ts';
import type { Action, DeviceIndex, Rules, Tale } from '../../experiment/experiment.ts';
import type { Bug } from '../hunt/bugs.ts';
import type { Linked } from '../../experiment/link.ts';
import type { Recording } from '../../experiment/recording.ts';
import './lab-compare.ts';
import type { LabCompare } from './lab-compare.ts';
import './lab-device.ts';
import './lab-devices.ts';
import '../../loom/lab-events.ts';
import './lab-hunt.ts';
import './lab-knowledge.ts';
import './lab-link.ts';
import './lab-list.ts';
import '../../loom/lab-loom.ts';
import './lab-map.ts';
import './lab-part.ts';
import './lab-share.ts';
import './lab-tale.ts';
import './lab-teach-wall.ts';
import './lab-transport.ts';
import type { StartHunt } from './lab-hunt-workers.ts';
import type { LabLink } from './lab-link.ts';
import type { LabShare, ShownPicture } from './lab-share.ts';
import { styles } from './lab-page.styles.ts';
import { OpenedPlays } from './opened-plays.ts';
import { prose } from './prose.ts';
import { Related } from '../../loom/related.ts';
import { Stage, type Play } from './stage.ts';
import type { Stand } from './worlds.ts';
import type { Happening } from '../../loom/timeline.ts';
import { engineWords, wordsOf } from '../../loom/words.ts';

/** Who asked for less motion sees the moments one by one. */
const stillMs = 500;
type Picture = 'map' | 'loom';
/** As their files are called. */
const pictureNames = { 'lab-map': 'Map', 'lab-loom': 'Loom', 'lab-knowledge': 'What one knows' };

/** A visitor who looks away misses no more than this. */
const frameMaxMs = 100;
const restMs = 200;

@customElement('lab-page')
export class LabPage extends LitElement {
  static override styles = [base, brand, tones, styles];

  @property({ attribute: false }) tales: readonly Tale[] = [];
  @property({ attribute: false }) tale: Tale | undefined;
  /** In place of a tale: a bug that can be planted, or all of them. */
  @property({ attribute: false }) bug: Bug | 'all' | undefined;
  @property({ attribute: false }) startHunt: StartHunt = () => () => undefined;
  /** Plays an experiment, in the Worker. */
  @property({ attribute: false }) play: Play = () => Promise.reject(new Error('Nothing plays here.'));
  /** Advances the Worker to this moment, so that the next action is quick. */
  @property({ attribute: false }) stand: Stand = () => undefined;
  /** The address that shows a moment. */
  @property({ attribute: false }) linkOf: (moment: Linked) => string = () => location.href;
  /** For a projector: the question, the map and the verdict alone. */
  @property({ type: Boolean }) isOnWall = false;
  /** Why what was asked for is not shown. */
  @property() notice = '';
  @state() private opened: DeviceIndex | undefined;
  /** Which pictures are shown as tables. */
  @state() private asTables: ReadonlySet<Picture> = new Set();
  @query('lab-link') private link!: LabLink;
  @query('lab-share') private share!: LabShare;
  @query('lab-compare') private compare!: LabCompare | null;
  #stage: Stage | undefined;
  readonly #plays = new OpenedPlays(this, (stage, isBack) => void this.#return(stage, isBack));
  #lit: { readonly of: Happening; readonly all: ReadonlySet<unknown> | undefined } | undefined;
  #frame = 0;
  #frameAt = 0;
  #resting: ReturnType<typeof setTimeout> | undefined;
  readonly #still = matchMedia('(prefers-reduced-motion: reduce)');

  /** Shows a recording at a moment of it. */
  show(recording: Recording, ms: number): void {
    const stage = this.#stageOf(recording, ms);
    this.#plays.begin(stage);
    this.#enter(stage);
  }
  #stageOf(recording: Recording, ms: number): Stage {
    return new Stage(
      recording,
      ms,
      experiment => this.play(experiment),
      () => this.#changed(),
    );
  }
  #enter(stage: Stage): void {
    this.#stage?.pause();
    this.opened = undefined;
    this.#stage = stage;
    this.#changed();
  }
  #open({ recording, atMs }: HTMLElementEventMap['play-opened']['detail']): void {
    const stage = this.#stageOf(recording, atMs);
    this.#plays.open(stage);
    this.#enter(stage);
  }
  async #return(stage: Stage, isBack: boolean): Promise<void> {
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
      if (this.#stage?.isWaiting === false) this.stand(this.#stage.experiment, Math.floor(this.#stage.ms));
    }, restMs);
  }
  #changed(): void {
    this.requestUpdate();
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
    const isFree = !(
      target instanceof Element && target.closest('button, input, textarea, select, a, [popover], dialog')
    );
    if (stage === undefined || !isFree || event.altKey || event.ctrlKey || event.metaKey) return;
    const does: Readonly<Record<string, () => void>> = {
      ' ': () => (stage.isPlaying ? stage.pause() : stage.play()),
      '.': () => stage.step(1),
      ',': () => stage.step(-1),
      Escape: () => stage.choose(undefined),
    };
    const run = does[event.key];
    if (run === undefined) return;
    event.preventDefault();
    run();
  };

  #related({ chosen, timeline }: Stage): ReadonlySet<unknown> | undefined {
    if (chosen === undefined) return undefined;
    if (this.#lit?.of !== chosen) this.#lit = { of: chosen, all: new Related(timeline).of(chosen) };
    return this.#lit.all;
  }

  /** Each invitation of a tale is about the tale, and not about what the last one has led to. */
  #try(stage: Stage, { atMs, rules }: HTMLElementEventMap['try-chosen']['detail']): void {
    const experiment = this.tale?.experiment ?? stage.experiment;
    if (rules !== undefined) stage.playBy(rules, experiment);
    else if (atMs !== undefined) stage.beginAgain(experiment, atMs);
  }

  async #copy(stage: Stage): Promise<void> {
    stage.pause();
    const { experiment, ms, timeline } = stage;
    const link = this.linkOf({ experiment, atMs: ms, hash: timeline.recording.hash });
    await this.share.show(link, this.#pictures());
  }
  #pictures(): readonly ShownPicture[] {
    return Object.entries(pictureNames).flatMap(([tag, name]) => {
      const part = this.renderRoot.querySelector<HTMLElement>(tag);
      return part === null || part.offsetWidth === 0 ? [] : [{ name, part }];
    });
  }

  // ── What is shown ──────────────────────────────────────────────────────────────────────────────

  #head(stage: Stage | undefined): TemplateResult {
    return html`<header>
      <a class="brand" href=${import.meta.env.BASE_URL} title="Peerloom">${mark}${wordmark}</a
      ><span class="lab">Lab</span>
      <lab-list .tales=${this.tales} .tale=${this.tale}></lab-list>
      <a class="other" href="#/bugs">Plant a bug</a>
      <a class="other" href="#/lesson">For teachers</a>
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
    const verdict = stage.timeline.verdict(stage.ms);
    const { failure } = stage;
    if (failure !== undefined)
      return html`<p class="verdict broken" role="status">
        ${icons.warning}<span>This could not be played: ${failure}</span>
      </p>`;
    if (verdict === undefined) return html`<p class="verdict"></p>`;
    return html`<p class="verdict ${verdict.holds ? 'safe' : 'broken'}" role="status">
      ${verdict.holds ? icons.check : icons.warning}<span>${prose(verdict.words)}</span>
    </p>`;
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

  #loom(stage: Stage): TemplateResult {
    const { timeline, ms, seenMs, kinds, other } = stage;
    return html`<section
      class="loom"
      aria-label="The Loom: what happened when"
      @event-chosen=${({ detail }: CustomEvent<Happening | undefined>) => stage.choose(detail)}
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
            ></lab-loom>`
      }
      ${this.#verdict(stage)}
      <p class="sr-only" role="status">${stage.reached && wordsOf(stage.reached, timeline)}</p>
    </section>`;
  }

  #stageView(stage: Stage): TemplateResult {
    const { timeline, ms, kinds } = stage;
    const firstUp = timeline.devices.findIndex((_, at) => timeline.knowledge(at, ms)?.isUp === true);
    const device = this.opened ?? timeline.leader(ms) ?? Math.max(0, firstUp);
    return html`<section class="map" aria-label="The map: who hears whom">
        <div class="tools">
          <p>Draw a line to part them. Click a device to open it, a thread to slow it.</p>
          ${this.#asTable('map')}
          <lab-part .devices=${timeline.devices}></lab-part>
          <button type="button" class="button" @click=${() => stage.act({ type: 'heal' })}>Heal all</button>
        </div>
        ${
          this.asTables.has('map')
            ? html`<lab-devices .timeline=${timeline} .ms=${ms} .kinds=${kinds}></lab-devices>`
            : html`<lab-map .timeline=${timeline} .ms=${ms} .kinds=${kinds} .opened=${this.opened}></lab-map>`
        }
      </section>
      <aside aria-label="One device" tabindex="0">
        <lab-device
          .timeline=${timeline}
          .ms=${ms}
          .device=${device}
          .waiting=${stage.isWaiting}
        ></lab-device>
        <lab-knowledge .timeline=${timeline} .ms=${ms} .device=${device}></lab-knowledge>
      </aside>
      ${this.#loom(stage)}
      <lab-link .timeline=${timeline} .ms=${ms}></lab-link>`;
  }

  #wayBack({ experiment }: Stage): TemplateResult | typeof nothing {
    const { group } = experiment.rules;
    if (!this.#plays.leadBack || group === undefined) return nothing;
    return html`<p class="other-play">
      <span>The same, decided by <b>${engineWords[group.engine]}</b>.</span>
      <button type="button" class="button" @click=${() => history.back()}>Back to the comparison</button>
    </p>`;
  }

  #wall(stage: Stage): TemplateResult {
    return html`<lab-teach-wall
      .tale=${this.tale}
      .stage=${stage}
      .ms=${stage.ms}
      .playing=${stage.isPlaying}
      @step-taken=${({ detail }: CustomEvent<Action>) => stage.act(detail)}
    ></lab-teach-wall>`;
  }

  override render(): TemplateResult {
    const stage = this.#stage;
    if (this.isOnWall && stage !== undefined) return this.#wall(stage);
    return html`${this.#head(stage)}
      <main
        @step-taken=${({ detail }: CustomEvent<Action>) => stage?.act(detail)}
        @try-chosen=${({ detail }: HTMLElementEventMap['try-chosen']) => stage && this.#try(stage, detail)}
        @rules-chosen=${({ detail }: CustomEvent<Rules>) => stage?.playBy(detail)}
        @schedule-found=${({ detail: { recording, verdict } }: HTMLElementEventMap['schedule-found']) => this.show(recording, verdict.atMs)}
        @device-opened=${({ detail }: CustomEvent<DeviceIndex>) => (this.opened = detail)}
        @moment-dragged=${({ detail }: CustomEvent<number>) => {
          stage?.pause();
          stage?.goTo(detail);
        }}
        @link-opened=${({ detail: { from, to, x, y } }: HTMLElementEventMap['link-opened']) =>
          void this.link.show(from, to, x, y)}
      >
        <div class="tale" tabindex="0" role="region" aria-label="The tale">
          ${stage === undefined ? nothing : this.#wayBack(stage)}
          ${this.notice === '' ? nothing : html`<p class="notice" role="alert">${icons.warning}<span>${this.notice}</span></p>`}
          ${this.tale === undefined ? nothing : html`<lab-tale .tale=${this.tale} .tales=${this.tales}></lab-tale>`}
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
                  .experiment=${stage.experiment}
                  .play=${this.play}
                  @play-opened=${({ detail }: HTMLElementEventMap['play-opened']) => this.#open(detail)}
                ></lab-compare>`
          }
        </div>
        ${stage === undefined ? html`<p class="loading" role="status">The devices meet …</p>` : this.#stageView(stage)}
      </main>
      <lab-share></lab-share>`;
  }
}

declare global {
  interface HTMLElementTagNameMap {
    'lab-page': LabPage;
  }
}
