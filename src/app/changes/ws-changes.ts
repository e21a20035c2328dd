/**
 * The dialog that lists one person's changes, and lets an admin undo them, or revert that undo, after a
 * preview.
 */
import { LitElement, html, nothing, type TemplateResult } from 'lit';
import { customElement, query, state } from 'lit/decorators.js';
import type { DeviceId } from '../../base/ids.ts';
import { reconcileEntered } from '../../guests/members/on-behalf.ts';
import { LogReader, UnreadableLog } from '../../space/reading/log-reader.ts';
import type { SpaceRuntime } from '../../space/runtime/space-runtime.ts';
import { until } from '../../space/until.ts';
import { showModal } from '../../ui/back.ts';
import { base } from '../../ui/base.styles.ts';
import { dialogStyles } from '../../ui/dialog.styles.ts';
import { listOf, whenOf } from '../../ui/format.ts';
import { applyUndo } from '../../workspace/changes/apply-undo.ts';
import { listChanges, type ChangeList, type ListedChange } from '../../workspace/changes/list-changes.ts';
import {
  isEdit,
  planUndo,
  withPassagesBack,
  type UndoPlan,
  type UndoStep,
} from '../../workspace/changes/plan-undo.ts';
import type { Subject } from '../../workspace/changes/space-layout.ts';
import type { UndoRecord, UndoRequest } from '../../workspace/changes/undo-records.ts';
import { readCatalogue, type CatalogueEntry } from '../../workspace/model/catalogue.ts';
import { shownTitleOf } from '../documents/deleted-documents.ts';
import { mayManage, Naming } from '../session/naming.ts';
import { documentHref } from '../session/route.ts';
import { undosInForce } from '../session/undos.ts';
import type { ContentSession, PeopleSession, SpaceSession } from '../session/space-session.ts';
import { losesMore, previewOf, stepsIn, type Section } from './preview.ts';
import { undoText } from './undo-text.ts';
import { strings } from './strings.ts';
import { styles } from './ws-changes.styles.ts';

type Stage = 'list' | 'preview' | 'done';
/** One person's; at least one. */
type Devices = readonly DeviceId[];

const dayMs = 24 * 60 * 60 * 1000;
/** The button "Show earlier" multiplies the listed time span by this. */
const spanGrowth = 7;

@customElement('ws-changes')
class WsChanges extends LitElement {
  static override styles = [base, dialogStyles, styles];

  session!: ContentSession;
  runtime!: SpaceRuntime;
  /** The person whom the dialog was opened for comes first. */
  @state() people: readonly Devices[] = [];
  /** The undo to revert. Undefined while the dialog undoes people's changes. */
  @state() takingBack: UndoRecord | undefined;
  @state() private keepsComments = false;
  @state() private putsBack = false;
  /** The plan changed between the preview and the press. */
  @state() private isOutdated = false;
  @state() stage: Stage = 'list';
  @state() private work: 'idle' | 'reading' | 'failed' = 'reading';
  @state() private list: ChangeList = { changes: [], hasEarlier: false };
  @state() private sinceMs: number | undefined;
  @state() private steps: readonly UndoStep[] = [];
  @query('dialog') private dialog!: HTMLDialogElement;
  #spanMs = dayMs;
  #isTimeChosen = false;
  /** The id of the undo that this dialog has made. */
  #undoId: string | undefined;
  #entries = new Map<Subject, CatalogueEntry>();
  /** Tasks run one at a time. */
  #lastTask: Promise<void> = Promise.resolve();

  protected override firstUpdated(): void {
    showModal(this.dialog);
    this.dialog.focus();
    this.#run(() => (this.takingBack ? this.#plan() : this.#readList()));
  }

