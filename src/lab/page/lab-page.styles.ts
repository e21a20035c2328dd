import { css } from 'lit';

export const styles = css`
  :host {
    display: grid;
    grid-template-rows: 52px minmax(0, 1fr);
    height: 100dvh;
    font-variant-numeric: tabular-nums;
  }
  header {
    display: flex;
    align-items: center;
    gap: 6px;
    padding: 0 16px;
    border-bottom: 1px solid var(--line);
  }
  .brand {
    display: flex;
    align-items: center;
    gap: 8px;
    border-radius: var(--radius);
    color: var(--ink);
  }
  .lab {
    margin-right: 8px;
    font: 400 17px/24px var(--read);
  }
  .other {
    padding: 6px 8px;
    border-radius: var(--radius);
    color: var(--ink-2);
    text-decoration: none;
  }
  .other:hover {
    background: var(--line-soft);
    color: var(--ink);
  }
  .copy {
    margin-left: auto;
  }
  main {
    display: grid;
    grid-template:
      'story map aside' minmax(0, 1fr)
      'story loom loom' clamp(250px, 38%, 380px) / 336px minmax(0, 1fr) 340px;
    min-height: 0;
  }
  .story {
    grid-area: story;
    overflow: auto;
    border-right: 1px solid var(--line);
    background: var(--sheet);
    scrollbar-color: var(--line) transparent;
  }
  .map {
    grid-area: map;
    position: relative;
    min-width: 0;
    min-height: 0;
  }
  .tools {
    position: absolute;
    z-index: 1;
    inset: 11px 14px auto 16px;
    display: flex;
    gap: 6px;
    align-items: flex-start;
    pointer-events: none;
  }
  .tools > * {
    pointer-events: auto;
  }
  .tools p {
    flex: 1;
    color: var(--ink-3);
    font-size: 13px;
    line-height: 18px;
    pointer-events: none;
    text-wrap: balance;
  }
  aside {
    grid-area: aside;
    display: grid;
    gap: 18px;
    align-content: start;
    padding: 12px 16px 8px;
    overflow: auto;
    border-left: 1px solid var(--line);
    scrollbar-color: var(--line) transparent;
  }
  .story:focus-visible,
  aside:focus-visible {
    outline-offset: -2px;
  }
  .loom {
    grid-area: loom;
    display: grid;
    grid-template-rows: 44px minmax(0, 1fr) auto auto;
    min-width: 0;
    min-height: 0;
    border-top: 1px solid var(--line);
    background: var(--shade);
  }
  .as-table {
    min-height: 32px;
    padding: 0 8px;
    border-radius: var(--radius);
    color: var(--ink-2);
    font-size: 13.5px;
    white-space: nowrap;
  }
  .as-table:hover,
  .as-table[aria-pressed='true'] {
    background: var(--line-soft);
    color: var(--ink);
  }
  .verdict {
    display: flex;
    gap: 9px;
    align-items: center;
    min-height: 36px;
    padding: 6px 16px;
    border-top: 1px solid var(--line-soft);
    font-size: 14px;
    line-height: 20px;
  }
  .notice {
    display: flex;
    gap: 10px;
    margin: 16px 16px 0;
    padding: 10px 12px;
    border-radius: var(--radius);
    background: var(--broken-soft);
    font-size: 14px;
    line-height: 20px;
  }
  .notice .icon {
    margin-top: 1px;
    color: var(--broken);
  }
  /* It is opened from the end of the story, and seen there. */
  .other-play {
    position: sticky;
    z-index: 1;
    top: 0;
    display: flex;
    flex-wrap: wrap;
    gap: 6px 12px;
    align-items: center;
    justify-content: space-between;
    padding: 8px 16px 8px 24px;
    border-bottom: 1px solid var(--line);
    background: var(--sheet);
    font-size: 14px;
    line-height: 20px;
  }
  .loading {
    grid-column: 2 / -1;
    place-self: center;
    color: var(--ink-3);
  }
  @media (max-width: 1199px) {
    main {
      grid-template-columns: 276px minmax(0, 1fr) 300px;
    }
  }
  @media (min-width: 1200px) and (min-height: 500px) {
    .picture-central {
      grid-template-areas: 'story aside map' 'story loom loom';
      grid-template-columns: 336px minmax(0, 1fr) 380px;
    }
    .picture-central aside {
      border-right: 1px solid var(--line);
      border-left: 0;
    }
    .picture-central .tools {
      justify-content: end;
    }
    .picture-central .tools p {
      display: none;
    }
  }

  /* A phone: the map stays, the story goes by under it; turned, the Loom alone. */
  @media (max-width: 699px) {
    :host {
      display: block;
      height: auto;
    }
    header {
      height: 56px;
    }
    .other {
      display: none;
    }
    .copy span {
      position: absolute;
      width: 1px;
      height: 1px;
      overflow: hidden;
      clip-path: inset(50%);
    }
    main {
      display: flex;
      flex-direction: column;
    }
    .map {
      position: sticky;
      z-index: 2;
      top: 0;
      flex: none;
      height: 40dvh;
      min-height: 330px;
      background: var(--paper);
    }
    .tools {
      position: static;
      padding: 8px 16px;
    }
    .tools p {
      display: none;
    }
    /* What is scrolled to must not end up below the map. */
    .story,
    aside {
      overflow: visible;
    }
    .loom {
      display: block;
      order: 3;
    }
    .story {
      order: 1;
      border: 0;
    }
    aside {
      order: 2;
      border-left: 0;
      border-top: 1px solid var(--line);
    }
    /* The main picture comes first. */
    .picture-central aside {
      order: 0;
      max-height: 52dvh;
      overflow: auto;
      border: 0;
      border-bottom: 1px solid var(--line);
    }
    .picture-central .map {
      position: relative;
      order: 2;
    }
    lab-loom,
    lab-legend,
    .as-table {
      display: none;
    }
  }
  @media (orientation: landscape) and (max-height: 499px) {
    :host {
      display: grid;
      grid-template-rows: minmax(0, 1fr);
      height: 100dvh;
    }
    header,
    .story,
    .map,
    aside,
    .as-table {
      display: none;
    }
    main {
      display: grid;
      grid-template: 'loom' minmax(0, 1fr) / minmax(0, 1fr);
    }
    .loom {
      position: static;
      display: grid;
      border: 0;
    }
    lab-loom {
      display: block;
    }
  }
`;
