import { css } from 'lit';

export const styles = css`
  :host {
    display: block;
  }
  dl {
    display: grid;
    gap: 12px;
  }
  .line {
    position: relative;
  }
  dt {
    display: flex;
    align-items: start;
    gap: 10px;
    font-weight: 600;
  }
  dt .icon {
    margin-top: 2px;
  }
  dd {
    padding-inline-start: 27px;
    color: var(--ink-2);
    font-variant-numeric: tabular-nums;
    text-wrap: pretty;
  }
  .lever {
    position: absolute;
    inset-inline-end: 0;
    top: -2px;
    padding: 0;
  }
  .lever + dd {
    padding-inline-end: 56px;
  }
  summary {
    margin: 4px 0 4px 27px;
  }
  .more {
    display: flex;
    flex-wrap: wrap;
    align-items: baseline;
    gap: 4px 20px;
    margin-top: 12px;
    padding-inline-start: 27px;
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
  @media (pointer: coarse), (max-width: 699px) {
    .lever {
      top: -12px;
    }
    .more > * {
      min-height: 44px;
      line-height: 44px;
    }
  }
`;
