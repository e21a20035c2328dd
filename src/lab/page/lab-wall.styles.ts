import { css } from 'lit';

/** The projector: the same page, laid out for a smaller screen and enlarged by `--wall-scale`. */
export const wallStyles = css`
  :host([wall]) {
    display: block;
  }
  .leave {
    float: right;
    padding: 10px 12px 4px 6px;
    color: var(--ink-2);
    font-size: 14px;
  }
  @media (min-width: 700px) and (min-height: 500px) {
    :host([wall]) {
      overflow: hidden;
      contain: strict;
    }
    main.wall {
      width: calc(100% / var(--wall-scale));
      height: calc(100% / var(--wall-scale));
      grid-template:
        'story map aside' minmax(0, 1fr)
        'story loom loom' 37% / max(205px, 25%) minmax(0, 1fr) 28%;
      scale: var(--wall-scale);
      transform-origin: 0 0;
    }
    main.wall.picture-central {
      grid-template-areas: 'story aside map' 'story loom loom';
      grid-template-columns: max(205px, 25%) minmax(0, 1fr) 25%;
    }
    .wall aside {
      padding: 8px 10px 0;
    }
    .wall.picture-central aside {
      border-right: 1px solid var(--line);
      border-left: 0;
    }
    /* In the margin, the map needs the room more than the larger type. */
    .wall.picture-central .map {
      width: calc(100% * var(--wall-scale));
      height: calc(100% * var(--wall-scale));
      scale: calc(1 / var(--wall-scale));
      transform-origin: 0 0;
    }
    .wall .tools {
      inset: 2px 4px auto;
      justify-content: end;
    }
    /* They are over the map, and must end above the top device's name. */
    .wall .tools .button,
    .wall lab-part::part(button) {
      min-height: 22px;
      padding: 0 10px;
      font-size: 13px;
    }
    .wall .tools p,
    .wall lab-legend,
    .wall .as-table {
      display: none;
    }
    .wall .loom {
      grid-template-rows: 40px minmax(0, 1fr) auto;
    }
    .wall .verdict {
      min-height: 28px;
      padding-block: 3px;
    }
  }
`;
