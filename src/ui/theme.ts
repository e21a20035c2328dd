/**
 * The colour theme: light, dark, or the system's. The choice is for this browser, and is read before anything
 * is drawn.
 */
import { keepChoice, storedPreference } from './preferences.ts';

export const themes = ['system', 'light', 'dark'] as const;
export type Theme = (typeof themes)[number];

const key = 'peerloom-look';

export function chosenTheme(): Theme {
  const stored = storedPreference(key);
  return themes.find(theme => theme === stored) ?? 'system';
}

function apply(theme: Theme): void {
  if (theme === 'system') delete document.documentElement.dataset.theme;
  else document.documentElement.dataset.theme = theme;
}

export function chooseTheme(theme: Theme): void {
  keepChoice(key, theme);
  apply(theme);
}

apply(chosenTheme());
