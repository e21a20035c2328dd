import { css } from 'lit';

export const styles = css`
  .card,
  .strip {
    position: fixed;
    z-index: 3;
    inset: auto 16px 16px auto;
    max-width: min(440px, calc(100vw - 32px));
    padding: 12px 16px;
    border: 1px solid var(--line-control);
    border-radius: var(--radius-2);
    background: var(--paper);
    color: var(--ink);
    font: 400 15px/22px var(--ui);
    text-wrap: pretty;
  }
  .strip {
    display: flex;
    align-items: center;
    gap: 12px;
    padding: 8px 8px 8px 16px;
    font-size: 14px;
    line-height: 20px;
  }
  .strip.apart {
    border-color: var(--broken);
  }
  .left {
    color: var(--broken);
    font: 600 18px/24px var(--mono);
  }
  label {
    display: flex;
    align-items: center;
    gap: 8px;
    margin-top: 12px;
  }
  input {
    width: 8ch;
    height: 32px;
    padding: 0 8px;
    border: 1px solid var(--line-control);
    border-radius: var(--radius);
    background: var(--sheet);
  }
  .choices {
    display: flex;
    flex-wrap: wrap;
    justify-content: flex-end;
    gap: 8px;
    margin-top: 12px;
  }
  @media (max-width: 699px) {
    .card,
    .strip {
      inset: auto 16px calc(64px + env(safe-area-inset-bottom));
      max-width: none;
    }
    .strip p {
      flex: 1;
    }
    input {
      height: 44px;
      font-size: 16px;
    }
  }
`;
