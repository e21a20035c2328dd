/** Faults between features, as bugs to plant (docs/adr/0010). */
const MAILBOX = 'src/space/services/mailbox.ts';
const PROMISES = 'src/space/mailbox/promises.ts';
/** A seed takes seconds, so each test starts its search at one that is known to find the bug. */
const plant = (name, fromSeed, says, file, ...edits) => ({ name, area: 'year', fromSeed, says, file, edits });

export const yearPlants = [
  plant('handover-only-while-on', 0, 'no lock is left in a mailbox that was switched off', MAILBOX, [
    'const earlier = locks.loaded?.earlierKeys() ?? [];',
    'const earlier = (this.#isOn && locks.loaded?.earlierKeys()) || [];',
  ]),
  plant('handover-assumed', 97, 'links are said to have ended before the mailbox has the lock', PROMISES, [
    '!isLockPending && !isLockRefused',
    'true',
  ]),
  plant('overflow-unseen', 101, 'a full mailbox looks complete to the others', MAILBOX, [
    'exchange?.isIncomplete === true ||',
    '',
  ]),
  plant('key-without-lock', 22, 'a device whose log lacks its lock promises guests everything', MAILBOX, [
    ' || lacksLock',
    '',
  ]),
  plant(
    'parts-not-withdrawn',
    1,
    'a space that is gone for good stays on the server',
    'src/mailbox/exchange.ts',
    ['return (yield* this.#put([], ids)) === undefined;', 'return true;'],
  ),
  plant(
    'removed-keeps-linking',
    3,
    'a device that knows of its removal still makes links',
    'src/space/locks/space-locks.ts',
    ['return this.#next.leftOut !== undefined;', 'return false;'],
  ),
];
