import { css } from 'lit';

export const styles = css`
  :host {
    display: block;
    margin-top: 8px;
  }
  search {
    position: relative;
    display: block;
  }
  .commands {
    position: absolute;
    top: 5px;
    inset-inline-end: 6px;
    min-height: 22px;
    padding: 0 6px;
    border: 1px solid var(--line);
    border-radius: 4px;
    background: var(--shade);
    color: var(--ink-3);
    font-size: 12px;
    line-height: 20px;
  }
  /* A finger has no keys. */
  .commands .icon {
    display: none;
  }
  .commands:hover {
    border-color: var(--line-control);
    color: var(--ink);
  }
  label {
    display: flex;
    align-items: center;
    gap: 8px;
    height: 32px;
    padding: 0 8px;
    border: 1px solid var(--line);
    border-radius: var(--radius);
    background: var(--paper);
    color: var(--ink-3);
  }
  label .icon {
    width: 15px;
    height: 15px;
  }
  label:hover {
    border-color: var(--line-control);
  }
  label:focus-within {
    border-color: var(--thread);
    background: var(--sheet);
  }
  input {
    flex: 1;
    min-width: 0;
    height: 100%;
    padding: 0;
    border: 0;
    background: none;
    color: var(--ink);
    appearance: none;
  }
  input:focus-visible {
    outline: none;
  }
  input::placeholder {
    color: var(--ink-3);
    opacity: 1;
  }
  input::-webkit-search-cancel-button {
    display: none;
  }
  .clear {
    display: grid;
    place-items: center;
    width: 24px;
    height: 24px;
    margin-inline-end: -4px;
    border-radius: 4px;
  }
  .clear:hover {
    color: var(--ink);
  }
  .said {
    padding: 12px 8px;
    color: var(--ink-2);
    text-wrap: pretty;
    overflow-wrap: anywhere;
  }
  @media (pointer: coarse), (max-width: 699px) {
    label,
    .clear {
      min-height: 44px;
    }
    .clear {
      min-width: 44px;
      margin-inline-end: -8px;
    }
    .commands {
      top: 0;
      inset-inline-end: 0;
      display: grid;
      place-items: center;
      min-width: 44px;
      min-height: 44px;
      border: 0;
      background: none;
    }
    .commands .keys {
      display: none;
    }
    .commands .icon {
      display: block;
    }
  }
`;
