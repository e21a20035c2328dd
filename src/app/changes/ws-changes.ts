/** The dialog that lists one person's changes, and lets an admin undo them after a preview. */
import { LitElement, html, nothing, type TemplateResult } from 'lit';
import { customElement, query, state } from 'lit/decorators.js';
import type { DeviceId } from '../../base/ids.ts';
import { LogReader, UnreadableLog } from '../../space/reading/log-reader.ts';
import type { SpaceRuntime } from '../../space/runtime/space-runtime.ts';
import { until } from '../../space/until.ts';
import { showModal } from '../../ui/back.ts';
import { base } from '../../ui/base.styles.ts';
import { dialogStyles } from '../../ui/dialog.styles.ts';
import { whenOf } from '../../ui/format.ts';
import { applyUndo } from '../../workspace/changes/apply-undo.ts';
import { listChanges, type ChangeList, type ListedChange } from '../../workspace/changes/list-changes.ts';
import { isEdit, planUndo, type UndoStep } from '../../workspace/changes/plan-undo.ts';
import type { Subject } from '../../workspace/changes/space-layout.ts';
import { readCatalogue, type CatalogueEntry } from '../../workspace/model/catalogue.ts';
import { shownTitleOf } from '../documents/deleted-documents.ts';
import { mayManage, Naming } from '../session/naming.ts';
import type { SpaceSession } from '../session/space-session.ts';
import { previewOf } from './preview.ts';
import { undoText } from './undo-text.ts';
import { words } from './words.ts';
import { styles } from './ws-changes.styles.ts';

type Stage = 'list' | 'preview' | 'done';

const dayMs = 24 * 60 * 60 * 1000;
/** *Show earlier* multiplies the listed time by this. */
const spanGrowth = 7;

@customElement('ws-changes')
class WsChanges extends LitElement {
  static override styles = [base, dialogStyles, styles];

  session!: SpaceSession;
  runtime!: SpaceRuntime;
  /** Of one person; at least one. */
  devices: readonly DeviceId[] = [];
  @state() stage: Stage = 'list';
  @state() private work: 'idle' | 'reading' | 'failed' = 'reading';
  @state() private list: ChangeList = { changes: [], hasEarlier: false };
  @state() private sinceMs: number | undefined;
  @state() private steps: readonly UndoStep[] = [];
  @query('dialog') private dialog!: HTMLDialogElement;
  #spanMs = dayMs;
  #entries = new Map<Subject, CatalogueEntry>();
  /** Tasks take turns. */
  #lastTask: Promise<void> = Promise.resolve();

  protected override firstUpdated(): void {
    showModal(this.dialog);
    this.dialog.focus();
    this.#run(() => this.#readList());
  }

  #run(task: () => Promise<void>): void {
    this.work = 'reading';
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

  async #readList(): Promise<void> {
    const { runtime, devices } = this;
    const { length } = this.list.changes;
    // A removal reopens the replica.
    await until(runtime.driver, () => !runtime.locks.state.isMoving);
    const reader = await LogReader.open(runtime.driver, runtime.replica);
    do {
      this.list = await listChanges(reader, runtime.spaceId, devices, this.#spanMs, Date.now());
      this.#spanMs *= spanGrowth;
    } while (this.list.hasEarlier && this.list.changes.length <= length);
    if (this.stage === 'preview' && this.sinceMs === undefined) await this.#plan();
  }

