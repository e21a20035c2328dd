/** The page's sentences, in the first of the browser's languages that it has. */
import { de } from './words/de.ts';
import { en } from './words/en.ts';
import { es } from './words/es.ts';
import { fr } from './words/fr.ts';

const all = new Map(Object.entries({ en, de, fr, es }));
const tags = navigator.languages.flatMap(tag => /^[a-z]{2}\b(?:-(?:[A-Z]{2}|\d{3})\b)?/.exec(tag)?.[0] ?? []);

/** With its region, which decides how dates are written. */
export const language = tags.find(tag => all.has(tag.slice(0, 2))) ?? 'en-GB';
export const words = all.get(language.slice(0, 2)) ?? en;
