import { css } from 'lit';

export const styles = css`
  .scrub {
    position: sticky;
    top: 0;
    z-index: 1;
    display: grid;
    grid-template-columns: 1fr auto;
    gap: 4px 12px;
    padding: 14px 16px 10px;
    background: var(--paper);
    line-height: 20px;
  }
  label {
    font-weight: 600;
  }
  .place {
    color: var(--ink-3);
    font-variant-numeric: tabular-nums;
  }
  input {
    grid-column: 1 / -1;
    width: 100%;
    height: 24px;
    margin: 0;
    accent-color: var(--thread);
  }
  .stretch {
    display: grid;
    grid-template-columns: 26px 1fr auto;
    gap: 0 10px;
    align-items: center;
    width: 100%;
    padding: 7px 16px 7px 14px;
    border-inline-start: 2px solid transparent;
    text-align: start;
    line-height: 18px;
  }
  .stretch:hover {
    background: var(--line-soft);
  }
  .stretch:focus-visible {
    outline-offset: -2px;
  }
  [aria-current='true'] {
    border-color: var(--thread);
    background: var(--thread-soft);
  }
  ws-avatar {
    --avatar: 26px;
    grid-row: span 2;
  }
  .name {
    overflow: hidden;
    text-overflow: ellipsis;
    white-space: nowrap;
    font-weight: 600;
  }
  .when {
    grid-column: 2 / -1;
    font-size: 13px;
    color: var(--ink-2);
    font-variant-numeric: tabular-nums;
  }
  .counts {
    display: flex;
    gap: 8px;
    font: 500 12px/18px var(--mono);
  }
  .added {
    color: var(--safe);
  }
  .removed {
    color: var(--broken);
  }
  .named {
    padding: 2px 16px 10px;
    border-bottom: 1px solid var(--line-soft);
  }
  .naming {
    display: flex;
    gap: 8px;
  }
  .naming textarea {
    flex: 1;
    min-width: 0;
    min-height: 32px;
    padding: 0 8px;
    border: 1px solid var(--line-control);
    border-radius: var(--radius);
    background: var(--sheet);
  }
  .named ol {
    margin: 8px -16px 0;
  }
  .version {
    display: flex;
    align-items: center;
    padding-inline-end: 12px;
  }
  .go {
    display: flex;
    flex: 1;
    gap: 12px;
    justify-content: space-between;
    align-items: baseline;
    min-width: 0;
    min-height: 32px;
    padding: 4px 8px 4px 14px;
    border-inline-start: 2px solid transparent;
    text-align: start;
  }
  .go:hover {
    background: var(--line-soft);
  }
  .more {
    margin: 12px 16px;
  }
  @media (pointer: coarse), (max-width: 699px) {
    input,
    .naming textarea {
      min-height: 44px;
    }
    .stretch {
      min-height: 56px;
    }
  }
`;
