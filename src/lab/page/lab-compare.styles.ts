import { css } from 'lit';

export const styles = css`
  dl {
    display: grid;
    grid-template-columns: auto 1fr;
    gap: 2px 14px;
    margin: 14px 0 0;
    font-size: 13.5px;
    line-height: 19px;
  }
  dt {
    font-weight: 600;
  }
  dd {
    margin: 0;
    color: var(--ink-2);
  }
  :host {
    display: block;
  }
  .invites {
    margin: 0 24px 32px;
    padding-top: 16px;
    border-top: 1px solid var(--line);
    color: var(--ink-2);
    font: 400 15px/22px var(--ui);
    text-wrap: pretty;
  }
  .trigger {
    margin-top: 10px;
  }
  dialog {
    width: 860px;
  }
  h2 {
    font: 600 20px/26px var(--read);
  }
  .scroll {
    margin: 14px -24px 0;
    padding: 0 24px 2px;
    overflow-x: auto;
    /* A shadow where the table goes on. */
    background:
      linear-gradient(to right, var(--paper) 40%, transparent) left / 40px 100% local no-repeat,
      linear-gradient(to left, var(--paper) 40%, transparent) right / 40px 100% local no-repeat,
      linear-gradient(to right, var(--line), transparent) left / 14px 100% no-repeat,
      linear-gradient(to left, var(--line), transparent) right / 14px 100% no-repeat;
  }
  table {
    width: 100%;
    border-collapse: collapse;
    font-size: 14px;
    line-height: 20px;
    font-variant-numeric: tabular-nums;
  }
  th,
  td {
    padding: 0 3px;
    border-top: 1px solid var(--line-soft);
    text-align: right;
    white-space: nowrap;
  }
  thead th {
    padding: 0 9px 6px;
    border: 0;
    color: var(--ink-3);
    font-weight: 400;
    vertical-align: bottom;
    white-space: normal;
  }
  th:first-child {
    padding-left: 0;
    text-align: left;
  }
  td button,
  th button {
    width: 100%;
    min-height: 40px;
    padding: 0 6px;
    border-radius: var(--radius);
    text-align: inherit;
  }
  th button {
    padding-left: 0;
    font-weight: 600;
  }
  td button:hover,
  th button:hover {
    color: var(--thread);
    text-decoration: underline;
    text-underline-offset: 4px;
  }
  .bar {
    display: block;
    height: 3px;
    margin: 2px 0 0 auto;
    border-radius: 2px;
    background: var(--thread);
  }
  .judged {
    min-width: 118px;
    text-align: left;
  }
  .judged button {
    display: flex;
    gap: 7px;
    align-items: center;
  }
  .safe .icon {
    color: var(--safe);
  }
  .broken {
    color: var(--broken);
  }
  .waits {
    padding: 10px 9px;
    color: var(--ink-3);
    text-align: left;
  }
  .none {
    padding: 0 9px;
    color: var(--ink-3);
  }
  /* On a phone the picture comes right below the story. */
  @media (max-width: 699px) {
    .invites {
      padding-block: 0 10px;
      border: 0;
    }
    .invites span {
      display: none;
    }
  }
`;
