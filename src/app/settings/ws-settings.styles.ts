import { css } from 'lit';

export const styles = css`
  :host {
    contain: layout style paint;
    display: block;
    height: 100%;
    overflow-y: auto;
    scrollbar-color: var(--line) transparent;
  }
  .sheet {
    max-width: calc(var(--measure) + 48px);
    margin: 0 auto;
    padding: 48px 24px 64px;
  }
  h2 {
    margin-bottom: 8px;
    font: 600 32px/40px var(--read);
    letter-spacing: -0.012em;
  }
  section {
    padding: 20px 0 24px;
    border-top: 1px solid var(--line);
  }
  .sheet > section:first-of-type,
  summary + section {
    border-top: 0;
  }
  section section {
    padding-bottom: 0;
    border-top: 0;
  }
  .version {
    margin-top: 24px;
  }
  .version a {
    color: var(--thread);
  }
  h4 {
    margin: 0 0 4px;
    font-weight: 600;
  }
  section > h3 {
    margin-bottom: 4px;
    font: 600 18px/28px var(--read);
  }
  details {
    border-top: 1px solid var(--line);
  }
  summary {
    width: fit-content;
    padding: 16px 0;
    color: var(--ink-2);
    font: 600 18px/28px var(--read);
    cursor: pointer;
  }
  p {
    text-wrap: pretty;
  }
  .quiet {
    color: var(--ink-3);
    font-size: 14px;
    line-height: 20px;
  }
  .field {
    --avatar: 44px;
    display: flex;
    align-items: end;
    gap: 16px;
    margin: 16px 0;
  }
  .field label,
  .field label span {
    display: block;
  }
  .field label {
    flex: 0 1 320px;
    min-width: 0;
  }
  .field label span,
  legend {
    padding: 0 0 4px;
    color: var(--ink-2);
    font-size: 13px;
    line-height: 20px;
  }
  .text {
    width: 100%;
    min-height: 36px;
    padding: 0 10px;
    border: 1px solid var(--line-control);
    border-radius: var(--radius);
    background: var(--paper);
  }
  fieldset {
    min-width: 0;
    margin: 0;
    padding: 0;
    border: 0;
  }
  .hues {
    display: grid;
    grid-template-columns: repeat(auto-fill, 36px);
    gap: 4px;
    max-width: 480px;
  }
  .hues legend {
    grid-column: 1 / -1;
  }
  .hue {
    appearance: none;
    display: grid;
    place-items: center;
    width: 36px;
    height: 36px;
    margin: 0;
    border-radius: 50%;
    cursor: pointer;
  }
  .hue::before {
    content: '';
    width: 26px;
    height: 26px;
    border-radius: 50%;
    background: var(--c);
  }
  .hue:checked {
    box-shadow: inset 0 0 0 2px var(--c);
  }
  .choices {
    display: flex;
    flex-wrap: wrap;
    gap: 4px 24px;
    margin-top: 4px;
  }
  .choices label {
    display: flex;
    align-items: center;
    gap: 8px;
    min-height: 32px;
    cursor: pointer;
  }
  .choices input {
    width: 16px;
    height: 16px;
    margin: 0;
    accent-color: var(--thread);
  }
  .row {
    display: flex;
    align-items: start;
    justify-content: space-between;
    gap: 24px;
    margin-bottom: 8px;
  }
  .row ws-switch {
    flex: none;
  }
  .facts {
    margin: 8px 0 0;
  }
  .facts div + div {
    margin-top: 16px;
  }
  .facts dt {
    display: flex;
    align-items: center;
    gap: 10px;
    font-weight: 600;
  }
  .facts dt .icon {
    color: var(--safe);
  }
  .facts div + div dt .icon {
    color: var(--waiting);
  }
  .facts dd {
    padding-inline-start: 27px;
    color: var(--ink-2);
    font-size: 14px;
    line-height: 20px;
    text-wrap: pretty;
  }
  .limits {
    margin: 12px 0 16px;
    padding-inline-start: 20px;
    list-style: disc;
    color: var(--ink-2);
  }
  .limits li {
    margin: 4px 0;
    text-wrap: pretty;
  }
  .limits li::marker {
    color: var(--ink-3);
  }
  @media (pointer: coarse), (max-width: 699px) {
    .hues {
      grid-template-columns: repeat(6, 44px);
    }
    .hue {
      width: 44px;
      height: 44px;
    }
    .choices label,
    .text {
      min-height: 44px;
    }
  }
  @media (max-width: 699px) {
    .sheet {
      padding-bottom: 48px;
    }
    h2 {
      font-size: 27px;
      line-height: 34px;
    }
  }
`;
