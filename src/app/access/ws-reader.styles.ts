import { css } from 'lit';

export const styles = css`
  :host {
    flex: none;
  }
  button {
    display: flex;
    align-items: center;
    min-height: 44px;
    outline-offset: -4px;
  }
  span {
    display: flex;
    align-items: center;
    gap: 6px;
    padding: 4px 10px;
    border-radius: 14px;
    background: var(--thread-soft);
    color: var(--thread);
    font-size: 14px;
    line-height: 20px;
    font-weight: 600;
  }
`;
