/** Labelled controls in a dialog. */
import { css } from 'lit';

export const formStyles = css`
  .fields {
    display: flex;
    flex-wrap: wrap;
    gap: 12px;
    margin-top: 12px;
  }
  .fields > label {
    display: flex;
    flex: 1 1 120px;
    flex-direction: column;
    gap: 2px;
    min-width: 0;
    color: var(--ink-2);
    font-size: 14px;
  }
  .fields :is(input, select, textarea) {
    width: 100%;
    min-height: 36px;
    padding: 4px 8px;
    border: 1px solid var(--line-control);
    border-radius: var(--radius);
    background: var(--sheet);
    color: var(--ink);
    font: inherit;
    font-size: 16px;
  }
  fieldset {
    min-width: 0;
    margin: 12px 0 0;
    padding: 0;
    border: 0;
  }
  .tick {
    display: inline-flex;
    align-items: center;
    gap: 6px;
    min-height: 32px;
    margin-inline-end: 10px;
    font-size: 14px;
  }
  .tick input {
    flex: none;
    width: 18px;
    height: 18px;
    margin: 0;
    accent-color: var(--thread);
  }
  @media (pointer: coarse), (max-width: 699px) {
    .fields :is(input, select),
    .tick {
      min-height: 44px;
    }
  }
`;
