/** The playground's page. */
import { LitElement, html, nothing, type TemplateResult } from 'lit';
import { customElement, state } from 'lit/decorators.js';
import { keyed } from 'lit/directives/keyed.js';
import { tableStyles } from '../../app/network/tables.styles.ts';
import { errorMessage } from '../../base/errors.ts';
import { base, hues } from '../../ui/base.styles.ts';
import { devicePicker, deviceRow } from './devices.ts';
import { claimPrefix, deleteAbandoned } from './disks.ts';
import type { FramedDevice } from './framed-device.ts';
import { partitionMenu, storyMenu } from './menus.ts';
import { panes } from './panes.ts';
import { Playground } from './playground.ts';
import { problemOf } from './problems.ts';
import { RandomFaults } from './random-faults.ts';
import { StoryRun, type Story } from './story.ts';
import { styles } from './ws-playground.styles.ts';

/** Five frames of at least 220 px fit. */
const wide = '(min-width: 1180px)';
/** The devices report twice a second each, and share this thread. */
const drawEveryMs = 200;
const numberWords = ['No', 'One', 'Two', 'Three', 'Four', 'Five', 'Six', 'Seven', 'Eight'];
const marks = { safe: '✓', waiting: '◌', broken: '✕' } as const;

function routesOf({ readings }: Playground): string {
  const routes = [
    readings.some(({ links }) => links.direct > 0) && 'by WebRTC',
    readings.some(({ links }) => links.relayed > 0) && 'through the server',
  ].filter(route => route !== false);
  return routes.length === 0 ? '' : `, linked ${routes.join(' and ')}`;
}

@customElement('ws-playground')
export class WsPlayground extends LitElement {
  static override styles = [base, hues, tableStyles, styles];

  @state() playground: Playground | undefined;
  @state() private story: StoryRun | undefined;
  @state() private random: RandomFaults | undefined;
  /** The device that a phone shows, and whose view of membership the pane has. */
  @state() private chosen: string | undefined;
  @state() private failure: string | undefined;
  #run: { readonly prefix: Promise<string>; readonly end: AbortController } | undefined;
  #drawTimer: ReturnType<typeof setTimeout> | undefined;

  override connectedCallback(): void {
    super.connectedCallback();
    this.#attempt(this.#startOver());
  }

