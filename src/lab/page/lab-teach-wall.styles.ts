import { css } from 'lit';

export const styles = css`
  :host {
    position: fixed;
    z-index: 3;
    inset: 0;
    display: grid;
    grid-template: 'says panel' auto 'map panel' minmax(
        0,
        1fr
      ) 'verdict verdict' auto 'time time' auto / 63% 37%;
    background: var(--paper);
    font: 400 2.7vh / 1.3 var(--ui);
  }
  .says {
    grid-area: says;
    min-height: 19vh;
    padding: 2vh 2vw 0;
  }
  h1 {
    color: var(--ink-2);
    font: 600 1em / 1.5 var(--ui);
  }
  .says p {
    font: 400 3.2vh / 1.3 var(--read);
  }
  .says:has(ol) p,
  .says .tries {
    font: inherit;
  }
  h2 {
    margin: 0.8vh 0 0.4vh;
    font: 600 3.2vh / 1.25 var(--read);
  }
  ol {
    display: grid;
    grid-template-columns: 1fr 1fr;
    gap: 0.4vh 2vw;
    margin: 0;
    padding: 0;
    counter-reset: answer;
    list-style: none;
  }
  li button {
    display: grid;
    grid-template-columns: 1.3em 1fr;
    text-align: left;
  }
  li button::before {
    color: var(--ink-3);
    content: counter(answer, upper-alpha);
    counter-increment: answer;
  }
  .right,
  .right button::before {
    color: var(--safe);
    font-weight: 600;
  }
  .other {
    color: var(--ink-3);
  }
  .link {
    margin-right: 0.8em;
    color: var(--thread);
    text-decoration: underline 1px;
  }
  .map,
  .panel {
    position: relative;
    overflow: hidden;
  }
  .map {
    grid-area: map;
  }
  .panel {
    grid-area: panel;
    border-left: 1px solid var(--line);
  }
  .map > *,
  .panel > * {
    position: absolute;
    transform-origin: 0 0;
  }
  .panel > * {
    padding: 12px 14px;
    overflow: auto;
  }
  .verdict {
    grid-area: verdict;
    display: flex;
    gap: 0.5em;
    align-items: center;
    min-height: 5.5vh;
    padding: 0.6vh 2vw;
    border-top: 1px solid var(--line);
    font-weight: 600;
  }
  .verdict .icon {
    width: 1.2em;
    height: 1.2em;
  }
  nav {
    grid-area: time;
    display: flex;
    gap: 0.7em;
    align-items: center;
    padding: 1vh 2vw;
    background: var(--shade);
    font-variant-numeric: tabular-nums;
  }
  nav button,
  select {
    padding: 0.2em 0.7em;
    border: 1px solid var(--line);
    border-radius: var(--radius-2);
    background: var(--sheet);
    color: var(--ink);
    font: inherit;
  }
  input {
    flex: 1;
    min-width: 0;
    accent-color: var(--thread);
  }
  nav a {
    color: var(--ink-2);
  }
`;
