/**
 * The styles that the side panels share: a list, a small button that removes one of its lines, and the text
 * for an empty list.
 */
import { css } from 'lit';

export const panelStyles = css`
  :host {
    display: block;
    padding-bottom: 24px;
  }
  ol {
    margin: 0;
    padding: 0;
    list-style: none;
  }
  .away {
    display: grid;
    place-items: center;
    width: 24px;
    height: 24px;
    border-radius: var(--radius);
    color: var(--ink-3);
  }
  .away:hover {
    color: var(--ink);
    background: var(--line-soft);
  }
  .away .icon {
    width: 14px;
    height: 14px;
  }
  .empty {
    margin: 16px;
    color: var(--ink-2);
    text-wrap: pretty;
  }
`;
