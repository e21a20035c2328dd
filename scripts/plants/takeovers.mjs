/** Bugs to plant in takeovers of a space's Raft group (docs/adr/0010). */
const plant = (name, says, file, ...edits) => ({
  name,
  area: 'takeovers',
  says,
  file: `src/replica/raft-group/${file}.ts`,
  edits,
});

export const takeoverPlants = [
  plant(
    'receiver-trusts-takeover',
    'a receiver does not ask whether the signer is an admin',
    'epoch-signing',
    ['if (!this.#mandates.isAuthorized(epochRecord)) {', 'if (false) {'],
  ),
  plant('editor-takes-over', 'a device takes over although it is no admin', 'epochs', [
    "return this.#mandates.ownGrants === undefined ? { reason: 'not-admin' } : undefined;",
    'return undefined;',
  ]),
  plant('grants-not-verified', 'a grant counts whatever its signature', 'mandate', [
    'const grants = this.#grantsOf(epochRecord);',
    'const grants: Grant[] = [];',
  ]),
  plant('number-before-authority', 'epochs rank by their numbers alone', 'mandate', [
    'authorityOf(a) - authorityOf(b) || compareEpochs',
    'compareEpochs',
  ]),
  {
    ...plant('renewal-without-seal', 'a leader renews while the old majority can go on', 'epochs', [
      '&& !this.#local.isSoleVoter) {',
      '&& false) {',
    ]),
    fromSeed: 188,
  },
  plant('store-forgotten', 'a member that follows an epoch drops its store', 'former-stores', [
    'return [...memberState.former, current];',
    'return memberState.former;',
  ]),
  plant('deletion-unreported', 'a key that the losing side has deleted is no conflict', 'lost-writes', [
    '[...written, ...deleted]',
    '[...written]',
  ]),
  plant('empty-store-wins', 'an epoch that began without the store keeps its own', 'former-stores', [
    'storeSinceMs < sinceMs ||',
    'false &&',
  ]),
];
