/** Tests on other projects' published data, which is not in this repository: docs/testing.md. */
import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { describe, test } from 'vitest';

export const conformanceData = process.env.PEERLOOM_CONFORMANCE ?? '../shared/conformance';

/** Like `describe`. If the data of `suite` is absent, the group is one skipped test that says so. */
export function describeWithData(name: string, suite: string, define: (folder: string) => void): void {
  const folder = join(conformanceData, suite);
  if (existsSync(folder)) describe(name, () => define(folder));
  else test(name, { tags: 'no-data' }, ({ skip }) => skip(`no conformance data in ${conformanceData}`));
}
