/** The home screen: the spaces of this device, recent documents, and templates. */
import { LitElement, html, nothing, type TemplateResult } from 'lit';
import { customElement, property, state } from 'lit/decorators.js';
import { templates, type Template } from '../documents/templates.ts';
import { iconOf } from '../documents/by-kind.ts';
import { icons } from '../../ui/all-icons.ts';
import type { ListedSpace, SpaceList } from '../session/space-list-session.ts';
import { hasNews, watchNews } from '../session/space-news.ts';
import { base } from '../../ui/base.styles.ts';
import { tell } from '../../ui/tell.ts';
import { dayOf } from '../../ui/format.ts';
import { strings } from './strings.ts';
import { styles } from './ws-home.styles.ts';
import { kindOf } from '../../workspace/model/catalogue.ts';
import { addressOfInvitation } from '../sharing/pasted-invitation.ts';
import { formStyles } from '../../ui/form.styles.ts';
import { listedTitle } from '../documents/listed-title.ts';
import { followToday } from '../../ui/today.ts';

/** How many documents, from all spaces, are shown as recent. */
const recentMax = 6;

@customElement('ws-home')
export class WsHome extends LitElement {
  static override styles = [base, formStyles, styles];

  @property({ attribute: false }) spaceList: SpaceList | undefined;
  /** Templates make documents in the open space. */
  @property({ attribute: false }) isReader = false;
  @state() private spaces: readonly ListedSpace[] = [];

  @state() private isRefused = false;

  constructor() {
    super();
    followToday(this);
    let stop: (() => void) | undefined;
    this.addController({
      hostConnected: () => (stop = watchNews(() => this.requestUpdate())),
      hostDisconnected: () => stop?.(),
    });
  }

  protected override firstUpdated(): void {
    void this.#read();
  }

  async #read(): Promise<void> {
    const spaces = await this.spaceList?.spaces();
    if (spaces !== undefined) this.spaces = spaces;
  }

  #space({ spaceId, href, name, documents, openedMs, isOpen }: ListedSpace): TemplateResult {
    return html`<li>
      <a href=${href} data-space=${spaceId}>
        <span class="name">${listedTitle(name)}</span>
        ${!isOpen && hasNews(spaceId) ? html`<span class="news">${strings.home.news}</span>` : nothing}
        <span class="line">
          ${documents === 0 ? nothing : `${strings.home.documents(documents)}, `}${
            isOpen ? strings.home.openHere : strings.home.opened(dayOf(openedMs))
          }
        </span>
      </a>
    </li>`;
  }

  #join(event: SubmitEvent): void {
    event.preventDefault();
    const address = addressOfInvitation(
      new FormData(event.currentTarget as HTMLFormElement).get('link') as string,
    );
    this.isRefused = address === undefined;
    if (address !== undefined) location.assign(address);
  }

  override render(): TemplateResult {
    return html`<div class="sheet">
      <h2>${strings.home.title}</h2>
      <p class="promise">${strings.home.promise}</p>
      <ul class="spaces" aria-label=${strings.home.title}>
        ${this.spaces.map(space => this.#space(space))}
        <li>
          <button type="button" class="new" @click=${() => void this.spaceList?.create()}>
            <span class="name">${icons.plus}${strings.home.newSpace}</span>
            <span class="line">${strings.home.aboutNew}</span>
          </button>
        </li>
      </ul>
      <form class="fields" @submit=${(event: SubmitEvent) => this.#join(event)}>
        <label
          >${strings.home.invitation}<input
            name="link"
            required
            autocomplete="off"
            autocapitalize="off"
            spellcheck="false"
        /></label>
        <button class="button">${strings.home.join}</button>
        ${this.isRefused ? html`<p role="alert">${strings.home.noInvitation}</p>` : nothing}
      </form>
      ${this.#recent()} ${this.isReader ? nothing : this.#templates()}
    </div>`;
  }

  #recent(): TemplateResult | typeof nothing {
    const recent = this.spaces
      .flatMap(space => space.recent.map(one => ({ ...one, space: listedTitle(space.name, '') })))
      .sort((a, b) => b.openedMs - a.openedMs)
      .slice(0, recentMax);
    if (recent.length === 0) return nothing;
    const several = this.spaces.length > 1;
    return html`<section aria-labelledby="recent">
      <h3 id="recent">${strings.home.recent}</h3>
      <ul class="rows">
        ${recent.map(
          ({ href, kind, title, space, openedMs }) =>
            html`<li>
              <a href=${href}
                >${icons[iconOf(kindOf(kind))]}<span class="row-name">${listedTitle(title)}</span
                ><span class="line">${several ? `${space}, ` : ''}${dayOf(openedMs)}</span></a
              >
            </li>`,
        )}
      </ul>
    </section>`;
  }

  #templates(): TemplateResult {
    const begin = (detail: Template) => () => tell(this, 'template-chosen', detail);
    return html`<section aria-labelledby="begin">
      <h3 id="begin">${strings.home.templates}</h3>
      <ul class="templates">
        ${templates.map(
          template =>
            html`<li>
              <button type="button" class="template" @click=${begin(template)}>
                <span class="name">${icons[iconOf(template.kind)]}${template.label}</span>
                <span class="line">${template.about}</span>
              </button>
            </li>`,
        )}
      </ul>
    </section>`;
  }
}

declare global {
  interface HTMLElementTagNameMap {
    'ws-home': WsHome;
  }
}
