/**
 * The import panel: progress, the result for each file, and what was left out and why. It is shown beside the
 * page, so that editing can continue.
 */
import { LitElement, html, nothing, type TemplateResult } from 'lit';
import { customElement, property, state } from 'lit/decorators.js';
import { assertNever } from '../../base/assert.ts';
import { isListKind } from '../../base/document-kinds.ts';
import { takenSentence } from '../settings/strings.ts';
import type { ContentSession, ReplicaSession, SpaceSession } from '../session/space-session.ts';
import { base } from '../../ui/base.styles.ts';
import { tell } from '../../ui/tell.ts';
import type { DocumentsView } from '../documents/documents-controller.ts';
import { documentHref } from '../session/route.ts';
import { Delivery, type ImportedDocument, type OpenList, type Outcome, type Stage } from './delivery.ts';
import type { BroughtFiles } from './entrance.ts';
import { revertImport } from './revert.ts';
import { kindOfFile } from './file-kinds.ts';
import { extensionOf } from '../documents/file-names.ts';
import { filesIn } from './folders.ts';
import type { Brought, LeftOut, Reason } from '../documents/incoming.ts';
import { flawSentence, outcomeSentence, reasons, strings } from './strings.ts';
import type { Layout } from '../documents/table-layout.ts';
import type { TablePreview } from '../documents/table-reader.ts';
import { tablePreview } from '../documents/table-preview.ts';
import { styles } from '../documents/import-panel.styles.ts';
import { importedFrom } from '../documents/import-strings.ts';

/** The list of documents has the rest. */
const linesMax = 200;
/** The most paths listed for files that were left out for the same reason. */
const pathsMax = 20;
/** While something is dragged over the window, the browser says so several times a second. */
const overMs = 400;

type Shown =
  | { readonly type: 'nothing' }
  | { readonly type: 'looking' }
  | Stage
  | {
      readonly type: 'preview';
      readonly table: TablePreview;
      readonly layout: Layout;
      readonly accept: (layout: Layout, isForAll: boolean) => void;
      readonly hasMore: boolean;
    }
  | { readonly type: 'done'; readonly outcome: Outcome }
  | { readonly type: 'taken-back'; readonly count: number };

@customElement('ws-intake')
export class WsIntake extends LitElement {
  static override styles = [base, styles];

  @property({ attribute: false }) session: SpaceSession | undefined;
  @property({ attribute: false }) view: DocumentsView | undefined;
  @state() private shown: Shown = { type: 'nothing' };
  @state() private over = false;
  #leaving: number | undefined;
  #delivery: Delivery | undefined;
  /** Imports run one at a time. */
  #last: Promise<void> = Promise.resolve();
  /** A person who writes meanwhile is not taken to another page. */
  #hasTyped = false;

  constructor() {
    super();
    this.addController({
      hostConnected: () => {
        addEventListener('dragover', this.#dragged);
        addEventListener('drop', this.#dropped, { capture: true });
        addEventListener('keydown', this.#typed);
        addEventListener('hashchange', this.#navigated);
      },
      hostDisconnected: () => {
        removeEventListener('dragover', this.#dragged);
        removeEventListener('drop', this.#dropped, { capture: true });
        removeEventListener('keydown', this.#typed);
        removeEventListener('hashchange', this.#navigated);
        this.#delivery?.stop();
      },
    });
  }

  readonly #dragged = ({ dataTransfer }: DragEvent): void => {
    if (dataTransfer?.types.includes('Files') !== true) return;
    this.over = true;
    window.clearTimeout(this.#leaving);
    this.#leaving = window.setTimeout(this.#dropped, overMs);
  };
  readonly #dropped = (): void => {
    window.clearTimeout(this.#leaving);
    this.over = false;
  };
  readonly #typed = ({ key, ctrlKey, metaKey }: KeyboardEvent): void => {
    if (key.length === 1 && !ctrlKey && !metaKey) this.#hasTyped = true;
  };

  /** An unanswered preview does not follow the person to another document, unless more files wait for it. */
  readonly #navigated = (): void => {
    if (this.shown.type === 'preview' && !this.shown.hasMore) this.#delivery?.stop();
  };

  /** Imports files, after any import that is still running. */
  take(brought: BroughtFiles): Promise<void> {
    if (this.session?.isReader === true) {
      tell(this, 'remark-made', strings.onlyReads);
      return Promise.resolve();
    }
    const open = this.#openList(brought);
    const files = filesIn(brought.dropped);
    const taken = this.#last.then(async () => this.#import(await files, open));
    // A failure of this import does not block the next.
    this.#last = taken.catch(() => {
      this.shown = { type: 'nothing' };
    });
    return taken;
  }

  /** The shown document, if it accepts lists. */
  #openList({ isOnDocument }: BroughtFiles): OpenList | undefined {
    const { current } = this.view ?? {};
    if (!isOnDocument || current === undefined || !isListKind(current.kind)) return undefined;
    return { documentId: current.documentId, kind: current.kind };
  }

  async #import(files: readonly Brought[], open: OpenList | undefined): Promise<void> {
    const { session } = this;
    if (session === undefined) return;
    this.#hasTyped = false;
    this.shown = { type: 'looking' };
    const isList = ({ path }: Brought): boolean =>
      kindOfFile(path) === 'table' ||
      kindOfFile(path) === 'excel' ||
      /^(?:txt|text)$/.test(extensionOf(path));
    let [hasMore, asks] = [false, true];
    this.#delivery = new Delivery({
      session,
      files,
      into: files.every(isList) ? open : undefined,
      onStage: stage => {
        if (stage.type === 'writing') hasMore = stage.done + 1 < stage.all;
        this.shown = stage;
      },
      preview: table =>
        new Promise(resolve => {
          const accept = (layout: Layout, isForAll: boolean): void => {
            asks = !isForAll;
            this.shown = { type: 'looking' };
            resolve(layout);
          };
          if (asks) this.shown = { type: 'preview', table, layout: table.guess, accept, hasMore };
          else resolve(table.guess);
        }),
    });
    const outcome = await this.#delivery.run();
    this.#delivery = undefined;
    this.#finish(session, outcome);
  }

