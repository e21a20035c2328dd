/**
 * Lets the sidebar and the panel show what is new. The code that finds it is loaded when the page is idle.
 */
import { css, html, type ReactiveControllerHost, type TemplateResult } from 'lit';
import { whenIdle } from '../../space/tab/when-idle.ts';
import { Following } from '../../ui/following.ts';
import type { SpaceSession } from '../session/space-session.ts';
import type { News } from './news.ts';

export class NewsController {
  /** Undefined until it is loaded, and in a session without a log. */
  news: News | undefined;
  readonly #session: Following<SpaceSession>;

  constructor(host: ReactiveControllerHost) {
    const loaded = new Following<News>(host, news => news.subscribe(() => host.requestUpdate()));
    this.#session = new Following(host, session => {
      const load = async (): Promise<void> => {
        this.news = (await import('./ws-news.ts')).newsOf(session);
        loaded.follow(this.news);
        host.requestUpdate();
      };
      whenIdle(() => void load().catch((error: unknown) => console.warn(error)));
      return () => undefined;
    });
  }

  follow(session: SpaceSession | undefined): void {
    if (session !== undefined) this.#session.follow(session);
  }
}

/** A count, or a dot for none. Its owner says the same in its description, so that its name stays. */
export const badge = (count: number): TemplateResult =>
  html`<span class="badge" aria-hidden="true" data-count=${count || ''}></span>`;

export const badgeStyles = css`
  .badge {
    display: inline-block;
    flex: none;
    min-width: 8px;
    min-height: 8px;
    margin-inline-start: auto;
    border-radius: 8px;
    background: var(--thread);
    color: var(--on-thread);
    font: 600 11px/16px var(--ui);
    forced-color-adjust: none;
  }
  .badge:not([data-count=''])::after {
    content: attr(data-count);
    padding: 0 5px;
  }
`;
