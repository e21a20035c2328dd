import { css } from 'lit';

export const styles = css`
  :host {
    display: block;
    min-height: 0;
  }
  svg {
    width: 100%;
    height: 100%;
  }
  line {
    stroke-linecap: round;
  }
  .other {
    stroke: var(--line-control);
    stroke-width: 1;
  }
  .link {
    stroke: var(--safe);
  }
  text {
    font: 500 11px var(--ui);
    text-anchor: middle;
    fill: var(--ink-2);
    font-variant-numeric: tabular-nums;
  }
  /* Readable on whatever line runs behind it. */
  .name {
    paint-order: stroke;
    stroke: var(--shade);
    stroke-width: 4px;
    stroke-linejoin: round;
  }
  .note {
    font-size: 10px;
    font-weight: 400;
  }
  .name.start {
    text-anchor: start;
  }
  .name.end {
    text-anchor: end;
  }
  .many .name {
    display: none;
  }
  .many .node:hover .name {
    display: block;
  }
  .disc {
    fill: var(--tab);
  }
  .ring {
    fill: var(--shade);
    stroke: var(--thread);
    stroke-width: 2;
  }
  .initials {
    font-size: 11px;
    font-weight: 600;
    fill: var(--on-peer);
  }
  .away .disc {
    fill: var(--shade);
    stroke: var(--tab);
    stroke-width: 1.5;
  }
  .away .initials {
    fill: var(--ink-2);
  }
  .run {
    fill: var(--tab, var(--ink-3));
    stroke: var(--shade);
    stroke-width: 1;
  }
`;
