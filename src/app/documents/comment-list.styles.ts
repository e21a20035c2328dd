import { css } from 'lit';

export const commentStyles = css`
  .comments {
    margin-top: 16px;
    padding-top: 12px;
    border-top: 1px solid var(--line-soft);
    font-size: 14px;
    line-height: 20px;
    overflow-wrap: anywhere;
  }
  .comments li {
    margin-bottom: 10px;
  }
  .comments form,
  .comments .by {
    display: flex;
    align-items: center;
    gap: 8px;
  }
  .comments .by {
    color: var(--ink-3);
    font-size: 13px;
  }
  .comments .by strong {
    color: var(--ink-2);
  }
  .comments .by button {
    min-height: 24px;
    margin-inline-start: auto;
  }
  .comments .by button:not([hidden]) + button {
    margin-inline-start: 8px;
  }
  .comments a {
    color: var(--thread);
  }
  .comments .editing {
    flex-wrap: wrap;
  }
  .comments ul {
    padding: 0;
    list-style: none;
  }
  .comments textarea {
    width: 100%;
    min-height: 36px;
    padding: 6px 10px;
    border: 1px solid var(--line);
    border-radius: var(--radius);
    background: var(--sheet);
    color: inherit;
    font: inherit;
  }
  @media (pointer: coarse), (max-width: 699px) {
    .comments textarea,
    .comments .by button {
      min-height: 44px;
    }
  }
`;