  /** A single document that was imported without warnings opens at once, with no summary. */
  #finish(session: ReplicaSession, outcome: Outcome): void {
    const { documents: became, leftOut, restored, end } = outcome;
    const [only] = became;
    const isOne = became.length === 1 && only !== undefined;
    const isWell =
      end === 'whole' &&
      outcome.attached === undefined &&
      restored.length === 0 &&
      leftOut.every(({ reason }) => reason === 'hidden');
    const isCancelled = end === 'stopped' && became.length + restored.length === 0;
    if (isOne && end !== 'stopped' && only.added === undefined && !this.#hasTyped) {
      tell(this, 'rail-left');
      location.hash = documentHref(session.spaceId, only.documentId);
    }
    if (isCancelled || (isOne && isWell && only.flaws.length === 0)) {
      this.shown = { type: 'nothing' };
      tell(this, 'remark-made', outcomeSentence(outcome));
    } else this.shown = { type: 'done', outcome };
  }

  #answer(encoding: string | undefined): void {
    this.shown = { type: 'looking' };
    this.#delivery?.answer(encoding);
  }

  // ── What is shown ──────────────────────────────────────────────────────────────────────────────

  #working(label: string, done?: number, all?: number): TemplateResult {
    return html`<p class="said" role="status">${all === undefined ? label : strings.looking}</p>
      ${
        all === undefined || done === undefined
          ? html`<progress aria-label=${label}></progress>`
          : html`<progress aria-label=${label} max=${all} value=${done}></progress>
              <p>${label}</p>`
      }
      <p class="quiet">${strings.meanwhile}</p>
      <div class="actions">
        <button type="button" class="button" @click=${() => this.#delivery?.stop()}>${strings.stop}</button>
      </div>`;
  }

  #question({ path, readings }: Extract<Stage, { readonly type: 'asking' }>): TemplateResult {
    return html`<p class="said" role="status">${strings.unsure(path)}</p>
      <p class="quiet">${strings.aboutUnsure}</p>
      <div class="results">
        ${readings.map(
          ({ encoding, sample }) =>
            html`<button type="button" class="reading" @click=${() => this.#answer(encoding)}>
              <bdi>${sample}</bdi>
            </button>`,
        )}
      </div>
      <div class="actions">
        <button type="button" class="button" @click=${() => this.#answer(undefined)}>
          ${strings.noReading}
        </button>
      </div>`;
  }

  #line(session: ReplicaSession, one: ImportedDocument): TemplateResult {
    return html`<li>
      <a href=${documentHref(session.spaceId, one.documentId)}>${one.title || one.path}</a>
      <small>${importedFrom[one.kind](one.path)}</small>
      ${one.flaws.map(flaw => html`<small>${flawSentence(flaw)}</small>`)}
    </li>`;
  }

  #leftOut(leftOut: readonly LeftOut[], hintFor = (reason: Reason) => reasons[reason]): unknown {
    const byReason = new Map<Reason, string[]>();
    for (const { path, reason } of leftOut) byReason.set(reason, [...(byReason.get(reason) ?? []), path]);
    return [...byReason].map(
      ([reason, paths]) =>
        html`<li>
          <span class="path"
            >${paths.slice(0, pathsMax).join(', ')}${
              paths.length > pathsMax ? ` ${strings.more(paths.length - pathsMax)}` : ''
            }</span
          >
          <small>${hintFor(reason)}</small>
        </li>`,
    );
  }

  #summary(session: ContentSession, outcome: Outcome): TemplateResult {
    const { documents: became, leftOut, attached, restored } = outcome;
    const hintFor = (reason: Reason): string =>
      reason === 'word-processor' || reason === 'spreadsheet'
        ? strings.toImport(reasons[reason])
        : /^(?:other-program|unused-picture|attachment)$/.test(reason)
          ? ''
          : reasons[reason];
    const made = became.filter(({ added }) => added === undefined);
    // Those with warnings come first.
    const sorted = [...made, ...became.filter(one => one.added !== undefined && one.flaws.length > 0)].sort(
      (a, b) => b.flaws.length - a.flaws.length,
    );
    return html`<p class="said" role="status">
        ${[outcomeSentence(outcome), ...restored.map(takenSentence)].filter(Boolean).join(' ')}
      </p>
      <div class="results" tabindex="0" role="group" aria-label=${strings.label}>
        <ul>
          ${sorted.slice(0, linesMax).map(one => this.#line(session, one))}
          ${sorted.length > linesMax ? html`<li>${strings.more(sorted.length - linesMax)}</li>` : nothing}
        </ul>
        ${
          attached &&
          html`<h2>${strings.attached}</h2>
            <ul>
              ${this.#leftOut(attached, hintFor)}
            </ul>`
        }
        ${
          leftOut.length === 0
            ? nothing
            : html`<h2>${strings.leftOut(leftOut.length)}</h2>
                <ul>
                  ${this.#leftOut(leftOut)}
                </ul>`
        }
      </div>
      <div class="actions">
        ${
          made.length === 0
            ? nothing
            : html`<button
                type="button"
                class="button quiet"
                @click=${() => {
                  revertImport(session, outcome);
                  this.shown = { type: 'taken-back', count: made.length };
                }}
              >
                ${strings.takeBack(made.length)}
              </button>`
        }
        ${this.#close()}
      </div>`;
  }
  #close(): TemplateResult {
    return html`<button type="button" class="button" @click=${() => (this.shown = { type: 'nothing' })}>
      ${strings.close}
    </button>`;
  }

  #content(session: ContentSession): TemplateResult | typeof nothing {
    const { shown } = this;
    switch (shown.type) {
      case 'nothing':
        return nothing;
      case 'looking':
        return this.#working(strings.looking);
      case 'reading':
        return this.#working(strings.reading(shown.done + 1, shown.all), shown.done, shown.all);
      case 'writing':
        return shown.done < shown.all
          ? this.#working(strings.writing(shown.done + 1, shown.all), shown.done, shown.all)
          : this.#working(strings.looking);
      case 'attaching':
        return this.#working(strings.attaching(shown.done + 1, shown.all), shown.done, shown.all);
      case 'rows':
        return this.#working(strings.rows(shown.done, shown.all), shown.done, shown.all);
      case 'preview':
        return tablePreview({
          ...shown,
          change: layout => (this.shown = { ...shown, layout }),
          stop: () => this.#delivery?.stop(),
        });
      case 'asking':
        return this.#question(shown);
      case 'done':
        return this.#summary(session, shown.outcome);
      case 'taken-back':
        return html`<p class="said" role="status">${strings.tookBack(shown.count)}</p>
          <div class="actions">${this.#close()}</div>`;
      default:
        return assertNever(shown);
    }
  }

  override render(): TemplateResult | typeof nothing {
    const { session } = this;
    if (session === undefined) return nothing;
    const content = this.#content(session);
    return html`${this.over ? html`<p class="over"><span>${strings.drop}</span></p>` : nothing}
    ${content === nothing ? nothing : html`<section class=${this.shown.type} aria-label=${strings.label}>${content}</section>`}`;
  }
}

declare global {
  interface HTMLElementTagNameMap {
    'ws-intake': WsIntake;
  }
}
