import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { pinnedFields, readGolden, root } from './pinned-fields.ts';

const without = (lines: string[], others: string[]) => lines.filter(line => !others.includes(line));

test('every record that is stored or sent by field name has the fields of docs/protocols/records.txt', () => {
  const golden = readGolden();
  const fields = pinnedFields();
  expect(without(golden, fields), 'released data has these fields; keep their names').toEqual([]);
  expect(without(fields, golden), 'new fields; add them with `npm run records`').toEqual([]);
});

test(
  'a renamed field is noticed, also in a nested type and in one variant of a union',
  { tags: 'rest' },
  () => {
    const renames = [
      ['src/replica/store/message-id.ts', 'readonly charterId', 'readonly epoch'],
      ['src/replica/store/saga-state.ts', 'readonly failedWhile', 'readonly failedIn'],
      ['src/services/guest-links/view.ts', 'readonly label', 'readonly title'],
      ['src/space/recovery/pairing.ts', "'hello'; readonly deviceKey", "'hello'; readonly key"],
    ] as const;
    const sources = new Map(
      renames.map(([file, from, to]) => [
        join(root, file),
        readFileSync(join(root, file), 'utf8').replace(from, to),
      ]),
    );
    expect(without(readGolden(), pinnedFields(sources))).toEqual(
      expect.arrayContaining([
        'message-id.StoredMessage: charterId',
        'saga-state.SagaRecord: failedWhile',
        expect.stringMatching(/^view\.View: content\..*items\.label$/),
        'pairing.PairingMessage: <hello>deviceKey',
      ]),
    );
  },
);
