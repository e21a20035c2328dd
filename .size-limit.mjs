/**
 * Size budgets, in gzip. Each counts everything that a user waits for (docs/testing.md). A change
 * that exceeds one has to save the bytes elsewhere: budgets are not raised to fit.
 */
import { downloadsOf } from './scripts/build/sizes.mjs';

const { firstPage, offlineCopy, largestFeature, lab } = downloadsOf('dist');
const budget = (name, files, kB) => ({
  name,
  path: files.map(file => `dist/${file}`),
  gzip: true,
  limit: `${kB} kB`,
});

export default [
  budget('first editable page', firstPage, 310),
  budget('offline copy', offlineCopy, 1400),
  budget(`largest lazy feature (${largestFeature[0]})`, largestFeature, 220),
  budget('Lab', lab, 1400),
];
