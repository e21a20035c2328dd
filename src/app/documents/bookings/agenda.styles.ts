import { css } from 'lit';

export const agendaStyles = css`
  .day {
    content-visibility: auto;
    overflow-clip-margin: 12px;
  }
  .day h2,
  .turn h2 {
    padding: 12px 0 2px;
    color: var(--ink-2);
    font-size: 14px;
    line-height: 20px;
  }
  .hours {
    margin-inline-end: 4px;
    font-variant-numeric: tabular-nums;
  }
  .title small {
    color: var(--ink-3);
    font-size: 13px;
    white-space: nowrap;
  }
  .views,
  .turn {
    display: flex;
    align-items: center;
    gap: 4px;
  }
  .views span {
    flex: 1;
    color: var(--ink-3);
    font-size: 13px;
  }
  .views .button[aria-pressed='true'] {
    background: var(--line-soft);
    color: var(--ink);
  }
  .past > summary {
    font-size: 14px;
  }
  .turn {
    justify-content: space-between;
    margin: 8px 0;
  }
  .turn h2 {
    padding: 0;
  }
  .turn .button {
    min-width: 44px;
    font-size: 20px;
  }
  .sheet:has(.week) {
    max-width: none;
  }
  .week {
    display: flex;
    flex-wrap: wrap;
    align-items: start;
    gap: 12px;
  }
  .week > div {
    display: grid;
    flex: var(--columns) 1 calc(var(--columns) * 96px);
    grid-template-columns: repeat(var(--columns), minmax(0, 1fr));
    gap: 4px;
  }
  .week > div > div {
    display: grid;
    gap: 4px;
  }
  .week h3 {
    grid-column: 1 / -1;
    padding-bottom: 4px;
    border-bottom: 1px solid var(--line);
    color: var(--ink-3);
    font-size: 13px;
    font-weight: 400;
  }
  .cell {
    min-height: 44px;
    padding: 4px 6px;
    border: 1px solid var(--line-control);
    border-radius: var(--radius);
    background: var(--sheet);
    font-size: 13px;
    line-height: 17px;
    text-align: start;
    overflow-wrap: anywhere;
  }
  .cell :is(b, span) {
    display: block;
  }
  .cell b {
    font-weight: 600;
  }
  .cell.gone {
    border-color: var(--line);
    background: var(--shade);
    color: var(--ink-2);
  }
  .cell.mine {
    border-color: var(--thread);
    background: var(--thread-soft);
  }
  .cell[aria-pressed='true'] {
    box-shadow: 0 0 0 2px var(--thread);
  }
  @media (max-width: 699px) {
    .week > div {
      flex-basis: 100%;
    }
  }
`;
