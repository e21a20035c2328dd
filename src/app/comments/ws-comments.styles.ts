import { css } from 'lit';

export const styles = css`
  .thread,
  .draft {
    padding: 12px 16px 10px 14px;
    border-inline-start: 2px solid transparent;
    border-bottom: 1px solid var(--line-soft);
  }
  .thread[aria-current='true'],
  .draft {
    border-inline-start-color: var(--thread);
    background: var(--sheet);
  }
  .top {
    display: flex;
    align-items: start;
    gap: 8px;
    margin-bottom: 6px;
  }
  .quote {
    display: block;
    flex: 1;
    min-width: 0;
    padding-inline-start: 8px;
    border-inline-start: 2px solid var(--waiting);
    color: var(--ink-2);
    font: 400 14px/20px var(--read);
    text-align: start;
    overflow-wrap: anywhere;
  }
  button.quote:hover {
    color: var(--ink);
  }
  q {
    quotes: none;
  }
  em {
    color: var(--ink-3);
  }
  .comment {
    display: grid;
    grid-template-columns: 24px 1fr auto;
    gap: 0 10px;
    align-items: center;
    padding: 4px 0;
  }
  ws-avatar {
    --avatar: 24px;
  }
  .who {
    min-width: 0;
    overflow: hidden;
    text-overflow: ellipsis;
    white-space: nowrap;
  }
  .when {
    margin-inline-start: 4px;
    font-size: 13px;
    color: var(--ink-3);
  }
  .words {
    grid-column: 2 / -1;
    white-space: pre-wrap;
    overflow-wrap: anywhere;
    line-height: 20px;
  }
  .resolved .words,
  .resolved .quote {
    color: var(--ink-3);
  }
  .resolve {
    display: grid;
    flex: none;
    place-items: center;
    width: 24px;
    height: 24px;
    margin: -2px -6px 0 0;
    border-radius: var(--radius);
    color: var(--ink-3);
  }
  .resolve:hover {
    background: var(--line-soft);
    color: var(--safe);
  }
  .resolved .resolve {
    color: var(--safe);
  }
  form {
    margin: 4px 0 0 34px;
  }
  .own {
    display: flex;
  }
  a {
    color: var(--thread);
  }
  .editing {
    grid-column: 1 / -1;
  }
  .draft form {
    margin-inline-start: 0;
  }
  /* As quiet as a line of the page, until one writes in it. */
  .answer,
  textarea {
    display: block;
    width: 100%;
    min-height: 32px;
    padding: 5px 8px;
    border: 1px solid var(--line);
    border-radius: var(--radius);
    background: var(--paper);
    color: inherit;
    font: 400 14px/20px var(--ui);
    field-sizing: content;
    resize: none;
  }
  .answer {
    width: calc(100% - 34px);
    margin: 4px 0 0 34px;
    border-color: transparent;
    background: none;
    color: var(--ink-3);
    text-align: start;
  }
  .answer:hover {
    border-color: var(--line);
  }
  textarea::placeholder {
    color: var(--ink-3);
    opacity: 1;
  }
  textarea:focus-visible {
    border-color: var(--thread);
    outline: none;
  }
  .actions {
    display: flex;
    gap: 4px;
    margin-top: 8px;
  }
  /* There is nothing to send yet. */
  .thread form:not(:focus-within):has(:placeholder-shown) .actions {
    display: none;
  }
  kbd {
    padding: 0 4px;
    border: 1px solid var(--line);
    border-radius: 4px;
    font: 500 12px/16px var(--mono);
  }
  summary {
    padding: 12px 16px;
    color: var(--ink-2);
    cursor: pointer;
  }
  @media (pointer: coarse), (max-width: 699px) {
    .away,
    .resolve,
    .answer {
      min-width: 44px;
      min-height: 44px;
    }
    /* They reach into the space around their lines, which stay as close as elsewhere. */
    .away,
    .resolve {
      margin-block: -8px;
    }
  }
`;
