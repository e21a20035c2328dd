import { css } from 'lit';

export const styles = css`
  :host {
    display: inline-block;
    width: 100%;
    max-width: 600px;
    padding: 3px 0;
    color: var(--ink-2);
    font: 400 13px/18px var(--ui);
    text-indent: 0;
    white-space: normal;
    vertical-align: middle;
    cursor: default;
  }
  .file {
    display: flex;
    flex-wrap: wrap;
    align-items: center;
    column-gap: 8px;
    padding: 8px 6px 8px 12px;
    border: 1px solid var(--line);
    border-radius: var(--radius);
    background: var(--paper);
  }
  :host([listed]) {
    display: block;
    max-width: none;
    padding: 0;
  }
  :host([listed]) .file {
    padding: 10px 0;
    border-width: 0 0 1px;
    border-color: var(--line-soft);
    border-radius: 0;
  }
  .facts {
    flex: 1 1 220px;
    min-width: 0;
    overflow-wrap: anywhere;
  }
  .name {
    margin-inline-end: 4px;
    color: var(--ink);
    font: 600 15px/22px var(--ui);
  }
  .copies {
    display: flex;
    gap: 6px;
  }
  .copies .icon {
    width: 14px;
    height: 18px;
  }
  .actions {
    display: flex;
    align-items: center;
    margin-inline-start: auto;
  }
  .button {
    padding: 0 8px;
  }
  progress,
  .transfer,
  .remark,
  audio,
  video {
    width: calc(100% - 6px);
  }
  progress {
    height: 14px;
    accent-color: var(--thread);
  }
  .remark {
    color: var(--ink);
  }
  img,
  audio,
  video {
    margin: 4px 0 8px;
  }
  img,
  video {
    max-height: 60vh;
    border-radius: 4px;
  }
  img {
    width: calc(100% - 6px);
    object-fit: scale-down;
    object-position: left;
  }
`;
