/** The dialog *Sync with a device nearby*. `nearby-sync.ts` has its steps. */
import { LitElement, html, nothing, type TemplateResult } from 'lit';
import { customElement, state } from 'lit/decorators.js';
import { assertNever } from '../../base/assert.ts';
import { icons } from '../../ui/all-icons.ts';
import { showModal } from '../../ui/back.ts';
import { base, tones } from '../../ui/base.styles.ts';
import { dialogStyles } from '../../ui/dialog.styles.ts';
import '../../ui/ws-qr.ts';
import { nearbyLabel } from '../status/nearby-strings.ts';
import type { SpaceSession } from '../session/space-session.ts';
import { copyText } from '../sharing/copy-text.ts';
import { Camera, type CameraFailure } from './camera.ts';
import { NearbySync, type Step } from './nearby-sync.ts';
import { cameraFailures, causes, exchangedText, refusals, strings } from './strings.ts';
import { styles } from './ws-nearby.styles.ts';

export { NearbyLinks } from '../../net/webrtc/nearby-links.ts';

const button = (label: string, run: () => void, kind = 'primary'): TemplateResult =>
  html`<button type="button" class="button ${kind}" @click=${run}>${label}</button>`;

const outcome = (tone: string, icon: TemplateResult, content: unknown): TemplateResult =>
  html`<p class="outcome ${tone}">${icon}<span>${content}</span></p>`;

@customElement('ws-nearby')
export class WsNearby extends LitElement {
  static override styles = [base, tones, dialogStyles, styles];

  session!: SpaceSession;
  /** How their code is being read, while ours is an offer. */
  @state() private reading: 'scan' | 'paste' | undefined;
  @state() private copied: 'not-yet' | 'copied' | 'refused' = 'not-yet';
  /** Undefined while the browser asks for it, and once it is needed no more. */
  @state() private camera: Camera | CameraFailure | undefined;
  #sync: NearbySync | undefined;
  #scanning: AbortController | undefined;

