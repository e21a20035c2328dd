import { css } from 'lit';

export const styles = css`
  .open {
    display: flex;
    align-items: center;
    gap: 8px;
    width: 100%;
    min-height: 32px;
    padding: 0 8px;
    font-size: 14px;
    border-radius: var(--radius);
    color: var(--thread);
    font-weight: 600;
  }
  .open span {
    margin-inline-start: auto;
  }
  .plain {
    color: var(--ink-2);
    font-weight: 400;
  }
  .open:hover,
  li > button:hover {
    background: var(--line-soft);
  }
  h2 {
    font-size: 18px;
  }
  h3 {
    margin-top: 12px;
    color: var(--ink-3);
    font-size: 13px;
    font-weight: 400;
  }
  ul {
    margin: 0 -8px;
  }
  li > button {
    display: block;
    width: 100%;
    min-height: 44px;
    padding: 6px 8px;
    border-radius: var(--radius);
    text-align: start;
    overflow-wrap: anywhere;
  }
  li > button > * {
    display: block;
  }
  .message {
    display: grid;
    justify-items: start;
    gap: 8px;
    margin: 0 8px 8px;
    padding: 8px 12px;
    border: 1px solid var(--line);
    border-radius: var(--radius);
    overflow-wrap: anywhere;
  }
  .message p {
    margin: 0;
  }
  li strong {
    font-weight: 600;
  }
  small {
    color: var(--ink-3);
    font-size: 13px;
  }
  ws-notify-switch {
    display: block;
    margin-top: 16px;
    color: var(--ink-2);
  }
  @media (pointer: coarse), (max-width: 699px) {
    .open {
      min-height: 44px;
    }
  }
`;
