/** What boards, polls and bookings share: the sheet, its name, and a line below it. */
import { css } from 'lit';

export const documentStyles = css`
  :host {
    contain: layout style paint;
    display: block;
    height: 100%;
    overflow-y: auto;
    scrollbar-color: var(--line) transparent;
  }
  /* On the measure of a page, so that no title hops from one document to the next. */
  .sheet {
    box-sizing: border-box;
    width: 100%;
    max-width: calc(var(--measure) + 48px);
    margin: 0 auto;
    padding: 48px 24px 96px;
  }
  .name {
    display: block;
    width: 100%;
    padding: 0;
    border: 0;
    background: none;
    color: var(--ink);
    font: 600 32px/40px var(--read);
    letter-spacing: -0.012em;
    text-overflow: ellipsis;
  }
  .name::placeholder {
    color: var(--ink-3);
    opacity: 1;
  }
  .name:focus-visible {
    outline: none;
    box-shadow: 0 2px 0 var(--thread);
  }
  .promise {
    margin-top: 4px;
    color: var(--ink-3);
    font-size: 14px;
    line-height: 20px;
    text-wrap: pretty;
  }
  .add {
    width: 100%;
    min-height: 32px;
    padding: 0 8px;
    border: 1px solid transparent;
    border-radius: var(--radius);
    background: none;
    font-size: 14px;
  }
  .add::placeholder {
    color: var(--ink-3);
    opacity: 1;
  }
  .add:hover {
    border-color: var(--line);
  }
  .add:focus {
    border-color: var(--line-control);
    background: var(--sheet);
  }
  @media (pointer: coarse), (max-width: 699px) {
    .add {
      min-height: 44px;
    }
  }
  @media (max-width: 699px) {
    .sheet {
      padding-bottom: 64px;
    }
    .name {
      font-size: 27px;
      line-height: 34px;
    }
  }
`;
