import { css } from 'lit';

export const styles = css`
  :host {
    display: block;
    font-size: 13.5px;
    line-height: 20px;
  }
  h2 {
    font: 600 14px/20px var(--ui);
    font-variant-numeric: tabular-nums;
  }
  .role {
    color: var(--ink-2);
  }
  dl {
    display: grid;
    grid-template-columns: 0.8fr 1fr;
    column-gap: 16px;
    margin: 8px 0 0;
  }
  .line {
    display: grid;
    grid-template-columns: auto 1fr;
    align-content: start;
  }
  .wide,
  .line:has(.meaning) {
    grid-column: 1 / -1;
  }
  dt button {
    min-height: 22px;
    color: var(--ink-3);
    text-decoration: underline dotted 1px var(--line-control);
    text-underline-offset: 4px;
  }
  dt button:hover {
    color: var(--ink);
  }
  dd {
    font: 400 12.5px/22px var(--mono);
    text-align: right;
  }
  .meaning {
    grid-column: 1 / -1;
    margin: 2px 0 8px;
    padding-left: 10px;
    border-left: 2px solid var(--thread);
    color: var(--ink-2);
    font: 400 13.5px/19px var(--ui);
    text-align: left;
    text-wrap: pretty;
  }
  .phi li {
    display: grid;
    grid-template-columns: 44px 1fr 34px;
    align-items: center;
    gap: 8px;
    line-height: 19px;
  }
  .track {
    position: relative;
    height: 5px;
    border-radius: 3px;
    background: var(--line-soft);
  }
  .track i {
    position: absolute;
    inset: 0 auto 0 0;
    border-radius: 3px;
    background: var(--c);
  }
  .track b {
    position: absolute;
    top: -3px;
    width: 1.5px;
    height: 11px;
    background: var(--ink-3);
  }
  .gone .figure {
    color: var(--broken);
  }
  .figure {
    font: 400 12px/19px var(--mono);
    text-align: right;
  }
`;
