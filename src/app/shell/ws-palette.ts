/** The command palette: every command, document and template by its name. */
import { LitElement, html, nothing, type TemplateResult } from 'lit';
import { customElement, property, query, state } from 'lit/decorators.js';
import { commands, rankOf, sections, type CommandActions } from './commands.ts';
import { keyNames } from '../../ui/keys.ts';
import { isLetter } from '../../ui/letter-key.ts';
import type { ListedDocument } from '../documents/documents-controller.ts';
import { templates } from '../documents/templates.ts';
import { iconOf } from '../documents/by-kind.ts';
import { icons } from '../../ui/all-icons.ts';
import { base } from '../../ui/base.styles.ts';
import { tell } from '../../ui/tell.ts';
import { dialogStyles } from '../../ui/dialog.styles.ts';
import { strings } from './strings.ts';
import { styles } from './ws-palette.styles.ts';
import { showModal } from '../../ui/back.ts';
import { isInputMethodKey } from '../../ui/input-method.ts';

interface Item {
  readonly isDocument?: boolean;
  readonly section: string;
  readonly label: string;
  readonly also?: string | undefined;
  readonly icon: TemplateResult;
  readonly keys?: string | undefined;
  readonly run: () => void;
}

/** How many documents are shown before anything is typed. */
const documentsMax = 6;
/** How many found documents are shown. Nobody reads more; another letter finds fewer. */
const foundMax = 50;

@customElement('ws-palette')
export class WsPalette extends LitElement {
  static override styles = [base, dialogStyles, styles];

  @property({ attribute: false }) documents: readonly ListedDocument[] = [];
  /** Its list is not computed until it opens. */
  @state() private open = false;
  @state() private typed = '';
  @state() private chosen = 0;
  @state() private actions: CommandActions = {};
  /** Those that there were when it opened: nothing moves under a choice. */
  @state() private listed: readonly ListedDocument[] = [];
  @query('dialog') private dialog!: HTMLDialogElement;
  @query('input') private input!: HTMLInputElement;

  show(actions: CommandActions): void {
    this.open = true;
    this.actions = actions;
    this.listed = this.documents;
    this.typed = '';
    this.chosen = 0;
    this.input.value = '';
    showModal(this.dialog);
    this.input.focus();
  }

