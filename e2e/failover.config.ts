/**
 * `npm run failover`: how long nobody leads after a leader is killed. Not a test: it measures, and
 * a busy machine measures itself.
 */
import base from '../playwright.config.ts';

export default { ...base, testDir: 'failover', testIgnore: [], workers: 1, globalTimeout: 30 * 60_000 };
