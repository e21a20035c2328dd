import { css } from 'lit';

export const styles = css`
  dialog {
    width: 560px;
  }
  .head {
    align-items: start;
  }
  .title {
    flex: 1;
    min-width: 0;
    padding: 6px 0;
    border: 0;
    background: none;
    --field-size: 20px;
    font: 600 var(--field-size) / 28px var(--read);
  }
  .title:focus-visible {
    outline: none;
    box-shadow: 0 2px 0 var(--thread);
  }
  .row {
    display: grid;
    grid-template-columns: 92px minmax(0, 1fr);
    align-items: baseline;
    margin-top: 12px;
    font-size: 14px;
  }
  .row > span {
    color: var(--ink-3);
  }
  .row > :is(select, textarea, .note) {
    width: 100%;
    min-height: 36px;
    padding: 6px 10px;
    border: 1px solid var(--line);
    border-radius: var(--radius);
    background: var(--sheet);
    color: inherit;
    font: inherit;
  }
  .row > :is([readonly], select:disabled) {
    border-color: transparent;
    background: none;
    opacity: 1;
    appearance: none;
    resize: none;
  }
  :disabled .face {
    cursor: default;
  }
  .row:has(.note) {
    align-items: start;
  }
  .row:has(.note) > span {
    line-height: 36px;
  }
  .row > .note {
    display: block;
    min-height: 102px;
    padding: 0;
  }
  .note:focus-within {
    outline: 2px solid var(--thread);
    outline-offset: 2px;
  }
  .note > p {
    padding: 6px 10px;
    white-space: pre-wrap;
    overflow-wrap: anywhere;
  }
  fieldset {
    display: grid;
    grid-template-columns: 92px 1fr;
    min-width: 0;
    margin: 12px 0 0;
    padding: 0;
    border: 0;
    font-size: 14px;
  }
  legend {
    float: left;
    padding: 0;
    color: var(--ink-3);
    line-height: 32px;
  }
  .faces {
    display: flex;
    flex-wrap: wrap;
    gap: 6px;
    max-height: 120px;
    overflow-y: auto;
  }
  .face {
    display: flex;
    align-items: center;
    gap: 6px;
    min-height: 32px;
    margin: 0;
    padding: 0 10px 0 4px;
    border: 1px solid var(--line);
    border-radius: 16px;
    cursor: pointer;
  }
  .face ws-avatar {
    --avatar: 24px;
  }
  .face input {
    position: absolute;
    opacity: 0;
  }
  .face:hover {
    border-color: var(--line-control);
  }
  .face:has(:checked) {
    border-color: var(--thread);
    background: var(--thread-soft);
  }
  .face:has(:focus-visible) {
    outline: 2px solid var(--thread);
    outline-offset: 1px;
  }
  ws-field {
    margin-top: 12px;
  }
  .foot {
    display: flex;
    flex-wrap: wrap;
    justify-content: flex-end;
    margin: 16px -14px -8px 0;
  }
  .button.removes {
    color: var(--broken);
  }
  .gone {
    margin: 8px 0 16px;
  }
  @media (pointer: coarse), (max-width: 699px) {
    .row > :is(select, textarea, .note),
    .face {
      min-height: 44px;
    }
  }
`;
