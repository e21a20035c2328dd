import { afterEach, expect, test, vi } from 'vitest';
import { page } from 'vitest/browser';
import { languageKey, type Catalogue } from '../../ui/language.ts';
import { screenForEach } from '../testing/screen.ts';
import { WsLanguage } from './ws-language.ts';

const root = screenForEach();
const select = page.getByRole('combobox', { name: 'Language' });

afterEach(() => {
  vi.restoreAllMocks();
  localStorage.removeItem(languageKey);
});

/** Returns the listener that would reload the page. */
function show(fetchCatalogue: WsLanguage['fetchCatalogue'] = () => Promise.resolve([])) {
  const element = Object.assign(new WsLanguage(), { languages: ['en', 'de', 'fr'], fetchCatalogue });
  const reload = vi.fn<() => void>();
  element.addEventListener('language-chosen', reload);
  root().append(element);
  return reload;
}

test('choosing a language is stored and asks for a reload, and so does switching back', async () => {
  localStorage.setItem(languageKey, 'fr');
  const reload = show();
  await expect.element(select).toHaveValue('fr');
  await select.selectOptions('Deutsch');
  expect(localStorage.getItem(languageKey)).toBe('de');
  await select.selectOptions('Browser’s language');
  expect(localStorage.getItem(languageKey)).toBe('');
  expect(reload).toHaveBeenCalledTimes(2);
});

test('a message catalogue that does not load changes nothing', async () => {
  const reload = show(() => Promise.reject(new TypeError('offline')));
  await select.selectOptions('de');
  await expect.element(page.getByText(/didn’t load/)).toBeVisible();
  await expect.element(select).toHaveValue('');
  expect(localStorage.getItem(languageKey)).toBeNull();
  expect(reload).not.toHaveBeenCalled();
});

test('a browser that refuses to store the choice changes nothing', async () => {
  const reload = show();
  vi.spyOn(Storage.prototype, 'setItem').mockImplementation(() => {
    throw new DOMException('', 'QuotaExceededError');
  });
  await select.selectOptions('de');
  await expect.element(page.getByText(/refused to save/)).toBeVisible();
  await expect.element(select).toHaveValue('');
  expect(reload).not.toHaveBeenCalled();
});

test('the last choice wins over a slower one', async () => {
  let finish: ((catalogue: Catalogue) => void) | undefined;
  const slow = new Promise<Catalogue>(resolve => {
    finish = resolve;
  });
  const reload = show(language => (language === 'de' ? slow : Promise.resolve([])));
  await select.selectOptions('de');
  await select.selectOptions('fr');
  finish?.([]);
  await new Promise(resolve => setTimeout(resolve));
  expect(localStorage.getItem(languageKey)).toBe('fr');
  expect(reload).toHaveBeenCalledOnce();
});
