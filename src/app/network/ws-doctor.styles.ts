import { css } from 'lit';

export const styles = css`
  :host {
    display: block;
  }
  .head {
    display: flex;
    align-items: center;
    justify-content: space-between;
    gap: 16px;
    margin-top: 16px;
  }
  h4 {
    margin: 0;
    font: 600 15px/24px var(--ui);
  }
  ol {
    margin: 8px 0 0;
    padding: 0;
    list-style: none;
  }
  li {
    display: grid;
    grid-template-columns: 20px 1fr;
    gap: 0 12px;
    padding: 8px 0;
  }
  .mark {
    display: grid;
    place-items: center;
    grid-row: span 3;
    align-self: start;
    width: 20px;
    height: 20px;
    margin-top: 2px;
    border: 2px solid var(--line-control);
    border-radius: 50%;
  }
  .mark .icon {
    width: 12px;
    height: 12px;
    stroke-width: 3;
  }
  .ok .mark {
    border-color: var(--safe);
    background: var(--safe);
    color: var(--sheet);
  }
  .warning .mark {
    border-color: var(--waiting);
    color: var(--waiting);
  }
  .failed .mark {
    border-color: var(--broken);
    background: var(--broken);
    color: var(--sheet);
  }
  .unneeded .mark {
    border-style: dotted;
  }
  .title {
    font-weight: 600;
    line-height: 24px;
  }
  .detail,
  .action {
    grid-column: 2;
    color: var(--ink-2);
    font-size: 14px;
    line-height: 20px;
    text-wrap: pretty;
  }
  .action {
    padding-inline-start: 8px;
    border-inline-start: 2px solid var(--thread);
    color: var(--ink);
  }
`;
