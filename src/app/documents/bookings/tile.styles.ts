import { css } from 'lit';

export const tileStyles = css`
  .tiles > ul {
    display: grid;
    grid-template-columns: repeat(auto-fill, minmax(min(150px, 100%), 1fr));
    gap: 8px;
    padding: 4px 0;
  }
  .tiles.wide > ul {
    grid-template-columns: repeat(auto-fill, minmax(min(240px, 100%), 1fr));
  }
  .bookable {
    --tint: var(--sheet);
    position: relative;
    display: flex;
    flex-direction: column;
    border: 1px solid var(--line);
    border-radius: var(--radius);
    background: var(--tint);
    color: var(--ink-2);
    font-size: 14px;
    line-height: 20px;
    overflow-wrap: anywhere;
    transition: background-color var(--quick);
  }
  .bookable[data-kind='seats'] {
    grid-column: 1 / -1;
  }
  .bookable[data-state='free']:has(.book:enabled, .choose) {
    border-color: color-mix(in srgb, var(--thread) 65%, var(--sheet));
  }
  .bookable[data-state='full'] {
    --tint: color-mix(in srgb, var(--line-soft) 55%, var(--sheet));
  }
  .bookable[data-state='confirmed'] {
    --tint: color-mix(in srgb, var(--safe) 7%, var(--sheet));
    border-color: var(--safe);
  }
  .bookable[data-state='requested'] {
    border: 1px dashed var(--waiting);
  }
  .bookable:has(.choose :checked) {
    --tint: var(--thread-soft);
  }
  .face {
    position: relative;
    flex: 1;
    min-height: 58px;
    padding: 9px 4px 9px 11px;
  }
  .bookable:has(> .details :is(p, li, button)) > .face {
    flex: none;
    min-height: 44px;
    padding-bottom: 2px;
  }
  .book,
  .choose::after {
    content: '';
    position: absolute;
    inset: 0;
    border-radius: inherit;
  }
  .title {
    display: block;
    padding-inline-end: 28px;
    color: var(--ink);
  }
  .title b {
    font-size: 16px;
    font-weight: 600;
  }
  .title small {
    color: var(--ink-2);
    font-size: 13px;
  }
  .title .ending {
    display: inline-block;
  }
  .title :is(.label, .elsewhere) {
    display: block;
  }
  .offer {
    font-variant-numeric: tabular-nums;
  }
  .verb {
    display: inline-block;
    color: var(--thread);
    font-weight: 600;
  }
  .bookable > ws-menu {
    position: absolute;
    inset-block-start: 5px;
    inset-inline-end: 3px;
    color: var(--ink-3);
  }
  .rename {
    width: calc(100% - 40px);
    min-height: 36px;
    padding: 4px 10px;
    border: 1px solid var(--line-control);
    border-radius: var(--radius);
    background: var(--sheet);
    color: var(--ink);
    font-size: 16px;
  }
  .choose,
  .owner {
    display: flex;
    gap: 7px;
    margin-top: 2px;
  }
  .choose {
    color: var(--thread);
    font-weight: 600;
    cursor: pointer;
  }
  .choose input {
    z-index: 1;
    width: 20px;
    height: 20px;
    margin: 0;
    accent-color: var(--thread);
  }
  .owner ws-avatar {
    --avatar: 20px;
    flex: none;
  }
  .bookable > .details {
    display: flex;
    flex-direction: column;
  }
  /* Below the names, it would read as the last person's. */
  .details > .own {
    order: -1;
  }
  .bookable > .details:has(p, li, button) {
    padding: 0 8px 8px 11px;
  }
  .holders,
  .bookable .others,
  .bookable .trace,
  .waiters {
    font-size: 13px;
    line-height: 18px;
  }
  .holders li,
  .bookable .others {
    padding-block: 1px;
  }
  .bookable .trace {
    margin: 4px 0;
    padding-inline-start: 8px;
  }
  .seats {
    display: flex;
    flex-wrap: wrap;
    gap: 4px;
    margin: 6px 0;
  }
  .seat {
    display: grid;
    place-items: center;
    min-width: 36px;
    height: 32px;
    padding: 0 6px;
    border: 1px solid var(--line-control);
    border-radius: var(--radius);
    background: var(--sheet);
    color: var(--ink);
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
    border-color: var(--safe);
    background: var(--safe);
    color: var(--sheet);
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
  .wish {
    display: flex;
    flex-wrap: wrap;
    align-items: center;
    gap: 0 4px;
    margin-top: 4px;
  }
  .wish .words {
    display: flex;
    flex: 1 1 auto;
    gap: 4px;
    font-weight: 600;
  }
  .wish .words .icon {
    width: 15px;
    height: 20px;
    stroke-width: 2.4;
  }
  .waiters .words {
    font-weight: 400;
    white-space: pre-line;
  }
  /* Each entry has a line. The comma is for text that is read aloud or copied. */
  .waiters .comma {
    font-size: 0;
  }
  .with,
  .wish:has(.primary) .words {
    flex-basis: 100%;
  }
  .wish .button {
    min-height: 28px;
    font-size: 13px;
    line-height: 16px;
    white-space: normal;
  }
  .wish .quiet {
    min-width: 44px;
    padding: 0 3px;
    margin-inline: -4px;
    text-align: start;
    text-decoration: underline;
    text-decoration-color: var(--line-control);
    text-underline-offset: 3px;
  }
  .wish .primary {
    margin-top: 4px;
    padding: 0 12px;
    margin-inline-end: 8px;
  }
  .wish.safe .words {
    color: var(--safe);
  }
  .wish.waiting .words {
    color: var(--waiting);
  }
  .wish.broken .words {
    color: var(--broken);
  }
  @media (hover: hover) {
    .bookable:has(.book:enabled:hover) {
      background: color-mix(in srgb, var(--thread) 7%, var(--tint));
    }
  }
  @media (pointer: coarse), (max-width: 699px) {
    /* The larger target grows upwards, away from the action. */
    .bookable > ws-menu {
      inset-block-start: -8px;
      inset-inline-end: -5px;
    }
    .bookable > ws-menu .icon {
      margin-top: 10px;
    }
    .seat {
      min-width: 44px;
      height: 44px;
    }
    .wish .button {
      min-height: 44px;
    }
    .wish:last-child:has(.quiet):not(:has(.primary)) {
      margin-bottom: -8px;
    }
  }
`;
