/**
 * The map: devices, their links, and the messages in flight. Drawing a line over it partitions the devices on
 * either side; clicking a link slows or cuts it, and clicking a device or a message opens it.
 *
 * Devices and messages are buttons. Links are drawn, and the keyboard reaches them through their device.
 */
import { LitElement, html, nothing, svg, type TemplateResult } from 'lit';
import { customElement, property, query, state } from 'lit/decorators.js';
import { repeat } from 'lit/directives/repeat.js';
import { base, hues } from '../../ui/base.styles.ts';
import { hueClass } from '../../base/hue-class.ts';
import { tell } from '../../ui/tell.ts';
import { initialsOf } from '../../ui/names.ts';
import type { Action, DeviceIndex } from '../../recording/experiment.ts';
import type { Badge } from '../../recording/picture.ts';
import type { View } from '../story.ts';
import { arrowsOf, type MessageTarget } from './map-arrows.ts';
import type { Booking, LinkChange, Message, MessageKind, Timer } from '../../recording/recording.ts';
import { crowdMin, cutBetween, haveRoom, partitionBy, positionsOf, type PlacedDevice } from './map-layout.ts';
import { between, distance, distanceToLine, type Point } from '../../recording/diagram/geometry.ts';
import { styles } from './lab-map.styles.ts';
import { SizeController } from '../../recording/diagram/size-controller.ts';
import type { Flight, Timeline } from '../../recording/diagram/timeline.ts';
import { bookingText, linkText, roleText, secondsOf } from '../../recording/diagram/label-text.ts';

/** A shorter stroke is a click. */
const strokeMinPx = 12;
/** A click this near to a link hits it. */
const linkReachPx = 12;
/** The offset of a message's label from its dot. */
const labelOffset: Point = { x: 9, y: -7 };
/** Two directions that differ are drawn this far apart. */
const lanePx = 3.5;
/** The two halves of a liar that runs twice are drawn this far from their common position. */
const halfPx = 3;

/** A narrow map has room for the roles of so many devices. */
const rolesMax = 9;

@customElement('lab-map')
export class LabMap extends LitElement {
  static override styles = [base, hues, styles];

  @property({ attribute: false }) timeline!: Timeline;
  @property({ type: Number }) ms = 0;
  @property({ attribute: false }) kinds: ReadonlySet<MessageKind> = new Set();
  @property({ attribute: false }) opened: DeviceIndex | undefined;
  @property({ attribute: false }) view: View = {};
  /** Drawn as arrows, in place of the messages in flight. */
  @property({ attribute: false }) highlighted: readonly Message[] = [];
  /** Hides the tools. */
  @property({ type: Boolean }) bare = false;
  @state() private stroke: readonly Point[] = [];
  @query('.ground') private ground!: HTMLElement;
  #positions: readonly PlacedDevice[] = [];
  readonly #sized = new SizeController(this);

  /** The lower right corner of a device on the screen. */
  cornerOf(device: DeviceIndex): Point {
    const box = this.renderRoot.querySelectorAll('.device')[device]?.getBoundingClientRect();
    return { x: box?.right ?? 0, y: box?.bottom ?? 0 };
  }

  // ── Drawing a line, clicking a link ────────────────────────────────────────────────────────────