  #run(task: () => Promise<void>): void {
    this.work = 'reading';
    this.isOutdated = false;
    const finish = (work: 'idle' | 'failed'): void => {
      if (this.#lastTask === running) this.work = work;
    };
    const running: Promise<void> = this.#lastTask.then(task).then(
      () => finish('idle'),
      (error: unknown) => {
        finish('failed');
        if (!(error instanceof UnreadableLog)) reportError(error);
      },
    );
    this.#lastTask = running;
  }

  /** Goes back until the list has more than `length` changes. */
  async #readList(length = this.list.changes.length): Promise<void> {
    const { runtime, people } = this;
    // Removing a member reopens the replica, so this waits for it.
    await until(runtime.driver, () => !runtime.locks.state.isMoving);
    const reader = await LogReader.open(runtime.driver, runtime.replica);
    do {
      // Each person's list ends with their own last change.
      const lists: ChangeList[] = [];
      for (const devices of people)
        lists.push(await listChanges(reader, runtime.spaceId, devices, this.#spanMs, Date.now()));
      this.list = {
        changes: lists.flatMap(({ changes }) => changes).sort((a, b) => b.fromMs - a.fromMs),
        hasEarlier: lists.some(({ hasEarlier }) => hasEarlier),
      };
      this.#spanMs *= spanGrowth;
    } while (this.list.hasEarlier && this.list.changes.length <= length);
    if (this.stage === 'preview' && this.sinceMs === undefined) await this.#plan();
  }

  /** Call it when `people` has changed. */
  async #readListAnew(): Promise<void> {
    this.#spanMs /= spanGrowth;
    if (!this.#isTimeChosen) this.sinceMs = undefined;
    await this.#readList(0);
    if (this.#isTimeChosen) await this.#plan();
  }

  get #request(): UndoRequest | undefined {
    const { takingBack, sinceMs, keepsComments } = this;
    if (takingBack) return { type: 'take-back', undoId: takingBack.id };
    return sinceMs === undefined
      ? undefined
      : { type: 'undo', devices: this.people.flat(), sinceMs, keepsComments };
  }

  async #plan(): Promise<void> {
    this.sinceMs ??= this.list.changes.at(-1)?.fromMs;
    const request = this.#request;
    if (request !== undefined) this.steps = (await this.#planOf(request)).steps;
  }
  async #planOf(request: UndoRequest): Promise<UndoPlan> {
    const plan = await planUndo(this.runtime, request);
    return this.putsBack && request.type === 'undo' ? { ...plan, steps: withPassagesBack(plan.steps) } : plan;
  }

  /** Others may have written since the preview, so it plans again. */
  async #undo(): Promise<void> {
    const { session, runtime } = this;
    const request = this.#request;
    if (request === undefined) return;
    const plan = await this.#planOf(request);
    if (!this.dialog.open) return;
    if (losesMore(plan.steps, this.steps)) {
      this.steps = plan.steps;
      this.isOutdated = true;
      return;
    }
    const devices = request.type === 'undo' ? request.devices : [];
    applyUndo(
      runtime,
      session,
      plan,
      (textId, edit) => undoText(session, devices, textId, edit),
      id => reconcileEntered(runtime, session.group, id),
    );
    this.#undoId = undosInForce(session)[0]?.id;
    this.steps = stepsIn('stays', plan.steps);
    this.stage = 'done';
  }

  protected override willUpdate(): void {
    const { documents, removed } = readCatalogue(this.session.catalogue.document, this.session.firstPage);
    this.#entries = new Map([...documents, ...removed].map(entry => [entry.documentId, entry]));
  }

  #titleOf(subject: Subject): string {
    if (subject === 'catalogue') return strings.subjects.catalogue;
    if (subject === 'files') return strings.subjects.files;
    const entry = this.#entries.get(subject);
    return entry === undefined ? strings.untitled : shownTitleOf(this.session, entry);
  }
  #sentenceOf({ action, subject }: ListedChange): string {
    return strings.actions[action](this.#titleOf(subject));
  }

  /** An undo without edits still counts when the next person is undone, unless an earlier one covers the same. */
  get #hasEffect(): boolean {
    const { sinceMs = 0, list } = this;
    const isCovered = (device: DeviceId): boolean =>
      undosInForce(this.session).some(
        ({ request, wallMs }) =>
          request.type === 'undo' &&
          request.devices.includes(device) &&
          request.sinceMs <= sinceMs &&
          list.changes.every(({ toMs }) => toMs <= wallMs),
      );
    return this.steps.some(isEdit) || !this.people.every(devices => devices.some(isCovered));
  }

  get #heading(): string {
    const naming = new Naming(this.session);
    const name = listOf(this.people.map(([device]) => naming.label(device as DeviceId, undefined, 'full')));
    if (this.takingBack) return strings.takeBackTitle(name);
    return this.stage === 'list' ? strings.listTitle(name) : strings.undoTitle(name);
  }

  get #status(): string {
    if (this.work !== 'idle') return strings[this.work];
    if (this.stage === 'done') return this.takingBack ? strings.takenBack : strings.done;
    if (this.isOutdated) return strings.previewChanged;
    if (this.takingBack) return '';
    if (this.list.changes.length === 0) return strings.none;
    return this.stage === 'preview' && !this.#hasEffect ? strings.nothingToUndo : '';
  }

  #changes(): TemplateResult {
    return html`<ol>
      ${this.list.changes.map(change => html`<li><span>${this.#sentenceOf(change)}</span> <span class="when">${whenOf(change.fromMs, Date.now())}</span></li>`)}
    </ol>`;
  }

  #since(): TemplateResult {
    const choose = ({ currentTarget }: Event): void => {
      this.sinceMs = Number((currentTarget as HTMLSelectElement).value);
      this.#isTimeChosen = true;
      this.#run(() => this.#plan());
    };
    return html`<p>${strings.about}</p>
      <label for="since">${strings.since}</label>
      <select id="since" @change=${choose}>
        ${this.list.changes.map(change => html`<option value=${change.fromMs} .selected=${change.fromMs === this.sinceMs}>${whenOf(change.fromMs, Date.now())} · ${this.#sentenceOf(change)}</option>`)}
      </select>
      ${this.#otherPeople()} ${this.#commentsChoice()} ${this.#passagesChoice()}`;
  }

  #checkbox(label: string, isChecked: boolean, toggle: () => void): TemplateResult {
    return html`<label class="check"
      ><input type="checkbox" .checked=${isChecked} @change=${toggle} />${label}</label
    >`;
  }

  #otherPeople(): TemplateResult | typeof nothing {
    const { session, people } = this;
    const naming = new Naming(session);
    const others = writersIn(session).filter(devices => !devices.some(id => people[0]?.includes(id)));
    const checkboxOf = (devices: Devices): TemplateResult => {
      const rest = people.filter(one => one[0] !== devices[0]);
      const isChosen = rest.length < people.length;
      return this.#checkbox(naming.label(devices[0] as DeviceId, undefined, 'full'), isChosen, () => {
        this.people = isChosen ? rest : [...people, devices];
        this.#run(() => this.#readListAnew());
      });
    };
    if (others.length === 0) return nothing;
    return html`<details>
      <summary>${strings.others}</summary>
      ${others.map(checkboxOf)}
    </details>`;
  }

  #commentsChoice(): TemplateResult | typeof nothing {
    if (!this.keepsComments && !this.steps.some(({ effect }) => effect === 'comment-deleted')) return nothing;
    return this.#checkbox(strings.keepComments, this.keepsComments, () => {
      this.keepsComments = !this.keepsComments;
      this.#run(() => this.#plan());
    });
  }

  #passagesChoice(): TemplateResult | typeof nothing {
    if (!this.steps.some(({ putBack }) => putBack !== undefined)) return nothing;
    return this.#checkbox(strings.putBack, this.putsBack, () => {
      this.putsBack = !this.putsBack;
      this.#run(() => this.#plan());
    });
  }

  #nothingYet(): TemplateResult | typeof nothing {
    const isPlanned = this.stage === 'preview' && this.work === 'idle' && this.list.changes.length > 0;
    if (!isPlanned || this.takingBack || this.steps.some(isEdit) || !this.#hasEffect) return nothing;
    return html`<h3>${strings.willDo}</h3>
      <p class="note">${strings.nothingYet}</p>`;
  }

  #link(subject: Subject): TemplateResult | string {
    const title = this.#titleOf(subject);
    if (subject === 'catalogue' || subject === 'files') return title;
    const href = documentHref(this.session.spaceId, subject);
    return html`<a href=${href} @click=${() => this.dialog.close()}>${title}</a>`;
  }

  #preview(heading: string, section: Section): TemplateResult | typeof nothing {
    const steps = stepsIn(section, this.steps);
    if (steps.length === 0) return nothing;
    return html`<h3>${heading}</h3>
      <dl>
        ${[...previewOf(steps)].map(
          ([subject, sentences]) =>
            html`<dt>${section === 'stays' ? this.#link(subject) : this.#titleOf(subject)}</dt>
              ${[...sentences].map(sentence => html`<dd>${sentence}</dd>`)}`,
        )}
      </dl>`;
  }

  /** It is disabled or gone once it is pressed, so the dialog takes the focus. */
  #button(label: string, className: string, task: () => Promise<void>): TemplateResult {
    const pressed = (): void => {
      this.dialog.focus();
      this.#run(task);
    };
    return html`<button
      type="button"
      class="button ${className}"
      ?disabled=${this.work !== 'idle'}
      @click=${pressed}
    >
      ${label}
    </button>`;
  }

  #mainButton(): TemplateResult | typeof nothing {
    if (!mayManage(this.session)) return nothing;
    if (this.takingBack)
      return this.stage === 'done' ? nothing : this.#button(strings.takeBack, 'primary', () => this.#undo());
    if (this.list.changes.length === 0) return nothing;
    if (this.stage === 'done')
      return this.#button(strings.offerTakeBack, '', () => {
        this.takingBack = undosInForce(this.session).find(({ id }) => id === this.#undoId);
        this.stage = 'preview';
        this.steps = [];
        return this.#plan();
      });
    if (this.stage === 'preview')
      return this.#hasEffect ? this.#button(strings.undo, 'primary', () => this.#undo()) : nothing;
    return this.#button(strings.offer, 'primary', () => {
      this.stage = 'preview';
      return this.#plan();
    });
  }

  override render(): TemplateResult {
    const { runtime, stage, list, takingBack } = this;
    const reachesErasure = !takingBack && !list.hasEarlier && (runtime.replica.gate?.generation ?? 0) > 0;
    return html`<dialog aria-labelledby="title" tabindex="-1" @close=${() => this.remove()}>
      <h2 id="title">${this.#heading}</h2>
      ${stage === 'list' ? this.#changes() : nothing}
      ${stage === 'preview' && takingBack ? html`<p>${strings.aboutTakeBack}</p>` : nothing}
      ${stage === 'preview' && !takingBack && list.changes.length > 0 ? this.#since() : nothing}
      ${stage !== 'done' && !takingBack && list.hasEarlier ? this.#button(strings.earlier, 'quiet', () => this.#readList()) : nothing}
      ${reachesErasure ? html`<p class="note">${strings.erased}</p>` : nothing}
      <p role="status">${this.#status}</p>
      ${this.#nothingYet()} ${this.#preview(takingBack ? strings.willChange : strings.willDo, 'changes')}
      ${this.#preview(strings.forGood, 'forGood')} ${this.#preview(strings.willStay, 'stays')}
      <div class="choices">
        <button type="button" class="button" @click=${() => this.dialog.close()}>
          ${stage === 'preview' ? strings.cancel : strings.close}
        </button>
        ${this.#mainButton()}
      </div>
    </dialog>`;
  }
}