  async #plan(): Promise<void> {
    this.sinceMs ??= this.list.changes.at(-1)?.fromMs;
    const { runtime, devices, sinceMs } = this;
    if (sinceMs !== undefined) this.steps = await planUndo(runtime, { devices, sinceMs });
  }

  /** Others may have written since the preview, so it plans again. */
  async #undo(): Promise<void> {
    const { session, runtime, devices, sinceMs = Infinity } = this;
    const steps = await planUndo(runtime, { devices, sinceMs });
    if (!this.dialog.open) return;
    applyUndo(session, { devices, sinceMs }, steps, (textId, edit) =>
      undoText(session, devices, textId, edit),
    );
    this.steps = steps.filter(step => !isEdit(step));
    this.stage = 'done';
  }

  protected override willUpdate(): void {
    const { documents, removed } = readCatalogue(this.session.catalogue.document, this.session.firstPage);
    this.#entries = new Map([...documents, ...removed].map(entry => [entry.documentId, entry]));
  }

  #titleOf(subject: Subject): string {
    if (subject === 'catalogue') return words.subjects.catalogue;
    if (subject === 'files') return words.subjects.files;
    const entry = this.#entries.get(subject);
    return entry === undefined ? words.untitled : shownTitleOf(this.session, entry);
  }
  #sentenceOf({ action, subject }: ListedChange): string {
    return words.actions[action](this.#titleOf(subject));
  }

  get #status(): string {
    if (this.work !== 'idle') return words[this.work];
    if (this.stage === 'done') return words.done;
    if (this.list.changes.length === 0) return words.none;
    return this.stage === 'preview' && !this.steps.some(isEdit) ? words.nothingToUndo : '';
  }

  #changes(): TemplateResult {
    return html`<ol>
      ${this.list.changes.map(change => html`<li><span>${this.#sentenceOf(change)}</span> <span class="when">${whenOf(change.fromMs, Date.now())}</span></li>`)}
    </ol>`;
  }

  #since(): TemplateResult {
    const choose = ({ currentTarget }: Event): void => {
      this.sinceMs = Number((currentTarget as HTMLSelectElement).value);
      this.#run(() => this.#plan());
    };
    return html`<p>${words.about}</p>
      <label for="since">${words.since}</label>
      <select id="since" @change=${choose}>
        ${this.list.changes.map(change => html`<option value=${change.fromMs} .selected=${change.fromMs === this.sinceMs}>${whenOf(change.fromMs, Date.now())} · ${this.#sentenceOf(change)}</option>`)}
      </select>`;
  }

  #preview(heading: string, steps: readonly UndoStep[]): TemplateResult | typeof nothing {
    if (steps.length === 0) return nothing;
    return html`<h3>${heading}</h3>
      <dl>
        ${[...previewOf(steps)].map(
          ([subject, sentences]) =>
            html`<dt>${this.#titleOf(subject)}</dt>
              ${[...sentences].map(sentence => html`<dd>${sentence}</dd>`)}`,
        )}
      </dl>`;
  }

  /** It is disabled or gone once it is pressed, so the dialog takes the focus. */
  #button(label: string, look: string, task: () => Promise<void>): TemplateResult {
    const pressed = (): void => {
      this.dialog.focus();
      this.#run(task);
    };
    return html`<button
      type="button"
      class="button ${look}"
      ?disabled=${this.work !== 'idle'}
      @click=${pressed}
    >
      ${label}
    </button>`;
  }

  #mainButton(): TemplateResult | typeof nothing {
    if (!mayManage(this.session) || this.list.changes.length === 0) return nothing;
    if (this.stage !== 'list')
      return this.steps.some(isEdit) ? this.#button(words.undo, 'primary', () => this.#undo()) : nothing;
    return this.#button(words.offer, 'primary', () => {
      this.stage = 'preview';
      return this.#plan();
    });
  }

  override render(): TemplateResult {
    const { session, runtime, stage, steps, list } = this;
    const name = new Naming(session).label(this.devices[0] as DeviceId, undefined, 'full');
    const reachesErasure = !list.hasEarlier && (runtime.replica.gate?.generation ?? 0) > 0;
    return html`<dialog aria-labelledby="title" tabindex="-1" @close=${() => this.remove()}>
      <h2 id="title">${stage === 'list' ? words.listTitle(name) : words.undoTitle(name)}</h2>
      ${stage === 'list' ? this.#changes() : nothing}
      ${stage === 'preview' && list.changes.length > 0 ? this.#since() : nothing}
      ${stage !== 'done' && list.hasEarlier ? this.#button(words.earlier, 'quiet', () => this.#readList()) : nothing}
      ${reachesErasure ? html`<p class="note">${words.erased}</p>` : nothing}
      <p role="status">${this.#status}</p>
      ${this.#preview(words.willDo, steps.filter(isEdit))}
      ${this.#preview(
        words.willStay,
        steps.filter(step => !isEdit(step)),
      )}
      <div class="choices">
        <button type="button" class="button" @click=${() => this.dialog.close()}>
          ${stage === 'preview' ? words.cancel : words.close}
        </button>
        ${this.#mainButton()}
      </div>
    </dialog>`;
  }
}

/** The dialog is a child of the body, so it outlives the person's row in People. */
function open(session: SpaceSession, devices: readonly DeviceId[], stage: Stage): void {
  const { runtime } = session;
  if (runtime !== undefined)
    document.body.append(Object.assign(new WsChanges(), { session, runtime, devices, stage }));
}

/** A lost device stays its person's, but is looked at alone. */
export function showChanges(session: SpaceSession, deviceId: DeviceId): void {
  const isRemoved = session.lockState()?.removed.includes(deviceId) === true;
  open(session, isRemoved ? [deviceId] : session.devicesOfPerson(deviceId), 'list');
}
export const offerUndo = (session: SpaceSession, devices: readonly DeviceId[]): void =>
  open(session, devices, 'preview');

declare global {
  interface HTMLElementTagNameMap {
    'ws-changes': WsChanges;
  }
}
