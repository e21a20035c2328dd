/** The styles that boards, polls and booking sheets share: the surface, its title, and a line below that. */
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
    --field-size: 32px;
    font: 600 var(--field-size) / 40px var(--read);
    letter-spacing: -0.012em;
  }
  /* Below the title, which has its row to itself. */
  .tools {
    display: flex;
    align-items: center;
    gap: 8px;
    margin-top: 4px;
    color: var(--ink-2);
  }
  .tools > :first-child {
    flex: 1;
    min-width: 0;
  }
  .tools ws-menu {
    min-width: 32px;
    min-height: 32px;
    justify-content: center;
    border: 1px solid var(--line);
    border-radius: var(--radius);
  }
  .tools [aria-pressed='true'] {
    border-color: var(--thread);
    background: var(--thread-soft);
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
    padding: 4px 8px;
    border: 1px solid transparent;
    border-radius: var(--radius);
    background: none;
    font-size: 14px;
    line-height: 20px;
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
  .trace {
    margin-top: 8px;
    padding-inline-start: 10px;
    border-inline-start: 2px solid var(--waiting);
    color: var(--ink-2);
    font-size: 14px;
    line-height: 20px;
    overflow-wrap: anywhere;
  }
  .address {
    display: block;
    width: fit-content;
    padding-block: 4px;
    color: var(--thread);
    overflow-wrap: anywhere;
  }
  .description {
    width: 100%;
    margin-top: 8px;
    padding: 4px 0;
    border: 0;
    background: none;
    color: var(--ink);
    font-size: 16px;
  }
  .description::placeholder {
    color: var(--ink-3);
    opacity: 1;
  }
  @media (max-width: 699px) {
    .description {
      min-height: 44px;
    }
  }
  .trash {
    margin-top: 16px;
    font-size: 14px;
    line-height: 20px;
  }
  .trash summary {
    width: max-content;
    color: var(--ink-2);
    line-height: 28px;
    cursor: pointer;
  }
  .trash li {
    display: flex;
    align-items: start;
    justify-content: space-between;
    gap: 12px;
    padding: 8px 0;
    border-top: 1px solid var(--line-soft);
    overflow-wrap: anywhere;
  }
  .trash p {
    color: var(--ink-2);
    white-space: pre-line;
  }
  .trash .by {
    color: var(--ink-3);
    font-size: 13px;
  }
  /* Above the line that Review shows at the foot. */
  .undo-notice {
    position: sticky;
    bottom: 96px;
    z-index: 1;
    pointer-events: none;
  }
  .undo-notice p {
    margin: 12px auto 0;
    pointer-events: auto;
    display: flex;
    align-items: center;
    gap: 4px;
    width: max-content;
    max-width: calc(100% - 32px);
    padding: 4px 6px 4px 14px;
    border: 1px solid var(--line-control);
    border-radius: var(--radius-2);
    background: var(--paper);
    font-size: 14px;
    line-height: 20px;
    overflow-wrap: anywhere;
  }
  .undo-notice button {
    display: grid;
    flex: none;
    place-items: center;
    min-height: 28px;
    padding: 0 6px;
    color: var(--ink-3);
  }
  .undo-notice .link {
    color: var(--thread);
    font-weight: 600;
  }
  @media (pointer: coarse), (max-width: 699px) {
    .add,
    .undo-notice button {
      min-width: 44px;
      min-height: 44px;
    }
    .trash summary {
      line-height: 44px;
    }
  }
  @media (max-width: 699px) {
    .sheet {
      padding: 24px 16px 64px;
    }
    .name {
      --field-size: 27px;
      line-height: 34px;
    }
  }
`;
