import { css } from 'lit';

export const gridStyles = css`
  .grid {
    position: relative;
    margin: 20px 0 8px;
    overflow-x: auto;
    border: 1px solid var(--line);
    border-radius: var(--radius);
    background: var(--sheet);
  }
  table {
    width: 100%;
    border-spacing: 0;
    font-size: 15px;
    line-height: 20px;
  }
  th,
  td {
    padding: 6px;
    font-weight: 400;
  }
  thead th {
    max-width: 96px;
    overflow: hidden;
    color: var(--ink-2);
    font-size: 13px;
    text-overflow: ellipsis;
    white-space: nowrap;
  }
  /* Upright names leave room for ten people beside both panels. */
  .crowded .person {
    padding-inline: 0;
  }
  .crowded thead th {
    vertical-align: bottom;
  }
  .crowded th.person span {
    display: inline-block;
    max-height: 112px;
    overflow: hidden;
    text-overflow: ellipsis;
    vertical-align: bottom;
    writing-mode: vertical-rl;
  }
  .crowded .person .reply {
    width: 26px;
  }
  tbody :is(th, td) {
    border-top: 1px solid var(--line-soft);
  }
  tr > th:first-child {
    position: sticky;
    inset-inline-start: 0;
    width: 100%;
    min-width: 136px;
    padding-inline-start: 12px;
    background: var(--sheet);
    text-align: start;
    overflow-wrap: anywhere;
  }
  th small {
    display: block;
    color: var(--ink-3);
    font-size: 13px;
    line-height: 18px;
  }
  .best .sum {
    color: var(--safe);
    font-weight: 600;
  }
  td ws-menu {
    color: var(--ink-3);
  }
  .replies {
    display: flex;
    gap: 2px;
  }
  .reply {
    display: flex;
    align-items: center;
    justify-content: center;
    width: 40px;
    height: 36px;
    margin: auto;
    color: var(--ink-3);
  }
  button.reply {
    border: 1px solid var(--line);
    border-radius: var(--radius);
  }
  button.reply:hover {
    border-color: var(--line-control);
  }
  button.reply[aria-pressed='true'] {
    border: 2px solid;
  }
  .reply.yes:not([aria-pressed='false']) {
    color: var(--safe);
  }
  .reply.maybe:not([aria-pressed='false']) {
    color: var(--waiting);
  }
  .reply.no[aria-pressed='true'] {
    color: var(--ink);
  }
  .closed {
    margin-top: 16px;
    padding: 12px 14px;
    border-radius: var(--radius);
    background: var(--shade);
    font-size: 14px;
    line-height: 20px;
  }
  .closed div,
  .new {
    display: flex;
    align-items: center;
    gap: 8px;
  }
  .closed div {
    flex-wrap: wrap;
    margin-top: 8px;
  }
  .closed div strong {
    flex: 1 1 200px;
  }
  .missing {
    margin-top: 8px;
    color: var(--ink-3);
    font-size: 14px;
    overflow-wrap: anywhere;
  }
  @media (pointer: coarse), (max-width: 699px) {
    button.reply {
      width: 44px;
      height: 44px;
    }
  }
  .swipe {
    display: none;
    color: var(--ink-2);
    font-size: 13px;
    text-align: end;
  }
  @media (max-width: 699px) {
    .swipe {
      display: block;
    }
  }
`;
