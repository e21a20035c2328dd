import { css } from 'lit';
import { onPhone } from '../../ui/media-controller.ts';

export const styles = css`
  :host {
    /*
     * A stacking context, so that a keystroke in the page does not paint it again; its popover
     * opens over the rest.
     */
    isolation: isolate;
    position: relative;
    z-index: 1;
    display: block;
  }
  header {
    display: flex;
    align-items: center;
    gap: 16px;
    height: 52px;
    padding: 0 16px;
    border-bottom: 1px solid var(--line);
  }
  .brand {
    color: inherit;
    text-decoration: none;
    display: flex;
    align-items: center;
    gap: 10px;
  }
  .brand {
    width: calc(var(--rail-width, 264px) - 17px);
    border-inline-end: 1px solid var(--line);
    height: 51px;
  }
  .menu {
    display: none;
  }
  .where {
    display: flex;
    flex: 1;
    gap: 8px;
    min-width: 0;
    font-size: 15px;
    line-height: 24px;
  }
  .space {
    flex: 0 1 auto;
    overflow: hidden;
    text-overflow: ellipsis;
    white-space: nowrap;
    color: var(--ink-3);
  }
  /* The name of the app stands there on a phone only, and until there is a better one. */
  .app {
    display: none;
  }
  /* Never cut off with a long name. */
  .titled .space + :is(h1, .space)::before {
    content: '/';
    content: '/' / '';
    padding-inline-end: 8px;
    color: var(--ink-3);
    font-weight: 400;
  }
  /* The document shows its own title, and screen readers find this one. */
  .where:not(.titled) h1 {
    position: absolute;
    width: 1px;
    height: 1px;
    clip-path: inset(50%);
  }
  h1 {
    flex: 0 1 auto;
    min-width: 0;
    overflow: hidden;
    text-overflow: ellipsis;
    white-space: nowrap;
    font-size: 15px;
    line-height: 24px;
    font-weight: 600;
  }
  .state {
    display: flex;
    align-items: center;
    gap: 12px;
    min-width: 0;
  }
  .avatars {
    display: flex;
    padding: 2px;
    isolation: isolate;
  }
  .avatars button {
    display: flex;
    border-radius: 50%;
  }
  .avatars > * + *,
  .people ws-avatar ~ * {
    margin-inline-start: -1px;
  }
  :is(.avatars > button, .people > *):not(.sr-only) {
    border-radius: 50%;
    box-shadow: 0 0 0 2px var(--paper);
  }
  .avatars .more {
    display: grid;
    place-items: center;
    width: 28px;
    height: 28px;
    background: var(--line-soft);
    color: var(--ink-2);
    font-size: 12px;
    font-weight: 600;
  }
  .avatars [aria-pressed='true'] {
    z-index: 1;
    box-shadow:
      0 0 0 2px var(--paper),
      0 0 0 4px var(--thread);
  }
  @media (hover: hover) {
    .avatars > button:not([aria-pressed='true']):hover {
      z-index: 1;
      box-shadow: 0 0 0 2px var(--line-control);
    }
  }
  @media (max-width: 899px) {
    .titled .space {
      display: none;
    }
    .titled .space + :is(h1, .space)::before {
      content: none;
    }
  }
  @media (max-width: 779px) {
    .brand {
      width: auto;
      border: 0;
    }
    .brand .wordmark {
      display: none;
    }
  }
  @media (max-width: 369px) {
    header:has(ws-reader) .app {
      visibility: hidden;
    }
  }
  @media ${onPhone} {
    header {
      gap: 8px;
      padding: 0 12px 0 16px;
    }
    .brand {
      display: none;
    }
    .where:not(.titled) .app {
      display: block;
    }
    .menu {
      display: grid;
      place-items: center;
      width: 44px;
      height: 44px;
      margin-inline-start: -12px;
      border-radius: var(--radius);
    }
    /* Set by ws-news.ts. */
    .menu::after {
      content: var(--news, none);
      position: absolute;
      padding: 4px;
      border-radius: 50%;
      background: var(--thread);
      translate: 12px -9px;
    }
    /* Looks no larger than it is important; reaches as far as a thumb needs. */
    .button {
      position: relative;
      min-height: 36px;
    }
    .button::after {
      content: '';
      position: absolute;
      inset: -5px 0;
    }
    /*
     * The state becomes the bar at the bottom: there is room for its words there, and the thumb is
     * near.
     */
    .state {
      display: var(--status-bar-display, flex);
      position: fixed;
      inset: auto 0 0;
      z-index: 2;
      flex-direction: row-reverse;
      justify-content: space-between;
      height: calc(56px + env(safe-area-inset-bottom));
      padding: 0 12px env(safe-area-inset-bottom);
      border-top: 1px solid var(--line);
      background: var(--paper);
    }
    /* On its side, whether people stand on the other or not. */
    ws-pill {
      margin-inline-end: auto;
    }
    .avatars .people {
      align-items: center;
      justify-content: flex-end;
      flex: none;
      min-width: 44px;
      min-height: 44px;
      border-radius: var(--radius);
      box-shadow: none;
    }
  }
`;
