import { css } from 'lit';

export const styles = css`
  h2 {
    font: 600 21px/28px var(--read);
  }
  fieldset {
    min-width: 0;
    margin: 0 0 16px;
    padding: 0;
    border: 0;
  }
  legend {
    padding: 0 0 4px;
    color: var(--ink-3);
    font-size: 13px;
    line-height: 20px;
  }
  label {
    display: flex;
    gap: 12px;
    align-items: start;
    padding: 6px 8px;
    margin: 0 -8px;
    border-radius: var(--radius);
    cursor: pointer;
  }
  label:hover {
    background: var(--line-soft);
  }
  label.disabled {
    color: var(--ink-3);
    cursor: default;
    background: none;
  }
  input {
    flex: none;
    width: 16px;
    height: 16px;
    margin: 3px 0 0;
    accent-color: var(--thread);
  }
  small {
    display: block;
    color: var(--ink-3);
    font-size: 13px;
    line-height: 18px;
    overflow-wrap: anywhere;
  }
  .quiet {
    color: var(--ink-3);
    font-size: 13px;
    line-height: 18px;
  }
  .choices p:not(:empty) {
    flex: 1 1 200px;
    color: var(--ink-2);
    font-size: 14px;
  }
`;
