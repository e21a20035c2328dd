import { css } from 'lit';
import { shortcutStyles } from './shortcut-list.ts';

const own = css`
  dialog {
    width: 760px;
  }
  a {
    color: var(--thread);
  }
  h2 {
    font: 600 21px/28px var(--read);
  }
`;

export const styles = [shortcutStyles, own];
