import { css } from 'lit';

export const styles = css`
  :host {
    display: flex;
    flex-wrap: wrap;
    gap: 16px;
    font-size: 14px;
    line-height: 19px;
  }
  :host > * {
    flex: 1 1 100%;
    min-width: 0;
  }
  /* In the centre of the page, a drawing grows and the next block stands beside it. */
  :host > .tall {
    flex: 3 1 390px;
  }
  :host > .tall + section {
    flex: 1 1 200px;
  }
  :host > .tall:has(+ .tall),
  :host > .tall + .tall {
    flex: 1 1 280px;
  }
  h2 {
    margin-bottom: 4px;
    font: 600 14px/20px var(--ui);
  }
  .note,
  .legend,
  .mark {
    margin-top: 4px;
    color: var(--ink-3);
    font-size: 12.5px;
    line-height: 16px;
  }
  /* --k is the colour of a thing, from its tone or else from its device. */
  .hued {
    --k: var(--c);
  }
  .safe {
    --k: var(--safe);
  }
  .waiting {
    --k: var(--waiting);
  }
  .broken {
    --k: var(--broken);
  }
  .lit {
    --k: var(--thread);
  }
  .muted {
    --k: var(--ink-3);
  }
  .span {
    color: var(--k);
    white-space: pre-wrap;
  }
  .span.hued,
  .span.lit,
  .span.broken {
    font-weight: 600;
  }
  .controls {
    display: flex;
    flex-wrap: wrap;
    gap: 6px 14px;
    margin-bottom: -4px;
  }
  label {
    display: flex;
    gap: 6px;
    align-items: center;
    color: var(--ink-2);
  }
  select {
    min-height: 28px;
    padding: 0 4px;
    border: 1px solid var(--line-control);
    border-radius: var(--radius);
    background: var(--sheet);
    color: var(--ink);
    font: inherit;
  }
  /* Tables of one column line up below each other. */
  tbody th:nth-last-child(2) {
    width: 1%;
    min-width: 46px;
    padding-right: 14px;
    white-space: nowrap;
  }
  .struck {
    text-decoration: line-through;
  }
  table {
    width: 100%;
    border-collapse: collapse;
  }
  th,
  td {
    padding: 3px 8px 3px 0;
    text-align: left;
    vertical-align: top;
  }
  :is(th, td):last-child {
    padding-right: 0;
  }
  th {
    color: var(--ink-2);
    font-weight: 400;
  }
  thead th {
    color: var(--ink-3);
    font-size: 12.5px;
    line-height: 16px;
    vertical-align: bottom;
  }
  tbody :is(th, td) {
    border-top: 1px solid var(--line-soft);
  }
  th button {
    min-height: 24px;
    color: var(--thread);
    text-align: left;
  }
  th button:hover {
    text-decoration: underline;
  }
  tr:has(button) > * {
    padding-block: 1px;
    vertical-align: middle;
  }
  tr:has([aria-pressed='true']) {
    background: var(--thread-soft);
  }
  .bars {
    display: grid;
    grid-template-columns: auto minmax(60px, 1fr) auto;
    gap: 3px 8px;
    align-items: center;
  }
  .track {
    position: relative;
    height: 10px;
    border-radius: 3px;
    background: var(--line-soft);
  }
  .track i {
    position: absolute;
    inset-block: 0;
    min-width: 2px;
    border-radius: 3px;
    background: var(--k, var(--thread));
  }
  .track b {
    position: absolute;
    inset-block: -6px;
    width: 1.5px;
    background: var(--ink);
  }
  .figure {
    font-size: 13px;
    text-align: right;
  }
  .mark {
    grid-column: 2 / -1;
    margin: 0;
  }
  .mark::before {
    color: var(--ink);
    content: '| ';
    font-weight: 600;
  }
  svg {
    display: block;
    width: 100%;
    max-height: max(260px, 42vh);
  }
  text {
    font: 400 11.5px var(--ui);
    fill: var(--ink-3);
  }
  .middle {
    text-anchor: middle;
  }
  .end {
    text-anchor: end;
  }
  path,
  polyline {
    fill: none;
    stroke: var(--k, var(--ink-3));
    stroke-linejoin: round;
  }
  polyline {
    stroke-width: 1.8;
  }
  .axis {
    stroke: var(--line-control);
  }
  .threshold {
    stroke: var(--broken);
    stroke-dasharray: 4 3;
  }
  .limit {
    fill: var(--broken);
  }
  .legend {
    display: flex;
    flex-wrap: wrap;
    gap: 0 12px;
    margin: 0;
  }
  .legend span::before {
    display: inline-block;
    width: 12px;
    margin-right: 4px;
    border-top: 2px solid var(--k, var(--ink-3));
    content: '';
    vertical-align: middle;
  }
  .edge.muted path {
    stroke: var(--line);
  }
  .edge:is(.lit, .broken) path {
    stroke-width: 2;
  }
  .edge text,
  .limit {
    paint-order: stroke;
    stroke: var(--paper);
    stroke-width: 4px;
  }
  .node rect {
    fill: var(--sheet);
    stroke: var(--k, var(--line-control));
  }
  .node text {
    fill: var(--ink);
  }
  .node.muted rect {
    stroke: var(--line);
  }
  .node.muted text {
    fill: var(--ink-3);
  }
  .node.lit rect {
    fill: var(--thread-soft);
    stroke-width: 2;
  }
  .node.broken rect {
    fill: var(--broken-soft);
    stroke-width: 2;
  }
`;
