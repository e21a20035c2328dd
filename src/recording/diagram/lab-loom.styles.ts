import { css } from 'lit';

export const styles = css`
  :host {
    display: block;
    position: relative;
    min-height: 0;
    overflow: hidden;
  }
  canvas {
    position: absolute;
    inset: 0;
    width: 100%;
    height: 100%;
    cursor: ew-resize;
    touch-action: pan-y;
  }
  canvas.on-event {
    cursor: pointer;
  }
  canvas:focus-visible {
    outline-offset: -2px;
  }
`;
