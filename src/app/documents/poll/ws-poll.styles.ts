import { css } from 'lit';

export const styles = css`
  .answers {
    margin: 12px -4px 4px;
  }
  .answers ul {
    display: flex;
    flex-direction: column;
    gap: 8px;
    padding: 4px;
  }
  .answers li {
    display: flex;
    flex-wrap: wrap;
    align-items: center;
    gap: 0 4px;
  }
  .who {
    display: grid;
    place-items: center;
    width: 28px;
    height: 44px;
    color: var(--ink-3);
  }
  .who:disabled {
    opacity: 0.35;
  }
  .answers li :is(.trace, .names) {
    flex-basis: 100%;
    margin-top: 4px;
  }
  li ws-menu {
    color: var(--ink-3);
  }
  .ballot,
  .counter {
    position: relative;
    display: flex;
    flex: 1;
    align-items: center;
    gap: 12px;
    min-width: 0;
    min-height: 48px;
    padding: 8px 14px 8px 12px;
    border: 1px solid var(--line);
    border-radius: var(--radius);
    background: var(--sheet);
    overflow: hidden;
    text-align: start;
    font-size: 15px;
    line-height: 20px;
    isolation: isolate;
  }
  .ballot[aria-disabled] {
    cursor: default;
  }
  .ballot:not([aria-disabled]):hover {
    border-color: var(--line-control);
  }
  .ballot[aria-pressed='true'] {
    border-color: var(--thread);
    box-shadow: inset 0 0 0 1px var(--thread);
  }
  .winner :is(.ballot, .counter) {
    border-color: var(--safe);
    background: color-mix(in srgb, var(--safe) 8%, var(--sheet));
    box-shadow: none;
  }
  .winner .bar rect {
    fill: var(--safe);
  }
  /* Along the lower edge: also a full one is seen as a result. */
  .bar {
    position: absolute;
    inset: auto 0 0;
    z-index: -1;
    width: 100%;
    height: 6px;
  }
  .bar rect {
    fill: var(--line-control);
    transition: width var(--quick) ease-out;
  }
  li:where(:not(.winner)) [aria-pressed='true'] .bar rect {
    fill: var(--thread);
  }
  .mark {
    display: grid;
    flex: none;
    place-items: center;
    width: 18px;
    height: 18px;
    border: 1.5px solid var(--line-control);
    border-radius: 50%;
  }
  .several .mark {
    border-radius: 4px;
  }
  [aria-pressed='true'] .mark {
    border-color: var(--thread);
    background: var(--thread);
    color: var(--on-thread);
  }
  .mark .icon {
    width: 12px;
    height: 12px;
    stroke-width: 3;
  }
  .title {
    flex: 1;
    min-width: 0;
    overflow-wrap: anywhere;
  }
  .faces {
    display: flex;
    align-items: center;
    gap: 2px;
    color: var(--ink-2);
    font-size: 12px;
  }
  .faces ws-avatar {
    --avatar: 22px;
  }
  .count {
    min-width: 2ch;
    font: 500 15px/20px var(--mono);
    font-variant-numeric: tabular-nums;
    text-align: end;
  }
  .counter {
    flex-wrap: wrap;
    justify-content: end;
    row-gap: 0;
    padding: 4px 6px 4px 14px;
  }
  /* Where the buttons leave too little room for a word, the title gets a line of its own. */
  .counter .title {
    flex-basis: min-content;
    overflow-wrap: break-word;
  }
  .stepper {
    display: flex;
    align-items: center;
    gap: inherit;
  }
  .counter .count {
    min-width: 4ch;
    text-align: center;
  }
  .step {
    display: grid;
    place-items: center;
    width: 36px;
    height: 36px;
    border: 1px solid var(--line);
    border-radius: var(--radius);
    color: var(--ink-2);
  }
  .step:hover {
    border-color: var(--line-control);
    color: var(--ink);
  }
  .rename {
    flex: 1;
    min-width: 0;
    min-height: 48px;
    padding: 8px 14px;
    border: 1px solid var(--line-control);
    border-radius: var(--radius);
    background: var(--sheet);
  }
  .add {
    min-height: 40px;
    padding: 4px 14px;
    font-size: 15px;
  }
  .undecided {
    margin-top: 16px;
    padding: 10px 14px;
    border-inline-start: 3px solid var(--waiting);
    background: var(--shade);
    font-size: 14px;
    line-height: 20px;
  }
  @media (pointer: coarse), (max-width: 699px) {
    .step,
    .who {
      width: 44px;
      height: 44px;
    }
    /* They would wrap the title, and move the rows below it. */
    .faces {
      display: none;
    }
  }
`;
