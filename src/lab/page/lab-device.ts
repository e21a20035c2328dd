/**
 * The view of one device: what its user sees, and can do. What is typed and pressed here becomes a step of
 * the simulated production code, and what is shown here is that code's output.
 */
import { LitElement, html, nothing, svg, type PropertyValues, type TemplateResult } from 'lit';
import { customElement, property, query } from 'lit/decorators.js';
import { base, hues } from '../../ui/base.styles.ts';
import { icon } from '../../ui/icons.ts';
import { tell } from '../../ui/tell.ts';
import '../../ui/ws-menu.ts';
import type { MenuItem } from '../../ui/ws-menu.ts';
import { changesBetween } from '../../replica/documents/changes-between.ts';
import type { Action, DeviceIndex } from '../../recording/experiment.ts';
import type { Booking } from '../../recording/recording.ts';
import { hasEffect } from '../device-faults.ts';
import { styles } from './lab-device.styles.ts';
import type { Timeline } from '../../recording/diagram/timeline.ts';
import { linkText } from '../../recording/diagram/label-text.ts';

const clockStepMs = 60_000;
const chevron = icon(svg`<path d="m7 10 5 5 5-5"/>`);

@customElement('lab-device')
export class LabDevice extends LitElement {
  static override styles = [base, hues, styles];

  @property({ attribute: false }) timeline!: Timeline;
  @property({ type: Number }) ms = 0;
  @property({ type: Number }) device: DeviceIndex = 0;
  /** A step is being run: what was typed is not in the recording yet. */
  @property({ type: Boolean }) waiting = false;
  @query('textarea') private page!: HTMLTextAreaElement | null;
  /** The page's text, with what was typed since. */
  #text = '';

