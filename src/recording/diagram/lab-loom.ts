/**
 * The space-time diagram: all that happened, with time from left to right. The user drags the moment, or
 * chooses an event. For the keyboard and screen readers it is a slider; the table beside it has its events as
 * text.
 */
import { LitElement, html, type TemplateResult } from 'lit';
import { customElement, property, query, state } from 'lit/decorators.js';
import { base } from '../../ui/base.styles.ts';
import { tell } from '../../ui/tell.ts';
import type { MessageKind } from '../recording.ts';
import { MediaController } from '../../ui/media-controller.ts';
import { SchemeColours } from './colours.ts';
import { happeningAt } from './hits.ts';
import { DiagramPicture } from './diagram-picture.ts';
import { scaleOf, type DiagramScene } from './scene.ts';
import { styles } from './lab-loom.styles.ts';
import { SizeController } from './size-controller.ts';
import type { PreviousRun } from './timeline.ts';
import type { Happening, Timeline } from './timeline.ts';
import { secondsOf } from './label-text.ts';
import { pictureStrings } from './picture-strings.ts';

/** A shorter drag is a click. */
const dragMinPx = 4;
const keySteps: Readonly<Record<string, number>> = {
  ArrowLeft: -100,
  ArrowDown: -100,
  ArrowRight: 100,
  ArrowUp: 100,
  PageDown: -1000,
  PageUp: 1000,
};

@customElement('lab-loom')
export class LabLoom extends LitElement {
  static override styles = [base, styles];

  @property({ attribute: false }) timeline!: Timeline;
  @property({ type: Number }) ms = 0;
  @property({ type: Number }) seenMs = 0;
  @property({ type: Boolean }) flat = false;
  @property({ type: Number }) zoom = 1;
  @property({ attribute: false }) kinds: ReadonlySet<MessageKind> = new Set();
  @property({ attribute: false }) lit: ReadonlySet<unknown> | undefined;
  @property({ attribute: false }) other: PreviousRun | undefined;
  /** An event that gets a tooltip, like the one under the pointer. */
  @property({ attribute: false }) reached: Happening | undefined;
  @state() private hovered: Happening | undefined;
  @query('canvas') private canvas!: HTMLCanvasElement;
  readonly #colours = new SchemeColours(this);
  readonly #picture = new DiagramPicture();
  readonly #sized = new SizeController(this);
  #pressedX: number | undefined;
  #isDragging = false;

  constructor() {
    super();
    new MediaController(this, '(prefers-color-scheme: dark)');
    const redraw = (): void => this.requestUpdate();
    // Text is drawn in the fonts that have loaded, so it is redrawn once all have.
    void document.fonts.ready.then(redraw);
  }

  get #scene(): DiagramScene {
    const { timeline, ms, seenMs, kinds, lit, hovered = this.reached, other } = this;
    return {
      isFlat: this.flat,
      zoom: this.zoom,
      timeline,
      ms,
      seenMs,
      kinds,
      lit,
      hovered,
      other,
      ...this.#sized.size,
      colours: this.#colours.read(),
    };
  }

  /** On a projector it is enlarged. */
  get #scale(): number {
    return Number(getComputedStyle(this).getPropertyValue('--wall-scale')) || 1;
  }

  /** Draws the same on another canvas. */
  drawOn(context: CanvasRenderingContext2D, picture: DiagramPicture): void {
    picture.draw(context, this.#scene);
  }

  protected override updated(): void {
    const { canvas } = this;
    const { width, height } = this.#sized.size;
    if (width < 1 || height < 1) return;
    const ratio = devicePixelRatio * this.#scale;
    const [w, h] = [Math.round(width * ratio), Math.round(height * ratio)];
    if (canvas.width !== w || canvas.height !== h) [canvas.width, canvas.height] = [w, h];
    const context = canvas.getContext('2d');
    if (context !== null) this.#picture.draw(context, this.#scene);
  }

  // ── By pointer ─────────────────────────────────────────────────────────────────────────────────

  #at(event: PointerEvent): { readonly x: number; readonly y: number } {
    const { left, top } = this.canvas.getBoundingClientRect();
    const scale = this.#scale;
    return { x: (event.clientX - left) / scale, y: (event.clientY - top) / scale };
  }
  #down(event: PointerEvent): void {
    if (event.button !== 0) return;
    this.canvas.setPointerCapture(event.pointerId);
    this.#pressedX = this.#at(event).x;
    this.#isDragging = false;
  }
  #move(event: PointerEvent): void {
    const { x, y } = this.#at(event);
    if (this.#pressedX === undefined) {
      if (event.pointerType === 'mouse') this.hovered = happeningAt(x, y, this.#scene);
      return;
    }
    this.#isDragging ||= Math.abs(x - this.#pressedX) >= dragMinPx;
    if (this.#isDragging) tell(this, 'moment-dragged', scaleOf(this.#scene).momentAt(x));
  }
  #up(event: PointerEvent): void {
    const wasPressed = this.#pressedX !== undefined;
    this.#pressedX = undefined;
    if (!wasPressed || this.#isDragging) return;
    const { x, y } = this.#at(event);
    const chosen = happeningAt(x, y, this.#scene);
    this.hovered = undefined;
    tell(this, 'event-chosen', chosen ?? null);
    if (chosen === undefined) tell(this, 'moment-dragged', scaleOf(this.#scene).msAt(x));
  }

  // ── By keys ────────────────────────────────────────────────────────────────────────────────────

  #key(event: KeyboardEvent): void {
    const { beginsMs, endsMs } = this.timeline.recording;
    const step = keySteps[event.key];
    const to =
      event.key === 'Home'
        ? beginsMs
        : event.key === 'End'
          ? endsMs
          : step === undefined
            ? undefined
            : this.ms + (event.shiftKey ? step / 10 : step);
    if (to === undefined || event.altKey || event.ctrlKey || event.metaKey) return;
    event.preventDefault();
    tell(this, 'moment-dragged', to);
  }

  override render(): TemplateResult {
    const { beginsMs, endsMs } = this.timeline.recording;
    return html`<canvas
      role="slider"
      tabindex="0"
      aria-label=${pictureStrings.moment}
      aria-valuemin=${beginsMs / 1000}
      aria-valuemax=${endsMs / 1000}
      aria-valuenow=${(this.ms / 1000).toFixed(2)}
      aria-valuetext=${pictureStrings.momentOf(secondsOf(this.ms, 2), secondsOf(endsMs, 0))}
      class=${this.hovered === undefined ? '' : 'on-event'}
      @pointerdown=${(event: PointerEvent) => this.#down(event)}
      @pointermove=${(event: PointerEvent) => this.#move(event)}
      @pointerup=${(event: PointerEvent) => this.#up(event)}
      @pointercancel=${() => (this.#pressedX = undefined)}
      @pointerleave=${() => (this.hovered = undefined)}
      @keydown=${(event: KeyboardEvent) => this.#key(event)}
    ></canvas>`;
  }
}

declare global {
  interface HTMLElementTagNameMap {
    'lab-loom': LabLoom;
  }
  interface HTMLElementEventMap {
    /** The moment that is to be shown, in virtual milliseconds. */
    'moment-dragged': CustomEvent<number>;
    /** Null for a click on nothing: an event's detail cannot be undefined. */
    'event-chosen': CustomEvent<Happening | null>;
  }
}
