import { css } from 'lit';

export const styles = css`
  :host {
    display: block;
    font-size: 15px;
    line-height: 22px;
  }
  p {
    margin: 8px 0;
    text-wrap: pretty;
  }
  b {
    font-weight: 600;
  }
  .waiting {
    color: var(--waiting);
  }
  p.quiet {
    color: var(--ink-3);
    font-size: 14px;
    line-height: 20px;
  }
  .actions {
    display: flex;
    flex-wrap: wrap;
    gap: 8px;
    margin: 12px 0;
  }
  code {
    display: block;
    padding: 10px 12px;
    border: 1px solid var(--line);
    border-radius: var(--radius);
    background: var(--sheet);
    font-size: 13px;
    line-height: 20px;
    overflow-wrap: anywhere;
    user-select: all;
  }
  summary {
    width: fit-content;
    padding: 11px 0;
    color: var(--ink-2);
    cursor: pointer;
  }
  form.actions {
    margin-top: 0;
  }
  input {
    flex: 1 1 200px;
    min-width: 0;
    padding: 7px 10px;
    border: 1px solid var(--line-control);
    border-radius: var(--radius);
    background: var(--sheet);
    color: inherit;
    font: inherit;
  }
  [role='status']:empty {
    margin: 0;
  }
`;
