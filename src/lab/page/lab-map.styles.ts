import { css } from 'lit';

export const styles = css`
  :host {
    display: block;
    min-height: 0;
    height: 100%;
    container-type: inline-size;
  }
  .ground {
    position: relative;
    height: 100%;
    overflow: hidden;
    cursor: crosshair;
    touch-action: none;
    user-select: none;
    -webkit-user-select: none;
  }
  svg {
    position: absolute;
    inset: 0;
    width: 100%;
    height: 100%;
  }
  line,
  polyline,
  .cut-line {
    fill: none;
    stroke-linecap: round;
  }
  .whole {
    stroke: color-mix(in oklab, var(--safe) 55%, var(--paper));
    stroke-width: 1.5;
  }
  .slow,
  .held {
    stroke: var(--waiting);
    stroke-width: 1.5;
    stroke-dasharray: 8 5;
  }
  .lossy {
    stroke: var(--waiting);
    stroke-width: 1.5;
    stroke-dasharray: 1.5 6;
  }
  .cut,
  .parted {
    stroke: var(--line);
    stroke-width: 1.5;
    stroke-dasharray: 3 7;
  }
  line.none {
    stroke: none;
  }
  .cross {
    stroke: var(--broken);
    stroke-width: 2;
    stroke-linecap: round;
  }
  .cut-line,
  .stroke {
    stroke: var(--broken);
    stroke-width: 2;
    stroke-dasharray: 2 7;
  }
  text {
    font: 400 12px var(--ui);
    fill: var(--ink-2);
    paint-order: stroke;
    stroke: var(--paper);
    stroke-width: 4px;
    stroke-linejoin: round;
  }
  .state {
    text-anchor: middle;
    fill: var(--waiting);
  }
  .cut-word {
    fill: var(--broken);
  }
  .flight circle {
    fill: var(--c);
    stroke: var(--paper);
    stroke-width: 1.5;
  }
  .flight path {
    stroke: var(--broken);
    stroke-width: 2;
    stroke-linecap: round;
  }
  .lost text {
    fill: var(--broken);
  }

  .message {
    position: absolute;
    min-width: 24px;
    height: 24px;
    border-radius: 12px;
    cursor: pointer;
    translate: -50% -50%;
  }
  .message:hover {
    box-shadow: 0 0 0 1.5px var(--thread);
  }
  .timer {
    inset: -14%;
    width: 128%;
    height: 128%;
    rotate: -90deg;
    fill: none;
    stroke: var(--c);
    stroke-width: 2.4;
    pointer-events: none;
  }
  .crowd .timer {
    inset: -2%;
    width: 104%;
    height: 104%;
  }
  /* The timer takes the place of a candidate's ring. */
  .device .timer + .disc {
    box-shadow: none;
  }
  :is(.candidate, .pre-candidate) .timer {
    stroke: var(--waiting);
    stroke-width: 3.4;
  }
  .device {
    position: absolute;
    top: -29px;
    left: -29px;
    width: 58px;
    height: 58px;
    border-radius: 50%;
    color: var(--ink-2);
    font-size: 12.5px;
    line-height: 17px;
  }
  /* Outside of the ring, away from where links run. */
  .says {
    position: absolute;
    display: flex;
    flex-direction: column;
    width: 160px;
    text-shadow:
      0 0 3px var(--paper),
      0 0 3px var(--paper),
      0 0 6px var(--paper);
  }
  .left .says {
    right: 70px;
    align-items: flex-end;
    text-align: right;
  }
  .right .says {
    left: 70px;
    align-items: flex-start;
    text-align: left;
  }
  .upper .says {
    top: -6px;
  }
  .middle .says {
    top: 8px;
  }
  .lower .says {
    top: 12px;
  }
  .below .says {
    top: 62px;
    left: -27px;
    align-items: center;
    width: 112px;
    text-align: center;
  }
  .disc {
    display: grid;
    place-items: center;
    width: 58px;
    height: 58px;
    border-radius: 50%;
    background: var(--c);
    color: var(--on-peer);
    font-size: 16px;
    font-weight: 600;
    text-shadow: none;
    transition:
      background-color var(--quick),
      box-shadow var(--quick);
  }
  .leader .disc {
    box-shadow:
      0 0 0 5px var(--paper),
      0 0 0 7px var(--thread);
  }
  .pre-candidate .disc {
    outline: 2px dashed var(--waiting);
    outline-offset: 5px;
  }
  .candidate .disc {
    box-shadow:
      0 0 0 5px var(--paper),
      0 0 0 7px var(--waiting);
  }
  .away .disc {
    background: var(--paper);
    box-shadow: inset 0 0 0 2px var(--c);
    color: var(--c);
  }
  .name {
    border-radius: var(--radius);
    color: var(--ink);
    font-size: 14px;
    line-height: 19px;
    font-weight: 600;
  }
  [aria-pressed='true'] .name {
    background: var(--thread-soft);
    box-shadow: 0 0 0 4px var(--thread-soft);
    text-shadow: none;
  }
  .device:hover .name {
    text-decoration: underline;
    text-underline-offset: 3px;
  }
  .device:focus-visible {
    outline: none;
  }
  .device:focus-visible .disc {
    outline: 2px solid var(--thread);
    outline-offset: 9px;
  }
  .fault {
    color: var(--broken);
  }
  .badge,
  .booking {
    display: -webkit-box;
    max-width: 100%;
    margin-top: 5px;
    padding: 2px 8px;
    border: 1px solid var(--thread);
    border-radius: var(--radius);
    background: var(--sheet);
    overflow: hidden;
    text-align: left;
    text-shadow: none;
    -webkit-box-orient: vertical;
    -webkit-line-clamp: 3;
  }
  .badge {
    border-color: var(--line-control);
    color: var(--ink);
    -webkit-line-clamp: 4;
  }
  .badge strong {
    color: var(--ink-2);
    font-weight: 600;
  }
  .badge.safe {
    border-color: var(--safe);
  }
  .badge.waiting {
    border: 1px dashed var(--waiting);
  }
  .badge.broken {
    border-color: var(--broken);
    background: var(--broken-soft);
  }
  .badge.lit {
    border-color: var(--thread);
    background: var(--thread-soft);
  }
  .badge.muted {
    border-color: var(--line);
    color: var(--ink-3);
  }
  .below .badge {
    margin-top: 2px;
    padding: 0 5px;
    font-size: 12px;
    line-height: 15px;
  }
  .highlights .state,
  .protocol.crowd.highlights .booking,
  .crowd .told {
    display: none;
  }
  .crowd .short {
    display: inline;
  }
  .crowd .disc {
    width: 46px;
    height: 46px;
    margin: 6px;
  }
  .crowd .left .says {
    right: 62px;
    width: 104px;
  }
  .crowd .right .says {
    left: 62px;
    width: 104px;
  }
  .highlights line.whole {
    stroke: var(--line);
  }
  .arrow line,
  .arrow path {
    fill: none;
    stroke: var(--c);
    stroke-width: 2;
    stroke-linejoin: round;
  }
  .arrow.lost line {
    stroke-dasharray: 3 4;
  }
  .arrow.lost path {
    stroke: var(--broken);
  }
  .said:not(.lost) text {
    fill: var(--ink);
  }
  .halves .disc {
    mask-image: linear-gradient(90deg, #000 46%, transparent 46% 54%, #000 54%);
  }
  .first-half .disc {
    clip-path: inset(-20% 50% -20% -20%);
  }
  .second-half {
    clip-path: inset(-20% -20% -20% 50%);
  }
  .second-half .says {
    opacity: 0;
  }
  .stranger {
    position: absolute;
    top: 50%;
    left: 50%;
    padding: 6px 10px;
    border: 1.5px dashed var(--broken);
    border-radius: 20px;
    background: var(--broken-soft);
    font-size: 12.5px;
    translate: -50% -50%;
  }
  .short,
  .below .told {
    display: none;
  }
  .below .short {
    display: inline;
  }
  /* Where there is room for one, what a user was told; the ring says who leads. */
  .ground:not(.protocol) .below .role:has(~ .booking),
  .ground:not(.protocol) .below:not(.middle) .badge:has(~ .booking),
  .crowd .below .badge:has(~ .booking),
  .ground:not(.protocol) .below:not(.middle) .role:has(~ .badge ~ .badge) {
    display: none;
  }
  /* A protocol's roles and badges are its lesson, so they share lines instead. */
  .protocol:not(.crowd) .below .says {
    flex-flow: row wrap;
    gap: 0 4px;
    align-items: baseline;
    justify-content: center;
  }
  .protocol .below .booking {
    max-width: 140px;
    margin-top: 2px;
    white-space: normal;
  }
  .below .booking {
    max-width: none;
    padding: 0 6px;
    font-size: 12px;
    white-space: nowrap;
  }
  .booking strong {
    color: var(--ink);
    font-weight: 600;
  }
  .booking.wished,
  .booking.held {
    border-style: dashed;
    border-color: var(--waiting);
  }
  .booking.refused,
  .booking.cancelled {
    border-color: var(--line);
  }
  /* As wide as a phone: there, and enlarged on a projector. */
  @container (max-width: 579px) {
    .cut-word {
      display: none;
    }
    .device {
      top: -22px;
      left: -22px;
      width: 44px;
      height: 44px;
    }
    .disc {
      width: 44px;
      height: 44px;
      font-size: 14px;
    }
    .below .says {
      top: 48px;
      left: -47px;
      width: 138px;
    }
    .crowd .disc {
      width: 34px;
      height: 34px;
      margin: 5px;
      font-size: 12px;
    }
    .crowd .says {
      flex-flow: row wrap;
      gap: 0 4px;
      justify-content: center;
      top: 46px;
    }
    .above .says,
    .crowd .above .says {
      top: auto;
      bottom: 50px;
    }
    .crowd .name {
      font-size: 12px;
      line-height: 15px;
    }
    .crowd .role {
      font-size: 11px;
      line-height: 13px;
    }
    /* No room to show it, but a screen reader still says it. */
    .roleless .role {
      position: absolute;
      width: 1px;
      height: 1px;
      overflow: hidden;
      clip-path: inset(50%);
    }
    .crowd .badge strong,
    .crowd .said text,
    .crowd .booking strong,
    .crowd .flight text {
      display: none;
    }
    .crowd .booking {
      margin: 0;
      padding: 0 3px;
      font-size: 11px;
      line-height: 13px;
    }
  }
`;
