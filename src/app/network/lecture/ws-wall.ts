/**
 * The lecturer's projector view: who sits where, where the room is partitioned, and for how long. It must be
 * legible from the last row.
 */
import { LitElement, html, nothing, type TemplateResult } from 'lit';
import { customElement, property, query, state } from 'lit/decorators.js';
import { readLectureStates } from '../../session/lecture-state.ts';
import type { ReplicaId } from '../../../base/ids.ts';
import '../../people/ws-avatar.ts';
import { nameOf } from '../../../ui/names.ts';
import '../../../ui/ws-qr.ts';
import type { SpaceSession } from '../../session/space-session.ts';
import { icons } from '../../../ui/all-icons.ts';
import { base } from '../../../ui/base.styles.ts';
import { tell } from '../../../ui/tell.ts';
import type { Lecture } from './lecture.ts';
import { countdown, attendeesIn, rowsOf, writtenSince, type Attendee } from './room.ts';
import { styles } from './ws-wall.styles.ts';
import { showModal } from '../../../ui/back.ts';
import { strings } from './strings.ts';

const pollEveryMs = 500;
const lengths = [
  [30, strings.halfMinute],
  [60, strings.oneMinute],
  [120, strings.twoMinutes],
  [300, strings.fiveMinutes],
] as const;

@customElement('ws-wall')
export class WsWall extends LitElement {
  static override styles = [base, styles];

  @property({ attribute: false }) session!: SpaceSession;
  @property({ attribute: false }) lecture!: Lecture;
  @state() private attendees: readonly Attendee[] = [];
  /** The last partition: who was behind the cut, and what everybody had written before it. */
  @state() private last:
    | { readonly apart: ReadonlySet<ReplicaId>; readonly clock: ReadonlyMap<ReplicaId, number> }
    | undefined;
  @query('dialog') private dialog!: HTMLDialogElement;

  #timer: number | undefined;

  constructor() {
    super();
    this.addController({
      hostConnected: () => {
        this.#timer = window.setInterval(() => this.#poll(), pollEveryMs);
      },
      hostDisconnected: () => window.clearInterval(this.#timer),
    });
  }

  async show(): Promise<void> {
    this.#poll();
    await this.updateComplete;
    showModal(this.dialog);
  }

  #poll(): void {
    const { session, lecture } = this;
    const people = session.people();
    const lecturer = people.find(({ self }) => self)?.replicaId;
    if (lecturer === undefined) return;
    const reached = session.status().peers.filter(({ state }) => state !== 'gone');
    this.attendees = attendeesIn(
      {
        ...{
          people,
          lecturer,
          states: readLectureStates(session.lecture.states()),
          parting: lecture.parted?.parting,
        },
        reached: new Set(reached.map(({ replicaId }) => replicaId)),
      },
      this.attendees,
    );
  }

  #part(event: SubmitEvent): void {
    event.preventDefault();
    const asked = new FormData(event.currentTarget as HTMLFormElement);
    const fromRow = Number(asked.get('row'));
    const apart = this.attendees.filter(({ row = 0 }) => row >= fromRow).map(({ replicaId }) => replicaId);
    this.last = { apart: new Set(apart), clock: new Map(this.session.network.read().clock) };
    this.lecture.part(fromRow, Number(asked.get('for')));
    this.#poll();
  }
  #end(): void {
    this.dialog.close();
    this.lecture.end();
    tell(this, 'lecture-ended');
  }

  override render(): TemplateResult {
    const { attendees: places, lecture } = this;
    const rows = rowsOf(places);
    const seated = places.filter(({ row }) => row !== undefined).length;
    const fromRow = lecture.parted?.parting.fromRow;
    const cutAt = rows.findIndex(([row = 0]) => fromRow !== undefined && row >= fromRow);
    return html`<dialog aria-label=${strings.theRoom}>
      <div class="head">
        <h1>${strings.deviceInRoom(places.length + 1)}</h1>
        <p>${strings.themLetsYou(seated)}</p>
        <button type="button" class="close" @click=${() => this.dialog.close()}>
          ${icons.close}<span class="sr-only">${strings.closeWall}</span>
        </button>
      </div>
      <div class="room">
        ${rows.map(
          ([row, own], at) =>
            html`${at === cutAt ? this.#cut() : nothing}
              <section aria-label=${row === undefined ? strings.withoutRow : strings.row(row)}>
                <h2>${row ?? '–'}</h2>
                <ul>
                  ${own.map(({ profile, state }) => {
                    const name = nameOf(profile.name);
                    return html`<li class=${state}>
                      <ws-avatar name=${name} colour=${profile.colour} ?away=${state === 'apart'}></ws-avatar
                      >${name}
                    </li>`;
                  })}
                </ul>
              </section>`,
        )}
        ${rows.length === 0 ? html`<p class="empty">${strings.scanCodeSit}</p>` : nothing}
      </div>
      <div class="foot">
        <ws-qr .text=${this.session.shareLink()} label=${strings.wayIntoRoom}></ws-qr>
        ${lecture.parted === undefined ? this.#levers(rows.map(([row]) => row)) : nothing}
        <p role="status">${this.#summary()}</p>
        <button type="button" class="button" @click=${() => this.#end()}>${strings.endLecture}</button>
      </div>
    </dialog>`;
  }

  #cut(): TemplateResult {
    const left = (this.lecture.parted?.untilMs ?? 0) - performance.now();
    return html`<p class="cut">
      <span>${strings.nothingPassesHere}</span> <b role="timer">${countdown(left)}</b>
    </p>`;
  }

  #levers(rows: readonly (number | undefined)[]): TemplateResult | typeof nothing {
    const cuts = rows.filter((row, at) => row !== undefined && (at > 0 || row > 1));
    if (cuts.length === 0) return nothing;
    return html`<form @submit=${(event: SubmitEvent) => this.#part(event)}>
      <label
        >${strings.partBeforeRow}
        <select name="row">
          ${cuts.map(row => html`<option>${row}</option>`)}
        </select></label
      >
      <label>
        ${strings.for}
        <select name="for" aria-label=${strings.forHowLong}>
          ${lengths.map(([seconds, length]) => html`<option value=${seconds}>${length}</option>`)}
        </select>
      </label>
      <button class="button primary">${strings.partRoom}</button>
    </form>`;
  }

  /** During a partition this view knows only one side. */
  #summary(): string {
    const { last, lecture, attendees: places } = this;
    if (last === undefined) return '';
    const written = writtenSince(last.clock, this.session.network.read().clock, id => last.apart.has(id));

    if (lecture.parted !== undefined) return strings.whileParted(written.here);
    const back = places.filter(({ replicaId }) => last.apart.has(replicaId)).length;
    return back === last.apart.size
      ? strings.allBack(written.here, written.apart)
      : strings.someBack(written.here, written.apart, back, last.apart.size);
  }
}

declare global {
  interface HTMLElementTagNameMap {
    'ws-wall': WsWall;
  }
  interface HTMLElementEventMap {
    'lecture-ended': CustomEvent<null>;
  }
}