  #pointOf(event: PointerEvent): Point {
    const { left, top, width } = this.ground.getBoundingClientRect();
    // On a projector it is enlarged.
    const scale = width / this.ground.offsetWidth;
    return { x: (event.clientX - left) / scale, y: (event.clientY - top) / scale };
  }
  #down(event: PointerEvent): void {
    if (event.button !== 0 || (event.target as Element).closest('button') !== null) return;
    this.ground.setPointerCapture(event.pointerId);
    this.stroke = [this.#pointOf(event)];
  }
  #move(event: PointerEvent): void {
    const last = this.stroke.at(-1);
    const point = this.#pointOf(event);
    if (last !== undefined && distance(last, point) > 3) this.stroke = [...this.stroke, point];
  }
  #up(event: PointerEvent): void {
    const { stroke } = this;
    const [first] = stroke;
    this.stroke = [];
    if (first === undefined) return;
    if (stroke.every(point => distance(first, point) < strokeMinPx)) this.#click(first, event);
    else this.#part(stroke);
  }
  #part(stroke: readonly Point[]): void {
    const groups = partitionBy(stroke, this.#positions);
    if (groups !== undefined) tell(this, 'step-taken', { type: 'part', groups });
  }
  #click(point: Point, { clientX: x, clientY: y }: PointerEvent): void {
    const reach = (link: readonly [DeviceIndex, DeviceIndex]): number =>
      distanceToLine(point, this.#positionOf(link[0]), this.#positionOf(link[1]));
    const [nearest] = this.#pairs().sort((a, b) => reach(a) - reach(b));
    if (nearest !== undefined && reach(nearest) < linkReachPx)
      tell(this, 'link-opened', { from: nearest[0], to: nearest[1], x, y });
  }

  #positionOf(device: DeviceIndex): PlacedDevice {
    return this.#positions[device] ?? { x: 0, y: 0, side: 'below', height: 'middle' };
  }
  #pairs(): (readonly [DeviceIndex, DeviceIndex])[] {
    const { devices } = this.timeline;
    return devices.flatMap((_, a) => devices.slice(a + 1).map((__, more) => [a, a + 1 + more] as const));
  }

  // ── What is drawn ──────────────────────────────────────────────────────────────────────────────

  #line(a: Point, b: Point, stands: LinkChange['state'], lane: number): TemplateResult {
    const length = Math.max(1, distance(a, b));
    const [dx, dy] = [((b.y - a.y) / length) * lane, (-(b.x - a.x) / length) * lane];
    const [from, to] = [
      { x: a.x + dx, y: a.y + dy },
      { x: b.x + dx, y: b.y + dy },
    ];
    const label = ['slow', 'lossy', 'held'].includes(stands) || (stands === 'cut' && lane !== 0);
    const middle = between(from, to, lane === 0 ? 0.5 : 0.62);
    return svg`<line class=${stands} x1=${from.x} y1=${from.y} x2=${to.x} y2=${to.y}/>
      ${stands === 'cut' && lane === 0 ? svg`<path class="cross" d="M-4 -4l8 8m0 -8l-8 8" transform="translate(${middle.x} ${middle.y})"/>` : nothing}
      ${label ? svg`<text class="state" x=${middle.x} y=${middle.y - 5}>${linkText[stands]}${lane === 0 ? '' : ' one way'}</text>` : nothing}`;
  }

  #link([a, b]: readonly [DeviceIndex, DeviceIndex], isPartitioned: boolean): TemplateResult {
    const [from, to] = [this.#positionOf(a), this.#positionOf(b)];
    if (isPartitioned) return svg`<line class="parted" x1=${from.x} y1=${from.y} x2=${to.x} y2=${to.y}/>`;
    const [there, back] = [this.timeline.link(a, b, this.ms), this.timeline.link(b, a, this.ms)];
    // Each half of a liar is drawn with the links that it has.
    const twins: readonly DeviceIndex[] = this.timeline.recording.experiment.rules.group?.twins ?? [];
    if (there === 'cut' && (twins.includes(a) || twins.includes(b))) return svg``;
    return there === back
      ? this.#line(from, to, there, 0)
      : svg`${this.#line(from, to, there, lanePx)}${this.#line(to, from, back, lanePx)}`;
  }

  #flights(): ReturnType<typeof arrowsOf> {
    if (this.highlighted.length > 0) return arrowsOf(this.highlighted, this.#positions, this.#sized.size);
    const flights = this.timeline.underWay(this.ms, this.kinds).map(flight => {
      const { from, to, kind, words } = flight.message;
      const isQuiet = kind === 'heartbeat' || kind === 'members';
      return {
        ...flight,
        isQuiet,
        ...between(this.#positionOf(from), this.#positionOf(to), flight.share),
        words,
      };
    });
    const labelled = flights.filter(({ isQuiet }) => !isQuiet);
    const room = haveRoom(
      labelled.map(({ x, y, words }) => ({ x: x + labelOffset.x, y: y + labelOffset.y, text: words })),
      this.#positions,
      this.#sized.size,
    );
    const shown = new Set(labelled.filter((_, at) => room[at]));
    return {
      shapes: flights.map(flight => this.#flight(flight, flight.isQuiet ? 3 : 5, shown.has(flight))),
      targets: flights.map(({ message, x, y }) => ({ message, x, y, width: 0 })),
    };
  }

  /** A moving message would be gone before the click ends, so pressing it stops the playback. */
  #target({ message, x, y, width }: MessageTarget): TemplateResult {
    const { timeline } = this;
    const open = ({ currentTarget }: Event): void => {
      const { right, bottom } = (currentTarget as HTMLElement).getBoundingClientRect();
      tell(this, 'message-opened', { message, x: right, y: bottom });
    };
    return html`<button
      type="button"
      class="message"
      aria-label="Message from ${timeline.nameOf(message.from)} to ${timeline.nameOf(message.to)}: ${message.words}"
      .style=${`left: ${x.toFixed(1)}px; top: ${y.toFixed(1)}px; width: ${width}px`}
      @pointerdown=${() => tell(this, 'moment-dragged', this.ms)}
      @click=${open}
    ></button>`;
  }

  /** The share of its election timer that is left, as a ring. */
  #timer(timer: Timer | undefined): TemplateResult | typeof nothing {
    if (timer === undefined) return nothing;
    const left = Math.max(0, (timer.untilMs - this.ms) / (timer.untilMs - timer.fromMs));
    return html`<svg class="timer" viewBox="0 0 40 40" aria-hidden="true">
      <circle cx="20" cy="20" r="18.5" pathLength="1" stroke-dasharray="${left.toFixed(3)} 1" />
    </svg>`;
  }
  #flight({ message, share, x, y }: Flight & Point, radius: number, hasLabel: boolean): TemplateResult {
    return svg`<g class="flight ${hueClass(message.from + 1)} ${message.isLost ? 'lost' : ''}" transform="translate(${x.toFixed(1)} ${y.toFixed(1)})">
      ${message.isLost && share > 0.4 ? svg`<path d="M-4 -4l8 8m0 -8l-8 8"/>` : svg`<circle r=${radius}/>`}
      ${hasLabel ? svg`<text x=${labelOffset.x} y=${labelOffset.y}>${message.words}</text>` : nothing}
    </g>`;
  }

  #cut(): TemplateResult | typeof nothing {
    const split = this.timeline.split(this.ms);
    if (split?.groups === undefined) return nothing;
    return svg`${split.groups.slice(1).map((group, index) => {
      const line = cutBetween(group, this.#positions, this.#sized.size, this.#liar);
      if (line === undefined) return nothing;
      const [{ x: x1, y: y1 }, { x: x2, y: y2 }] = line;
      const wave = this.#liar === undefined ? 0.06 : 0;
      const [wx, wy] = [(y2 - y1) * wave, (x1 - x2) * wave];
      const bend = `C${String(x1 + (x2 - x1) / 3 + wx)} ${String(y1 + (y2 - y1) / 3 + wy)} ${String(x1 + ((x2 - x1) * 2) / 3 - wx)} ${String(y1 + ((y2 - y1) * 2) / 3 - wy)} ${String(x2)} ${String(y2)}`;
      return svg`<path class="cut-line" d="M${x1} ${y1}${bend}"/>
        ${index === 0 && !this.bare ? svg`<text class="cut-word" x=${x1 + 10} y=${y1 + 6}>cut at ${secondsOf(split.fromMs)}</text>` : nothing}`;
    })}`;
  }

  #device(name: string, device: DeviceIndex): TemplateResult {
    const { timeline, ms } = this;
    const known = timeline.knowledge(device, ms);
    const hasRole = this.view.hidesRoles !== true || known?.isUp !== true;
    const twins = timeline.recording.experiment.rules.group?.twins;
    const badges = this.view.badges?.(timeline, ms, device) ?? known?.own?.badges ?? [];
    const own = timeline
      .faults(ms)
      .filter(({ groups, devices }) => groups === undefined && devices.length === 1);
    const faults = own.filter(({ devices }) => devices[0] === device);
    const { x, y, side, height } = this.#positionOf(device);
    const isUp = known?.isUp === true;
    return html`<button
      type="button"
      class="device ${hueClass((twins?.[1] === device ? twins[0] : device) + 1)} ${isUp ? '' : 'away'} ${hasRole ? (known?.role ?? '') : ''} ${side === 'above' ? 'below above' : side} ${height} ${this.#half(device)}"
      aria-pressed=${this.opened === device ? 'true' : 'false'}
      .style=${`transform: translate(${x.toFixed(1)}px, ${y.toFixed(1)}px)`}
      @click=${() => tell(this, 'device-opened', device)}
    >
      ${this.#timer(isUp ? known.own?.timer : undefined)}
      <span class="disc" aria-hidden="true"
        >${initialsOf(twins?.[1] === device ? timeline.nameOf(twins[0]) : name)}</span
      >
      <span class="says">
        <span class="name">${name}</span>
        ${hasRole ? html`<span class="role">${roleText(known, other => timeline.nameOf(other))}</span>` : nothing}
        ${isUp ? faults.map(fault => html`<span class="role fault">${fault.words.replace(`${name}’s `, '').replace(`${name} is `, '')}</span>`) : nothing}
        ${isUp ? badges.map(badge => this.#badge(badge)) : nothing}
        ${this.#lastBookings(device).map(
          ({ place, words, label, state: stands }) =>
            html`<span class="booking ${stands}"
              ><strong>${place}</strong> <span class="told">${words}</span
              ><span class="short" aria-hidden="true"
                >${label === undefined ? bookingText[stands] : words}</span
              ></span
            >`,
        )}</span
      >
    </button>`;
  }

  #badge({ label, text, tone }: Badge): TemplateResult {
    return html`<span class="badge ${tone ?? ''}"
      >${label === undefined ? nothing : html`<strong>${label}</strong> `}${text}</span
    >`;
  }

  /** The device that has run twice since a step made it lie. */
  get #liar(): DeviceIndex | undefined {
    const lie = this.timeline.recording.experiment.steps.find(
      ({ type, atMs }) => type === 'lie' && atMs <= this.ms,
    );
    return lie?.type === 'lie' ? lie.device : undefined;
  }
  /** A liar is drawn as two halves. */
  #half(device: DeviceIndex): string {
    const at = this.timeline.recording.experiment.rules.group?.twins?.indexOf(device) ?? -1;
    return device === this.#liar ? 'halves' : (['first-half', 'second-half'][at] ?? '');
  }
  /** Twins share one position. */
  #layout(): readonly PlacedDevice[] {
    const { devices, rules } = this.timeline.recording.experiment;
    const [one, other] = rules.group?.twins ?? [];
    if (one === undefined || other === undefined)
      return positionsOf(devices.length, this.#sized.size, !this.bare);
    const positions = positionsOf(devices.length - 1, this.#sized.size, !this.bare);
    return devices.flatMap((_, device) => {
      const at = device === other ? one : device;
      const position = positions[at > other ? at - 1 : at];
      const shift = device === one ? -halfPx : device === other ? halfPx : 0;
      return position === undefined ? [] : { ...position, x: position.x + shift };
    });
  }

  /** Only the last bookings: there is no room for more, and the device's view has all. */
  #lastBookings(device: DeviceIndex): readonly Booking[] {
    const { places } = this.timeline.recording.experiment;
    return this.timeline
      .bookings(device, this.ms)
      .toSorted((a, b) => places.indexOf(a.place) - places.indexOf(b.place))
      .slice(this.#positionOf(device).height === 'lower' || places.length > 2 ? -1 : -2);
  }

  /** The picture in a sentence. */
  get #sentence(): string {
    const { timeline, ms } = this;
    const leader = timeline.leader(ms);
    const split = timeline.split(ms);
    const leads =
      leader === undefined || this.view.hidesRoles === true ? '' : `; ${timeline.nameOf(leader)} leads`;
    return `${String(timeline.devices.length)} devices at ${secondsOf(ms)}${leads}${split === undefined ? '' : `; partition: ${split.words}`}`;
  }

  override render(): TemplateResult {
    const { timeline, ms, stroke } = this;
    const { size } = this.#sized;
    this.#positions = this.#layout();
    const flights = this.#flights();
    const groups = timeline.split(ms)?.groups;
    const groupOf = (device: DeviceIndex): number | undefined => {
      const at = groups?.findIndex(group => group.includes(device)) ?? -1;
      return at === -1 ? undefined : at;
    };
    const isPartitioned = ([a, b]: readonly [DeviceIndex, DeviceIndex]): boolean => {
      const [one, other] = [groupOf(a), groupOf(b)];
      return one !== undefined && other !== undefined && one !== other;
    };
    return html`<div
      class="ground ${timeline.recording.frames ? 'protocol' : ''} ${timeline.devices.length > crowdMin ? 'crowd' : ''} ${timeline.devices.length > rolesMax ? 'roleless' : ''} ${this.highlighted.length > 0 ? 'highlights' : ''}"
      @pointerdown=${(event: PointerEvent) => this.#down(event)}
      @pointermove=${(event: PointerEvent) => this.#move(event)}
      @pointerup=${(event: PointerEvent) => this.#up(event)}
      @pointercancel=${() => (this.stroke = [])}
    >
      <svg viewBox="0 0 ${size.width} ${size.height}" role="img" aria-label=${this.#sentence}>
        ${this.#pairs().map(pair => this.#link(pair, isPartitioned(pair)))} ${this.#cut()} ${flights.shapes}
        ${
          stroke.length < 2
            ? nothing
            : svg`<polyline class="stroke" points=${stroke.map(({ x, y }) => `${String(x)},${String(y)}`).join(' ')}/>`
        }
      </svg>
      ${timeline.recording.experiment.rules.belief === 'the-network-is-secure' ? html`<span class="stranger">Stranger</span>` : nothing}
      ${repeat(
        flights.targets,
        ({ message }) => message,
        target => this.#target(target),
      )}
      ${timeline.devices.map((name, device) => this.#device(name, device))}
    </div>`;
  }
}

declare global {
  interface HTMLElementTagNameMap {
    'lab-map': LabMap;
  }
  interface HTMLElementEventMap {
    /** What a visitor did to the world, at the moment shown. */
    'step-taken': CustomEvent<Action>;
    'device-opened': CustomEvent<DeviceIndex>;
    /** With its position on the screen. */
    'message-opened': CustomEvent<Point & { readonly message: Message }>;
    'link-opened': CustomEvent<{
      readonly from: DeviceIndex;
      readonly to: DeviceIndex;
      /** The position on the screen. */
      readonly x: number;
      readonly y: number;
    }>;
  }
}
