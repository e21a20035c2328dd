import { css, unsafeCSS } from 'lit';

/** The page's policy allows no `style` attribute. */
const orders = unsafeCSS(
  Array.from({ length: 8 }, (_, at) => `.order-${String(at)} { order: ${String(at)}; }`).join('\n'),
);

export const styles = css`
  ${orders}
  :host {
    display: flex;
    flex-direction: column;
    height: 100dvh;
    min-height: 620px;
    font: 14px/20px var(--ui);
  }
  b,
  h2 {
    font-weight: 600;
  }
  small,
  .note {
    font-size: 13px;
    color: var(--ink-2);
  }
  a {
    color: var(--thread);
  }
  .top,
  .try,
  footer,
  article header,
  .row {
    display: flex;
    align-items: center;
    gap: 8px;
  }
  .top {
    flex-wrap: wrap;
    padding: 10px 16px;
    border-bottom: 1px solid var(--line);
  }
  h1 {
    font: 600 17px/24px var(--read);
  }
  .top > small {
    flex: 1;
    margin-left: 8px;
  }
  .button[aria-pressed='true'] {
    border-color: var(--thread);
    background: var(--thread-soft);
  }
  /* It lies over the panes, so it moves nothing. */
  .problem {
    position: fixed;
    inset: auto 16px 44px;
    z-index: 2;
    color: var(--broken);
    font-weight: 600;
  }
  .problem span {
    display: block;
    width: fit-content;
    margin-inline: auto;
    padding: 8px 16px;
    border: 1px solid currentColor;
    border-radius: var(--radius-2);
    background: var(--sheet);
  }
  .try {
    min-height: 44px;
    padding: 2px 16px;
    background: var(--thread-soft);
  }
  .try > p {
    flex: 1;
  }
  .try > p b {
    margin-right: 4px;
  }
  .try > small {
    white-space: nowrap;
  }
  .try > .button {
    min-height: 28px;
  }
  main {
    display: flex;
    flex: 1;
    gap: 10px;
    min-height: 0;
    padding: 12px 16px;
    overflow-x: auto;
    background: var(--shade);
  }
  article {
    position: relative;
    display: flex;
    flex: 1;
    flex-direction: column;
    min-width: 216px;
  }
  article header {
    height: 30px;
    padding: 0 0 4px 2px;
    gap: 6px;
  }
  article header > .chip {
    width: 22px;
    height: 22px;
    margin: 0;
  }
  .status {
    flex: 1;
    overflow: hidden;
    white-space: nowrap;
    text-overflow: ellipsis;
  }
  .more {
    width: 26px;
    height: 26px;
    border-radius: var(--radius);
    color: var(--ink-2);
  }
  .more:hover,
  .item:hover:enabled {
    background: var(--line-soft);
  }
  .screen {
    flex: 1;
    min-height: 0;
    overflow: hidden;
    border: 1px solid var(--line);
    border-radius: var(--radius-2);
    background: var(--sheet);
  }
  iframe {
    display: block;
    width: 100%;
    height: 100%;
    border: 0;
  }
  .crashed {
    display: grid;
    place-content: center;
    justify-items: center;
    gap: 12px;
    height: 100%;
    padding: 16px;
    color: var(--ink-2);
    text-align: center;
  }
  .events .raft span {
    font-weight: 600;
  }
  article > .links {
    padding: 2px 2px 0;
    font-size: 13px;
    color: var(--broken);
  }
  .cut {
    display: grid;
    flex: none;
    place-items: center;
    width: 26px;
    background: linear-gradient(var(--broken) 50%, transparent 0) center / 2px 12px repeat-y;
  }
  .cut span {
    padding: 8px 0;
    background: var(--shade);
    color: var(--broken);
    font-weight: 600;
    writing-mode: vertical-rl;
  }
  .picker {
    display: none;
  }
  .panes {
    display: grid;
    flex: none;
    grid-template-columns: 0.95fr 0.95fr 1.2fr 1.1fr;
    grid-auto-rows: 226px;
    border-top: 1px solid var(--line);
    font-size: 13px;
  }
  section {
    display: flex;
    flex-direction: column;
    min-width: 0;
    padding: 10px 8px 4px 16px;
  }
  section + section {
    border-left: 1px solid var(--line);
  }
  h2 {
    margin: 0;
    font-size: 14px;
  }
  .note {
    margin-bottom: 4px;
  }
  select {
    padding: 0;
    border: 0;
    background: var(--paper);
    color: var(--ink);
    font: inherit;
    font-weight: 600;
    field-sizing: content;
  }
  .body {
    position: relative;
    display: flex;
    flex-direction: column;
    min-height: 0;
    overflow: auto;
    scrollbar-color: var(--line) transparent;
  }
  /* All of a log's cells fit, the newest included. */
  .body .log {
    display: flex;
    gap: 1px;
  }
  .body .log span {
    flex: 0 1 19px;
    min-width: 11px;
  }
  .body .who > * {
    white-space: nowrap;
  }
  footer {
    flex-wrap: wrap;
    gap: 0 24px;
    padding: 7px 16px;
    border-top: 1px solid var(--line);
    background: var(--sheet);
  }
  footer a {
    margin-left: auto;
  }
  .verdict.broken {
    font-weight: 600;
  }
  .menu {
    inset: auto;
    margin: 0;
    padding: 6px;
    overflow-y: auto;
    border: 1px solid var(--line);
    border-radius: var(--radius-2);
    background: var(--sheet);
    color: var(--ink);
    box-shadow: 0 8px 24px rgb(0 0 0 / 18%);
  }
  .menu p {
    padding: 8px 8px 4px;
    font-size: 13px;
    color: var(--ink-2);
  }
  .item {
    display: block;
    width: 100%;
    padding: 6px 8px;
    border-radius: var(--radius);
    text-align: start;
  }
  .item:disabled {
    color: var(--ink-3);
  }
  .item small {
    display: block;
  }
  .row {
    gap: 4px;
    padding: 2px 8px;
  }
  .row > span {
    flex: 1;
  }
  .toggle {
    min-width: 32px;
    height: 28px;
    padding: 0 8px;
    border: 1px solid var(--line);
    border-radius: var(--radius);
  }
  .toggle[aria-pressed='true'] {
    border-color: transparent;
    background: var(--thread);
    color: var(--on-thread);
  }
  /* The app is laid out for at least 320 px. */
  @media (min-width: 700px) {
    iframe {
      width: 125%;
      height: 125%;
      transform: scale(0.8);
      transform-origin: 0 0;
    }
  }
  @media (max-width: 1179px) {
    :host {
      height: auto;
    }
    main {
      flex: none;
      height: 460px;
    }
    .panes {
      grid-template-columns: 1fr 1fr;
    }
    section:nth-child(3) {
      border-left: 0;
    }
    section:nth-child(n + 3) {
      border-top: 1px solid var(--line);
    }
    footer {
      position: sticky;
      bottom: 0;
    }
  }
  @media (max-width: 699px) {
    .top {
      gap: 6px;
    }
    .top > small {
      flex-basis: 100%;
      margin: -6px 0 0;
    }
    .top .button {
      flex: 1;
      padding: 0 8px;
    }
    .try {
      flex-wrap: wrap;
      padding: 8px 16px;
    }
    .try > p {
      flex-basis: 100%;
    }
    .try > small {
      flex: 1;
    }
    .try > .button,
    .toggle,
    .item,
    .more,
    .picker button {
      min-width: 44px;
      min-height: 44px;
    }
    .picker {
      display: flex;
      padding: 4px 16px 0;
      overflow-x: auto;
      background: var(--shade);
    }
    .picker > span {
      display: flex;
    }
    .picker > span + span {
      border-left: 2px dashed var(--broken);
    }
    .picker button {
      padding: 0 8px;
      border-bottom: 2px solid transparent;
      white-space: nowrap;
    }
    .picker [aria-pressed='true'] {
      border-color: var(--thread);
      font-weight: 600;
    }
    main {
      display: grid;
      height: 480px;
      padding-top: 4px;
    }
    /* A frame without a box would get no animation frames, and its app waits for one. */
    article {
      grid-area: 1 / 1;
    }
    article:not(.shown) {
      visibility: hidden;
    }
    article header {
      height: 48px;
    }
    .cut {
      display: none;
    }
    .panes {
      grid-template-columns: minmax(0, 1fr);
      grid-auto-rows: auto;
    }
    section {
      max-height: 320px;
    }
    section + section {
      border-top: 1px solid var(--line);
      border-left: 0;
    }
    footer {
      position: static;
    }
  }
`;
