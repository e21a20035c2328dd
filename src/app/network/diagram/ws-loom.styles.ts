import { css } from 'lit';

export const styles = css`
  :host {
    display: block;
  }
  .picture {
    display: grid;
    height: 240px;
    border: 1px solid var(--line-soft);
    border-radius: var(--radius);
  }
  p {
    display: flex;
    flex-wrap: wrap;
    gap: 4px 16px;
    padding-top: 6px;
  }
  button {
    color: var(--thread);
    text-decoration: underline;
    text-decoration-thickness: 1px;
    text-underline-offset: 3px;
  }
  [aria-pressed='true'] {
    color: var(--ink);
  }
  @media (pointer: coarse), (max-width: 899px) {
    button {
      min-height: 44px;
    }
  }
`;
