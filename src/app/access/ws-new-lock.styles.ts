import { css } from 'lit';

export const styles = css`
  dialog {
    width: 520px;
    overflow-wrap: anywhere;
  }
  dialog > p + p:not(:empty),
  .failure:not(:empty) {
    margin-top: 8px;
  }
  p.quiet,
  .count {
    color: var(--ink-2);
    font-size: 14px;
    line-height: 20px;
  }
  .failure {
    color: var(--broken);
  }
  fieldset {
    min-width: 0;
    margin: 16px 0 8px;
    padding: 0;
    border: 0;
  }
  legend {
    margin-bottom: 4px;
    padding: 0;
    font-weight: 600;
  }
  .devices {
    max-height: max(180px, 100dvh - 460px);
    overflow-y: auto;
    border: 1px solid var(--line);
    border-radius: var(--radius);
    background: var(--sheet);
  }
  .device {
    display: grid;
    grid-template-columns: 18px minmax(0, 1fr);
    column-gap: 12px;
    align-items: center;
    padding: 6px 12px;
  }
  .device > :not(:first-child) {
    grid-column: 2;
  }
  label {
    cursor: pointer;
  }
  .facts {
    display: grid;
  }
  .mark {
    align-self: start;
    color: var(--waiting);
    font-weight: 600;
    line-height: 20px;
    text-align: center;
  }
  .options,
  .options label {
    display: flex;
    align-items: center;
    gap: 8px;
    min-height: 32px;
    font-size: 14px;
  }
  .options {
    gap: 24px;
  }
  .devices + .button {
    margin-top: 4px;
  }
  .device + .device {
    border-top: 1px solid var(--line-soft);
  }
  label:has(:disabled) {
    cursor: default;
  }
  input {
    width: 18px;
    height: 18px;
    margin: 0;
    accent-color: var(--thread);
  }
  .name {
    font-size: 14px;
    line-height: 20px;
    font-weight: 600;
  }
  .line {
    color: var(--ink-3);
    font-size: 13px;
    line-height: 18px;
  }
  .reason {
    color: var(--ink);
  }
  .count {
    flex: 1 0 auto;
  }
  .button {
    max-width: 100%;
    white-space: normal;
  }
  @media (max-width: 699px) {
    /* The dialog scrolls as a whole. */
    .devices {
      max-height: none;
    }
    .count {
      flex-basis: 100%;
    }
  }
`;
