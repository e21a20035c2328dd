/** The icons of the formatting bar and the insert menu. */
import { svg } from 'lit';
import { icon } from '../../ui/icons.ts';

export const icons = {
  bold: icon(svg`<path d="M6 12h9a4 4 0 0 1 0 8H7a1 1 0 0 1-1-1V5a1 1 0 0 1 1-1h7a4 4 0 0 1 0 8"/>`),
  italic: icon(svg`<path d="M19 4h-9"/><path d="M14 20H5"/><path d="M15 4 9 20"/>`),
  link: icon(
    svg`<path d="M10 13a5 5 0 0 0 7.54.54l3-3a5 5 0 0 0-7.07-7.07l-1.72 1.71"/><path d="M14 11a5 5 0 0 0-7.54-.54l-3 3a5 5 0 0 0 7.07 7.07l1.71-1.71"/>`,
  ),
  pageLink: icon(svg`<path d="M8 4H4v16h4M16 4h4v16h-4M9 12h6"/>`),
  comment: icon(svg`<path d="M21 15a2 2 0 0 1-2 2H7l-4 4V5a2 2 0 0 1 2-2h14a2 2 0 0 1 2 2z"/>`),
  indent: icon(svg`<path d="M3 5h18M11 12h10M3 19h18M3 9l4 3-4 3"/>`),
  outdent: icon(svg`<path d="M3 5h18M11 12h10M3 19h18M7 9l-4 3 4 3"/>`),
  insert: icon(svg`<path d="M5 12h14M12 5v14"/>`),
  undo: icon(svg`<path d="M9 14 4 9l5-5M4 9h10.5a5.5 5.5 0 0 1 0 11H11"/>`),
  redo: icon(svg`<path d="m15 14 5-5-5-5M20 9H9.5a5.5 5.5 0 0 0 0 11H13"/>`),
  list: icon(svg`<path d="M3 6h1M3 12h1M3 18h1M9 6h12M9 12h12M9 18h12"/>`),
  numbered: icon(svg`<path d="M11 6h10M11 12h10M11 18h10M3 5l2-1v6M3 15c2-2 5 0 0 5h4"/>`),
  checklist: icon(svg`<path d="m3 7 2 2 4-4M3 17l2 2 4-4M13 7h8M13 17h8"/>`),
  heading: icon(svg`<path d="M4 12h8M4 18V6M12 18V6M17 12l3-2v8"/>`),
  subheading: icon(svg`<path d="M4 12h8M4 18V6M12 18V6M17 11c3-3 7 1 0 7h5"/>`),
  smallHeading: icon(svg`<path d="M4 12h8M4 18V6M12 18V6M17 10h4l-2 3c4 1 2 7-2 4.5"/>`),
  quote: icon(svg`<path d="M4 5v14M9 8h11M9 12h11M9 16h7"/>`),
  table: icon(svg`<path d="M3 4h18v16H3zM3 10h18M3 15h18M11 4v16"/>`),
  picture: icon(svg`<path d="M3 4h18v16H3zM6 20l10-9 5 5M8 9h.01"/>`),
  file: icon(svg`<path d="M14 3H5v18h14V8zM14 3v5h5"/>`),
  code: icon(svg`<path d="m16 18 6-6-6-6M8 6l-6 6 6 6"/>`),
  formula: icon(svg`<path d="M18 7V5H6l6 7-6 7h12v-2"/>`),
  callout: icon(svg`<path d="M4 5h16v14H4zM12 8v5M12 16h.01"/>`),
  line: icon(svg`<path d="M3 12h18"/>`),
  text: icon(svg`<path d="M5 7V4h14v3M12 4v16M9 20h6"/>`),
};
