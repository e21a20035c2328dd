/** In the sidebar: the other spaces of this device, with a dot on those that have news. */
import { LitElement, css, html, nothing, type TemplateResult } from 'lit';
import { customElement, property, state } from 'lit/decorators.js';
import { icons } from '../../ui/all-icons.ts';
import { base } from '../../ui/base.styles.ts';
import { Following } from '../../ui/following.ts';
import { badge, badgeStyles } from '../news/news-controller.ts';
import type { ListedSpace, SpaceList } from '../session/space-list-session.ts';
import { hasNews, watchNews } from '../session/space-news.ts';
import { strings } from './strings.ts';
import { styles as railStyles } from './ws-rail.styles.ts';
import { isUntitled, listedTitle } from '../documents/listed-title.ts';

const styles = css`
  :host {
    flex: none;
  }
  nav {
    flex: none;
    max-height: 24dvh;
    padding-block: 8px 2px;
    border-top: 1px solid var(--line);
  }
  h2 {
    padding: 0 8px;
  }
`;

/** A first visit to the app leaves an empty space behind. */
const isUsed = ({ spaceId, name, documents }: ListedSpace): boolean =>
  documents > 1 || !isUntitled(name) || hasNews(spaceId);

@customElement('ws-other-spaces')
export class WsOtherSpaces extends LitElement {
  static override styles = [base, railStyles, badgeStyles, styles];

  @property({ attribute: false }) spaceList: SpaceList | undefined;
  @state() private spaces: readonly ListedSpace[] = [];
  readonly #following = new Following<SpaceList>(this, spaceList => {
    const ended = new AbortController();
    const read = (): void => void spaceList.spaces().then(spaces => (this.spaces = spaces), console.warn);
    // Spaces are added in other tabs, and in Settings.
    for (const type of ['focus', 'hashchange']) addEventListener(type, read, ended);
    ended.signal.addEventListener(
      'abort',
      watchNews(() => this.requestUpdate()),
    );
    read();
    return () => ended.abort();
  });

  protected override willUpdate(): void {
    if (this.spaceList !== undefined) this.#following.follow(this.spaceList);
  }

  override render(): TemplateResult | typeof nothing {
    const others = this.spaces.filter(space => !space.isOpen && isUsed(space));
    if (others.length === 0) return nothing;
    return html`<nav aria-labelledby="title">
      <h2 id="title">${strings.rail.otherSpaces}</h2>
      <ul>
        ${others.map(itemOf)}
      </ul>
    </nav>`;
  }
}

function itemOf({ spaceId, href, name }: ListedSpace): TemplateResult {
  const isNew = hasNews(spaceId);
  return html`<li>
    <a class="item" href=${href} aria-description=${isNew ? strings.home.news : nothing}
      >${icons.people}<span class="title">${listedTitle(name)}</span>${isNew ? badge(0) : nothing}</a
    >
  </li>`;
}

declare global {
  interface HTMLElementTagNameMap {
    'ws-other-spaces': WsOtherSpaces;
  }
}
