/** Styles for keyboard keys within a line of text. */
import { css } from 'lit';

export const keyStyles = css`
  .keys {
    display: inline-flex;
    flex: none;
    gap: 3px;
  }
  kbd {
    min-width: 20px;
    padding: 0 5px;
    border: 1px solid var(--line);
    border-radius: 4px;
    background: var(--paper);
    color: var(--ink-3);
    font: 500 12px/18px var(--ui);
    text-align: center;
    white-space: nowrap;
  }
`;
