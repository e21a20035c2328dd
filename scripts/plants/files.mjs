/** Bugs to plant in src/services/files (docs/adr/0010). The scenario `files` must find them. */
const plant = (name, says, file, ...edits) => ({
  name,
  area: 'files',
  says,
  file: `src/services/files/${file}`,
  edits,
});

export const filePlants = [
  plant(
    'asks-before-withdrawing',
    'a device asks the others first, and withdraws its copy afterwards',
    'releases.ts',
    [
      "this.#copies.update(id, { type: 'withdraw', nonce }, ({ type }) => {",
      "this.#copies.update(id, { type: 'read' }, () => {\n      const type = 'done';",
    ],
    [
      "this.#copies.update(id, { type: 'drop',",
      "this.#copies.update(id, { type: 'withdraw', nonce });\n      this.#copies.update(id, { type: 'drop',",
    ],
  ),
  plant('yes-while-leaving', 'a device that is dropping its copy still confirms it', 'releases.ts', [
    "result.record?.state === 'held'",
    "['held', 'leaving'].includes(result.record?.state)",
  ]),
  plant('old-yes-reused', 'a confirmation from an earlier attempt counts again', 'releases.ts', [
    'this.#open.set(id, release);',
    'this.#open.set(id, release);\n    release.witnesses = (this.earlier ??= {})[id] ??= release.witnesses;',
  ]),
  plant('two-tabs-two-copies', 'two tabs of one device count as two copies', 'releases.ts', [
    'release.witnesses.set(device,',
    'release.witnesses.set(link,',
  ]),
  plant('promise-before-disk', 'a device promises a file as soon as it begins to fetch it', 'planner.ts', [
    "if (isWhole(record)) return 'held';",
    "if (isWhole(record) || record?.state === 'partial') return 'held';",
  ]),
  plant('bad-piece-passed-on', 'a piece is sent as the disk returns it, unverified', 'copies.ts', [
    'if (isIntact === false) damaged();',
    'if (isIntact === false && index > 0) answer(piece);\n          else if (isIntact === false) damaged();',
  ]),
  plant('bad-piece-stored', 'a piece is stored as it arrives, unverified', 'copies.ts', [
    'if (matches === true) this',
    'if (matches !== undefined) this',
  ]),
  plant('damage-never-repaired', 'a damaged copy is not fetched again', 'planner.ts', [
    "if (record?.state === 'declined' || (",
    "if (record?.state === 'damaged' || record?.state === 'declined' || (",
  ]),
];
