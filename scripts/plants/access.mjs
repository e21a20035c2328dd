/** A bug for each rule about admins, pairing, recovery and erasing (docs/adr/0010). */
const ERASURE = 'src/space/erasure/erasure.ts';
const MOVE = 'src/space/erasure/move.ts';
const GATE = 'src/replica/access/gate.ts';
const plant = (rule, name, says, file, ...edits) => ({ rule, name, says, file, edits });

/** The scenario `year` finds these. LOCK27, LOCK30 and LOCK31 are in `year.mjs`. */
export const erasurePlants = [
  plant('ERASE4', 'text-not-blanked', 'a carrier holds deleted text', 'src/space/erasure/kept-values.ts', [
    ': blankCharacter(character)',
    ': character',
  ]),
  plant(
    'ERASE5',
    'old-log-stays',
    'a move deletes nothing',
    MOVE,
    ['!kept.has(batchId)', 'false'],
    ['gate.leftovers.length > 0', 'false', ERASURE],
  ),
  plant('ERASE6', 'only-bases-carry', 'what was written away is dropped', MOVE, [
    'of conversion.carried',
    'of hasBase ? [] : conversion.carried',
  ]),
  plant('ERASE7', 'one-base-is-enough', 'of two erasures at once, each keeps the other’s word', ERASURE, [
    'bases.every(',
    'bases.some(',
  ]),
].map(one => ({ ...one, area: 'year', fromSeed: one.rule === 'ERASE6' ? 27 : 5002 }));

/** These need a refusal, a forgery or a rare order of events. The tests that carry the rule's number find them. */
export const rulePlants = [
  plant(
    'MAIL13',
    'key-without-lock',
    'a device whose log lacks its lock promises guests everything',
    'src/space/mailbox/status.ts',
    [' ||\n      lacksAccessList(context)', ''],
  ),
  plant('LOCK25', 'anybody-is-admin', 'any writer’s lock counts', 'src/sync/access/access.ts', [
    'adminsIn(one).includes(authority)',
    'true',
  ]),
  plant(
    'LOCK26',
    'root-outlives-admin',
    'a removed admin can still sign',
    'src/space/access/sign-access-list.ts',
    ['admins.ever.every(key => staying.has(key))', 'true'],
  ),
  plant(
    'LOCK28',
    'rivals-unheard',
    'admins who share only a mailbox miss each other’s locks',
    'src/services/mailbox/handover.ts',
    ['if (mayHaveRivals)', 'if (false)'],
  ),
  plant(
    'LOCK29',
    'pairing-unconfirmed',
    'a device is added although a person said no',
    'src/space/recovery/pairing.ts',
    ['if (isConfirmed) return;', 'return;'],
  ),
  plant(
    'ERASE1',
    'unknown-kind-erased',
    'a newer version’s document is erased blindly',
    'src/space/erasure/described.ts',
    ['kind => !isKnownKind(kind)', 'kind => false'],
  ),
  plant('ERASE2', 'deleted-files-stay', 'deleted files outlive an erasure', 'src/space/erasure/tidy.ts', [
    'tidyFiles(editor);',
    '',
  ]),
  plant(
    'ERASE3',
    'uploads-while-behind',
    'the old log goes into the new mailbox',
    'src/space/mailbox/setting.ts',
    [' && gate?.isBehind !== true', ''],
  ),
  plant(
    'ERASE8',
    'follows-older-root',
    'an offer from before an erasure is followed',
    'src/space/access/rivals.ts',
    ['generationUnder(accessLists) <', 'Infinity <'],
  ),
  plant(
    'ERASE9',
    'revisions-stay',
    'the store keeps its earlier values',
    'src/replica/raft-group/epochs.ts',
    ['machine.dropRevisions();', ';'],
  ),
  plant(
    'ERASE11',
    'carried-for-anybody',
    'a writer types in another’s current log',
    'src/sync/access/carried.ts',
    ['< generationOf(carrier)', '<= generationOf(carrier)'],
  ),
  plant('LOCK28', 'rivals-swap', 'two admins each go to the other’s root', 'src/sync/access/succession.ts', [
    'isRival && ',
    'false && ',
  ]),
  plant('ERASE10', 'moved-by-lock', 'a device that has only the lock counts as moved', GATE, [
    'return !this.isBehind;',
    'return true;',
  ]),
];
