/**
 * Shows a run that `peerloom check` recorded: the verdict, the diagram, and the messages and log lines
 * around the moment shown. The file is untrusted, and everything in it is rendered as text.
 */
import { LitElement, html, nothing, type TemplateResult } from 'lit';
import { customElement, state } from 'lit/decorators.js';
import { live } from 'lit/directives/live.js';
import { repeat } from 'lit/directives/repeat.js';
import {
  decodeRun,
  runBytesMax,
  type DecodedRun,
  type NodeRun,
  type Note,
  type RunMessage,
} from '../../recording/node-run.ts';
import '../../recording/diagram/lab-loom.ts';
import { countUntil, Timeline, type Happening } from '../../recording/diagram/timeline.ts';
import { secondsOf } from '../../recording/diagram/label-text.ts';
import { base, brand } from '../../ui/base.styles.ts';
import { mark, wordmark } from '../../ui/icons.ts';
import { styles } from './lab-run.styles.ts';
import { recordingOf, zoomOf } from './run-recording.ts';

/** A list renders this many rows on each side of the current one. */
const rowsAround = 100;

interface OpenedRun {
  readonly run: NodeRun;
  readonly timeline: Timeline;
  readonly zoom: number;
}

type Row = Note | RunMessage;
const timeOf = (row: Row): number => ('body' in row ? row.sentMs : row.atMs);

async function readRun(file: File): Promise<DecodedRun> {
  if (file.size > runBytesMax) return { ok: false, reason: `It is larger than ${runBytesMax / 1e6} MB.` };
  return file.text().then(decodeRun, () => ({ ok: false, reason: 'It cannot be read.' }));
}

@customElement('lab-run')
export class LabRun extends LitElement {
  static override styles = [base, brand, styles];

  @state() private opened: OpenedRun | undefined;
  @state() private refusal = '';
  @state() private ms = 0;
  /** Tells apart rows with the same time. */
  @state() private chosen: Row | undefined;
  /** Whose messages and log are listed. Empty for all. */
  @state() private node = '';
  @state() private search = '';

  constructor() {
    super();
    this.addEventListener('dragover', event => event.preventDefault());
    this.addEventListener('drop', event => {
      event.preventDefault();
      void this.open(event.dataTransfer?.files[0]);
    });
  }

  async open(file: File | undefined): Promise<void> {
    if (file === undefined) return;
    const decoded = await readRun(file);
    this.refusal = decoded.ok ? '' : `${file.name} was not opened. ${decoded.reason}`;
    if (!decoded.ok) return;
    const { run } = decoded;
    this.opened = { run, timeline: new Timeline(recordingOf(run)), zoom: zoomOf(run) };
    this.node = run.failure?.node ?? '';
    this.search = '';
    this.#moveTo(run.failure?.atMs ?? 0);
  }

