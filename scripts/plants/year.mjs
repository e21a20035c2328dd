/** Faults between features, as bugs to plant (docs/adr/0010). */
const MAILBOX = 'src/space/services/mailbox.ts';
const PROMISES = 'src/space/mailbox/promises.ts';
const plant = (name, says, file, ...edits) => ({ name, area: 'year', says, file, edits });

export const yearPlants = [
  plant(
    'handover-once',
    'a lock is not left again after the host has lost its folder',
    'src/mailbox/handover.ts',
    ['let isRefused = false;', "if (this.state === 'done') return; let isRefused = false;"],
    ["this.state === 'done' && !checksAll", 'false'],
  ),
  plant(
    'handover-expires',
    'a lock is not left for a member who is away for over 90 days',
    'src/space/locks/space-locks.ts',
    ['isExpected: isAnyMissing ||', 'isExpected:'],
  ),
  plant('handover-only-while-on', 'no lock is left in a mailbox that was switched off', MAILBOX, [
    'const earlier = locks.loaded?.earlierKeys() ?? [];',
    'const earlier = (this.#isOn && locks.loaded?.earlierKeys()) || [];',
  ]),
  plant('handover-assumed', 'links are said to have ended before the mailbox has the lock', PROMISES, [
    '!isLockPending && !isLockRefused',
    'true',
  ]),
  plant('overflow-unseen', 'a full mailbox looks complete to the others', MAILBOX, [
    'exchange?.isIncomplete === true ||',
    '',
  ]),
  plant('key-without-lock', 'a device whose log lacks its lock promises guests everything', MAILBOX, [
    ' || lacksLock',
    '',
  ]),
  plant('guests-assumed', 'a removal does not warn that the mailbox was not fetched', PROMISES, [
    'isFetched ||',
    'true ||',
  ]),
  plant(
    'parts-not-withdrawn',
    'a space that is gone for good stays on the server',
    'src/mailbox/exchange.ts',
    ['return (yield* this.#put([], ids)) === undefined;', 'return true;'],
  ),
  plant(
    'removed-keeps-linking',
    'a device that knows of its removal still makes links',
    'src/space/locks/space-locks.ts',
    ['return this.#next.leftOut !== undefined;', 'return false;'],
  ),
];
