import { css } from 'lit';

export const styles = css`
  dialog {
    width: 420px;
  }
  p,
  ol {
    margin-bottom: 8px;
    color: var(--ink-2);
  }
  ol {
    padding-inline-start: 20px;
  }
  li::marker {
    color: var(--ink);
    font-weight: 600;
  }
  ws-qr,
  video {
    display: block;
    width: min(100%, 300px, 42dvh);
    margin: 14px auto 4px;
    aspect-ratio: 1;
  }
  video {
    border-radius: var(--radius);
    background: var(--shade);
    object-fit: cover;
  }
  .as-text {
    display: flex;
    flex-wrap: wrap;
    justify-content: center;
    gap: 0 24px;
  }
  .as-text button {
    min-height: 44px;
    color: var(--thread);
    font-weight: 600;
  }
  form {
    display: grid;
    gap: 8px;
  }
  textarea {
    width: 100%;
    padding: 8px 10px;
    border: 1px solid var(--line-control);
    border-radius: var(--radius);
    background: var(--sheet);
    font: 400 13px/18px var(--mono);
    word-break: break-all;
  }
  .outcome {
    display: flex;
    gap: 10px;
    margin-top: 12px;
    color: var(--ink);
  }
  .outcome .icon {
    margin-top: 2px;
  }
  .outcome b {
    display: block;
    font-weight: 600;
  }
  .problem {
    margin: 8px 0;
    color: var(--broken);
  }
  .choices .button {
    flex-grow: 1;
    justify-content: center;
  }
`;
