import { css, unsafeCSS } from 'lit';
import { shades } from './actors.ts';

/** Needs `hues`, which set `--c`. */
export const actorStyles = unsafeCSS(
  shades
    .map(
      (ink, at) =>
        `.shade-${String(at)} { --tab: color-mix(in oklab, var(--c), var(--ink) ${String(ink)}%); }`,
    )
    .join('\n'),
);

export const tableStyles = css`
  ${actorStyles}
  table {
    width: 100%;
    border-collapse: collapse;
    font-variant-numeric: tabular-nums;
  }
  th,
  td {
    padding: 0 8px 0 0;
    text-align: start;
    font-weight: 400;
  }
  thead th,
  thead td {
    color: var(--ink-3);
    font-size: 12px;
    white-space: nowrap;
  }
  tbody tr {
    height: 26px;
  }
  tbody th {
    white-space: nowrap;
  }
  .rows tbody th {
    max-width: 20ch;
    overflow: hidden;
    text-overflow: ellipsis;
  }
  .name {
    font-weight: 600;
  }
  .who {
    display: inline-block;
    max-width: calc(100% - 26px);
    vertical-align: middle;
  }
  .who > * {
    display: block;
    white-space: normal;
    overflow-wrap: anywhere;
  }
  .chip {
    display: inline-grid;
    flex: none;
    place-items: center;
    width: 20px;
    height: 20px;
    margin-inline-end: 6px;
    border-radius: 50%;
    background: var(--tab);
    color: var(--on-peer);
    font: 600 10px/1 var(--ui);
    vertical-align: middle;
  }
  .chip::before {
    content: attr(data-initials);
  }
  .chip.away {
    background: none;
    color: var(--ink-2);
    box-shadow: inset 0 0 0 1.5px var(--tab);
  }
  .figure {
    font-family: var(--mono);
    font-size: 12px;
    text-align: end;
    white-space: nowrap;
  }
  thead .figure {
    font-family: var(--ui);
  }
  .phi {
    width: 5ch;
  }
  .strip {
    width: 30%;
  }
  .safe {
    color: var(--safe);
  }
  .waiting {
    color: var(--waiting);
  }
  .broken {
    color: var(--broken);
  }
  .calm,
  .root,
  .copy {
    color: var(--ink-3);
  }
  .clocks thead [class*='hue-'] {
    font-weight: 600;
    color: var(--ink-2);
  }
  .clocks thead [class*='hue-'] span {
    border-bottom: 2px solid var(--tab);
  }
  .clocks .past {
    font-family: var(--mono);
  }
  .less {
    color: var(--waiting);
    font-weight: 700;
  }
  .role {
    white-space: nowrap;
  }
  .role.leader {
    font-weight: 600;
  }
  .log {
    display: inline-flex;
    gap: 2px;
    vertical-align: middle;
  }
  .log span {
    min-width: 19px;
    border: 1px dashed var(--ink-3);
    border-radius: 3px;
    font: 11px/18px var(--mono);
    text-align: center;
  }
  .log .skipped {
    border-color: transparent;
  }
  .log .committed {
    border-color: transparent;
    background: var(--line);
  }
  .log .committed.latest {
    background: var(--thread);
    color: var(--on-thread);
  }
  .events {
    min-height: 0;
    margin: 0;
    padding: 0;
    overflow-y: auto;
    list-style: none;
    scrollbar-color: var(--line) transparent;
  }
  .events li {
    display: flex;
    gap: 8px;
    padding: 2px 0;
  }
  time {
    flex: none;
    min-width: 6ch;
    font: 12px/18px var(--mono);
    color: var(--ink-3);
    text-align: end;
    white-space: nowrap;
  }
  .empty {
    color: var(--ink-2);
  }
`;
