import { css } from 'lit';

export const styles = css`
  dialog {
    overflow-wrap: anywhere;
  }
  b {
    font-weight: 600;
  }
  dialog > fieldset {
    margin: 0;
  }
  .card {
    margin-bottom: 12px;
    padding: 14px;
    border: 1px solid var(--line);
    border-radius: var(--radius-2);
    background: var(--sheet);
  }
  .card.chosen {
    border-color: var(--thread);
    background: var(--thread-soft);
  }
  .card > label {
    display: flex;
    align-items: center;
    gap: 12px;
    cursor: pointer;
  }
  .card > label input {
    flex: none;
    width: 22px;
    height: 22px;
    margin: 0;
    accent-color: var(--thread);
  }
  .says {
    flex: 1;
    color: var(--ink-2);
    line-height: 20px;
  }
  .says b {
    display: block;
    color: var(--ink);
    font-size: 17px;
    line-height: 24px;
  }
  .tiles {
    display: grid;
    grid-template-columns: auto auto;
    gap: 3px;
    color: var(--ink-2);
  }
  .tiles i {
    display: grid;
    place-items: center;
    width: 30px;
    height: 30px;
    border-radius: var(--radius);
    background: var(--shade);
  }
  .tiles.guests i {
    background: var(--thread);
    color: var(--on-thread);
  }
  .tiles.guests i + i {
    border: 1px dashed var(--line-control);
    background: none;
  }
  .card > p:not(:empty),
  .options > p {
    margin-top: 10px;
    color: var(--ink-2);
    font-size: 14px;
    line-height: 20px;
  }
  .card > p[role='alert'] {
    color: var(--broken);
  }
  /* It loads later, and must not move the button from under the pointer. */
  ws-access {
    display: block;
    min-height: 38px;
    margin-top: 12px;
  }
  summary {
    padding: 12px 0 10px;
    color: var(--ink-2);
    font-size: 14px;
    cursor: pointer;
  }
  .options > summary {
    display: flex;
    align-items: center;
    gap: 10px;
    min-height: 44px;
    padding: 0 4px;
    color: var(--ink);
    font-size: 15px;
    font-weight: 600;
  }
  .options > summary::-webkit-details-marker {
    display: none;
  }
  .options > summary span {
    flex: 1;
  }
  .options[open] > summary :last-child {
    rotate: 180deg;
  }
  h3 {
    margin-top: 16px;
    padding-top: 12px;
    border-top: 1px solid var(--line);
    font-size: 15px;
  }
  small {
    color: var(--ink-2);
    font-size: 14px;
  }
  .guests:is(ul) {
    max-height: 240px;
    overflow-y: auto;
  }
  .actions {
    display: flex;
    flex-wrap: wrap;
    gap: 8px;
    margin: 12px 0;
  }
  .camera {
    display: flex;
    align-items: center;
    gap: 16px;
    color: var(--ink-2);
    font-size: 14px;
    line-height: 20px;
  }
  ws-qr {
    flex: none;
    width: 164px;
  }
  dialog .choices {
    margin-top: 8px;
  }
  .link {
    flex: 1 1 160px;
    min-width: 0;
    min-height: 36px;
    padding: 0 10px;
    border: 1px solid var(--line-control);
    border-radius: var(--radius);
    background: var(--sheet);
    color: var(--ink-2);
    font: 13px/20px var(--mono);
    text-overflow: ellipsis;
  }
  .link::selection {
    background: var(--selection);
    color: var(--ink);
  }
  .copy {
    min-width: 140px;
    min-height: 36px;
  }
  .note {
    flex-basis: 100%;
    font-size: 14px;
    line-height: 20px;
  }
  @media (max-width: 699px) {
    ws-access {
      min-height: 46px;
    }
    .link {
      flex-basis: 100%;
      min-height: 44px;
      font-size: 16px;
    }
    .copy {
      min-height: 48px;
      font-size: 16px;
    }
  }
`;
