import { css } from 'lit';
import { keyStyles } from '../../ui/keys.styles.ts';

const own = css`
  dialog {
    width: 560px;
    margin: 12vh auto auto;
    padding: 0;
    overflow: hidden;
    background: var(--sheet);
  }
  .field {
    display: flex;
    align-items: center;
    gap: 12px;
    padding: 0 16px;
    border-bottom: 1px solid var(--line);
    color: var(--ink-3);
  }
  input {
    flex: 1;
    min-width: 0;
    height: 52px;
    padding: 0;
    border: 0;
    background: none;
    color: var(--ink);
    font-size: 17px;
  }
  input::placeholder {
    color: var(--ink-3);
    opacity: 1;
  }
  input:focus-visible {
    outline: none;
  }
  [role='listbox'] {
    max-height: min(56vh, 460px);
    padding: 4px 8px 8px;
    overflow-y: auto;
    overscroll-behavior: contain;
    scrollbar-color: var(--line) transparent;
  }
  [role='listbox']:focus {
    outline: none;
  }
  [role='presentation'] {
    padding: 10px 8px 2px;
    color: var(--ink-3);
    font-size: 12px;
    line-height: 20px;
  }
  [role='option'] {
    display: flex;
    align-items: center;
    gap: 12px;
    min-height: 36px;
    padding: 0 8px;
    border-radius: var(--radius);
    font-size: 15px;
    cursor: pointer;
    scroll-margin: 32px;
  }
  [role='option'] .icon {
    color: var(--ink-3);
  }
  [role='option']:hover {
    background: var(--line-soft);
  }
  [role='option'][aria-selected='true'] {
    background: var(--thread-soft);
  }
  .label {
    flex: 1;
    min-width: 0;
    overflow: hidden;
    text-overflow: ellipsis;
    white-space: nowrap;
  }
  @media (pointer: coarse), (max-width: 699px) {
    dialog {
      width: 100vw;
      margin: 16px auto auto;
      border-width: 1px;
      border-radius: var(--radius-2);
    }
    [role='option'] {
      min-height: 44px;
    }
    .keys {
      display: none;
    }
  }
`;

export const styles = [keyStyles, own];