  #moveTo(ms: number): void {
    this.ms = Math.max(0, Math.min(ms, this.opened?.timeline.recording.endsMs ?? 0));
    this.chosen = undefined;
  }
  #choose(row: Row): void {
    this.#moveTo(timeOf(row));
    this.chosen = row;
    if (!this.#isOfNode(row)) this.node = 'body' in row ? '' : row.node;
  }
  #chooseInDiagram(event: Happening | null): void {
    if (event === null || this.opened === undefined) return;
    const { run, timeline } = this.opened;
    const row =
      event.type === 'message'
        ? run.messages[timeline.recording.messages.indexOf(event.message)]
        : run.failure?.evidence.find(({ atMs }) => atMs === event.atMs);
    if (row === undefined) this.#moveTo(event.atMs);
    else this.#choose(row);
  }
  #isOfNode(row: Row): boolean {
    return ('body' in row ? ['', row.from, row.to] : ['', row.node]).includes(this.node);
  }

  protected override updated(): void {
    this.style.setProperty('--rows', String(this.opened?.timeline.devices.length ?? 0));
    // Not scrollIntoView, which would also scroll the page away from the diagram.
    for (const list of this.renderRoot.querySelectorAll('.list')) {
      const row = list.querySelector<HTMLElement>('[aria-current]');
      list.scrollTop = (row?.offsetTop ?? 0) - list.clientHeight / 2;
    }
  }

  #row(row: Row, isCurrent = false): TemplateResult {
    const lost = 'body' in row && row.isLost ? html` <strong>lost</strong>` : nothing;
    return html`<li aria-current=${isCurrent ? 'true' : nothing}>
      <button type="button" @click=${() => this.#choose(row)}>${secondsOf(timeOf(row), 3)}</button>
      <span>${'body' in row ? `${row.from} → ${row.to}` : row.node}${lost}</span>
      <code>${'body' in row ? row.body : row.text}</code>
    </li>`;
  }

  #list(title: string, all: readonly Row[], whenEmpty: string): TemplateResult {
    const rows = all.filter(
      row => this.#isOfNode(row) && ('body' in row ? row.body : row.text).includes(this.search),
    );
    const chosen = rows.findIndex(row => row === this.chosen);
    const current = chosen >= 0 ? chosen : countUntil(rows, this.ms, timeOf) - 1;
    const from = Math.max(0, current - rowsAround);
    const shown = rows.slice(from, current + rowsAround);
    return html`<section aria-label=${title}>
      <h2>
        ${title}${shown.length < rows.length ? html` <small>${from + 1}–${from + shown.length} of ${rows.length}; choose a time for more</small>` : nothing}
      </h2>
      ${
        rows.length === 0
          ? html`<p>${all.length === 0 ? whenEmpty : 'Nothing matches.'}</p>`
          : html`<ul class="list">
              ${repeat(
                shown,
                row => row,
                row => this.#row(row, row === rows[current]),
              )}
            </ul>`
      }
    </section>`;
  }

  #run({ run, timeline, zoom }: OpenedRun): TemplateResult {
    const { failure, seed } = run;
    const valueOf = (event: Event): string => (event.currentTarget as HTMLInputElement).value;
    return html`<section class="verdict" aria-label="Verdict">
        <p>
          <strong class=${failure === null ? 'passed' : ''}
            >${failure === null ? '✓ Passed' : '✕ Failed'}</strong
          >
          · ${run.workload} · ${seed === null ? 'real time, not repeatable' : `seed ${seed}`}
          ${run.isTruncated ? '· the oldest messages or log lines were left out' : nothing}
        </p>
        <h1>${failure?.text ?? 'No violation was found in this run.'}</h1>
        <ul>
          ${failure?.evidence.map(note => this.#row(note))}
        </ul>
      </section>
      <lab-loom
        .timeline=${timeline}
        .kinds=${timeline.kinds}
        .zoom=${zoom}
        .ms=${this.ms}
        .seenMs=${timeline.recording.endsMs}
        @moment-dragged=${({ detail }: CustomEvent<number>) => this.#moveTo(detail)}
        @event-chosen=${({ detail }: CustomEvent<Happening | null>) => this.#chooseInDiagram(detail)}
      ></lab-loom>
      <div class="filters">
        <select aria-label="Node" @change=${(event: Event) => (this.node = valueOf(event))}>
          ${['', ...run.nodes].map(node => html`<option value=${node} .selected=${live(node === this.node)}>${node === '' ? 'All nodes' : `Node ${node}`}</option>`)}
        </select>
        <input
          type="search"
          aria-label="Filter messages and log"
          placeholder="Filter messages and log"
          .value=${this.search}
          @input=${(event: Event) => (this.search = valueOf(event))}
        />
      </div>
      <div class="lists">
        ${this.#list('Messages', run.messages, 'No messages were recorded.')}
        ${this.#list('Log', run.logs, 'Nothing was logged. What a node prints on stderr appears here.')}
      </div>`;
  }

  #introduction(): TemplateResult {
    return html`<section class="introduction">
      <h1>See why your node failed</h1>
      <p>Write a node that speaks Maelstrom’s protocol, and test it in a terminal:</p>
      <code>peerloom check node.js --workload broadcast --nemesis partition</code>
      <p>
        If it fails, open the file peerloom-run.json here, or drop it on this page. The file stays on your
        device, and none of your code runs here.
      </p>
    </section>`;
  }

  override render(): TemplateResult {
    const picked = (event: Event): void => {
      const input = event.currentTarget as HTMLInputElement;
      void this.open(input.files?.[0]);
      // The next run has the same name, and must count as a change.
      input.value = '';
    };
    return html`<header>
        <a href=${import.meta.env.BASE_URL} title="Peerloom">${mark}${wordmark}</a>
        <a href="#/">Lab</a>
        <label class="button primary"
          >Open a run<input class="sr-only" type="file" @change=${picked}
        /></label>
      </header>
      <main>
        ${this.refusal === '' ? nothing : html`<p role="alert">${this.refusal}</p>`}
        ${this.opened === undefined ? this.#introduction() : this.#run(this.opened)}
      </main>`;
  }
}

declare global {
  interface HTMLElementTagNameMap {
    'lab-run': LabRun;
  }
}
