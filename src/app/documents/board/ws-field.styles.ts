import { css } from 'lit';

export const styles = css`
  :host {
    display: block;
    min-width: 0;
    --control: 36px;
  }
  .label {
    display: block;
    margin-bottom: 3px;
    color: var(--ink-2);
    font-size: 14px;
    overflow-wrap: anywhere;
  }
  /* The label stands beside the control. */
  :host([beside]) {
    display: grid;
    grid-template-columns: 92px minmax(0, 1fr);
    font-size: 14px;
  }
  :host([beside]) .label {
    margin: 0;
    padding: calc(var(--control) / 2 - 11px) 8px 0 0;
    color: var(--ink-3);
  }
  :host([beside]) input:is([type='date'], [type='time'], [inputmode]) {
    max-width: 180px;
  }
  .box {
    width: 100%;
    min-width: 0;
    min-height: var(--control);
    padding: 6px 10px;
    border: 1px solid var(--line-control);
    border-radius: var(--radius);
    background: var(--sheet);
    color: inherit;
    font: inherit;
    outline-offset: -1px;
  }
  .box:is([readonly], :disabled) {
    border-color: transparent;
    background: none;
    opacity: 1;
    appearance: none;
  }
  .line {
    position: relative;
    display: flex;
    gap: 12px;
  }
  [type='checkbox'] {
    display: block;
    width: 22px;
    height: var(--control);
    margin: 0;
    accent-color: var(--thread);
  }
  .chips {
    display: flex;
    flex-wrap: wrap;
    gap: 6px;
  }
  .box + .chips,
  .chips:has(.chip:not([hidden])) + .other {
    margin-top: 6px;
  }
  .chip {
    max-width: 100%;
    min-height: calc(var(--control) - 4px);
    padding: 2px 12px;
    border: 1px solid var(--line);
    border-radius: 20px;
    color: var(--ink-2);
    overflow-wrap: anywhere;
  }
  .chip:hover {
    border-color: var(--line-control);
  }
  .chip[aria-pressed='true'] {
    border-color: var(--thread);
    background: var(--thread-soft);
    color: var(--ink);
  }
  .person {
    position: relative;
  }
  .person ws-avatar {
    --avatar: 24px;
    position: absolute;
    top: calc(50% - 12px);
    left: 8px;
    pointer-events: none;
  }
  ws-avatar + select.box {
    padding-left: 36px;
  }
  .chooser {
    display: flex;
    align-items: stretch;
    padding: 0;
  }
  p.chooser {
    align-items: center;
    padding: 0 10px;
  }
  .chooser button {
    flex: 1;
    padding: 0 10px;
    color: var(--thread);
    font-weight: 600;
  }
  .chooser .camera {
    place-items: center;
    border-inline-end: 1px solid var(--line);
  }
  .camera .icon {
    width: 22px;
    height: 22px;
  }
  .file {
    align-items: start;
    gap: 0;
  }
  .file > :first-child {
    flex: 0 1 auto;
    min-width: 44px;
  }
  ws-photo {
    --fit: contain;
    min-height: var(--control);
    max-height: 96px;
  }
  :host([beside]) ws-photo {
    max-height: 360px;
  }
  .remove,
  .sign {
    display: grid;
    flex: none;
    place-items: center;
    width: 44px;
    height: var(--control);
    color: var(--ink-3);
  }
  .sign {
    margin-inline-start: -56px;
  }
  .misfit {
    display: flex;
    gap: 6px;
    margin-top: 4px;
    color: var(--waiting);
    font-size: 13px;
    line-height: 18px;
    overflow-wrap: anywhere;
  }
  .sign,
  .camera {
    display: none;
  }
  @media (pointer: coarse), (max-width: 699px) {
    :host {
      --control: 44px;
    }
    .chip {
      min-height: 44px;
      border-radius: 22px;
    }
    .sign,
    .camera {
      display: grid;
    }
  }
  @media (forced-colors: active) {
    .chip[aria-pressed='true'] {
      border-width: 3px;
    }
  }
`;
