/** `npm run docs -- --check`: the built site in a browser. It needs no Peerloom server. */
import base from '../../playwright.config.ts';

export default {
  ...base,
  testDir: '.',
  testIgnore: [],
  globalSetup: [],
  outputDir: '../../test-results/docs',
};
