/**
 * A live space-time diagram of this tab's last minute, drawn as in the Lab. Dragging the time or selecting an
 * event pauses it until the user returns to the present. A chunk that loads when the network view opens.
 */
import { LitElement, html, nothing, type PropertyValues, type TemplateResult } from 'lit';
import { customElement, property, state } from 'lit/decorators.js';
import { hueClass } from '../../../base/hue-class.ts';
import { keyed } from 'lit/directives/keyed.js';
import { linkTo, notPlayed } from '../../../recording/link.ts';
import type { MessageKind, Recording } from '../../../recording/recording.ts';
import { shivizLog } from '../../../recording/shiviz.ts';
import '../../../recording/diagram/lab-events.ts';
import '../../../recording/diagram/lab-loom.ts';
import { Related } from '../../../recording/diagram/related.ts';
import { Timeline, type Happening } from '../../../recording/diagram/timeline.ts';
import { startDownload } from '../../../ui/download.ts';
import type { PeopleSession, SpaceSession } from '../../session/space-session.ts';
import { base } from '../../../ui/base.styles.ts';
import { keysFirst } from '../../../ui/keys-first.ts';
import { experimentOf, momentOf } from './experiment-of.ts';
import { LiveRecorder } from './live-recording.ts';
import { styles } from './ws-loom.styles.ts';
import { strings } from './strings.ts';
import { initialsOfActor, shadeOf, shades } from '../actors.ts';
import type { Actor } from '../observation.ts';

/** To read and draw a full minute takes 30 ms on a busy machine (8,000 messages, 7 peers). */
const everyMs = 1000;
/** Membership messages are half of the traffic, and rarely of interest. */
const kinds: ReadonlySet<MessageKind> = new Set(['vote', 'log', 'text', 'heartbeat']);

const colourOf = (actor: Actor | undefined): string =>
  actor === undefined
    ? 'var(--ink-3)'
    : `color-mix(in oklab, var(--${hueClass(actor.colour).replace('hue', 'peer')}), var(--ink) ${String(shades[shadeOf(actor)])}%)`;

@customElement('ws-loom')
export class WsLoom extends LitElement {
  static override styles = [base, styles];

  @property({ attribute: false }) session:
    | (PeopleSession & Pick<SpaceSession, 'group' | 'network'>)
    | undefined;
  /** This tab first. */
  @property({ attribute: false, hasChanged: () => false }) actors: readonly Actor[] = [];
  /** The canvas reads its colours once, so it is replaced when they change. */
  @state() private laneColours = '';
  @state() private timeline: Timeline | undefined;
  /** The moment shown; undefined: now. */
  @state() private heldMs: number | undefined;
  @state() private lit: ReadonlySet<unknown> | undefined;
  @state() private isTable = false;
  #recorder: LiveRecorder | undefined;
  #timer: number | undefined;

  constructor() {
    super();
    this.addController({
      hostConnected: () => {
        this.#timer = window.setInterval(() => {
          if (!document.hidden && this.heldMs === undefined) keysFirst(() => this.#read());
        }, everyMs);
      },
      hostDisconnected: () => window.clearInterval(this.#timer),
    });
  }

  protected override willUpdate(changed: PropertyValues<this>): void {
    if (!changed.has('session') || this.session === undefined) return;
    this.#recorder = new LiveRecorder(this.session);
    this.#read();
  }
  #read(): void {
    const recorder = this.#recorder;
    if (recorder === undefined) return;
    // A lane has room for a few letters, and a tab's number must be among them.
    const labels = new Map(
      this.actors.flatMap((actor, at) => {
        if (actor.tab !== undefined) return [[actor.id, initialsOfActor(actor)] as const];
        return at === 0 ? [] : [[actor.id, actor.name] as const];
      }),
    );
    this.timeline = new Timeline(recorder.read(performance.now(), labels));
    const colours = recorder.lanes.map(id => colourOf(this.actors.find(actor => actor.id === id)));
    for (const [lane, colour] of colours.entries())
      this.style.setProperty(`--lane-${String(lane + 1)}`, colour);
    this.style.setProperty(
      '--lanes-height',
      `${String(Math.min(240, 56 + 28 * Math.max(2, colours.length)))}px`,
    );
    this.laneColours = colours.join();
  }

  #choose(happening: Happening | undefined): void {
    if (this.timeline === undefined) return;
    this.heldMs = happening?.atMs ?? this.heldMs;
    this.lit = happening && new Related(this.timeline).of(happening);
  }
  #goOn(): void {
    this.heldMs = this.lit = undefined;
    this.#read();
  }

  /** As others call this tab. */
  #named(): readonly string[] {
    const own = this.session?.profile().name ?? '';
    return (this.#recorder?.storedNames ?? []).map((name, device) => (device === 0 ? own : name));
  }
  #openInLab(recording: Recording): void {
    const experiment = experimentOf(recording, this.#named());
    const atMs = momentOf(recording, this.heldMs ?? recording.beginsMs);
    const fragment = linkTo({ experiment, atMs, hash: notPlayed });
    open(`lab.html#${fragment}`, '_blank', 'noopener');
  }
  #save(recording: Recording): void {
    const experiment = { ...recording.experiment, devices: this.#named() };
    const log = shivizLog({ ...recording, experiment });
    startDownload('last-minute.shiviz.log', new Blob([log], { type: 'text/plain' }));
  }

  #picture(timeline: Timeline): TemplateResult {
    const { endsMs } = timeline.recording;
    const ms = this.heldMs ?? endsMs;
    return this.isTable
      ? html`<lab-events .timeline=${timeline} .ms=${ms} .seenMs=${endsMs} .kinds=${kinds}></lab-events>`
      : html`<lab-loom
          .timeline=${timeline}
          .ms=${ms}
          .seenMs=${endsMs}
          .kinds=${kinds}
          .lit=${this.lit}
          ?flat=${this.heldMs === undefined}
        ></lab-loom>`;
  }

  override render(): TemplateResult | typeof nothing {
    const { timeline } = this;
    if (timeline === undefined) return nothing;
    const { recording } = timeline;
    return html`<div
        class="picture"
        @moment-dragged=${({ detail }: CustomEvent<number>) => (this.heldMs = detail)}
        @event-chosen=${({ detail }: CustomEvent<Happening | null>) => this.#choose(detail ?? undefined)}
      >
        ${keyed(this.laneColours, this.#picture(timeline))}
      </div>
      <p>
        <button type="button" ?hidden=${this.heldMs === undefined} @click=${() => this.#goOn()}>
          ${strings.backNow}
        </button>
        <button
          type="button"
          aria-pressed=${this.isTable ? 'true' : 'false'}
          @click=${() => (this.isTable = !this.isTable)}
        >
          ${strings.asTable}
        </button>
        <button type="button" @click=${() => this.#openInLab(recording)}>${strings.openInLab}</button>
        <button type="button" @click=${() => this.#save(recording)}>${strings.saveForShiviz}</button>
      </p>`;
  }
}

declare global {
  interface HTMLElementTagNameMap {
    'ws-loom': WsLoom;
  }
}
