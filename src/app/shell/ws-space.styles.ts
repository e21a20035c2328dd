import { css } from 'lit';
import { onPhone } from '../../ui/media-controller.ts';

export const styles = css`
  :host {
    display: grid;
    grid-template: auto auto minmax(0, 1fr) auto / auto minmax(0, 1fr) auto;
    box-sizing: border-box;
    height: 100vh;
    height: 100dvh;
    overflow: hidden;
    background: var(--paper);
    color: var(--ink);
    font: 400 15px/24px var(--ui);
  }
  ws-topbar,
  .notices {
    grid-column: 1 / -1;
  }
  /* At the top they would move the document and the list of documents under the pointer. */
  .bars {
    grid-area: 5 / 1 / auto / -1;
  }
  ws-rail {
    grid-area: 3 / 1;
    width: var(--rail-width, 264px);
    border-inline-end: 1px solid var(--line);
    background: var(--shade);
  }
  .unknown {
    max-width: var(--measure);
    margin: 0 auto;
    padding: 48px 24px;
  }
  .unknown h2 {
    margin: 0 0 8px;
    font: 600 24px/32px var(--read);
  }
  .unknown .ways {
    display: flex;
    flex-wrap: wrap;
    gap: 8px;
    margin-top: 24px;
  }
  .unknown a.button {
    color: inherit;
    text-decoration: none;
  }
  main {
    grid-area: 3 / 2;
    position: relative;
    min-width: 0;
    min-height: 0;
    background: var(--sheet);
  }
  /* What floats at the top of the document begins below what stands there. */
  main {
    --bar: 0px;
    --notice-top: calc(var(--bar) + 8px);
    box-sizing: border-box;
    padding-top: var(--bar);
  }
  main:has(> ws-unseen[shown]) {
    --bar: 44px;
  }
  main:has(> .following) {
    --notice-top: calc(var(--bar) + 72px);
  }
  ws-unseen {
    position: absolute;
    inset: 0 0 auto;
    height: var(--bar);
  }
  .document {
    display: contents;
  }
  /* What is in them would stand there without them. */
  ws-settings:not(:defined) {
    display: none;
  }
  ws-panel {
    grid-area: 3 / 3;
    width: 300px;
    border-inline-start: 1px solid var(--line);
    background: var(--paper);
  }
  ws-network,
  .failed {
    grid-area: 4 / 1 / auto / -1;
    border-top: 1px solid var(--line);
  }
  ws-network {
    height: var(--dock-height, clamp(min(300px, 50vh), 38vh, 380px));
  }
  .failed {
    display: flex;
    align-items: center;
    gap: 16px;
    margin: 0;
    padding: 12px 16px;
    background: var(--shade);
  }
  .following {
    position: absolute;
    left: 50%;
    top: calc(var(--bar) + 10px);
    translate: -50% 0;
    display: flex;
    gap: 10px;
    margin: 0;
    padding: 3px 12px;
    border: 1px solid var(--line);
    border-radius: var(--radius-2);
    background: var(--paper);
    font-size: 13px;
    line-height: 24px;
  }
  .following button {
    color: var(--thread);
    font-weight: 600;
  }
  .status {
    position: absolute;
    left: 50%;
    bottom: 20px;
    translate: -50% 0;
    width: max-content;
    max-width: min(440px, 100% - 32px);
    padding: 5px 14px;
    border: 1px solid var(--line);
    border-radius: var(--radius-2);
    background: var(--paper);
    font-size: 14px;
    line-height: 20px;
    text-wrap: balance;
    pointer-events: none;
  }
  /* One message at a time: a remark, or else what was merged, or else who is here. */
  ws-merged[says] ~ .status:not(.remark) {
    clip-path: inset(50%);
  }
  .status[raised] {
    top: var(--notice-top);
    bottom: auto;
    z-index: 2;
  }
  .status:empty {
    visibility: hidden;
    border-color: transparent;
    background: none;
  }
  @media ${onPhone} {
    :host {
      grid-template-columns: minmax(0, 1fr);
      padding-bottom: calc(56px + env(safe-area-inset-bottom));
    }
    main {
      grid-area: 3 / 1;
    }
    ws-panel,
    ws-rail,
    ws-network {
      grid-area: 3 / 1;
      z-index: 1;
      width: auto;
      height: auto;
      border: 0;
    }
    /* So that one sees what one looks back at. */
    ws-panel:is([tab='history'], [tab='comments']) {
      align-self: end;
      height: 46%;
      border-top: 1px solid var(--line);
    }
    .status {
      bottom: 12px;
    }
    /* The keyboard leaves little height, so the status bar gives up its own. */
    :host([typing]) {
      --status-bar-display: none;
      padding-bottom: 0;
    }
    :host([typing]) :is(ws-keep-open, ws-arrival, ws-name-prompt:not(:focus-within)) {
      display: none;
    }
  }
  /* Above the editor's toolbar. */
  @media (pointer: coarse) {
    .status {
      bottom: 60px;
    }
  }
  /* From the browser's own menu: see ui/tokens.css. */
  @media print {
    :host {
      display: block;
      height: auto;
      padding: 0;
      overflow: visible;
      background: none;
    }
    ws-topbar,
    .notices,
    .bars,
    ws-rail,
    ws-panel,
    ws-network,
    .failed,
    main > :not(slot, .document) {
      display: none !important;
    }
    main {
      background: none;
    }
    .document > * {
      contain: none;
      height: auto;
      overflow: visible;
    }
  }
`;
