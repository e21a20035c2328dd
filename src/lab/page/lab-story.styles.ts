import { css } from 'lit';

export const styles = css`
  :host {
    display: block;
    font: 400 16.5px/25px var(--read);
    text-wrap: pretty;
  }
  article {
    padding: 18px 22px 20px;
  }
  .place {
    color: var(--ink-3);
    font: 400 13px/18px var(--ui);
  }
  h1 {
    margin: 4px 0 12px;
    font: 600 25px/31px var(--read);
    letter-spacing: -0.012em;
    text-wrap: balance;
  }
  h2 {
    margin: 18px 0 4px;
    font: 600 14px/20px var(--ui);
  }
  p {
    margin: 0 0 12px;
  }
  strong {
    font-weight: 600;
  }
  header h1 {
    margin: 2px 0;
    font-size: 23px;
    line-height: 28px;
  }
  header p {
    margin: 0;
  }
  .subtitle,
  .aside {
    color: var(--ink-2);
    font: 400 14.5px/21px var(--ui);
  }
  nav {
    display: flex;
    gap: 8px;
    align-items: center;
    justify-content: space-between;
    margin: 14px 0;
    color: var(--ink-3);
    font: 400 13.5px/20px var(--ui);
  }
  nav .button:is([aria-disabled='true'], :disabled) {
    border-color: var(--line-soft);
    background: none;
    color: var(--ink-3);
    cursor: default;
  }
  dl {
    font: 400 14px/20px var(--ui);
  }
  dt {
    color: var(--ink-3);
    font-size: 13px;
  }
  dd {
    margin: 0 0 6px;
  }
  code {
    font: 400 12.5px/20px var(--mono);
    overflow-wrap: anywhere;
  }
  fieldset {
    display: grid;
    gap: 7px;
    min-width: 0;
    margin: 4px 0 16px;
    padding: 0;
    border: 0;
    font: 400 14.5px/20px var(--ui);
  }
  legend {
    margin-bottom: 9px;
    padding: 0;
    font: 600 16.5px/25px var(--read);
  }
  .guess button {
    display: flex;
    align-items: center;
    gap: 10px;
    min-height: 38px;
    padding: 8px 12px;
    border: 1px solid var(--line);
    border-radius: var(--radius);
    background: var(--paper);
    text-align: left;
    transition: border-color var(--quick);
  }
  .guess button:hover {
    border-color: var(--line-control);
  }
  .guess i {
    display: grid;
    flex: none;
    place-items: center;
    width: 15px;
    height: 15px;
    border: 1.5px solid var(--line-control);
    border-radius: 50%;
  }
  .guess i svg {
    width: 11px;
    height: 11px;
    stroke-width: 3.4;
  }
  [aria-pressed='true'] {
    box-shadow: inset 0 0 0 1px currentColor;
  }
  .guess [aria-pressed='true'] span {
    color: var(--ink);
  }
  .guess .right {
    border-color: var(--safe);
    color: var(--safe);
  }
  .guess .right i {
    border-color: var(--safe);
    background: var(--safe);
    color: var(--paper);
  }
  .guess .right span {
    color: var(--ink);
  }
  .guess .wrong {
    border-color: var(--waiting);
    color: var(--waiting);
  }
  .guess .wrong i {
    border: 4.5px solid var(--waiting);
  }
  .guess .other {
    color: var(--ink-3);
  }
  .reply {
    padding-left: 12px;
    border-left: 3px solid var(--safe);
    font-size: 15.5px;
    line-height: 23px;
  }
  .reply.wrong {
    border-color: var(--waiting);
  }
  .try {
    display: grid;
    gap: 8px;
    font: 400 15px/22px var(--ui);
    color: var(--ink-2);
  }
  .try li {
    display: flex;
  }
  .try li::before {
    flex: none;
    width: 18px;
    color: var(--thread);
    content: '→';
    text-indent: 0;
  }
  .go {
    color: var(--thread);
    text-decoration: underline 1px;
    text-align: left;
    text-indent: 0;
    text-underline-offset: 3px;
  }
  .next {
    display: grid;
    margin-top: 20px;
    padding-top: 14px;
    border-top: 1px solid var(--line-soft);
    color: var(--thread);
    font: 600 15px/22px var(--ui);
    text-decoration: none;
  }
  .next:hover {
    text-decoration: underline 1px;
    text-underline-offset: 3px;
  }
  .next span {
    color: var(--ink-3);
    font-size: 13px;
    font-weight: 400;
  }
  /* The projector enlarges the page, so there is less room. */
  :host([wall]) {
    font-size: 15px;
    line-height: 20px;
  }
  :host([wall]) article {
    padding: 8px 12px;
  }
  :host([wall]) header p {
    display: none;
  }
  :host([wall]) h1 {
    font-size: 16px;
    line-height: 20px;
  }
  :host([wall]) :is(nav, article > div > p) {
    margin: 8px 0;
  }
  :host([wall]) fieldset {
    gap: 4px;
    margin: 0;
    font-size: 14px;
    line-height: 17px;
  }
  :host([wall]) legend {
    margin-bottom: 5px;
    font-size: 15px;
    line-height: 20px;
  }
  :host([wall]) .guess button {
    gap: 7px;
    min-height: 28px;
    padding: 3px 7px;
  }
  :host([wall]) .reply {
    font-size: 14px;
    line-height: 18px;
  }
  @media (max-width: 699px) {
    article {
      padding: 6px 16px 4px;
    }
    header h1 {
      font-size: 18px;
      line-height: 24px;
    }
    header p {
      display: none;
    }
    nav {
      margin: 8px 0;
    }
  }
  @media (pointer: coarse), (max-width: 699px) {
    .guess button {
      min-height: 44px;
    }
  }
`;
