import { css } from 'lit';
import { detailsStyles } from '../status/notice-text.ts';

export const styles = css`
  ${detailsStyles}
  :host {
    display: block;
  }
  section {
    display: var(--notice-display, flex);
    align-items: center;
    gap: 8px 12px;
    padding: 10px 16px;
    border-bottom: 1px solid var(--line);
    background: var(--shade);
    font-size: 14px;
    line-height: 20px;
  }
  .says {
    flex: 1;
    min-width: 0;
    text-wrap: pretty;
    overflow-wrap: anywhere;
  }
  b {
    font-weight: 600;
  }
  .buttons {
    display: flex;
    gap: 8px;
  }
  @media (max-width: 699px) {
    section {
      align-items: start;
      max-height: 50dvh;
      overflow-y: auto;
    }
    .icon {
      margin-top: 2px;
    }
    section:has(.primary, .action) {
      flex-wrap: wrap;
    }
    section:has(.primary, .action) .says {
      flex-basis: 80%;
    }
    .buttons:has(.primary),
    .buttons:has(.primary) .button {
      flex: 1 1 100%;
      min-width: 0;
      white-space: normal;
      overflow-wrap: anywhere;
    }
  }
`;
