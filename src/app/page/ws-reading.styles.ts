import { css } from 'lit';

/** The same measures as in the editor (editor/theme.ts), so that nothing moves between the two. */
export const styles = css`
  :host {
    position: absolute;
    inset: 0;
    overflow-y: auto;
    background: var(--sheet);
    scrollbar-color: var(--line) transparent;
  }
  article {
    box-sizing: content-box;
    max-width: var(--measure);
    min-height: 60%;
    margin: 0 auto;
    padding: 48px 24px 20vh;
    font: 400 17px/28px var(--read);
    overflow-wrap: anywhere;
    hyphens: auto;
    hyphenate-limit-chars: 14 5 5;
  }
  article:focus-visible {
    outline-offset: -2px;
  }
  article.long > * {
    content-visibility: auto;
    contain-intrinsic-size: auto 70px;
  }
  article > * {
    margin: 0 0 14px;
  }
  h1,
  h2,
  h3,
  h4,
  h5,
  h6 {
    font-weight: 600;
    scroll-margin-top: 8px;
  }
  h1,
  article > :first-child > .title-line {
    font-weight: 600;
    font-size: 32px;
    line-height: 40px;
    letter-spacing: -0.012em;
  }
  article > h1 {
    margin: 16px 0 12px;
  }
  article > :first-child {
    margin-top: 0;
  }
  h2 {
    font-size: 21px;
    letter-spacing: -0.005em;
  }
  article > h2 {
    margin: 30px 0 8px;
  }
  article > :is(h3, h4, h5, h6) {
    margin: 24px 0 6px;
    font-size: 18px;
  }
  /* What was searched for, or what a comment is about. */
  mark {
    border-bottom: 2px dashed var(--waiting);
    background: color-mix(in oklch, var(--waiting) 16%, transparent);
    color: inherit;
  }
  .unseen {
    box-shadow:
      -13px 0 var(--sheet),
      -16px 0 var(--safe);
  }
  .marked {
    background: var(--thread-soft);
    box-shadow: 0 0 0 6px var(--thread-soft);
  }
  article > .by {
    margin-bottom: 24px;
    color: var(--ink-3);
    font: 400 13px/20px var(--ui);
  }
  ul,
  ol {
    padding-inline-start: 28px;
    list-style: disc;
  }
  ol {
    list-style: decimal;
  }
  li::marker {
    color: var(--ink-3);
  }
  li:has(> label) {
    margin-inline-start: -28px;
    list-style: none;
  }
  /* An item that runs the other way has its mark where the list has left no room. */
  :dir(ltr) > li:dir(rtl),
  :dir(rtl) > li:dir(ltr) {
    margin-inline-start: 28px;
    &:has(> label) {
      margin-inline-start: 0;
    }
  }
  li > :is(ul, ol) {
    margin-inline-start: 28px;
  }
  li:not(:has(> label)) > :is(ul, ol) {
    margin-inline-start: 0;
  }
  li > p {
    margin: 0;
  }
  li > p + p {
    margin-top: 8px;
  }
  label {
    display: flex;
    gap: 11px;
    padding: 2px 0;
  }
  label:has(:checked) {
    color: var(--ink-3);
    text-decoration: line-through;
    text-decoration-thickness: 1px;
  }
  input {
    flex: none;
    width: 17px;
    height: 17px;
    margin: 6px 0 0;
    accent-color: var(--thread);
  }
  blockquote {
    padding-inline-start: 17px;
    border-inline-start: 3px solid var(--line);
    color: var(--ink-2);
    font-style: italic;
  }
  pre,
  code {
    font: 400 14px/24px var(--mono);
  }
  pre {
    padding: 10px 16px;
    background: var(--shade);
    color: var(--ink-2);
    white-space: pre-wrap;
  }
  :not(pre) > code {
    padding: 1px 4px;
    border-radius: 4px;
    background: var(--shade);
    font-size: 0.86em;
    line-height: 1;
  }
  a {
    color: var(--thread);
    text-decoration-color: color-mix(in oklch, var(--thread) 45%, transparent);
    text-decoration-thickness: 1px;
    text-underline-offset: 3px;
  }
  hr {
    border: 0;
    border-top: 1px solid var(--line);
  }
  img {
    display: block;
    max-width: 100%;
    max-height: 70vh;
    border-radius: var(--radius);
  }
  .missing {
    color: var(--ink-3);
    font: 400 14px/20px var(--ui);
  }
  sup {
    font-size: 0.72em;
    line-height: 0;
  }
  .footnote {
    color: var(--ink-2);
    font-size: 15px;
    line-height: 24px;
  }
  .table {
    overflow-x: auto;
    scrollbar-width: thin;
  }
  table {
    border-collapse: collapse;
    font: 400 15px/22px var(--ui);
    font-feature-settings: 'tnum';
    white-space: normal;
    word-break: normal;
    overflow-wrap: break-word;
  }
  th,
  td {
    min-width: 48px;
    max-width: 320px;
    padding: 6px 14px;
    border-bottom: 1px solid var(--line);
    text-align: start;
    vertical-align: top;
  }
  :is(th, td):first-child {
    padding-inline-start: 0;
  }
  [data-pinned] {
    position: relative;
    z-index: 1;
    background: var(--sheet);
    box-shadow: 0 1px var(--line-control);
  }
  th {
    border-bottom-color: var(--line-control);
    font-weight: 600;
  }
  .md-right {
    text-align: end;
  }
  .md-center {
    text-align: center;
  }
  nav {
    margin-top: 40px;
    padding-top: 12px;
    border-top: 1px solid var(--line-soft);
    color: var(--ink-3);
    font: 400 14px/20px var(--ui);
  }
  nav a {
    margin-inline-start: 8px;
  }
  :host(.note) {
    position: static;
  }
  :host(.note) article {
    max-width: none;
    padding: 6px 10px 0;
    font: 400 15px/24px var(--ui);
  }
  :host(.note) article > * {
    margin: 0 0 8px;
  }
  :host(.note) :is(h1, h2, h3, h4, h5, h6) {
    font-size: 17px;
    line-height: 24px;
  }
  :host(.note) input {
    margin-top: 4px;
  }
  @media (max-width: 699px) {
    h1,
    article > :first-child > .title-line {
      font-size: 27px;
      line-height: 34px;
    }
  }
`;
