import { css } from 'lit';

export const styles = css`
  .deciding {
    margin-top: 8px;
    padding-inline-start: 12px;
    border-inline-start: 3px solid var(--line);
  }
  .deciding strong {
    color: var(--ink-2);
    font-weight: 600;
  }
  .deciding.safe {
    border-color: var(--safe);
  }
  .deciding.waiting {
    border-color: var(--waiting);
  }
  .no-place,
  .full {
    margin-top: 16px;
    padding: 8px 12px;
    border-inline-start: 3px solid var(--waiting);
    font-size: 14px;
    line-height: 20px;
  }
  .bookables {
    margin: 12px 0 4px;
  }
  .bookables ul {
    display: flex;
    flex-direction: column;
    gap: 8px;
    padding: 4px 0;
  }
  .bookable {
    padding: 6px 14px;
    border: 1px solid var(--line);
    border-radius: var(--radius);
    background: var(--sheet);
  }
  .line {
    display: flex;
    flex-wrap: wrap;
    justify-content: end;
    align-items: center;
    gap: 8px;
    min-height: 36px;
  }
  /* Its picture ends where the lines of the card end. */
  .line ws-menu {
    margin-inline-end: -8px;
    color: var(--ink-3);
  }
  .title {
    flex: 1 1 96px;
    min-width: 0;
    overflow-wrap: anywhere;
    font-size: 15px;
    line-height: 20px;
  }
  .book:enabled {
    color: var(--thread);
  }
  .owner {
    display: flex;
    align-items: center;
    gap: 7px;
    color: var(--ink-2);
    font-size: 14px;
  }
  .owner ws-avatar {
    --avatar: 22px;
  }
  .left {
    color: var(--ink-3);
    font-size: 13px;
    font-variant-numeric: tabular-nums;
    white-space: nowrap;
  }
  .seats {
    display: flex;
    flex-wrap: wrap;
    gap: 4px;
    margin: 4px 8px 8px 0;
  }
  .seat {
    display: grid;
    place-items: center;
    min-width: 36px;
    height: 32px;
    padding: 0 6px;
    border: 1px solid var(--line-control);
    border-radius: var(--radius);
    font: 500 13px/1 var(--mono);
    font-variant-numeric: tabular-nums;
  }
  .seat.free:hover {
    border-color: var(--thread);
    background: var(--thread-soft);
  }
  .seat.asked {
    border-style: dashed;
    border-color: var(--waiting);
    color: var(--waiting);
  }
  .seat.mine {
    border-color: var(--thread);
    background: var(--thread);
    color: var(--on-thread);
  }
  .seat.chosen {
    border: 2px solid var(--thread);
    background: var(--thread-soft);
  }
  .seat.gone {
    border-color: var(--line);
    background: var(--shade);
    color: var(--ink-3);
    text-decoration: line-through;
  }
  .seat:not(.free, .chosen) {
    cursor: default;
  }
  .choose,
  .together {
    display: flex;
    align-items: center;
    gap: 8px;
    min-height: 36px;
    color: var(--ink-2);
    font-size: 14px;
    line-height: 20px;
  }
  .choose input {
    width: 20px;
    height: 20px;
    accent-color: var(--thread);
  }
  .together {
    flex-wrap: wrap;
    justify-content: end;
    margin-bottom: 8px;
  }
  .together.choosing {
    position: sticky;
    bottom: 8px;
    padding: 8px 14px;
    border: 1px solid var(--thread);
    border-radius: var(--radius);
    background: var(--sheet);
  }
  .together.choosing span {
    flex: 1 1 200px;
  }
  .together span,
  .with {
    min-width: 0;
    overflow-wrap: anywhere;
  }
  .with {
    flex: 1;
    text-align: end;
  }
  .wish {
    display: flex;
    align-items: center;
    gap: 8px;
    min-height: 32px;
    padding: 2px 0;
    border-top: 1px solid var(--line-soft);
    color: var(--ink-2);
    font-size: 14px;
    line-height: 20px;
  }
  .bookable .trace {
    margin: 2px 0 6px;
  }
  .others {
    padding: 2px 0 6px;
    color: var(--ink-2);
    font-size: 14px;
    line-height: 20px;
  }
  .wish .words {
    flex: 1;
    min-width: 0;
  }
  .wish .button {
    min-height: 28px;
    padding: 0 10px;
  }
  .wish .quiet:last-child {
    margin-inline-end: -10px;
  }
  .dot {
    flex: none;
    width: 8px;
    height: 8px;
    border-radius: 50%;
    background: currentColor;
  }
  .wish.safe .dot,
  .wish.safe .words {
    color: var(--safe);
  }
  .wish.waiting .dot,
  .wish.waiting .words {
    color: var(--waiting);
  }
  .wish.broken .dot,
  .wish.broken .words {
    color: var(--broken);
  }
  .rename {
    flex: 1;
    min-width: 0;
    min-height: 36px;
    padding: 4px 10px;
    border: 1px solid var(--line-control);
    border-radius: var(--radius);
    background: var(--sheet);
  }
  .new {
    display: flex;
    align-items: center;
    gap: 8px;
  }
  .new .add {
    flex: 1;
    width: auto;
    min-width: 0;
    min-height: 40px;
    padding: 4px 14px;
    font-size: 15px;
  }
  .new select,
  .new .places {
    min-height: 32px;
    padding: 0 8px;
    border: 1px solid var(--line);
    border-radius: var(--radius);
    background: var(--sheet);
    color: var(--ink-2);
    font: inherit;
    font-size: 14px;
  }
  .new .places {
    width: 72px;
  }
  .conflicts {
    margin-top: 24px;
    padding: 12px 16px;
    border-inline-start: 3px solid var(--broken);
    background: var(--broken-soft);
    font-size: 14px;
    line-height: 20px;
  }
  .conflicts h2 {
    font-size: 15px;
    line-height: 20px;
  }
  .conflicts ul {
    margin-top: 6px;
    padding-inline-start: 16px;
    list-style: disc;
  }
  .deleted {
    margin-top: 16px;
    padding-inline-start: 12px;
    border-inline-start: 3px solid var(--waiting);
    font-size: 14px;
    line-height: 20px;
  }
  .deleted li {
    display: flex;
    flex-wrap: wrap;
    align-items: center;
    gap: 8px;
    padding: 4px 0;
  }
  .deleted span {
    flex: 1 1 200px;
    overflow-wrap: anywhere;
  }
  .foot {
    display: flex;
    flex-direction: column;
    gap: 8px;
    margin-top: 20px;
    padding-top: 12px;
    border-top: 1px solid var(--line);
    color: var(--ink-3);
    font-size: 14px;
    line-height: 20px;
  }
  .how p + p {
    margin-top: 8px;
  }
  .how a {
    color: var(--thread);
  }
  .bookable .holders {
    flex-flow: row wrap;
    gap: 0 16px;
    padding: 0 0 6px;
    color: var(--ink-2);
    font-size: 14px;
    line-height: 20px;
    overflow-wrap: anywhere;
  }
  summary {
    width: max-content;
    min-height: 28px;
    color: var(--ink-2);
    cursor: pointer;
  }
  .handover {
    display: flex;
    align-items: center;
    gap: 12px;
    margin: 8px 0;
  }
  :is(.handover, .take-over) button {
    flex: none;
    color: var(--ink);
  }
  .take-over {
    display: flex;
    flex-direction: column;
    align-items: flex-start;
    gap: 8px;
    margin-top: 12px;
  }
  @media (pointer: coarse), (max-width: 699px) {
    .seat {
      min-width: 44px;
      height: 44px;
    }
    .choose,
    .wish .button,
    .new select,
    .new .places,
    summary {
      min-height: 44px;
    }
    summary {
      line-height: 44px;
    }
  }
  @media (max-width: 699px) {
    .new {
      flex-wrap: wrap;
    }
    .new .add {
      flex-basis: 100%;
    }
    .new select {
      flex: 1;
    }
  }
`;
