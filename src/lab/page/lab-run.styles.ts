import { css } from 'lit';

export const styles = css`
  :host {
    display: block;
    min-height: 100dvh;
    color: var(--ink);
    font: 400 15px/22px var(--ui);
    overflow-wrap: anywhere;
  }
  header,
  header a,
  .filters {
    display: flex;
    align-items: center;
    gap: 8px;
  }
  header {
    height: 52px;
    padding: 0 16px;
    border-bottom: 1px solid var(--line);
  }
  header a {
    color: inherit;
    font: 400 17px/24px var(--read);
    text-decoration: none;
  }
  label {
    margin-left: auto;
    cursor: pointer;
  }
  label:has(:focus-visible) {
    outline: 2px solid var(--thread);
    outline-offset: 2px;
  }
  h1 {
    margin: 4px 0 8px;
    font: 600 20px/27px var(--read);
  }
  h2 {
    margin-bottom: 4px;
    font-size: 15px;
  }
  p,
  small {
    color: var(--ink-2);
    font-weight: 400;
  }
  strong {
    color: var(--broken);
  }
  .passed {
    color: var(--safe);
  }
  [role='alert'] {
    background: var(--broken-soft);
    color: var(--ink);
  }
  [role='alert'],
  .verdict,
  .filters {
    padding: 12px 16px;
  }
  .introduction {
    display: grid;
    gap: 12px;
    max-width: 600px;
    margin: auto;
    padding: 56px 16px;
  }
  lab-loom {
    height: calc(70px + var(--rows, 0) * 24px);
    border-block: 1px solid var(--line);
    background: var(--shade);
  }
  .filters > * {
    min-width: 0;
    height: 32px;
    padding: 0 8px;
    border: 1px solid var(--line-control);
    border-radius: var(--radius);
    background: var(--sheet);
    color: inherit;
    font: inherit;
  }
  .lists {
    display: grid;
    grid-template-columns: 1fr 1fr;
    gap: 16px;
    padding: 0 16px 16px;
  }
  .list {
    position: relative;
    max-height: max(260px, 100dvh - 540px);
    overflow: auto;
    border: 1px solid var(--line);
    border-radius: var(--radius);
    background: var(--sheet);
  }
  li,
  code {
    font: 400 12.5px/24px var(--mono);
  }
  code {
    white-space: pre-wrap;
  }
  li {
    display: grid;
    grid-template-columns: minmax(9ch, auto) auto 1fr;
    gap: 0 12px;
    align-items: baseline;
  }
  .list li {
    padding: 0 8px;
    border-bottom: 1px solid var(--line-soft);
  }
  .list span {
    min-width: 9ch;
  }
  li button {
    color: var(--thread);
    text-align: left;
  }
  [aria-current] {
    background: var(--thread-soft);
  }
  @media (max-width: 699px) {
    .lists {
      grid-template-columns: 1fr;
    }
    .filters > * {
      height: 44px;
      font-size: 16px;
    }
    li code {
      grid-column: 1 / -1;
      padding-bottom: 4px;
      line-height: 18px;
    }
  }
`;
