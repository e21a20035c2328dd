import { css } from 'lit';
import { onPhone } from '../../ui/media-controller.ts';

export const styles = css`
  .over {
    position: fixed;
    inset: 8px;
    z-index: 3;
    display: grid;
    place-items: center;
    border: 2px dashed var(--thread);
    border-radius: var(--radius-2);
    pointer-events: none;
  }
  .over span {
    padding: 10px 20px;
    border-radius: var(--radius-2);
    background: var(--thread);
    color: var(--on-thread);
    font-weight: 600;
  }
  section {
    position: fixed;
    inset-inline-end: 16px;
    bottom: 16px;
    z-index: 2;
    display: flex;
    flex-direction: column;
    gap: 10px;
    width: min(400px, 100vw - 32px);
    max-height: min(520px, 70dvh);
    padding: 16px;
    border: 1px solid var(--line);
    border-radius: var(--radius-2);
    background: var(--paper);
    color: var(--ink);
    box-shadow: 0 6px 24px light-dark(oklch(0.27 0.02 60 / 0.14), oklch(0.1 0.01 60 / 0.5));
    font: 400 14px/20px var(--ui);
    text-wrap: pretty;
  }
  section.preview {
    width: min(720px, 100vw - 32px);
    max-height: min(620px, 78dvh);
  }
  .preview .results {
    overflow: auto;
    border: 1px solid var(--line);
    border-radius: var(--radius);
  }
  table {
    min-width: 100%;
    border-collapse: collapse;
  }
  th,
  td {
    max-width: 220px;
    padding: 5px 8px;
    overflow: hidden;
    text-align: start;
    text-overflow: ellipsis;
    white-space: nowrap;
  }
  tbody tr {
    border-top: 1px solid var(--line);
  }
  tr.header {
    background: var(--sheet);
    font-weight: 600;
  }
  .unused {
    color: var(--ink-3);
    text-decoration: line-through;
  }
  .choice {
    display: flex;
    align-items: center;
    gap: 8px;
    white-space: nowrap;
  }
  .question {
    flex-wrap: wrap;
  }
  .notes {
    flex: none;
    max-height: 120px;
    overflow-y: auto;
    color: var(--ink-2);
    overflow-wrap: anywhere;
  }
  select {
    min-height: 32px;
    padding: 0 6px;
    border: 1px solid var(--line-control);
    border-radius: var(--radius);
    background: var(--sheet);
    color: var(--ink);
    font: 400 14px/20px var(--ui);
  }
  .choice select {
    min-width: 0;
  }
  input {
    width: 18px;
    height: 18px;
    vertical-align: middle;
    accent-color: var(--thread);
  }
  .said {
    font-weight: 600;
  }
  .quiet,
  small {
    color: var(--ink-3);
    font-size: 13px;
    line-height: 18px;
  }
  small {
    display: block;
  }
  small,
  .path {
    overflow-wrap: anywhere;
  }
  progress {
    width: 100%;
    height: 6px;
    accent-color: var(--thread);
  }
  .results {
    min-height: 0;
    overflow-y: auto;
  }
  /* To lay out two hundred lines at once would hold up a key. */
  .results li {
    content-visibility: auto;
    contain-intrinsic-size: auto 40px;
    padding: 4px 0;
  }
  .results a {
    color: var(--thread);
    text-underline-offset: 3px;
    overflow-wrap: anywhere;
  }
  h2 {
    margin-top: 12px;
    font: inherit;
    font-weight: 600;
  }
  .reading {
    width: 100%;
    min-height: 36px;
    margin-top: 6px;
    padding: 6px 10px;
    border: 1px solid var(--line);
    border-radius: var(--radius);
    background: var(--sheet);
    text-align: start;
    overflow-wrap: anywhere;
  }
  .reading:hover {
    border-color: var(--line-control);
  }
  .actions {
    display: flex;
    flex-wrap: wrap;
    justify-content: flex-end;
    gap: 8px;
  }
  @media ${onPhone} {
    section {
      bottom: calc(68px + env(safe-area-inset-bottom));
    }
  }
  @media print {
    :host {
      display: none;
    }
  }
`;
