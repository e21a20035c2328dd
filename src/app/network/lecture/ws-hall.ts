/**
 * This tab's part in a lecture (lecture.ts). A listener is asked once whether the lecturer may partition the
 * room; from then on a notice says so, with a button to withdraw consent. The lecturer gets the projector
 * view (ws-wall.ts). A chunk that loads when somebody starts a lecture.
 */
import { LitElement, html, nothing, type TemplateResult } from 'lit';
import { customElement, property, query } from 'lit/decorators.js';
import type { ReplicaId } from '../../../base/ids.ts';
import { readLectureStates, rowsMax } from '../../session/lecture-state.ts';
import { nameOf } from '../../../ui/names.ts';
import type { SpaceSession } from '../../session/space-session.ts';
import { base } from '../../../ui/base.styles.ts';
import { Following } from '../../../ui/following.ts';
import { Lecture } from './lecture.ts';
import { countdown } from './room.ts';
import { styles } from './ws-hall.styles.ts';
import './ws-wall.ts';
import type { WsWall } from './ws-wall.ts';
import { strings } from './strings.ts';

const pollEveryMs = 250;

@customElement('ws-hall')
export class WsHall extends LitElement {
  static override styles = [base, styles];

  @property({ attribute: false }) session: SpaceSession | undefined;
  @query('ws-wall') private wall!: WsWall | null;
  #lecture: Lecture | undefined;
  #shown = '';
  readonly #following = new Following<SpaceSession>(this, session => {
    const lecture = (this.#lecture = new Lecture({
      nowMs: () => performance.now(),
      states: () => readLectureStates(session.lecture.states()),
      announce: state => session.lecture.announce(state),
      restrictTo: company => session.lecture.keepTo(company),
    }));
    const poll = (): void => {
      lecture.update();
      // It re-renders only when its text would change.
      const shown = this.#renderKey(lecture);
      if (shown !== this.#shown) this.requestUpdate();
      this.#shown = shown;
    };
    const unsubscribe = session.subscribe(poll);
    const timer = window.setInterval(poll, pollEveryMs);
    return () => {
      unsubscribe();
      window.clearInterval(timer);
      lecture.standUp();
      lecture.end();
    };
  });

  protected override willUpdate(): void {
    if (this.session !== undefined) this.#following.follow(this.session);
  }

  #renderKey(lecture: Lecture): string {
    const { asks, seat, lectures, parted } = lecture;
    const untilMs = (seat?.apart ?? parted)?.untilMs;
    const left = untilMs === undefined ? '' : countdown(untilMs - performance.now());
    return [asks, seat?.lecturer, seat?.row, lectures, left].join();
  }
  #nameOf(replicaId: ReplicaId): string {
    return nameOf(this.session?.people().find(person => person.replicaId === replicaId)?.profile.name ?? '');
  }

  /** Begins a lecture, unless one is held here already, and shows the projector view. */
  async hold(): Promise<void> {
    await this.updateComplete;
    this.#lecture?.begin();
    this.requestUpdate();
    await this.updateComplete;
    await this.wall?.show();
  }

  #sit(event: SubmitEvent, lecturer: ReplicaId): void {
    event.preventDefault();
    const row = Number(new FormData(event.currentTarget as HTMLFormElement).get('row'));
    this.#lecture?.sit(lecturer, Math.min(rowsMax, Math.max(1, Math.round(row))));
    this.requestUpdate();
  }
  #refuse(lecturer: ReplicaId): void {
    this.#lecture?.refuse(lecturer);
    this.requestUpdate();
  }

  override render(): TemplateResult | typeof nothing {
    const [lecture, session] = [this.#lecture, this.session];
    if (lecture === undefined || session === undefined) return nothing;
    const { asks, seat, lectures } = lecture;
    if (lectures)
      return html`<section class="strip" aria-label=${strings.aLecture}>
          <p>${strings.youHoldLecture}</p>
          <button type="button" class="button" @click=${() => void this.wall?.show()}>
            ${strings.showWall}
          </button>
        </section>
        <ws-wall
          .session=${session}
          .lecture=${lecture}
          @lecture-ended=${() => this.requestUpdate()}
        ></ws-wall>`;
    if (seat !== undefined) return this.#seat(lecture, seat);
    return asks === undefined ? nothing : this.#question(asks);
  }

  #question(lecturer: ReplicaId): TemplateResult {
    const name = this.#nameOf(lecturer);
    return html`<form
      class="card"
      aria-label=${strings.aLecture}
      @submit=${(event: SubmitEvent) => this.#sit(event, lecturer)}
    >
      <p role="status">${strings.consent(name)}</p>
      <label
        >${strings.iSitIn}
        <input name="row" type="number" inputmode="numeric" required min="1" max=${rowsMax} value="1"
      /></label>
      <div class="choices">
        <button type="button" class="button" @click=${() => this.#refuse(lecturer)}>
          ${strings.noJustTake}
        </button>
        <button class="button primary">${strings.yesInLecture}</button>
      </div>
    </form>`;
  }

  #seat(lecture: Lecture, { lecturer, row, apart }: NonNullable<Lecture['seat']>): TemplateResult {
    const name = this.#nameOf(lecturer);
    return html`<section class="strip ${apart === undefined ? '' : 'apart'}" aria-label=${strings.aLecture}>
      <p role="status">
        ${apart === undefined ? strings.mayPartRoom(name, row) : strings.youHearOnly(apart.parting.fromRow)}
      </p>
      ${apart === undefined ? nothing : html`<b class="left" role="timer">${countdown(apart.untilMs - performance.now())}</b>`}
      <button
        type="button"
        class="button"
        @click=${() => {
          lecture.standUp();
          this.requestUpdate();
        }}
      >
        ${strings.takeBack}
      </button>
    </section>`;
  }
}

declare global {
  interface HTMLElementTagNameMap {
    'ws-hall': WsHall;
  }
}
