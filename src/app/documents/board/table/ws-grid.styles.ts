import { css } from 'lit';

export const rowPx = 36;

export const styles = css`
  :host {
    display: block;
    min-height: 0;
    font-size: 15px;
    line-height: 22px;
  }
  .scroller {
    height: 100%;
    overflow: auto;
    overflow-anchor: none;
    scroll-padding-block: ${rowPx}px;
    scrollbar-color: var(--line) transparent;
  }
  table {
    width: 100%;
    border-spacing: 0;
    table-layout: fixed;
    outline: none !important;
    font-variant-numeric: tabular-nums;
    white-space: nowrap;
    -webkit-user-select: none;
    user-select: none;
  }
  th,
  td {
    height: ${rowPx}px;
    padding: 0;
    box-shadow: inset 0 -1px var(--line-soft);
  }
  thead,
  tfoot {
    position: sticky;
    z-index: 2;
    background: var(--shade);
    color: var(--ink-2);
    font-size: 14px;
  }
  thead {
    top: 0;
  }
  tfoot {
    bottom: 0;
  }
  tfoot td {
    box-shadow: none;
  }
  th {
    width: 130px;
    font-weight: 600;
  }
  th.text {
    width: 190px;
  }
  th.date {
    width: 165px;
  }
  th.number {
    width: 120px;
  }
  th:is(.checkbox, .file) {
    width: 85px;
  }
  thead .end {
    width: 40px;
  }
  th ws-menu {
    display: flex;
    height: ${rowPx}px;
  }
  th ::part(trigger) {
    flex: 1;
    justify-content: flex-start;
    gap: 0;
    padding: 0 12px;
    border-radius: 0;
    outline-offset: -2px;
  }
  th.number ::part(trigger) {
    justify-content: flex-end;
  }
  th bdi {
    min-width: 0;
    overflow: hidden;
    text-overflow: ellipsis;
  }
  th span {
    margin-inline-start: 4px;
  }
  td:not(.end) {
    padding: 0 12px;
    overflow: hidden;
    text-overflow: ellipsis;
  }
  td.cell.edited {
    position: relative;
    overflow: visible;
  }
  td.number {
    text-align: end;
  }
  .box {
    display: inline-grid;
    place-items: center;
    width: 22px;
    height: 22px;
    border-radius: 4px;
    vertical-align: middle;
    cursor: pointer;
  }
  .box:hover,
  .cursor .box {
    box-shadow: inset 0 0 0 1px var(--line-control);
  }
  td:first-child {
    font-weight: 600;
  }
  .chip {
    display: inline-block;
    max-width: 100%;
    overflow: hidden;
    text-overflow: ellipsis;
    vertical-align: middle;
    padding: 0 10px;
    border: 1px solid var(--line);
    border-radius: 14px;
    color: var(--ink-2);
    font-size: 14px;
  }
  ws-avatar {
    --avatar: 22px;
    display: inline-block;
    margin-inline-end: 6px;
    vertical-align: middle;
  }
  ws-photo {
    width: 38px;
    height: 26px;
  }
  .misfit {
    color: var(--waiting);
  }
  .misfit .icon {
    display: inline;
    margin-inline-end: 4px;
    vertical-align: -3px;
    width: 14px;
  }
  del {
    position: relative;
    color: var(--ink-3);
  }
  ins {
    padding: 0 3px;
    background: color-mix(in oklch, var(--c) 22%, transparent);
    text-decoration: none;
  }
  .unseen > :first-child {
    box-shadow:
      inset 3px 0 var(--c),
      inset 0 -1px var(--line-soft);
  }
  table:focus-within [aria-selected='true']:not(.cursor) {
    background: var(--thread-soft);
  }
  table:focus .cursor {
    outline: 2px solid var(--thread);
    outline-offset: -2px;
  }
  table:focus-visible:not(:has(.cursor)) thead {
    outline: 2px solid var(--thread);
    outline-offset: -2px;
  }
  .end button {
    display: grid;
    place-items: center;
    width: 100%;
    height: ${rowPx}px;
    outline-offset: -2px;
    color: var(--ink-3);
  }
  @media (hover: hover) {
    tbody tr:not(:hover, .current) .end button {
      opacity: 0;
    }
  }
  .editor {
    position: absolute;
    inset: 0 0 auto;
    z-index: 1;
    width: 100%;
    min-height: ${rowPx}px;
    padding: 6px 12px;
    border: 0;
    outline: 2px solid var(--thread);
    outline-offset: -2px;
    background: var(--sheet);
    resize: none;
    -webkit-user-select: text;
    user-select: text;
  }
  .number .editor {
    text-align: end;
  }
  #options {
    position: absolute;
    top: 100%;
    left: 0;
    z-index: 3;
    min-width: 100%;
    max-width: 320px;
    padding: 4px;
    border: 1px solid var(--line-control);
    border-radius: var(--radius);
    background: var(--paper);
    font-weight: 400;
  }
  #options li {
    padding: 5px 8px;
    overflow: hidden;
    border-radius: 4px;
    text-overflow: ellipsis;
    cursor: pointer;
  }
  #options li:is(:hover, [aria-selected='true']) {
    background: var(--thread-soft);
  }
  @media (forced-colors: active) {
    [aria-selected='true'] {
      outline: 1px solid Highlight;
      outline-offset: -1px;
    }
  }
`;
