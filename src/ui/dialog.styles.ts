/**
 * Styles of a native dialog, which becomes a bottom sheet on a phone. Its buttons, in `.choices`, stay
 * visible while the rest scrolls. `--covered` and `--visible` come from `followKeyboard`, for a keyboard that
 * covers the page.
 */
import { css } from 'lit';

export const dialogStyles = css`
  dialog {
    --gutter: 24px;
    --foot: 24px;
    bottom: var(--covered, 0px);
    width: 480px;
    max-width: calc(100vw - 32px);
    max-height: calc(var(--visible, 100dvh) - 32px);
    padding: 12px var(--gutter) var(--foot);
    overflow-y: auto;
    overscroll-behavior: contain;
    /* A field that gets the focus is not left under the buttons. */
    scroll-padding-bottom: 120px;
    border: 1px solid var(--line);
    border-radius: var(--radius-2);
    background: var(--paper);
    color: var(--ink);
    font: 400 15px/22px var(--ui);
    text-wrap: pretty;
  }
  /* Where the focus begins so that the dialog is read. It is no control. */
  dialog:focus-visible {
    outline: none;
  }
  dialog::backdrop {
    background: light-dark(oklch(0.27 0.02 60 / 0.28), oklch(0.1 0.01 60 / 0.6));
  }
  dialog > h2,
  :where(.head) > h2 {
    font: 600 20px/26px var(--read);
    overflow-wrap: anywhere;
  }
  dialog > h2 {
    margin: 12px 0 8px;
  }
  /* It has to be the last thing in the dialog. */
  dialog .choices {
    position: sticky;
    bottom: calc(-1 * var(--foot));
    z-index: 1;
    display: flex;
    flex-wrap: wrap;
    align-items: center;
    justify-content: flex-end;
    gap: 8px;
    margin: 16px calc(-1 * var(--gutter)) calc(-1 * var(--foot));
    padding: 12px var(--gutter) 16px;
    border-top: 1px solid var(--line);
    background: var(--paper);
  }
  .choices .button {
    white-space: normal;
  }
  .head {
    display: flex;
    align-items: center;
    justify-content: space-between;
    margin: 0 -12px 8px 0;
  }
  .close {
    display: grid;
    flex: none;
    place-items: center;
    width: 44px;
    height: 44px;
    border-radius: var(--radius);
    color: var(--ink-3);
  }
  .close:hover {
    color: var(--ink);
  }
  @media (max-width: 699px) {
    dialog {
      --gutter: 16px;
      --foot: 20px;
      min-width: 100vw;
      max-width: 100vw;
      max-height: calc(var(--visible, 100dvh) - 16px);
      margin-bottom: 0;
      border-width: 1px 0 0;
      border-radius: 16px 16px 0 0;
    }
    dialog .choices {
      padding-bottom: max(12px, env(safe-area-inset-bottom));
    }
    .choices .primary {
      flex-grow: 1;
    }
  }
`;
