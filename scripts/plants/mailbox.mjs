/** Bugs to plant in the exchange with a mailbox (docs/adr/0010). */
const EXCHANGE = 'src/services/mailbox/exchange.ts';
const INVENTORY = 'src/services/mailbox/inventory.ts';
const plant = (name, fromSeed, says, file, ...edits) => ({
  name,
  area: 'mailbox',
  fromSeed,
  says,
  file,
  edits,
});

export const mailboxPlants = [
  plant('copy-not-verified', 17, 'a copy of a known batch counts whatever its signature', EXCHANGE, [
    'if (own !== undefined && equalBytes(own.signature, signature)) return true;',
    'if (own !== undefined) return true;',
  ]),
  plant('voucher-not-verified', 42, 'any part may claim to be a writer’s', 'src/services/mailbox/parts.ts', [
    "device: isVouched ? toHex(deviceKey) : ''",
    'device: toHex(deviceKey)',
  ]),
  plant('loss-not-noticed', 0, 'a device believes in parts that the host no longer lists', INVENTORY, [
    'this.parts = parts;',
    'this.parts = parts = [...new Map([...this.parts, ...parts].map(part => [part.id, part])).values()];',
  ]),
  plant('notes-believed', 21, 'a part is not fetched again after the disk has lost its batches', INVENTORY, [
    'runs.every(run => isLogged(log, run))',
    'runs.length >= 0',
  ]),
  plant(
    'forks-by-number',
    0,
    'two branches of a forked log count as the same batches',
    'src/services/mailbox/coverage.ts',
    ['[tip, ...log.forebearsOf(tip)]', 'log.branchesOf(log.authorOf(tip)).map(({ name }) => name)'],
  ),
  plant(
    'anybody-replaces',
    4,
    'the space’s key is enough to delete a part',
    'src/services/mailbox/admission.ts',
    ['isBinding(part) : replaced.has(part.id)', 'isBinding(part) : false'],
    [': part.owner === owner && (replaced', ': (replaced'],
  ),
];
