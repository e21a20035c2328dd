import { css } from 'lit';

export const styles = css`
  .line {
    position: absolute;
    left: 50%;
    bottom: 20px;
    translate: -50% 0;
    display: flex;
    align-items: center;
    gap: 8px;
    width: max-content;
    max-width: calc(100% - 32px);
    padding: 4px 6px 4px 14px;
    border: 1px solid var(--line);
    border-radius: var(--radius-2);
    background: var(--paper);
    font-size: 14px;
    line-height: 20px;
  }
  .line[raised] {
    top: var(--notice-top, 8px);
    bottom: auto;
    z-index: 2;
  }
  b {
    font-weight: 600;
    font-variant-numeric: tabular-nums;
  }
  .link {
    min-height: 24px;
    padding: 0 4px;
    color: var(--thread);
    font-weight: 600;
  }
  .link:hover {
    text-decoration: underline;
    text-underline-offset: 3px;
  }
  .close {
    display: grid;
    place-items: center;
    flex: none;
    width: 28px;
    height: 28px;
    border-radius: var(--radius);
    color: var(--ink-3);
  }
  .close:hover {
    color: var(--ink);
    background: var(--line-soft);
  }
  .close .icon {
    width: 15px;
    height: 15px;
  }
  section {
    position: absolute;
    inset: 0;
    z-index: 1;
    overflow-y: auto;
    background: var(--sheet);
    scrollbar-color: var(--line) transparent;
  }
  .text {
    max-width: calc(var(--measure) + 120px);
    margin: 0 auto;
    padding: 40px 24px 64px;
  }
  header {
    display: flex;
    flex-wrap: wrap;
    align-items: start;
    justify-content: space-between;
    gap: 12px 16px;
  }
  header > div {
    flex: 1 1 280px;
  }
  h2 {
    font: 600 24px/32px var(--read);
    outline: none;
  }
  h3 {
    margin-top: 24px;
    font: 600 15px/24px var(--ui);
  }
  .sum {
    margin-top: 4px;
    color: var(--ink-2);
    font-size: 14px;
    line-height: 20px;
    text-wrap: pretty;
  }
  figure {
    margin: 32px 0 0;
  }
  figure svg {
    width: 100%;
    max-height: 120px;
  }
  .lane {
    fill: none;
    stroke: var(--c);
    stroke-width: 2.4;
  }
  circle {
    fill: var(--c);
    stroke: var(--sheet);
    stroke-width: 1;
  }
  text {
    fill: var(--ink-3);
    font: 500 10px var(--ui);
    text-anchor: middle;
  }
  .who {
    fill: var(--ink-2);
    font-weight: 600;
  }
  figcaption {
    color: var(--ink-2);
    font-size: 13px;
    line-height: 20px;
    text-align: center;
  }
  li {
    display: grid;
    grid-template-columns: minmax(0, 1fr) auto;
    gap: 4px 24px;
    align-items: baseline;
    padding: 12px 0;
    border-bottom: 1px solid var(--line-soft);
    scroll-margin: 24px;
  }
  .words {
    font: 400 17px/28px var(--read);
    white-space: pre-wrap;
    overflow-wrap: anywhere;
  }
  .place {
    font-weight: 600;
    font-size: 14px;
  }
  li > div {
    --c: var(--waiting);
    overflow-wrap: anywhere;
  }
  li.conflict {
    grid-template-columns: minmax(0, 1fr);
    gap: 8px;
  }
  .versions {
    display: grid;
    grid-template-columns: repeat(auto-fit, minmax(240px, 1fr));
    gap: 12px;
  }
  .version {
    display: grid;
    grid-template-rows: auto 1fr auto;
    gap: 8px;
    padding: 8px 14px 14px;
    border: 1px solid var(--line);
    border-radius: var(--radius-2);
  }
  .version .words {
    overflow-x: auto;
  }
  .version .button {
    justify-self: start;
  }
  table {
    border-collapse: collapse;
    font: 400 15px/22px var(--ui);
    overflow-wrap: normal;
  }
  th,
  td {
    padding: 4px 12px;
    border: 1px solid var(--line);
    text-align: start;
  }
  .words > em {
    color: var(--ink-2);
  }
  ins {
    background: color-mix(in oklch, var(--c) 20%, transparent);
    text-decoration: none;
  }
  del {
    color: var(--ink-3);
  }
  .acts {
    display: flex;
    flex-wrap: wrap;
    gap: 4px 8px;
    justify-content: end;
    color: var(--ink-2);
    font-size: 14px;
  }
  @media (max-width: 699px) {
    li {
      grid-template-columns: minmax(0, 1fr);
    }
    .acts {
      justify-content: start;
    }
    .line {
      bottom: 12px;
    }
    /* The picture shrinks, and they with it. */
    text {
      font-size: 14px;
    }
  }
  /* Above the editor's toolbar. */
  @media (pointer: coarse) {
    .line {
      bottom: 60px;
    }
  }
  @media (pointer: coarse), (max-width: 699px) {
    .link,
    .close {
      min-width: 44px;
      min-height: 44px;
    }
  }
`;
