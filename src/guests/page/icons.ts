/** The page's few icons. Each takes the colour of its text. */
import { html, type TemplateResult } from 'lit';

const icon = (path: string): TemplateResult =>
  html`<svg viewBox="0 0 20 20" aria-hidden="true"><path d=${path} /></svg>`;
const circle = 'M10 2a8 8 0 1 0 .01 0';

export const icons = {
  y: icon('m4 10.5 4 4 8-9'),
  m: icon('M3.5 11.5c2-4.5 4.5-4 6.5-1.5s4.5 3 6.5-1.5'),
  n: icon('m5 5 10 10m0-10L5 15'),
  safe: icon(`${circle}M6.5 10 9 12.5l4.5-5`),
  waiting: icon(`${circle}M10 6v4l3 2`),
  broken: icon(`${circle}M10 6v5m0 3v.01`),
  previous: icon('m12 6-4 4 4 4'),
  next: icon('m8 6 4 4-4 4'),
  down: icon('m6 8 4 4 4-4'),
  plus: icon('M10 4v12M4 10h12'),
  link: icon('m8 12 4-4M9 5.5l1-1a3.9 3.9 0 0 1 5.5 5.5l-1 1M11 14.5l-1 1A3.9 3.9 0 0 1 4.5 10l1-1'),
  share: icon('M10 12V3M7 6l3-3 3 3M4 10v7h12v-7'),
  calendar: icon('M3 4h14v13H3zm0 4h14M7 2v3m6-3v3'),
  globe: icon(`${circle}M2 10h16M10 2c-4.5 4-4.5 12 0 16 4.5-4 4.5-12 0-16`),
};
