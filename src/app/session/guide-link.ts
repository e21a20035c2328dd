/** The link to the user guide. */
import { html } from 'lit';
import { appRoot } from './app-root.ts';
import { frameStrings } from './frame-strings.ts';

/** scripts/build/guide.ts makes the page. */
export const guideHref = `${appRoot}guide.html`;

/** In a new tab, so that the space stays open. */
export const guideLink = html`<a href=${guideHref} target="_blank">${frameStrings.guide}</a>`;
