import { css } from 'lit';

export const styles = css`
  fieldset {
    display: flex;
    gap: 8px;
    min-width: 0;
    margin: 0;
    padding: 0 0 12px;
    border: 0;
  }
  label {
    display: flex;
    flex: 1;
    align-items: center;
    gap: 8px;
    height: 36px;
    padding: 0 12px;
    border: 1px solid var(--line);
    border-radius: var(--radius);
    background: var(--sheet);
    font-size: 14px;
    font-weight: 600;
    cursor: pointer;
  }
  label:hover {
    border-color: var(--line-control);
  }
  label:has(:checked) {
    border-color: var(--thread);
    background: var(--thread-soft);
  }
  input {
    width: 16px;
    height: 16px;
    margin: 0;
    accent-color: var(--thread);
  }
  .own {
    padding: 7px 0 12px;
    color: var(--ink-2);
  }
  .why p:not(:empty) {
    margin-bottom: 12px;
    overflow-wrap: anywhere;
  }
  .failure:not(:empty) {
    margin-top: 12px;
    color: var(--broken);
  }
  @media (max-width: 699px) {
    label {
      height: 44px;
    }
  }
`;
