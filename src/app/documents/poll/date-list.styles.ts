import { css } from 'lit';

export const dateStyles = css`
  .dates {
    container-type: inline-size;
    margin: 14px 0 8px;
    overflow: hidden;
    border: 1px solid var(--line);
    border-radius: var(--radius-2);
    background: var(--sheet);
    font-size: 15px;
    line-height: 20px;
  }
  .dates header {
    display: flex;
    align-items: center;
    justify-content: space-between;
    padding: 0 10px;
    color: var(--ink-2);
    font-size: 13px;
  }
  .dates header button {
    display: flex;
    align-items: center;
    gap: 4px;
    min-height: 34px;
    outline-offset: -2px;
  }
  .dates li {
    padding: 12px 10px;
    border-top: 1px solid var(--line-soft);
  }
  .best {
    background: color-mix(in srgb, var(--safe) 8%, var(--sheet));
  }
  .line {
    display: flex;
    align-items: center;
    gap: 10px;
  }
  time {
    flex: none;
    width: 44px;
    padding: 3px 0;
    border: 1px solid var(--line-soft);
    border-radius: var(--radius);
    background: var(--shade);
    color: var(--ink-2);
    font-size: 11px;
    line-height: 14px;
    text-align: center;
  }
  time b {
    display: block;
    color: var(--ink);
    font: 600 19px/19px var(--read);
  }
  .result {
    display: grid;
    flex: 1;
    grid-template-columns: minmax(0, 1fr) auto;
    min-width: 0;
    text-align: start;
    overflow-wrap: anywhere;
  }
  .result > .icon {
    margin-top: 2px;
    color: var(--ink-3);
  }
  [aria-expanded='true'] > .icon {
    rotate: 180deg;
  }
  .what {
    display: flex;
    align-items: start;
    gap: 8px;
  }
  .what b {
    font-weight: 600;
  }
  .dates small {
    color: var(--ink-2);
    font-size: 13px;
    line-height: 18px;
  }
  .top-choice,
  dt {
    display: flex;
    flex: none;
    align-items: center;
    gap: 4px;
    height: 20px;
    color: var(--hue, var(--safe));
    font-size: 14px;
    font-weight: 600;
  }
  /* Whatever a reply can change keeps its room, so that no row changes its height. */
  .unseen {
    visibility: hidden;
  }
  .sum {
    grid-column: 1 / -1;
    overflow: hidden;
    text-overflow: ellipsis;
    white-space: nowrap;
  }
  .shares {
    display: flex;
    grid-column: 1 / -1;
    gap: 2px;
    height: 8px;
    margin: 4px 0 2px;
  }
  .shares:not(:has(i)) {
    border-radius: 2px;
    background: var(--line-soft);
  }
  .shares i {
    border-radius: 2px;
    background: var(--safe);
    forced-color-adjust: none;
  }
  .shares .maybe {
    background: oklch(0.76 0.13 75);
  }
  .shares .no {
    background: color-mix(in srgb, var(--line-control) 45%, var(--sheet));
  }
  .yes {
    --hue: var(--safe);
  }
  .maybe {
    --hue: var(--waiting);
  }
  .no {
    --hue: var(--ink-2);
  }
  .replies {
    display: flex;
    gap: 4px;
  }
  .reply {
    display: grid;
    flex: none;
    place-content: center;
    justify-items: center;
    min-width: 48px;
    height: 48px;
    padding: 0 6px;
    border: 1px solid var(--line);
    border-radius: var(--radius);
    background: var(--sheet);
    color: var(--hue, var(--ink-2));
    font-size: 12px;
    line-height: 13px;
  }
  .reply:hover {
    border-color: var(--line-control);
  }
  .reply[aria-pressed='true'] {
    border-color: var(--hue);
    box-shadow: inset 0 0 0 1px var(--hue);
  }
  .stepping {
    display: none;
    width: 68px;
    padding: 0;
    font-weight: 600;
  }
  .line ws-menu {
    margin-inline: -6px;
    color: var(--ink-3);
  }
  dl,
  .names {
    margin-top: 10px;
    padding: 10px;
    border-radius: var(--radius);
    background: var(--shade);
    font-size: 14px;
    overflow-wrap: anywhere;
  }
  dl {
    display: grid;
    grid-template-columns: auto 1fr;
    gap: 5px 12px;
  }
  @container (max-width: 519px) {
    .replies {
      display: none;
    }
    .stepping {
      display: grid;
    }
    .line ws-menu {
      margin-inline: -14px -10px;
    }
    .sum {
      font-size: 12px;
    }
  }
  @media (pointer: coarse), (max-width: 699px) {
    .dates header button {
      min-height: 44px;
    }
  }
  .closed {
    margin-top: 16px;
    padding: 12px 14px;
    border-radius: var(--radius);
    background: var(--shade);
    font-size: 14px;
    line-height: 20px;
  }
  .closed div,
  .new {
    display: flex;
    align-items: center;
    gap: 8px;
  }
  .closed div {
    flex-wrap: wrap;
    margin-top: 8px;
  }
  .closed div strong {
    flex: 1 1 200px;
  }
  .missing {
    margin-top: 8px;
    color: var(--ink-3);
    font-size: 14px;
    overflow-wrap: anywhere;
  }
`;
