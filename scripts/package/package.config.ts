/** `npm run package`: an installed package, played by browsers. */
import base from '../../playwright.config.ts';

export default { ...base, testDir: '.', testIgnore: [], workers: 1 };