  get #step(): Step {
    return this.#sync?.step ?? { type: 'preparing' };
  }

  protected override firstUpdated(): void {
    showModal(this.renderRoot.querySelector('dialog'));
    void this.#start();
  }
  #closed(): void {
    this.#sync?.close();
    this.#closeCamera();
    this.remove();
  }

  /** The camera comes first: a browser may hide the device's local addresses unless the page is using it. */
  async #start(): Promise<void> {
    this.#sync?.close();
    this.#closeCamera();
    [this.reading, this.copied] = [undefined, 'not-yet'];
    const sync = new NearbySync(this.session, () => this.#stepped());
    this.#sync = sync;
    this.requestUpdate();
    this.camera = await Camera.open();
    if (this.isConnected) await sync.offer();
    else this.#closeCamera();
  }

  #stepped(): void {
    const { type } = this.#step;
    if (type !== 'offer') [this.reading, this.copied] = [undefined, 'not-yet'];
    if (type !== 'offer' && type !== 'answer' && type !== 'connecting') this.#closeCamera();
    this.requestUpdate();
  }

  #closeCamera(): void {
    this.#scanning?.abort();
    if (typeof this.camera === 'object') this.camera.close();
    this.camera = undefined;
  }

  protected override updated(): void {
    const video = this.renderRoot.querySelector('video');
    if (video === null) this.#scanning?.abort();
    else if (video.srcObject === null && typeof this.camera === 'object') void this.#scan(video, this.camera);
    // The button that had the focus goes with its step.
    if (this.shadowRoot?.activeElement === null)
      this.renderRoot
        .querySelector<HTMLElement>(this.reading === 'paste' ? 'form textarea' : 'dialog')
        ?.focus();
  }

  async #scan(video: HTMLVideoElement, camera: Camera): Promise<void> {
    this.#scanning = new AbortController();
    video.srcObject = camera.stream;
    for await (const text of camera.codesIn(video, this.#scanning.signal)) await this.#sync?.read(text);
  }

  async #copy(text: string): Promise<void> {
    this.copied = (await copyText(text)) ? 'copied' : 'refused';
  }

  #close(): void {
    this.renderRoot.querySelector('dialog')?.close();
  }

  override render(): TemplateResult {
    const [content, choices] = this.#screen(this.#step);
    return html`<dialog aria-labelledby="title" tabindex="-1" @close=${() => this.#closed()}>
      <div class="head">
        <h2 id="title">${nearbyLabel}</h2>
        <button type="button" class="close" @click=${() => this.#close()}>
          ${icons.close}<span class="sr-only">${strings.close}</span>
        </button>
      </div>
      <div aria-live="polite">${content}</div>
      ${choices === undefined ? nothing : html`<div class="choices">${choices}</div>`}
    </dialog>`;
  }

  #screen(step: Step): [content: unknown, choices?: TemplateResult] {
    const again = button(strings.again, () => void this.#start());
    switch (step.type) {
      case 'preparing':
        return [
          html`<p>${strings.about}</p>
            <p>${this.camera === undefined ? strings.preparing : strings.making}</p>`,
        ];
      case 'offer':
        return this.#offer(step.text);
      case 'answer':
        return [
          html`<p>${strings.answer}</p>
            ${this.#qr(step.text)}${this.#asText(step.text)}`,
        ];
      case 'note':
        return [
          html`<p>${strings.note}</p>
            ${this.#asText(step.text)}`,
          again,
        ];
      case 'access-came':
        return [outcome('safe', icons.check, strings.accessCame), again];
      case 'connecting':
        return [outcome('calm', icons.keeping, strings.connecting)];
      case 'syncing':
        return [outcome('calm', icons.keeping, strings.syncing(step.name))];
      case 'done': {
        const summary = html`<b>${strings.done(step.name)}</b> ${exchangedText(step.sent, step.received)}`;
        return [
          html`${outcome('safe', icons.kept, summary)}
            <p>${strings.stays}</p>`,
          button(strings.finish, () => this.#close()),
        ];
      }
      case 'failed': {
        const turnOn = button(strings.turnOn, () => {
          this.session.setNetwork(true);
          void this.#start();
        });
        return [
          outcome('broken', icons.warning, causes[step.cause]),
          step.cause === 'switched-off' ? turnOn : again,
        ];
      }
      default:
        return assertNever(step);
    }
  }

  #offer(text: string): [content: unknown, choices: TemplateResult] {
    const { camera, reading } = this;
    const refusal = this.#sync?.refusal;
    const problem = refusal === undefined ? nothing : html`<p class="problem">${refusals[refusal]}</p>`;
    const read = (how: typeof reading) => () => (this.reading = how);
    const paste = html`<button type="button" @click=${read('paste')}>${strings.paste}</button>`;
    const back = button(strings.showMine, read(undefined), '');
    if (reading === 'paste') return [html`${this.#pasteForm()}${problem}`, back];
    if (reading === 'scan')
      return [
        html`<p>${strings.scanning}</p>
          <video autoplay muted playsinline aria-label=${strings.viewfinder} .muted=${true}></video>
          ${problem}
          <div class="as-text">${paste}</div>`,
        back,
      ];
    const hasCamera = typeof camera === 'object';
    return [
      html`<p>${strings.about}</p>
        <ol>
          ${strings.steps.map(step => html`<li>${step}</li>`)}
        </ol>
        ${this.#qr(text)} ${this.#asText(text, hasCamera ? paste : nothing)}
        ${typeof camera === 'string' ? html`<p>${cameraFailures[camera]}</p>` : nothing}`,
      hasCamera ? button(strings.scan, read('scan')) : button(strings.paste, read('paste')),
    ];
  }

  #qr(text: string): TemplateResult {
    return html`<ws-qr .text=${text} label=${strings.qr}></ws-qr>`;
  }

  #asText(text: string, beside: unknown = nothing): TemplateResult {
    const field = html`<p>${strings.copyRefused}</p>
      <textarea readonly rows="4" aria-label=${strings.code} spellcheck="false" .value=${text}></textarea>`;
    return html`<div class="as-text">
        <button type="button" @click=${() => void this.#copy(text)}>
          ${this.copied === 'copied' ? strings.copied : strings.copy}
        </button>
        ${beside}
      </div>
      ${this.copied === 'refused' ? field : nothing}`;
  }

  #pasteForm(): TemplateResult {
    const submit = (event: SubmitEvent): void => {
      event.preventDefault();
      void this.#sync?.read(this.renderRoot.querySelector('textarea')?.value ?? '');
    };
    return html`<form @submit=${submit}>
      <label for="theirs">${strings.theirCode}</label>
      <textarea id="theirs" required rows="5" spellcheck="false" autocapitalize="off"></textarea>
      <button class="button primary">${strings.use}</button>
    </form>`;
  }
}

/** The dialog is a child of the body, so it outlives the screen that opened it. */
export function showNearby(session: SpaceSession): void {
  if (document.querySelector('ws-nearby') !== null) return;
  // The acknowledgements come with it.
  void session.loadMailbox();
  document.body.append(Object.assign(new WsNearby(), { session }));
}

declare global {
  interface HTMLElementTagNameMap {
    'ws-nearby': WsNearby;
  }
}
