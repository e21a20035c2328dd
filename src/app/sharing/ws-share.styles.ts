import { css } from 'lit';

export const styles = css`
  .for-guests {
    margin-top: 16px;
  }
  .head + .for-guests {
    margin-top: 0;
    margin-bottom: 16px;
    padding-bottom: 16px;
    border-bottom: 1px solid var(--line);
  }
  .for-guests .primary {
    display: flex;
    margin-top: 8px;
  }
  .for-guests + h3 {
    margin-bottom: 8px;
    font-size: 15px;
  }
  .tick {
    margin-bottom: 12px;
  }
  h2 {
    font: 600 20px/32px var(--read);
  }
  /* It loads later, and must not move the link from under the pointer. */
  ws-access {
    display: block;
    min-height: 48px;
  }
  .row {
    display: flex;
    gap: 8px;
    margin-bottom: 16px;
  }
  input,
  .text {
    min-width: 0;
    min-height: 36px;
    padding: 0 10px;
    border: 1px solid var(--line-control);
    border-radius: var(--radius);
    background: var(--sheet);
  }
  .link {
    flex: 1;
    color: var(--ink-2);
    font: 13px/20px var(--mono);
    text-overflow: ellipsis;
  }
  .link::selection {
    background: var(--selection);
    color: var(--ink);
  }
  input:focus {
    border-color: var(--thread);
    outline: 1px solid var(--thread);
    outline-offset: 0;
  }
  .copy {
    min-width: 100px;
    min-height: 36px;
  }
  p + p,
  ws-delivery + p {
    margin-top: 12px;
  }
  p.sr-only {
    margin: 0;
  }
  b {
    font-weight: 600;
  }
  .camera {
    display: flex;
    align-items: center;
    gap: 16px;
    margin-top: 16px;
    color: var(--ink-2);
    font-size: 14px;
    line-height: 20px;
  }
  ws-qr {
    flex: none;
    width: 164px;
  }
  .called {
    display: grid;
    gap: 4px;
    margin-top: 16px;
    font-size: 14px;
    line-height: 20px;
  }
  .note {
    display: flex;
    gap: 10px;
    padding: 10px 12px;
    border: 1px solid var(--line);
    border-radius: var(--radius);
    background: var(--sheet);
    font-size: 14px;
    line-height: 20px;
  }
  summary {
    padding: 12px 0 10px;
    color: var(--ink-2);
    font-size: 14px;
    cursor: pointer;
  }
  @media (max-width: 699px) {
    dialog {
      padding: 8px 16px 20px;
    }
    ws-access {
      min-height: 56px;
    }
    .row {
      flex-direction: column;
    }
    .row > input,
    input,
    .text {
      flex: none;
      width: 100%;
      min-height: 44px;
      font-size: 16px;
    }
  }
`;
