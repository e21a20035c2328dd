/** Bugs to plant in the Raft group of a restricted space, each with the story that must find it. */
const plant = (name, says, story, file, ...edits) => ({
  name,
  says,
  story,
  file: `src/replica/raft-group/${file}`,
  edits,
});

export const plants = [
  plant(
    'highest-epoch-wins',
    'a charter is ranked by its number, whatever locks it names and whichever device signed it',
    'cyBringsElisEpochRecord',
    'epoch-signing.ts',
    [
      'if (accessHash !== accessHashOf(this.#host) || !mayWrite(this.#host, record.signer)) return false;',
      '',
    ],
    ['if (own.accessHash !== accessHash)', 'if (false)'],
  ),
  plant(
    'removed-device-signs',
    'a charter that names the locks in force counts, whichever device signed it',
    'cyBringsElisEpochRecord',
    'epoch-signing.ts',
    [' || !mayWrite(this.#host, record.signer)', ''],
  ),
  plant('reader-votes', 'every device with a link is a member', 'readerWantsAVote', 'writers.ts', [
    'return key && gate.access.writers.has(toHex(key)) ? key : undefined;',
    'return key;',
  ]),
];
