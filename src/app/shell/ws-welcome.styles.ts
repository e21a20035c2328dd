import { css } from 'lit';

export const styles = css`
  /* Over the page, which gets every click that is not for a button. */
  :host {
    position: absolute;
    /* It ends above the toolbar of a touch screen. */
    inset: 104px 0 56px;
    overflow: clip;
    pointer-events: none;
  }
  section {
    width: min(var(--measure), 100% - 48px);
    margin: 0 auto;
    color: var(--ink-2);
    font-size: 15px;
    line-height: 24px;
    animation: appear 200ms;
  }
  p {
    max-width: 48ch;
    text-wrap: pretty;
  }
  b {
    color: var(--ink);
    font-weight: 600;
  }
  .ways {
    display: flex;
    flex-wrap: wrap;
    align-items: center;
    gap: 0 16px;
    max-width: none;
    margin-top: 12px;
    color: var(--ink-3);
  }
  button {
    min-height: 32px;
    color: var(--thread);
    font-weight: 600;
    pointer-events: auto;
  }
  a {
    display: inline-flex;
    align-items: center;
    min-height: 44px;
    color: var(--ink-3);
    text-underline-offset: 3px;
    pointer-events: auto;
  }
  button:hover {
    text-decoration: underline;
    text-underline-offset: 3px;
  }
  @keyframes appear {
    from {
      opacity: 0;
    }
  }
  @media (prefers-reduced-motion: reduce) {
    section {
      animation: none;
    }
  }
  @media (pointer: coarse), (max-width: 699px) {
    button {
      min-height: 44px;
    }
  }
`;