  async #startOver(): Promise<void> {
    const before = this.#run;
    const end = new AbortController();
    this.#run = { prefix: claimPrefix(end.signal), end };
    this.random?.stop();
    this.random = undefined;
    this.story = undefined;
    this.playground = undefined;
    this.failure = undefined;
    const [prefix] = await Promise.all([this.#run.prefix, this.updateComplete]);
    before?.end.abort();
    if (!end.signal.aborted)
      this.playground = new Playground(prefix, matchMedia(wide).matches ? 5 : 3, () => this.#changed());
    await deleteAbandoned(await before?.prefix);
  }
  readonly #attempt = (job: Promise<void>): void => {
    job.catch((error: unknown) => {
      console.error(error);
      this.failure = `That did not work: ${errorMessage(error)}`;
    });
  };
  #changed(): void {
    this.#drawTimer ??= setTimeout(() => {
      this.#drawTimer = undefined;
      this.requestUpdate();
      this.story?.advance();
    }, drawEveryMs);
  }

  #toggleRandom(playground: Playground): void {
    if (this.random === undefined) {
      const named = Number(new URLSearchParams(location.search).get('seed'));
      this.story = undefined;
      this.random = new RandomFaults(
        playground,
        Number.isSafeInteger(named) && named > 0 ? named : 1 + Math.floor(Math.random() * 9999),
      );
    } else {
      this.random.stop();
      this.random = undefined;
    }
  }
  #begin(playground: Playground, story: Story): void {
    if (this.random !== undefined) this.#toggleRandom(playground);
    this.story = new StoryRun(story, playground);
    this.story.advance();
  }

  override render(): TemplateResult {
    const { playground } = this;
    const problem = this.failure ?? (playground && problemOf(playground));
    return html`${this.#top(playground)}
      <p class="problem" role="alert">${problem && html`<span>${problem}</span>`}</p>
      ${playground === undefined ? nothing : keyed(playground, this.#body(playground))}`;
  }

  #top(playground: Playground | undefined): TemplateResult {
    const count = numberWords[playground?.devices.length ?? 0] ?? '';
    const controls = (shown: Playground): TemplateResult =>
      html`<button
          type="button"
          class="button"
          ?disabled=${!shown.canAddDevice}
          @click=${() => shown.addDevice()}
        >
          Add a device
        </button>
        <button
          type="button"
          class="button"
          aria-pressed=${this.random ? 'true' : 'false'}
          @click=${() => this.#toggleRandom(shown)}
        >
          Random faults
        </button>
        <button
          type="button"
          class="button ${shown.hasNetworkFault || this.story || this.random ? '' : 'primary'}"
          popovertarget="partition"
        >
          Partition…
        </button>
        ${partitionMenu(shown)}
        <button
          type="button"
          class="button ${shown.hasNetworkFault ? 'primary' : ''}"
          @click=${() => shown.heal()}
        >
          Heal
        </button>`;
    return html`<header class="top">
      <h1>Peerloom Playground</h1>
      <small>${playground && `${count} real devices in this window${routesOf(playground)}`}</small>
      ${playground && controls(playground)}
      <button type="button" class="button" @click=${() => this.#attempt(this.#startOver())}>
        Start over
      </button>
    </header>`;
  }

  #body(playground: Playground): TemplateResult {
    const { devices, running, leader } = playground;
    const isChosen = ({ name }: FramedDevice): boolean => name === this.chosen;
    const shown = devices.find(isChosen) ?? devices[0];
    const choose = (name: string): void => void (this.chosen = name);
    return html`${this.#storyBar(playground)} ${devicePicker(playground, shown, choose)}
      <main>${deviceRow(playground, { shown, attempt: this.#attempt })}</main>
      <div class="panes">${panes(playground, running.find(isChosen) ?? leader ?? running[0], choose)}</div>
      <footer aria-label="Verdicts">
        ${playground.verdicts().map(({ tone, text }) => html`<span class="verdict ${tone}"><span aria-hidden="true">${marks[tone]}</span> ${text}</span>`)}
        <a href="lab.html" target="_blank">Lab</a>
      </footer>`;
  }

  #storyBar(playground: Playground): TemplateResult {
    const { story, random } = this;
    return html`<aside class="try" aria-label="Things to try">
      <p aria-live="polite">${this.#storyText(playground)}</p>
      ${story === undefined || story.isFinished || story.number === 0 ? nothing : html`<small>${story.number} of ${story.story.stepCount}</small>`}
      <button
        type="button"
        class="button"
        ?hidden=${story === undefined || story.isFinished}
        aria-disabled=${story?.canRun === true ? 'false' : 'true'}
        @click=${() => story && this.#attempt(story.run())}
      >
        Do it for me
      </button>
      <button type="button" class="button" popovertarget="stories">
        ${(story ?? random) ? 'Other things to try' : 'Things to try'}
      </button>
      ${storyMenu(chosen => this.#begin(playground, chosen))}
    </aside>`;
  }
  #storyText({ sides }: Playground): TemplateResult {
    const { story, random } = this;
    if (random !== undefined)
      return html`<b>Random faults</b> The devices type and book meanwhile. Press the button again to heal, or
        open <a href="?seed=${random.seed}">seed ${random.seed}</a> for the same faults.`;
    if (story === undefined && sides.length > 1)
      return html`<b>Now type on both sides</b> Write on a page on each side of the partition. Then press
        Heal, and watch them merge.`;
    if (story === undefined)
      return html`<b>Split them, and watch them heal</b> Press Partition… Each frame is the real app, with its
        own keys and disk. Nothing here touches your own spaces.`;
    return html`<b>${story.story.title}</b> ${story.instruction.text}`;
  }
}

declare global {
  interface HTMLElementTagNameMap {
    'ws-playground': WsPlayground;
  }
}
