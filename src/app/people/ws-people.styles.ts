import { css } from 'lit';

export const styles = css`
  .visitors > :is(summary, p) {
    color: var(--ink-2);
    font-size: 14px;
    line-height: 20px;
  }
  .visitors > summary {
    padding-block: 12px;
    cursor: pointer;
  }
  :host {
    display: block;
  }
  section {
    padding: 8px 0 24px;
    font-size: 14px;
  }
  /* Two short lines in 44 px: twelve people fit on a screen. */
  .person {
    position: relative;
    display: grid;
    grid-template-columns: 30px minmax(0, 1fr) auto;
    column-gap: 12px;
    align-items: start;
    min-height: 44px;
    padding: 3px 8px 3px 16px;
  }
  .person > ws-avatar,
  .colour {
    --avatar: 30px;
    grid-row: span 2;
    margin-top: 4px;
  }
  .colour {
    display: flex;
    border-radius: 50%;
  }
  .colour:hover {
    outline: 2px solid var(--line);
    outline-offset: 2px;
  }
  .colour:focus-visible {
    outline: 2px solid var(--thread);
  }
  .name {
    grid-column: 2;
    min-width: 0;
    overflow: hidden;
    text-overflow: ellipsis;
    white-space: nowrap;
    line-height: 20px;
    font-weight: 600;
  }
  .removed {
    display: flex;
    align-items: center;
    justify-content: space-between;
    padding: 8px 8px 0 16px;
    color: var(--ink-2);
  }
  .another .name {
    font-weight: 400;
  }
  .acts {
    grid-area: 1 / 3 / span 2;
    display: flex;
    align-items: center;
    gap: 2px;
    min-height: 38px;
    color: var(--ink-3);
  }
  .follow {
    min-height: 28px;
    padding: 0 6px;
    color: var(--thread);
    font-size: 13px;
    font-weight: 600;
  }
  .follow:hover {
    text-decoration: underline;
    text-underline-offset: 3px;
  }
  .follow[aria-pressed='true'] {
    color: var(--safe);
  }
  /* What one may do with a person shows when one turns to them, over the end of their lines. */
  @media (hover: hover) {
    .person:not(.self) > .name {
      grid-area: 1 / 2 / auto / -1;
    }
    .person:not(.self) > .line {
      grid-area: 2 / 2 / auto / -1;
    }
    .acts {
      background: var(--paper);
    }
    .acts:not(:has([aria-pressed='true'])) {
      background: none;
    }
    .person:is(:hover, :focus-within) .acts {
      background: var(--paper);
    }
    .acts > :not([aria-pressed='true']) {
      opacity: 0;
    }
    .person:is(:hover, :focus-within) .acts > * {
      opacity: 1;
    }
  }
  textarea.name {
    grid-column: 2 / -1;
    width: calc(100% - 1px);
    min-height: 24px;
    white-space: pre-wrap;
    margin: -2px 0 -2px -7px;
    padding: 0 6px;
    border: 1px solid transparent;
    border-radius: var(--radius);
    background: none;
  }
  textarea.name:hover,
  .unnamed textarea.name {
    border-color: var(--line);
  }
  textarea.name:focus {
    border-color: var(--thread);
    background: var(--sheet);
    outline: none;
  }
  .line {
    grid-column: 2;
    font-size: 13px;
    line-height: 18px;
    color: var(--ink-3);
    font-variant-numeric: tabular-nums;
    text-wrap: pretty;
  }
  .person.person > .line.out {
    display: flex;
    grid-area: 3 / 2 / auto / -1;
    align-items: center;
    gap: 6px;
    color: var(--ink-2);
  }
  .out .icon {
    width: 14px;
    height: 14px;
    color: var(--waiting);
  }
  .self .line {
    grid-column: 2 / -1;
  }
  .unnamed .line {
    margin-top: 4px;
  }
  ws-lock-progress {
    margin: 0 16px;
  }
  .silent {
    color: var(--waiting);
  }
  fieldset {
    grid-column: 1 / -1;
    display: grid;
    grid-template-columns: repeat(6, 32px);
    justify-content: space-between;
    gap: 8px;
    min-width: 0;
    margin: 12px 0 4px;
    padding: 12px;
    border: 1px solid var(--line);
    border-radius: var(--radius-2);
    background: var(--sheet);
  }
  [type='radio'] {
    appearance: none;
    display: grid;
    place-items: center;
    width: 32px;
    height: 32px;
    margin: 0;
    border-radius: 50%;
    cursor: pointer;
  }
  [type='radio']::before {
    content: '';
    width: 24px;
    height: 24px;
    border-radius: 50%;
    background: var(--c);
  }
  [type='radio']:checked {
    box-shadow: inset 0 0 0 2px var(--c);
  }
  [type='radio']:checked::before {
    width: 20px;
    height: 20px;
  }
  .empty {
    margin: 16px;
    padding: 16px;
    border: 1px dashed var(--line);
    border-radius: var(--radius-2);
    color: var(--ink-2);
    line-height: 20px;
  }
  .empty .button {
    margin-top: 12px;
  }
  @media (pointer: coarse), (max-width: 699px) {
    .person {
      min-height: 52px;
      padding-block: 7px;
    }
    .colour::after {
      content: '';
      position: absolute;
      inset: 0 auto auto 8px;
      width: 44px;
      height: 52px;
    }
    textarea.name {
      min-height: 44px;
      margin-block: -12px;
      font-size: 16px;
    }
    /* Its border shows, and must not cross the line below. */
    .unnamed textarea.name {
      margin-block: 0;
    }
    .person > p.name {
      font-size: 16px;
    }
    .follow {
      min-width: 44px;
      min-height: 44px;
    }
    fieldset {
      grid-template-columns: repeat(6, 44px);
      gap: 4px 0;
      padding: 8px 4px;
    }
    [type='radio'] {
      width: 44px;
      height: 44px;
    }
    [type='radio']::before {
      width: 32px;
      height: 32px;
    }
    [type='radio']:checked::before {
      width: 28px;
      height: 28px;
    }
  }
`;
