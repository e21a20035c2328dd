import { css } from 'lit';

export const styles = css`
  :host {
    display: block;
    font-size: 14px;
    line-height: 20px;
  }
  .head {
    display: flex;
    align-items: center;
    justify-content: space-between;
    min-height: 32px;
    margin-bottom: 6px;
  }
  h2 {
    font: 600 14px/20px var(--ui);
  }
  .fate {
    display: flex;
    align-items: center;
    gap: 3px;
    padding: 0 4px 0 10px;
    color: var(--ink-2);
    font-size: 13.5px;
  }
  .fate .icon {
    width: 15px;
    height: 15px;
  }
  ws-menu {
    border: 1px solid var(--line);
    border-radius: var(--radius);
    background: var(--sheet);
  }
  .screen {
    overflow: hidden;
    border: 1px solid var(--line-control);
    border-radius: var(--radius-2);
    background: var(--sheet);
  }
  .status {
    padding: 6px 12px;
    border-bottom: 1px solid var(--line-soft);
    color: var(--ink-2);
    font-size: 12.5px;
    line-height: 17px;
  }
  textarea {
    display: block;
    width: 100%;
    min-height: 46px;
    padding: 10px 12px;
    border: 0;
    background: none;
    color: var(--ink);
    font: 400 15.5px/23px var(--read);
    resize: none;
    field-sizing: content;
    max-height: 164px;
  }
  textarea::placeholder {
    color: var(--ink-3);
    opacity: 1;
  }
  textarea:focus-visible {
    outline: none;
    box-shadow: inset 2px 0 0 var(--thread);
  }
  .last-written {
    padding: 8px 12px;
    border-top: 1px dashed var(--line);
    font: 400 15.5px/23px var(--read);
  }
  q {
    white-space: pre-wrap;
    quotes: none;
  }
  .last-written span {
    display: block;
    color: var(--ink-3);
    font: 400 12.5px/17px var(--ui);
  }
  li {
    display: grid;
    grid-template-columns: auto 1fr auto;
    align-items: center;
    gap: 4px 10px;
    min-height: 38px;
    padding: 4px 6px 4px 12px;
    border-top: 1px solid var(--line-soft);
  }
  .place {
    font-variant-numeric: tabular-nums;
    font-weight: 600;
  }
  .told {
    color: var(--ink-2);
    font-size: 13px;
    line-height: 17px;
  }
  .wished .told,
  .held .told {
    color: var(--waiting);
  }
  .confirmed .told {
    color: var(--safe);
  }
  li .button {
    min-height: 28px;
    padding: 0 10px;
    font-size: 13.5px;
  }
  .links {
    display: flex;
    flex-wrap: wrap;
    gap: 2px 4px;
    margin-top: 8px;
    color: var(--ink-3);
    font-size: 13px;
  }
  .links span:first-child {
    margin-right: 4px;
  }
  .links button {
    padding: 0 5px;
    border-bottom: 2px solid var(--safe);
    color: var(--ink-2);
  }
  .links button:hover {
    background: var(--line-soft);
  }
  .links .slow,
  .links .held,
  .links .lossy {
    border-bottom: 2px dashed var(--waiting);
  }
  .links .cut,
  .links .none {
    border-bottom: 2px dotted var(--broken);
  }
  .screen:not(:has(*)) {
    display: none;
  }
  .offers {
    display: flex;
    flex-wrap: wrap;
    gap: 6px;
    padding: 8px;
  }
  .hold {
    min-height: 30px;
    margin-top: 10px;
    font-size: 13.5px;
  }
  .closed {
    padding: 18px 12px;
    color: var(--ink-2);
  }
  @media (pointer: coarse), (max-width: 699px) {
    li .button {
      min-height: 44px;
    }
  }
`;
