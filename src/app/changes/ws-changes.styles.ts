import { css } from 'lit';

export const styles = css`
  dialog {
    width: 560px;
    overflow-wrap: anywhere;
  }
  ol {
    margin: 8px 0;
    padding: 0;
    list-style: none;
  }
  li {
    display: flex;
    justify-content: space-between;
    gap: 16px;
    padding: 6px 0;
    border-top: 1px solid var(--line);
  }
  .when {
    flex: none;
  }
  .when,
  .note,
  dd {
    margin: 0;
    color: var(--ink-2);
    font-size: 14px;
  }
  label {
    display: block;
    margin: 12px 0 4px;
  }
  select {
    width: 100%;
    min-height: 44px;
    padding: 0 8px;
    border: 1px solid var(--line);
    border-radius: var(--radius);
    background: var(--paper);
    color: inherit;
    font: inherit;
  }
  .check,
  summary {
    box-sizing: border-box;
    min-height: 44px;
    margin: 0;
    padding: 11px 0;
    cursor: pointer;
  }
  .check {
    display: flex;
    align-items: center;
    gap: 10px;
  }
  details .check {
    padding-inline-start: 16px;
  }
  .check input {
    flex: none;
    width: 20px;
    height: 20px;
    margin: 0;
    accent-color: var(--thread);
  }
  dd {
    white-space: pre-line;
  }
  a {
    color: inherit;
  }
  h3 {
    margin: 16px 0 0;
    padding-bottom: 4px;
    border-bottom: 1px solid var(--line);
    font-size: 15px;
  }
  dl {
    margin: 0;
  }
  dt,
  h3 + .note,
  [role='status']:not(:empty) {
    margin-top: 8px;
  }
`;
