import { css } from 'lit';

export const styles = css`
  dialog {
    width: 100vw;
    max-width: none;
    height: 100dvh;
    max-height: none;
    padding: 0;
    border: 0;
    background: var(--paper);
    color: var(--ink);
    /* Read from the last row: everything grows with the wall. */
    --unit: clamp(14px, 1.5vw, 40px);
    font: 400 var(--unit) / 1.4 var(--ui);
  }
  dialog[open] {
    display: grid;
    grid-template-rows: auto minmax(0, 1fr) auto;
  }
  .head,
  .foot {
    display: flex;
    flex-wrap: wrap;
    align-items: center;
    gap: 0.6em 1.6em;
    padding: 1em 1.6em;
  }
  h1 {
    font-size: 1.8em;
    line-height: 1.2;
    font-weight: 600;
  }
  .head p {
    color: var(--ink-2);
  }
  .close {
    display: grid;
    place-items: center;
    width: 44px;
    height: 44px;
    margin-inline-start: auto;
    color: var(--ink-3);
  }
  .room {
    display: flex;
    flex-direction: column;
    justify-content: center;
    gap: 0.8em;
    padding: 0 1.6em;
    overflow: auto;
  }
  section {
    display: flex;
    align-items: center;
    gap: 1.2em;
  }
  h2 {
    flex: none;
    width: 2ch;
    color: var(--ink-3);
    font: 400 1.4em/1 var(--mono);
    text-align: end;
  }
  ul {
    display: flex;
    flex-wrap: wrap;
    gap: 0.6em 1.2em;
  }
  li {
    display: flex;
    align-items: center;
    gap: 0.4em;
  }
  ws-avatar {
    --avatar: 2.4em;
  }
  li.apart {
    color: var(--ink-3);
  }
  .cut {
    display: flex;
    align-items: center;
    gap: 0.8em;
    color: var(--broken);
  }
  .cut::before,
  .cut::after {
    flex: 1;
    height: 0;
    border-top: 3px dashed currentColor;
    content: '';
  }
  .cut b {
    font: 600 2em/1 var(--mono);
  }
  .empty {
    margin: auto;
    color: var(--ink-2);
    font-size: 1.4em;
  }
  .foot {
    border-top: 1px solid var(--line);
    background: var(--shade);
  }
  .foot p {
    flex: 1;
    min-width: 16em;
  }
  ws-qr {
    width: clamp(96px, 11vw, 260px);
  }
  form {
    display: flex;
    flex-wrap: wrap;
    align-items: center;
    gap: 0.6em 1em;
  }
  select {
    min-height: 2.2em;
    padding: 0 0.4em;
    border: 1px solid var(--line-control);
    border-radius: var(--radius);
    background: var(--sheet);
    color: inherit;
    font: inherit;
  }
  .button {
    min-height: 2.4em;
    font-size: 1em;
    line-height: 1.2;
  }
`;
