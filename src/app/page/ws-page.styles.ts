import { css } from 'lit';

export const styles = css`
  :host {
    contain: layout style paint;
    /* So that the editor knows whether its margin has room for a heading's marks. */
    container-type: inline-size;
    display: block;
    position: relative;
    height: 100%;
    min-height: 0;
  }
  /* A keystroke lays out the editor and nothing around it. */
  ::slotted(.cm-editor) {
    contain: size layout;
  }
  .corner {
    position: absolute;
    inset: 4px 8px auto auto;
    z-index: 2;
    display: flex;
    gap: 8px;
  }
  .read {
    box-shadow: inset 0 0 0 1px var(--line);
    background: var(--sheet);
    font-weight: 400;
  }
  @container (max-width: 760px) {
    :host([scrolled]) .corner:not(:has(.leaves)) {
      visibility: hidden;
    }
  }
  @media print {
    .corner {
      display: none;
    }
  }
  .wait {
    position: absolute;
    inset: 48px 0 auto;
    width: min(var(--measure), 100% - 48px);
    margin: 0 auto;
    color: var(--ink-3);
  }
  /* Only a wait that one notices is said. */
  p.wait {
    animation: appear 0s 400ms backwards;
  }
  .failed .button {
    margin-top: 12px;
  }
  @keyframes appear {
    from {
      opacity: 0;
    }
  }
`;