  protected override willUpdate(changed: PropertyValues<this>): void {
    const text = this.timeline.knowledge(this.device, this.ms)?.text ?? '';
    if (!this.waiting || changed.has('device')) this.#text = text;
  }
  protected override updated(): void {
    const { page } = this;
    if (page === null || page.value === this.#text) return;
    // The caret keeps its position, whatever others insert before it.
    const [change] = changesBetween(page.value, this.#text);
    const moved = (at: number): number =>
      change !== undefined && change.from < at
        ? Math.max(change.from, at + change.insert.length - (change.to - change.from))
        : at;
    const [start, end] = [moved(page.selectionStart), moved(page.selectionEnd)];
    page.value = this.#text;
    if (this.shadowRoot?.activeElement === page) page.setSelectionRange(start, end);
  }

  #act(action: Action): void {
    tell(this, 'step-taken', action);
  }
  #typed(page: HTMLTextAreaElement): void {
    const { device } = this;
    const changes = changesBetween(this.#text, page.value);
    this.#text = page.value;
    for (const { from, to, insert } of changes)
      this.#act({ type: 'write', device, at: from, remove: to - from, insert });
  }

  #menu(name: string, isUp: boolean): TemplateResult {
    const { device, timeline, ms } = this;
    const steps = timeline.recording.experiment.steps.filter(step => step.atMs <= ms);
    const last = (...types: readonly Action['type'][]): Action | undefined =>
      steps.findLast(
        step =>
          step.type === 'heal' || (types.includes(step.type) && 'device' in step && step.device === device),
      );
    const isFrozen = last('freeze', 'thaw', 'kill', 'start')?.type === 'freeze';
    const disk = last('disk');
    const isFull = disk?.type === 'disk' && disk.full;
    const isLying = steps.some(step => step.type === 'lie' && step.device === device);
    const item = (label: string, action: Action, more: Partial<MenuItem> = {}): MenuItem[] =>
      hasEffect(timeline.recording.experiment, action)
        ? [{ label, run: () => this.#act(action), ...more }]
        : [];
    const items = [
      isUp ? item('Crash', { type: 'kill', device }) : item('Restart', { type: 'start', device }),
      isFrozen
        ? item('Resume', { type: 'thaw', device })
        : item('Pause', { type: 'freeze', device }, { disabled: !isUp }),
      item('Clock a minute ahead', { type: 'clock', device, byMs: clockStepMs }),
      item('Clock a minute back', { type: 'clock', device, byMs: -clockStepMs }),
      isFull
        ? item('Make room on its disk', { type: 'disk', device, full: false })
        : item('Fill its disk', { type: 'disk', device, full: true }),
      item('Restore its disk from an old backup', { type: 'restore', device }),
      item('Make it Byzantine: run it twice', { type: 'lie', device }, { disabled: !isUp || isLying }),
      item('Wipe its disk', { type: 'wipe', device }, { removes: true }),
    ].flat();
    return html`<ws-menu label="Break it: what can happen to ${name}" .items=${items}
      ><span class="fate">Break it ${chevron}</span></ws-menu
    >`;
  }

  #place(place: string, booking: Booking | undefined): TemplateResult {
    const { device } = this;
    const stands = booking?.state;
    const owner = this.timeline.knowledge(device, this.ms)?.owners?.[place];
    // A lease is taken, not booked.
    const verb = this.timeline.recording.experiment.rules.leaseMs === undefined ? 'Book' : 'Take';
    const isOwn = stands === 'wished' || stands === 'held' || stands === 'confirmed';
    return html`<li class=${stands ?? 'free'}>
      <span class="place">${place}</span>
      <span class="told">${booking?.words ?? (owner === undefined ? '' : `Taken by ${owner}`)}</span>
      ${
        isOwn
          ? html`<button
              type="button"
              class="button quiet"
              aria-label="Cancel: ${place}"
              @click=${() => this.#act({ type: 'cancel', device, place })}
            >
              Cancel
            </button>`
          : html`<button
              type="button"
              class="button"
              aria-label="${verb} ${place}"
              @click=${() => this.#act({ type: 'book', device, place })}
            >
              ${verb}
            </button>`
      }
    </li>`;
  }

  #offers(requests: readonly string[]): TemplateResult | typeof nothing {
    const { device } = this;
    if (requests.length === 0) return nothing;
    return html`<p class="offers">
      ${requests.map(request => html`<button type="button" class="button" @click=${() => this.#act({ type: 'ask', device, request })}>${request}</button>`)}
    </p>`;
  }

  #page(name: string, status: string): TemplateResult {
    return html`<p class="status">${status}</p>
      <textarea
        aria-label="${name}’s page"
        rows="1"
        placeholder="Write on the shared page"
        spellcheck="false"
        @input=${(event: Event) => this.#typed(event.currentTarget as HTMLTextAreaElement)}
      ></textarea>`;
  }

  /** The keyboard's equivalent of clicking a link on the map. */
  #links(): TemplateResult {
    const { timeline, device, ms } = this;
    const textOf = (other: DeviceIndex): string => {
      const [there, back] = [timeline.link(device, other, ms), timeline.link(other, device, ms)];
      return there === back ? linkText[there] : `${linkText[there]}, back ${linkText[back]}`;
    };
    return html`<p class="links">
      <span>Links</span>
      ${timeline.devices.map((name, other) =>
        other === device
          ? nothing
          : html`<button
              type="button"
              class=${timeline.link(device, other, ms)}
              aria-label="${name}: ${textOf(other)}"
              title="${name}: ${textOf(other)}"
              @click=${(event: Event) => {
                const { left, width, bottom } = (event.currentTarget as HTMLElement).getBoundingClientRect();
                tell(this, 'link-opened', { from: device, to: other, x: left + width / 2, y: bottom - 8 });
              }}
            >
              ${name}
            </button>`,
      )}
    </p>`;
  }

  /**
   * In a bare consensus group a visitor can act as the network: a device's messages wait until they are
   * released.
   */
  #hold(): TemplateResult {
    const { timeline, device, ms } = this;
    const others = timeline.devices.map((_, other) => other).filter(other => other !== device);
    const isHeld = others.some(other => timeline.link(device, other, ms) === 'held');
    const hold = (): void => {
      for (const to of others)
        this.#act({ type: 'link', from: device, to, state: isHeld ? 'whole' : 'held', bothWays: false });
    };
    return html`<button type="button" class="button hold" @click=${hold}>
      ${isHeld ? 'Release its messages' : 'Hold back its messages'}
    </button>`;
  }

  override render(): TemplateResult {
    const { timeline, ms, device } = this;
    const known = timeline.knowledge(device, ms);
    const name = timeline.nameOf(device);
    const isUp = known?.isUp === true;
    const bookings = timeline.bookings(device, ms);
    const { places, rules } = timeline.recording.experiment;
    const isReplica = rules.group === undefined && rules.protocol === undefined;
    const faults = timeline.faults(ms).filter(({ devices }) => devices.length === 1 && devices[0] === device);
    const has = (words: string): boolean => faults.some(fault => fault.words.endsWith(words));
    // A wiped device restarts at once, unless its engine admits no new member.
    const isExpelled = !isUp && has('wiped') && !has('crashed');
    return html`<div class="head">
        <h2>${name}’s device</h2>
        ${isExpelled ? nothing : this.#menu(name, isUp)}
      </div>
      <div class="screen">
        ${
          isUp
            ? html`${isReplica ? this.#page(name, known.status) : this.#offers(known.own?.offers ?? [])}
              ${
                known.lastWritten === undefined
                  ? nothing
                  : html`<p class="last-written">
                      <span>Last-writer-wins copy</span><q>${known.lastWritten}</q>
                    </p>`
              }
              ${
                places.length === 0
                  ? nothing
                  : html`<ul>
                      ${places.map(place =>
                        this.#place(
                          place,
                          bookings.findLast(booking => booking.place === place),
                        ),
                      )}
                    </ul>`
              }`
            : html`<p class="closed">
                ${isExpelled ? 'Its disk was wiped, and this engine admits no new member.' : 'It has crashed.'}
              </p>`
        }
      </div>
      ${this.#links()} ${isReplica ? nothing : this.#hold()}`;
  }
}

declare global {
  interface HTMLElementTagNameMap {
    'lab-device': LabDevice;
  }
}
