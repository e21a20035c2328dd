import { html } from 'lit';
import { appRoot } from './app-root.ts';
import { frameWords } from './frame-strings.ts';

/** scripts/build/guide.ts makes the page. */
export const guideHref = `${appRoot}guide.html`;

/** In a new tab, so that the space stays open. */
export const guideLink = html`<a href=${guideHref} target="_blank">${frameWords.guide}</a>`;
