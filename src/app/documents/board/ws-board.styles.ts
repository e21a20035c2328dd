import { css } from 'lit';

export const styles = css`
  .bar {
    display: flex;
    flex-wrap: wrap;
    gap: 8px 10px;
    margin-top: 8px;
  }
  .layouts {
    display: flex;
    align-self: center;
    border: 1px solid var(--line);
    border-radius: var(--radius);
    color: var(--ink-2);
    font-size: 14px;
  }
  .layouts button {
    min-height: 30px;
    padding: 0 14px;
    border-radius: calc(var(--radius) - 1px);
  }
  .layouts [aria-pressed='true'] {
    background: var(--thread-soft);
    color: var(--ink);
    font-weight: 600;
  }
  ws-records {
    flex: 1;
  }
  :host([table]) .sheet {
    max-width: none;
    padding: 18px 28px 10px;
  }
  :host([table]) .sheet.below {
    padding-block: 0;
  }
  :host([table]) .name {
    --field-size: 28px;
    line-height: 36px;
  }
  .filter {
    display: flex;
    flex-wrap: wrap;
    align-items: center;
    gap: 8px;
    color: var(--ink-2);
    font-size: 14px;
  }
  .filter span {
    padding: 0 8px;
  }
  .fact {
    color: var(--ink-3);
    font-size: 12px;
    white-space: nowrap;
  }
  .fact.pressing {
    color: var(--waiting);
    font-weight: 600;
  }
  .fact.overdue {
    color: var(--broken);
  }
  .filter ws-menu {
    border: 1px solid var(--line-control);
    border-radius: var(--radius);
  }
  .archive button {
    flex: 1;
    min-height: 28px;
    text-align: start;
  }
  :host {
    display: flex;
    flex-direction: column;
    overflow: hidden;
  }
  .sheet {
    flex: none;
    padding-bottom: 20px;
  }
  .sheet.below {
    max-height: 45%;
    padding-block: 0;
    overflow-y: auto;
  }
  .below > .undo-notice {
    position: fixed;
    inset-inline: 0;
  }
  .below > :is(.trash, .own-name) {
    margin: 0 0 16px;
  }
  .columns {
    display: flex;
    flex: 1;
    align-items: flex-start;
    gap: 12px;
    min-height: 0;
    /* The first column begins where the title does. More than fit are scrolled to. */
    padding: 0 24px 24px max(24px, (100% - var(--measure)) / 2);
    overflow: auto hidden;
    scrollbar-color: var(--line) transparent;
  }
  .column {
    display: flex;
    flex: 0 1 232px;
    min-width: 204px;
    flex-direction: column;
    max-height: 100%;
    padding: 8px;
    border-radius: var(--radius-2);
    background: var(--shade);
  }
  .another {
    flex: none;
    padding: 6px 0;
  }
  .another .add {
    width: 32px;
    color: var(--ink-2);
    text-align: center;
    cursor: pointer;
  }
  .another .add:is(:focus, :not(:placeholder-shown)) {
    width: 160px;
    text-align: start;
    cursor: text;
  }
  .head {
    display: flex;
    align-items: center;
    gap: 4px;
    margin-bottom: 4px;
  }
  .heading {
    flex: 1;
    min-width: 0;
    min-height: 28px;
    padding: 3px 6px;
    border: 1px solid transparent;
    border-radius: var(--radius);
    background: none;
    font-size: 14px;
    line-height: 20px;
    font-weight: 600;
  }
  .column > .add {
    flex: none;
  }
  .heading:hover {
    border-color: var(--line);
  }
  .heading:focus {
    background: var(--sheet);
  }
  .count {
    color: var(--ink-3);
    font-size: 13px;
    font-variant-numeric: tabular-nums;
  }
  .head ws-menu {
    color: var(--ink-3);
  }
  .cards {
    min-height: 8px;
    margin: 0 -8px 4px;
    overflow-y: auto;
    scrollbar-color: var(--line) transparent;
  }
  ul {
    display: flex;
    flex-direction: column;
    gap: 6px;
    padding: 3px 8px;
  }
  /* None other: each that is placed on its own is looked at for every move of the pointer. */
  .drop {
    position: relative;
  }
  .card {
    padding: 8px 10px;
    border: 1px solid var(--line);
    border-radius: var(--radius);
    background: var(--sheet);
    font-size: 14px;
    line-height: 20px;
    cursor: pointer;
    overflow-wrap: anywhere;
    touch-action: manipulation;
    -webkit-touch-callout: none;
    -webkit-user-select: none;
    user-select: none;
  }
  .columns.dragging {
    scroll-snap-type: none;
  }
  .card:hover {
    border-color: var(--line-control);
  }
  .card[data-unseen] {
    border-inline-start: 4px solid var(--safe);
    padding-inline-start: 7px;
  }
  .card.held {
    border-color: var(--thread);
    outline: 2px solid var(--thread);
    outline-offset: 0;
    background: var(--thread-soft);
    cursor: grabbing;
  }
  .card.dragged {
    opacity: 0.45;
  }
  .card.moved {
    border-color: var(--c);
    box-shadow: 0 0 0 1px var(--c);
  }
  .mover {
    float: right;
    max-width: 10ch;
    margin: 1px 0 1px 6px;
    padding: 0 6px;
    overflow: hidden;
    border-radius: 4px;
    background: var(--c);
    color: var(--on-peer);
    font-size: 12px;
    line-height: 18px;
    font-weight: 600;
    text-overflow: ellipsis;
    white-space: nowrap;
  }
  .note {
    display: -webkit-box;
    overflow: hidden;
    -webkit-box-orient: vertical;
    -webkit-line-clamp: 2;
    color: var(--ink-3);
    font-size: 13px;
    line-height: 18px;
    white-space: pre-line;
  }
  .foot {
    display: flex;
    flex-wrap: wrap;
    align-items: center;
    gap: 4px 6px;
    margin-top: 6px;
  }
  .foot ws-avatar {
    --avatar: 20px;
  }
  .tag {
    padding: 0 7px;
    border: 1px solid var(--line);
    border-radius: 10px;
    color: var(--ink-2);
    font-size: 12px;
    line-height: 18px;
  }
  .drop::before,
  .drop-last::after {
    content: '';
    display: block;
    flex: none;
    height: 2px;
    margin: -1px 0;
    border-radius: 1px;
    background: var(--thread);
  }
  .drop::before {
    position: absolute;
    inset: -4px 0 auto;
    margin: 0;
  }
  @media (max-width: 699px) {
    :host([table]) .sheet {
      padding: 10px 16px 4px;
    }
    :host([table]) .name {
      --field-size: 22px;
    }
    .layouts button {
      min-height: 44px;
    }
    .columns {
      padding: 0 16px 16px;
      scroll-snap-type: x proximity;
      scroll-padding: 16px;
    }
    .column {
      flex: none;
      width: min(272px, 80vw);
      scroll-snap-align: start;
    }
    .heading {
      min-height: 44px;
    }
    .card {
      min-height: 44px;
    }
  }
`;
