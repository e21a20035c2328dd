/**
 * A pseudo-language: English with each vowel accented and doubled, which is about a third longer.
 * Tests type their own text in it too, so a plain vowel on the screen is untranslated text.
 */
import { setTimeout } from 'node:timers/promises';
import { TYPE } from '@formatjs/icu-messageformat-parser';
import type { BrowserContext, Page } from '@playwright/test';
import { messagesOfPage } from '../scripts/build/messages.ts';
import { allElements, compile } from '../scripts/messages/icu.ts';
import { readCatalogue } from '../scripts/messages/catalogues.ts';

export const pseudo = (text: string): string =>
  text.replace(/[aeiou]/gi, vowel => `${vowel}\u0301${vowel.toLowerCase()}\u0302`).normalize();

const english = Object.entries(readCatalogue('en'));
const german = readCatalogue('de');

/** Matches the German of any message that has this English, whatever its parameters hold. */
export function inGerman(text: string): RegExp {
  const patterns = english
    .filter(([, message]) => message.replace(/\{\w+\}/g, '*') === text)
    .map(([id]) =>
      german[id]!.replace(/[.?()+]/g, '\\$&')
        .replace(/\{\w+\}/g, '.*')
        .replace(/\s/g, '\\s'),
    );
  if (patterns.length === 0) throw new Error(`No message reads "${text}".`);
  return new RegExp(`^(?:${patterns.join('|')})$`);
}

/** The same for the pseudo-language. */
export const inPseudo = (text: string): RegExp =>
  new RegExp(`^${pseudo(text).replace(/[()]/g, '.').replaceAll('*', '.*')}$`);

/** It is served in place of the German catalogue, so the context's locale must be German. */
export async function servePseudoLanguage(context: BrowserContext): Promise<void> {
  for (const page of ['app', 'guest'] as const) {
    const json = Object.values(messagesOfPage(page)).map(english => {
      const message = compile(english);
      if (typeof message === 'string') return pseudo(message);
      for (const element of allElements(message))
        if (element.type === TYPE.literal) element.value = pseudo(element.value);
      return message;
    });
    await context.route(`**/catalogue-${page}-de-*`, async route => {
      // It comes after the scripts, so that text which does not wait for it stays English.
      await setTimeout(1000);
      await route.fulfill({ json });
    });
  }
}

/** Runs in the page. Returns all text that is shown or announced, and that which is cut off. */
function readScreen(): { texts: string[]; clipped: string[] } {
  const texts: string[] = [];
  const clipped: string[] = [];
  const parentOf = (element: Element) => element.parentElement ?? (element.getRootNode() as ShadowRoot).host;
  const isCutByAncestor = (element: Element): boolean => {
    const { left, right } = element.getBoundingClientRect();
    for (let outer = parentOf(element); outer !== document.documentElement; outer = parentOf(outer)) {
      const { overflowX, position } = getComputedStyle(outer);
      if (/auto|scroll/.test(overflowX) && outer.matches('.columns, table, [class*=scroll], [role=toolbar]'))
        return false;
      const box = outer.getBoundingClientRect();
      if (overflowX !== 'visible' && box.width > 1 && (right > box.right + 1 || left < box.left - 1))
        return true;
      if (position === 'fixed') break;
    }
    return right > innerWidth + 1 && left < innerWidth;
  };
  const walk = (root: ParentNode): void => {
    for (const element of root.querySelectorAll<HTMLElement>('*')) {
      if (element.shadowRoot !== null) walk(element.shadowRoot);
      if (!(element.closest('select') ?? element).checkVisibility({ visibilityProperty: true })) continue;
      const own = [...element.childNodes].map(node => (node instanceof Text ? node.data : '')).join('');
      const labels = ['aria-label', 'aria-description', 'title', 'placeholder', 'alt'];
      if (element.closest('[translate=no]') === null)
        texts.push(own, ...labels.map(name => element.getAttribute(name) ?? ''));
      const isDrawn =
        element.getBoundingClientRect().width > 1 && element.closest('.sr-only, .cm-content') === null;
      // The sidebar shortens documents' titles in any language.
      if (!/\p{L}/u.test(own) || !isDrawn || element.matches('a > .title')) continue;
      const { overflowX } = getComputedStyle(element);
      const isOver =
        element instanceof HTMLElement &&
        element.clientWidth > 0 &&
        element.scrollWidth > element.clientWidth + 1;
      if ((isOver && overflowX !== 'auto') || isCutByAncestor(element))
        clipped.push(`${element.localName}.${element.classList.value}: ${own.trim().slice(0, 60)}`);
    }
  };
  walk(document.body);
  return { texts, clipped };
}

const wordsOf = (text: string): string[] => text.match(/[\p{L}\p{N}]+/gu) ?? [];
const dateWords = (['long', 'short'] as const).flatMap(width =>
  Array.from({ length: 12 }, (_, month) =>
    wordsOf(new Date(2030, month).toLocaleDateString('de', { month: width, weekday: width, day: 'numeric' })),
  ).flat(),
);
/** What `Intl` writes in German, and proper names. */
const allowed = new Set([...dateWords, ...wordsOf('und oder Uhr Peerloom Aa Europe Berlin')]);
const address = /\S+:\/\/\S+|localhost\S*/g;
const isEnglish = (word: string): boolean => /[aeiou]/.test(word) && !/\d/.test(word) && !allowed.has(word);

export async function languageFaultsOf(page: Page): Promise<string[]> {
  const { texts, clipped } = await page.evaluate(readScreen);
  const untranslated = texts.filter(text => wordsOf(text.replace(address, '')).some(isEnglish));
  return [
    ...untranslated.map(text => `untranslated: ${text.trim()}`),
    ...clipped.map(text => `clipped: ${text}`),
  ];
}
