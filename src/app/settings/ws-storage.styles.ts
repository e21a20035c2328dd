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
  .button {
    white-space: normal;
  }
  summary {
    padding: 11px 0;
    color: var(--ink-2);
    cursor: pointer;
  }
  b {
    font-weight: 600;
  }
  .safe {
    color: var(--safe);
  }
  .waiting {
    color: var(--waiting);
  }
  .quiet {
    color: var(--ink-3);
    font-size: 14px;
    line-height: 20px;
  }
  progress {
    width: 100%;
    accent-color: var(--thread);
  }
  .actions,
  ul {
    display: flex;
    flex-wrap: wrap;
    gap: 8px;
    margin: 16px 0 8px;
    padding: 0;
    list-style: none;
  }
  .steps {
    display: block;
    margin-top: 12px;
    border: 1px solid var(--line);
    border-radius: var(--radius-2);
  }
  .steps li + li {
    border-top: 1px solid var(--line-soft);
  }
  .steps :is(button, label) {
    display: flex;
    align-items: center;
    justify-content: space-between;
    gap: 12px;
    width: 100%;
    min-height: 44px;
    padding: 4px 14px;
    border-radius: var(--radius-2);
    text-align: start;
    cursor: pointer;
  }
  .steps :is(button, label):hover {
    background: var(--line-soft);
  }
  .steps :is(.icon, :disabled) {
    color: var(--ink-3);
  }
  .steps label:focus-within {
    outline: 2px solid var(--thread);
    outline-offset: 2px;
  }
  .link {
    flex: 1 1 240px;
    min-width: 0;
    padding: 7px 10px;
    border: 1px solid var(--line-control);
    border-radius: var(--radius);
    background: var(--sheet);
    color: inherit;
    font: inherit;
  }
  .cleared {
    display: flex;
    gap: 10px;
    align-items: start;
    padding: 10px 12px;
    border: 1px solid var(--line);
    border-radius: var(--radius-2);
    background: var(--sheet);
  }
  .said:empty {
    display: none;
  }
`;
