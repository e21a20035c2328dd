import { css } from 'lit';

export const styles = css`
  :host {
    display: block;
  }
  div {
    margin-top: 16px;
    padding: 10px 12px;
    border: 1px solid var(--line);
    border-radius: var(--radius);
    background: var(--sheet);
    font-size: 14px;
    line-height: 20px;
    text-wrap: pretty;
    overflow-wrap: anywhere;
  }
  b {
    font-weight: 600;
  }
  .meaning {
    margin-top: 4px;
    color: var(--ink-2);
    font-size: 13px;
    line-height: 18px;
  }
`;