/** The dialog is a child of the body, so it outlives the person's row in People. */
function open(
  session: SpaceSession,
  people: readonly Devices[],
  stage: Stage,
  takingBack?: UndoRecord,
): void {
  const { runtime } = session;
  document.body.append(Object.assign(new WsChanges(), { session, runtime, people, stage, takingBack }));
}

/** A lost device still belongs to its person, but is listed separately. */
function devicesWith(session: PeopleSession, deviceId: DeviceId): Devices {
  const isRemoved = session.lockState()?.removed.includes(deviceId) === true;
  return isRemoved ? [deviceId] : session.devicesOfPerson(deviceId);
}

function peopleOf(session: PeopleSession, devices: Iterable<DeviceId>): Devices[] {
  const people: Devices[] = [];
  for (const device of devices)
    if (!people.some(one => one.includes(device))) people.push(devicesWith(session, device));
  return people;
}

/** Everyone else who has a log here, former members too. */
function writersIn(session: PeopleSession): Devices[] {
  const { replica } = session;
  const devices = [...replica.clock.keys()].flatMap(name => replica.deviceOf(name) ?? []);
  return peopleOf(session, devices).filter(one => !one.includes(session.deviceId));
}

export const showChanges = (session: SpaceSession, deviceId: DeviceId): void =>
  open(session, [devicesWith(session, deviceId)], 'list');
export const offerUndo = (session: SpaceSession, devices: Devices): void =>
  open(session, [devices], 'preview');

export function offerTakeBack(session: SpaceSession, record: UndoRecord): void {
  if (record.request.type === 'undo')
    open(session, peopleOf(session, record.request.devices), 'preview', record);
}

declare global {
  interface HTMLElementTagNameMap {
    'ws-changes': WsChanges;
  }
}
