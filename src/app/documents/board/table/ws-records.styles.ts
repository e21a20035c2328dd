import { css } from 'lit';
import { onPhone } from '../../../../ui/media-controller.ts';

export const styles = css`
  :host {
    position: relative;
    display: flex;
    flex-direction: column;
    min-height: 0;
    padding: 0 28px 12px;
  }
  .rows {
    flex: 1;
  }
  .bar {
    display: flex;
    flex-wrap: wrap;
    align-items: center;
    gap: 8px 10px;
    margin-bottom: 12px;
    font-size: 14px;
  }
  .filter::part(trigger) {
    padding: 0 14px;
  }
  .filter {
    min-height: 32px;
    border: 1px solid var(--line);
    border-radius: var(--radius);
    font-weight: 600;
  }
  .view {
    display: flex;
    flex-wrap: wrap;
    align-items: center;
    gap: 4px 10px;
    min-width: 0;
    color: var(--ink-3);
  }
  .chip {
    display: flex;
    align-items: center;
    gap: 6px;
    min-height: 30px;
    padding: 0 10px 0 12px;
    border-radius: 22px;
    background: var(--thread-soft);
    color: var(--ink);
    overflow-wrap: anywhere;
  }
  .chip .icon {
    width: 14px;
  }
  .export {
    margin-inline-start: auto;
  }
  @media ${onPhone} {
    :host {
      padding: 0;
    }
    .bar {
      gap: 4px;
      margin: 0 8px 8px 16px;
    }
    .filter {
      margin-inline-start: auto;
      border: 0;
      color: var(--thread);
      font-size: 16px;
    }
    .view {
      flex-basis: 100%;
      order: 1;
    }
    .chip {
      min-height: 44px;
    }
    .add {
      position: absolute;
      right: 16px;
      bottom: 16px;
      z-index: 1;
      min-height: 46px;
      font-size: 16px;
    }
  }
`;
