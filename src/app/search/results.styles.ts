import { css } from 'lit';

export const styles = css`
  ul {
    margin: 8px 0 0;
  }
  a {
    display: block;
    padding: 6px 8px;
    border-radius: var(--radius);
    color: var(--ink-2);
    text-decoration: none;
  }
  a:hover,
  a:focus-visible {
    background: var(--line-soft);
    outline-offset: -2px;
  }
  .title {
    display: flex;
    align-items: center;
    gap: 8px;
    color: var(--ink);
  }
  .title .icon {
    width: 15px;
    height: 15px;
    color: var(--ink-3);
  }
  .title span {
    overflow: hidden;
    text-overflow: ellipsis;
    white-space: nowrap;
  }
  .snippet {
    display: -webkit-box;
    overflow: hidden;
    padding-inline-start: 23px;
    font-size: 13px;
    line-height: 18px;
    color: var(--ink-3);
    overflow-wrap: anywhere;
    -webkit-box-orient: vertical;
    -webkit-line-clamp: 3;
  }
  mark {
    border-radius: 2px;
    background: var(--selection);
    color: var(--ink);
  }
`;
