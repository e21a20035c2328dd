import { css } from 'lit';

export const styles = css`
  :host {
    --avatar: 24px;
    --indent: 36px;
    display: block;
  }
  .lead {
    margin-bottom: 4px;
    color: var(--ink-2);
    font-size: 15px;
    line-height: 22px;
    text-wrap: pretty;
  }
  ul {
    padding: 0;
    list-style: none;
  }
  .line {
    position: relative;
    padding-block: 9px;
    border-bottom: 1px solid var(--line-soft);
  }
  dt,
  .who {
    display: flex;
    align-items: start;
    gap: 12px;
    font-size: 15px;
    line-height: 24px;
    overflow-wrap: anywhere;
  }
  .sign {
    display: grid;
    flex: none;
    place-items: center;
    width: var(--avatar);
    height: var(--avatar);
  }
  dd,
  .has {
    padding-inline-start: var(--indent);
    color: var(--ink-2);
    font-size: 13.5px;
    font-variant-numeric: tabular-nums;
    text-wrap: pretty;
  }
  .all {
    color: var(--safe);
  }
  .lever {
    position: absolute;
    inset-inline-end: 0;
    top: 9px;
    padding: 0;
  }
  .lever + dd {
    padding-inline-end: 56px;
  }
  summary {
    margin: 4px 0 4px var(--indent);
  }
  .more {
    display: flex;
    flex-wrap: wrap;
    align-items: baseline;
    gap: 0 20px;
    margin-top: 8px;
    padding-inline-start: var(--indent);
  }
  .more > * {
    min-height: 24px;
    line-height: 24px;
    color: var(--thread);
    font-weight: 600;
    text-decoration: none;
  }
  .more > :hover {
    text-decoration: underline;
    text-underline-offset: 3px;
  }
  .nearby {
    justify-content: center;
    width: 100%;
    margin-top: 8px;
    white-space: normal;
  }
  @media (pointer: coarse), (max-width: 699px) {
    .lever {
      top: -1px;
    }
    .more {
      margin-top: 0;
    }
    .more > * {
      min-height: 44px;
      line-height: 44px;
    }
  }
`;
