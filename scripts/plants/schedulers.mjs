/** Bugs to plant in the schedulers (docs/adr/0010), by the scenario that finds them. */
const plant = (name, says, file, ...edits) => ({
  name,
  area: 'scheduler',
  says,
  file: `src/toolkit/consistency/schedulers/${file}`,
  edits,
});

export const schedulerPlants = {
  'two-phase-locking': [
    plant('short-read-locks', 'a read lock is released at once', 'two-phase-locking.ts', [
      "transaction.locks.get(key) !== 'exclusive'",
      "mode === 'exclusive'",
    ]),
    plant('only-pairs-deadlock', 'a cycle of three goes unnoticed', 'two-phase-locking.ts', [
      'for (const one of reached)',
      'for (const one of holders)',
    ]),
  ],
  ssi: [
    plant(
      'forgets-committed-pivot',
      'only the committing transaction can be a pivot',
      'snapshot-isolation.ts',
      ['(isPivot || makesPivot)', 'isPivot'],
    ),
  ],
};
