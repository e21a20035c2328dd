import { html } from 'lit';
import { appRoot } from './app-root.ts';

/** In a new tab, so that the space stays open. scripts/build/guide.ts makes the page. */
export const guideLink = html`<a href="${appRoot}guide.html" target="_blank">Read the guide</a>`;
