/** The path of a Chromium, or undefined. */
export function findChromium(): string | undefined;
/** The path of a Chromium, installed first where none is found. */
export function ensureChromium(): string;
/** The flags every launch gets. `alsoOff`: further features. */
export function launchArgs(alsoOff?: readonly string[]): string[];
/** How Playwright launches the whole browser. */
export function wholeLaunch(): { args: string[]; executablePath?: string };
/** How it launches the headless shell, if there is one. */
export function shellLaunch(): { args: string[]; executablePath: string } | undefined;
