import { css } from 'lit';

export const styles = css`
  :host {
    contain: layout style paint;
    display: block;
    min-height: 0;
    container-type: inline-size;
  }
  section {
    position: relative;
    display: grid;
    grid-template-columns:
      minmax(220px, 0.7fr) minmax(430px, 1.8fr)
      minmax(300px, 1.1fr) minmax(220px, 0.8fr);
    grid-template-rows: 100%;
    height: 100%;
    background: var(--shade);
    font-size: 13px;
    line-height: 18px;
  }
  .column {
    display: flex;
    flex-direction: column;
    min-width: 0;
    min-height: 0;
    padding: 8px 12px;
    overflow: auto;
    scrollbar-color: var(--line) transparent;
  }
  .column + .column {
    border-inline-start: 1px solid var(--line);
  }
  .column:focus-visible {
    outline-offset: -2px;
  }
  h2 {
    display: flex;
    flex-wrap: wrap;
    align-items: baseline;
    gap: 0 8px;
    margin-bottom: 4px;
    font-size: 13px;
    line-height: 18px;
    font-weight: 600;
  }
  .column:nth-of-type(4) h2 {
    padding-inline-end: 32px;
  }
  em {
    margin-inline-start: auto;
    font-style: normal;
    font-weight: 400;
    color: var(--ink-3);
  }
  .close {
    position: absolute;
    z-index: 1;
    top: 4px;
    inset-inline-end: 6px;
    display: grid;
    place-items: center;
    width: 28px;
    height: 28px;
    border-radius: var(--radius);
    color: var(--ink-3);
  }
  .close:hover {
    color: var(--ink);
    background: var(--line-soft);
  }
  h2:not(:first-child) {
    margin-top: 8px;
  }
  .grip {
    position: absolute;
    inset: 0 48px auto 0;
    height: 6px;
    cursor: ns-resize;
    touch-action: none;
  }
  .grip:hover {
    background: var(--line);
  }
  @media (max-width: 899px) {
    .grip {
      display: none;
    }
  }
  @media (pointer: coarse), (max-width: 899px) {
    .close {
      width: 44px;
      height: 44px;
      top: 0;
      inset-inline-end: 0;
    }
  }
  /* The events go below the others. */
  @container (min-width: 880px) and (max-width: 1199px) {
    section {
      grid-template-columns: minmax(200px, 0.7fr) minmax(400px, 1.5fr) minmax(280px, 1.1fr);
      grid-template-rows: 100% auto;
      overflow-y: auto;
    }
    .column:nth-of-type(3) h2:first-child {
      padding-inline-end: 32px;
    }
    .column:nth-of-type(4) {
      grid-column: 1 / -1;
      overflow: visible;
      border-inline-start: 0;
      border-top: 1px solid var(--line);
    }
  }
  /* Cards, one below the other. */
  @container (max-width: 879px) {
    section {
      display: block;
      height: 100%;
      overflow-y: auto;
      overscroll-behavior: contain;
    }
    .column {
      overflow: visible;
      padding: 14px 16px;
    }
    .column + .column {
      border-inline-start: 0;
      border-top: 1px solid var(--line);
    }
    .column:nth-child(2) h2 {
      padding-inline-end: 36px;
    }
    .close {
      position: sticky;
      z-index: 1;
      float: inline-end;
      margin: 0 0 -44px;
    }
    .column:nth-of-type(4) h2 {
      padding: 0;
    }
  }
`;
