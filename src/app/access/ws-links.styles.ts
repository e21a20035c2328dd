import { css } from 'lit';

export const styles = css`
  :host {
    display: block;
  }
  details {
    margin: 8px 0 0;
    padding-top: 8px;
    border-top: 1px solid var(--line);
  }
  summary {
    font-weight: 600;
    line-height: 32px;
    cursor: pointer;
  }
  li {
    margin-bottom: 8px;
  }
  p {
    font-size: 14px;
    line-height: 20px;
    overflow-wrap: anywhere;
  }
  .line {
    color: var(--ink-3);
    font-size: 13px;
    line-height: 18px;
  }
  .renew {
    display: flex;
    flex-wrap: wrap;
    align-items: center;
    justify-content: space-between;
    gap: 8px;
    margin-top: 12px;
  }
  @media (pointer: coarse), (max-width: 699px) {
    summary {
      line-height: 44px;
    }
  }
`;
