import { css } from 'lit';

export const styles = css`
  fieldset {
    display: flex;
    min-width: 0;
    margin: 0;
    padding: 0;
    border: 1px solid var(--line);
    border-radius: var(--radius-2);
    background: var(--shade);
  }
  label {
    position: relative;
    display: grid;
    flex: 1;
    place-items: center;
    min-height: 36px;
    padding: 0 12px;
    border-radius: inherit;
    color: var(--ink-2);
    font-size: 14px;
    text-align: center;
  }
  label:has(:checked) {
    outline: 1px solid var(--line-control);
    background: var(--sheet);
    color: var(--ink);
    font-weight: 600;
  }
  label:has(:focus-visible) {
    outline: 2px solid var(--thread);
  }
  /* It covers its label, whose look shows the state. */
  input {
    position: absolute;
    inset: 0;
    width: 100%;
    height: 100%;
    margin: 0;
    opacity: 0;
    cursor: pointer;
  }
  .own {
    color: var(--ink-2);
  }
  .why > :not(:empty) {
    margin-top: 12px;
    overflow-wrap: anywhere;
  }
  .failure {
    color: var(--broken);
  }
  @media (pointer: coarse), (max-width: 699px) {
    label {
      min-height: 44px;
    }
  }
`;
