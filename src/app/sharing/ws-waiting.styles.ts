import { css } from 'lit';

export const styles = css`
  :host {
    display: block;
    height: 100%;
    overflow: auto;
    background: var(--sheet);
  }
  section {
    max-width: 480px;
    margin: 0 auto;
    padding: 20vh 24px 48px;
  }
  h2 {
    font: 600 28px/36px var(--read);
    letter-spacing: -0.01em;
    text-wrap: balance;
  }
  /* It has the focus so that it is read aloud, and is no control. */
  h2:focus-visible {
    outline: 0;
  }
  p {
    margin-top: 12px;
    color: var(--ink-2);
    font: 400 17px/28px var(--read);
    text-wrap: pretty;
  }
  .button,
  ws-vault-fetch {
    margin-top: 24px;
  }
  .returning {
    padding: 0;
    text-decoration: underline;
  }
  label {
    display: grid;
    gap: 4px;
    max-width: 320px;
    margin-top: 40px;
    color: var(--ink-2);
    font-size: 14px;
    line-height: 20px;
  }
  .text {
    min-width: 12em;
    min-height: 36px;
    padding: 0 10px;
    border: 1px solid var(--line-control);
    border-radius: var(--radius);
    background: var(--paper);
    color: var(--ink);
    font-size: 15px;
  }
  @media (max-width: 699px) {
    .text {
      min-height: 44px;
      font-size: 16px;
    }
    section {
      padding-top: 12vh;
    }
    h2 {
      font-size: 24px;
      line-height: 32px;
    }
  }
`;
