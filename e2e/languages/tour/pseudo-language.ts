/**
 * A pseudo-language: English with each vowel accented and doubled, which is about a third longer.
 * Tests type their own text in it too, so a plain vowel on the screen is untranslated text.
 */
import { setTimeout } from 'node:timers/promises';
import { TYPE } from '@formatjs/icu-messageformat-parser';
import type { BrowserContext } from '@playwright/test';
import { messagesOfPage } from '../../../scripts/build/messages.ts';
import { allElements, compile } from '../../../scripts/messages/icu.ts';
import { readCatalogue, translatedLanguages } from '../../../scripts/messages/catalogues.ts';

export const pseudo = (text: string): string =>
  text.replace(/[aeiou]/gi, vowel => `${vowel}\u0301${vowel.toLowerCase()}\u0302`).normalize();

const english = Object.entries(readCatalogue('en'));
const catalogues = new Map(
  ['en', ...translatedLanguages()].map(language => [language, readCatalogue(language)]),
);

/** Matches the translation of any message that has this English, with `*` for a parameter. */
export function inLanguage(language: string, text: string): RegExp {
  const patterns = english
    .filter(([, message]) => message.replace(/\{\w+\}/g, '*') === text)
    .map(([id]) =>
      (language === 'pseudo' ? pseudo(text) : catalogues.get(language)![id]!)
        .replace(/[.?()+]/g, '\\$&')
        .replace(/\{\w+\}|\*/g, '.*')
        .replace(/\s/g, '\\s'),
    );
  if (patterns.length === 0) throw new Error(`No message reads "${text}".`);
  return new RegExp(`^\\s*(?:${patterns.join('|')})\\s*$`);
}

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
