import { css } from 'lit';

export const styles = css`
  :host {
    display: flex;
    align-items: center;
    gap: 8px;
    margin-top: 2px;
  }
  svg {
    width: 24px;
    height: 24px;
  }
  .weft {
    fill: var(--thread);
  }
  .warp {
    fill: var(--peer-5);
  }
  p {
    font: 500 12px/18px var(--mono);
    color: var(--ink-2);
  }
`;