  get #items(): Item[] {
    const { typed } = this;
    const all: Item[] = [
      ...this.listed.map(document => ({
        section: strings.palette.documents,
        isDocument: true,
        label: document.shown,
        icon: icons[iconOf(document.kind)],
        run: () => tell(this, 'document-chosen', document),
      })),
      ...[...commands]
        .sort((a, b) => sections.indexOf(a.section) - sections.indexOf(b.section))
        .flatMap(({ id, label, section, icon, keys, also }): Item[] => {
          const run = this.actions[id];
          return run === undefined || id === 'palette'
            ? []
            : [{ section: strings.sections[section], label, icon: icons[icon], keys, also, run }];
        }),
      ...(this.actions['new-page'] === undefined ? [] : templates).map(template => ({
        section: strings.sections.new,
        label: template.label,
        also: `${strings.palette.templateKeywords} ${template.about}`,
        icon: icons[iconOf(template.kind)],
        run: () => tell(this, 'template-chosen', template),
      })),
    ];
    if (typed === '') {
      const few = all.filter(({ isDocument }) => isDocument !== true);
      return [...all.filter(({ isDocument }) => isDocument === true).slice(0, documentsMax), ...grouped(few)];
    }
    const found = all
      .map((item, place) => ({ item, place, rank: rankOf(typed, item.label, item.also) }))
      .filter(({ rank }) => rank !== undefined)
      .sort((a, b) => (a.rank ?? 0) - (b.rank ?? 0) || a.place - b.place)
      .map(({ item }) => item);
    return [
      ...grouped(firstOf(found)),
      {
        section: strings.palette.everywhere,
        label: strings.palette.searchFor(typed),
        icon: icons.search,
        run: () => tell(this, 'search-chosen', typed),
      },
    ];
  }

  #run(item: Item | undefined): void {
    if (item === undefined) return;
    this.dialog.close();
    item.run();
  }

  #key(event: KeyboardEvent, items: readonly Item[]): void {
    if (isInputMethodKey(event)) return;
    const steps: Readonly<Record<string, number>> = {
      ArrowDown: this.chosen + 1,
      ArrowUp: this.chosen - 1 + items.length,
      PageDown: Math.min(this.chosen + 8, items.length - 1),
      PageUp: Math.max(this.chosen - 8, 0),
    };
    const to = steps[event.key];
    if (event.key === 'Enter') this.#run(items[this.chosen]);
    else if (isLetter(event, 'K') && (event.ctrlKey || event.metaKey)) this.dialog.close();
    else if (to !== undefined && items.length > 0) void this.#choose(to % items.length);
    else return;
    event.preventDefault();
  }
  async #choose(index: number): Promise<void> {
    this.chosen = index;
    await this.updateComplete;
    this.renderRoot.querySelector('[aria-selected=true]')?.scrollIntoView({ block: 'nearest' });
  }

  override render(): TemplateResult {
    const items = this.open ? this.#items : [];
    let section = '';
    return html`<dialog
      closedby="any"
      aria-label=${strings.palette.label}
      @close=${() => (this.open = false)}
    >
      <div class="field">
        ${icons.search}
        <input
          role="combobox"
          aria-label=${strings.palette.field}
          aria-expanded="true"
          aria-controls="list"
          aria-autocomplete="list"
          aria-activedescendant=${items.length === 0 ? nothing : `item-${String(this.chosen)}`}
          placeholder=${strings.palette.placeholder}
          autocomplete="off"
          spellcheck="false"
          @input=${(event: Event) => {
            this.typed = (event.currentTarget as HTMLInputElement).value.trim();
            this.chosen = 0;
          }}
          @keydown=${(event: KeyboardEvent) => this.#key(event, items)}
        />
      </div>
      <div id="list" role="listbox" aria-label=${strings.palette.label} tabindex="-1">
        ${items.map((item, index) => {
          const heading =
            item.section === section ? nothing : html`<p role="presentation">${item.section}</p>`;
          section = item.section;
          return html`${heading}
            <div
              role="option"
              id="item-${index}"
              aria-selected=${index === this.chosen ? 'true' : 'false'}
              @click=${() => this.#run(item)}
              @keydown=${(event: KeyboardEvent) => this.#key(event, items)}
            >
              ${item.icon}<span class="label">${item.label}</span>${keysOf(item.keys)}
            </div>`;
        })}
      </div>
    </dialog>`;
  }
}

/** Leaves out the documents beyond `foundMax`, and says how many there are. */
function firstOf(found: readonly Item[]): readonly Item[] {
  const documents = found.filter(({ isDocument }) => isDocument === true);
  if (documents.length <= foundMax) return found;
  const section = strings.palette.firstOf(foundMax, documents.length);
  const first = new Set(documents.slice(0, foundMax));
  return found
    .filter(item => item.isDocument !== true || first.has(item))
    .map(item => (first.has(item) ? { ...item, section } : item));
}

/** Puts the items of each section together. The sections follow the order of their first items. */
function grouped(items: readonly Item[]): Item[] {
  const bySection = new Map<string, Item[]>();
  for (const item of items) bySection.set(item.section, [...(bySection.get(item.section) ?? []), item]);
  return [...bySection.values()].flat();
}

function keysOf(keys: string | undefined): TemplateResult | typeof nothing {
  const [press] = keys === undefined ? [] : keyNames(keys);
  return press === undefined
    ? nothing
    : html`<span class="keys" aria-hidden="true">${press.map(key => html`<kbd>${key}</kbd>`)}</span>`;
}

declare global {
  interface HTMLElementTagNameMap {
    'ws-palette': WsPalette;
  }
}
