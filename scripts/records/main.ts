/** `npm run records`: adds new fields to the golden list. It removes none, since released data has them. */
import { writeFileSync } from 'node:fs';
import { formatGolden, goldenFile, pinnedFields, readGolden } from './pinned-fields.ts';

writeFileSync(goldenFile, formatGolden([...new Set([...readGolden(), ...pinnedFields()])]));
