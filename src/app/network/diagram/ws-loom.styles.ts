import { css, unsafeCSS } from 'lit';

/** The diagram draws its nth lane in the nth peer colour. Here a lane has the colour of its person. */
const lanes = unsafeCSS(
  Array.from(
    { length: 12 },
    (_, at) => `--peer-${String(at + 1)}: var(--lane-${String(at + 1)}, var(--ink-3));`,
  ).join(''),
);

export const styles = css`
  :host {
    display: flex;
    flex: 1 0 auto;
    flex-direction: column;
  }
  .picture {
    display: grid;
    flex: 1 0 var(--lanes-height, 240px);
    min-height: 0;
    contain: size;
    ${lanes}
    border: 1px solid var(--line-soft);
    border-radius: var(--radius);
  }
  p {
    display: flex;
    flex-wrap: wrap;
    gap: 4px 16px;
    padding-top: 4px;
  }
  button {
    color: var(--thread);
    text-decoration: underline;
    text-decoration-thickness: 1px;
    text-underline-offset: 3px;
  }
  [aria-pressed='true'] {
    color: var(--ink);
  }
  @media (pointer: coarse), (max-width: 899px) {
    button {
      min-height: 44px;
    }
  }
`;
