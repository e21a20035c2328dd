import { css } from 'lit';

export const agendaStyles = css`
  .day {
    content-visibility: auto;
    overflow-clip-margin: 12px;
  }
  .day h2,
  .turn h2 {
    color: var(--ink-2);
    font-size: 14px;
    font-weight: 600;
    line-height: 20px;
  }
  .day h2 {
    padding: 16px 0 2px;
    font-size: 15px;
  }
  .day h3 {
    padding: 10px 0 2px;
    font-size: 15px;
    font-weight: 600;
    line-height: 20px;
    overflow-wrap: anywhere;
  }
  .day h2 + h3 {
    padding-top: 4px;
  }
  .views + .tiles {
    margin-top: 8px;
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
    flex: var(--columns) 1 calc(var(--columns) * 112px);
    grid-template-columns: repeat(var(--columns), minmax(0, 1fr));
    gap: 4px;
  }
  .week > div > div {
    display: grid;
    gap: 4px;
  }
  .week + .day {
    max-width: var(--measure);
  }
  .week + .day .tiles > ul {
    grid-template-columns: minmax(0, 1fr);
  }
  .week h3 {
    grid-column: 1 / -1;
    padding-bottom: 4px;
    border-bottom: 1px solid var(--line);
    color: var(--ink-3);
    font-size: 13px;
    font-weight: 400;
  }
  .column {
    padding-inline-start: 7px;
    font-size: 14px;
    font-weight: 600;
    line-height: 20px;
    overflow-wrap: anywhere;
  }
  .cell {
    position: relative;
    display: flex;
    flex-direction: column;
    min-height: 44px;
    padding: 4px 6px;
    border: 1px solid color-mix(in srgb, var(--thread) 65%, var(--sheet));
    border-radius: var(--radius);
    background: var(--sheet);
    font-size: 13px;
    line-height: 17px;
    text-align: start;
    overflow-wrap: anywhere;
  }
  .cell .vacant {
    color: var(--thread);
  }
  .cell b {
    color: var(--ink);
    font-size: 14px;
    font-weight: 600;
  }
  .cell.gone {
    border-color: var(--line);
    background: color-mix(in srgb, var(--line-soft) 55%, var(--sheet));
    color: var(--ink-2);
  }
  .cell.mine {
    border-color: var(--safe);
    background: color-mix(in srgb, var(--safe) 7%, var(--sheet));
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
