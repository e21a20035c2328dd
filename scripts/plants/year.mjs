/** Faults between features, as bugs to plant (docs/adr/0010). */
const HANDOVER = 'src/space/mailbox/key-handover.ts';
const GUEST_SHEET = 'src/guests/members/sheet.ts';
const RULES = 'src/services/bookings/sheet-rules.ts';
const SUBMITTER = 'src/services/bookings/sheet-submitter.ts';
const READERS_STATES = 'src/space/readers/states.ts';
const PROMISES = 'src/space/mailbox/promises.ts';
/** A seed takes seconds, so each test starts its search at one that is known to find the bug. */
const plant = (name, fromSeed, says, file, ...edits) => ({ name, area: 'year', fromSeed, says, file, edits });

/** An assertion that fails at the start of a service's background work. No `catch` may hide it. */
const assertionIn = (service, fromSeed, file, opening) =>
  plant(`assertion-in-${service}`, fromSeed, `an assertion fails in ${service}`, `src/${file}.ts`, [
    opening,
    `${opening} if (Date) throw Object.assign(new Error('planted'), { name: 'AssertionError' });`,
  ]);

const plants = [
  assertionIn('mailbox', 0, 'services/mailbox/exchange', '*compact(): Steps<MailboxFailure | undefined> {'),
  assertionIn(
    'archive',
    0,
    'services/mailbox/archive',
    '*step(mustYield = (): boolean => false): Steps<boolean> {',
  ),
  assertionIn('mailbox-files', 1, 'space/mailbox/mailbox-files', 'while (this.#isOn) {'),
  assertionIn('files', 1, 'space/files/file-driver', 'const { node, store } = running;'),
  assertionIn(
    'guest-links',
    0,
    'guests/members/service',
    'async #round(signal: AbortSignal): Promise<void> {',
  ),
  assertionIn(
    'locks',
    0,
    'space/access/space-access',
    'async #follow(transition: AccessTransition): Promise<void> {',
  ),
  assertionIn('codes', 0, 'space/recovery/codes', 'async #writePointers(): Promise<void> {'),
  assertionIn('person', 0, 'space/recovery/person-sync', 'async #applyIfChanged(): Promise<void> {'),
  assertionIn('erasure', 13, 'space/erasure/move', 'const { log, merged, stamps } = conversion;'),
  assertionIn('history', 10, 'space/history/packer', 'async #step(isUrgent: boolean): Promise<boolean> {'),
  assertionIn(
    'group',
    0,
    'space/services/raft-group',
    '#join(memberStorage: MemberStorage, fence?: MemberFence): void {',
  ),
  assertionIn('decisions', 0, 'space/services/decisions', 'tick(): void {'),
  assertionIn('bookings', 0, 'space/services/bookings', '#recordDeciders(): void {'),
  assertionIn('takeover', 0, 'space/services/takeover', '#replacesRemoved(): boolean {'),
  assertionIn('names', 0, 'space/services/names', 'flush(): void {'),
  plant(
    'seat-without-fence',
    0,
    'a tab that thaws goes on as the first seat’s member',
    'src/space/services/raft-group.ts',
    ['fence?.around(groupHost) ?? groupHost', 'groupHost'],
  ),
  plant(
    'stall-unnoticed',
    0,
    'a tab that thaws answers reads before it checks its token',
    'src/space/services/member-fence.ts',
    ['gapMs <= stallMs', 'true'],
  ),
  plant('second-child-replaces-first', 1, 'a changed name asks nothing', 'src/guests/client.ts', [
    '!isSameName(name, this.answer.name)',
    'false',
  ]),
  plant(
    'request-loses-its-place',
    0,
    'requests are served in the order of the latest answers',
    'src/services/guest-links/queue.ts',
    ['.sort((a, b) => a.at - b.at)', ''],
  ),
  plant('closing-drops-answers', 9, 'a closed poll takes nothing in', 'src/guests/members/intake.ts', [
    '!isOver &&',
    "!Array.isArray(document.root.get('closed')) &&",
  ]),
  plant(
    'glance-gives-deciding-away',
    0,
    'a hidden tab hands deciding to anybody',
    'src/consensus/voters/policy.ts',
    ['allowed?.includes(device) ?? true', 'true'],
  ),
  plant(
    'undo-splices-text',
    2,
    'an undo restores text that someone has typed over',
    'src/workspace/changes/text-spots.ts',
    ["isActedOn ? 'gone' : 'stays'", "'stays'"],
  ),
  plant(
    'undo-doubles-card',
    5,
    'an undo restores a card whose copy stays',
    'src/workspace/changes/tree-plan.ts',
    ['this.#context.isElsewhere(id) ?', 'false ?'],
  ),
  plant(
    'undo-changes-a-vote',
    8,
    'an undo renames what someone has voted for',
    'src/workspace/changes/value-history.ts',
    ['this.agreed = this.#inEffect;', ''],
  ),
  plant(
    'undo-forgets-earlier-undos',
    1,
    'an undo takes an earlier culprit for a reaction',
    'src/workspace/changes/origins.ts',
    ["request.type === 'undo' ? this.#inForce : []", '[]'],
  ),
  plant('guests-miss-a-clash', 0, 'guests are not told of a duplicate slot', 'src/guests/members/sheet.ts', [
    'clashing.has(name)',
    'false',
  ]),
  plant(
    'visitors-hold-tickets',
    0,
    'absent members keep free places',
    'src/services/bookings/held-tickets.ts',
    ['hasOfflineSignUp(document) &&', ''],
  ),
  plant(
    'clock-cancels-booking',
    0,
    'a clock that is ahead cancels a guest’s booking',
    'src/guests/members/sheet.ts',
    ['!expired.has(slotOf(request))', '!isPast(slotOf(request) ?? {}, nowMs)'],
    [' && !readIsKept(guest, name, byResource.get(resource))', ''],
  ),
  plant('closed-sheet-takes-requests', 0, 'a page books although sign-up is closed', 'src/guests/client.ts', [
    'this.isSignUpClosed ||',
    'false ||',
  ]),
  plant('pointer-moves-early', 17, 'a code leads to the new mailbox before that is filled', HANDOVER, [
    'this.#phase.pointers : new Set()',
    'pointers : pointers',
  ]),
  plant(
    'checkpoint-after-erasing',
    10,
    'a checkpoint that is stored just after the move brings the erased logs back',
    'src/replica/access/gate.ts',
    ['return logs.some(', 'return false && logs.some('],
    ['generation === 0 ||', 'true ||', 'src/space/runtime/open-stored.ts'],
  ),
  plant(
    'promise-acknowledged',
    7,
    'a guest counts as a copy before it has the history',
    'src/space/history/long-history.ts',
    ['this.unverified?.firsts', 'undefined'],
  ),
  plant(
    'words-not-salvaged',
    0,
    'what was written on a false checkpoint is lost',
    'src/space/history/joiner/salvage.ts',
    ["if (note.isFalse || lost !== '')", 'if (false)'],
  ),
  plant('handover-only-while-on', 26, 'no lock is left in a mailbox that was switched off', HANDOVER, [
    'const earlier = (locks.loaded?.earlierKeys() ?? [])',
    'const earlier = ((setting.isOn && locks.loaded?.earlierKeys()) || [])',
  ]),
  plant('handover-assumed', 5, 'links are said to have ended before the mailbox has the lock', PROMISES, [
    '!isLockPending && !isLockRefused',
    'true',
  ]),
  plant(
    'overflow-unseen',
    536,
    'a full mailbox looks complete to the others',
    'src/space/mailbox/status.ts',
    ['exchange?.isIncomplete === true ||', ''],
  ),
  plant(
    'parts-not-withdrawn',
    1,
    'a space that is gone for good stays on the server',
    'src/services/mailbox/exchange.ts',
    ['return (yield* this.#uploader.put([], data)) === undefined;', 'return true;'],
  ),
  plant(
    'removed-keeps-linking',
    0,
    'a device that knows of its removal still makes links',
    'src/space/access/space-access.ts',
    ['return this.#next.leftOut !== undefined;', 'return false;'],
  ),
  plant('files-left-out', 1, 'a device may close although the mailbox lacks its files', PROMISES, [
    'status.filesLeftOut.length === 0',
    'true',
  ]),
  plant('claims-never-age', 835, 'a lost device counts as a copy for good', 'src/services/files/policy.ts', [
    'claimDaysMax = 30',
    'claimDaysMax = 3000',
  ]),
  plant(
    'claims-not-withdrawn',
    32,
    'a device that removed the space still counts as a copy',
    'src/space/files/withdraw-claims.ts',
    ['if (device === undefined) return;', 'if (device !== null) return;'],
  ),
  plant(
    'later-epoch-ignored',
    123,
    'a decider goes on after it has fetched a later epoch',
    'src/space/services/decisions.ts',
    ['this.record.laterEpoch()', 'undefined'],
  ),
  plant(
    'three-voters',
    5665,
    'one meeting of three ends booking through the mailbox',
    'src/space/services/bookings.ts',
    ['handlesSheets = true', 'handlesSheets = false'],
  ),
  plant(
    'waits-for-removed',
    920,
    'bookings wait for a decider that was removed',
    'src/space/services/takeover.ts',
    ['this.#replacesRemoved() ?', 'false ?'],
  ),
  plant(
    'window-hides-bookings',
    0,
    'a view lists no slot outside its window',
    'src/guests/members/sheet.ts',
    ['offered.has(slot) || asked.has(slot)', 'offered.has(slot)'],
  ),
  plant(
    'one-clock-expires',
    1,
    'a member’s clock alone says that a booking is over',
    'src/guests/members/sheet-window.ts',
    ['Math.min(nowMs, witnessMs)', 'nowMs'],
  ),
  plant(
    'private-reply-shared',
    0,
    'a reply is published although its author was promised privacy',
    GUEST_SHEET,
    ['isShared && !isWithdrawn', '!isWithdrawn'],
  ),
  plant(
    'waiting-guest-submitted',
    0,
    'a request for the waiting list is put to the group at once',
    GUEST_SHEET,
    ['if (request.waits)', 'if (false)'],
  ),
  plant(
    'promotion-renamed',
    0,
    'a guest moves up under a name that their answer lacks',
    'src/services/bookings/waiting-list.ts',
    ['yield single;', 'yield attemptName(single, 0);'],
  ),
  plant(
    'release-ignored',
    4,
    'released tickets stay with their device',
    'src/services/bookings/places-alike.ts',
    ['(released.has(name) || removed', '(false || removed'],
  ),
  plant(
    'no-lineage',
    12,
    'an absent member ignores the offer of somebody who joined later',
    'src/space/access/rotation-context.ts',
    ['bytes instanceof Uint8Array', 'false'],
  ),
  plant(
    'rival-root-readmits',
    9,
    'following another admin’s root lets a removed device back in',
    'src/space/access/rivals.ts',
    ['writers?.has(key) === false', 'false'],
  ),
  plant(
    'pointer-not-renewed',
    155,
    'a recovery code keeps the link from before a lock',
    'src/space/recovery/codes.ts',
    ['under === this.#under && ', ''],
  ),
  plant(
    'code-outlives-removal',
    20,
    'a removed person’s recovery code gets the new key',
    'src/space/recovery/codes.ts',
    ['this.mayWrite(device) || this.#isKept(key)', 'true'],
  ),
  plant('limit-ignored', 0, 'the decider ignores the limit per person', RULES, ['?? byLimit(request)', '']),
  plant('removed-stays-listed', 0, 'a removed member stays on a waiting list', SUBMITTER, [
    'removed.includes(one)',
    'false',
  ]),
  plant(
    'past-for-readers',
    0,
    'the readers’ mailbox gets what lies below the floor',
    'src/space/mailbox/readers-mailbox.ts',
    ['gate.floor?.clock.get(name) ?? 0', '0'],
  ),
  plant('trash-for-readers', 0, 'readers’ states keep what is deleted', READERS_STATES, [
    'for (const one of chosen) one.hide();',
    '',
  ]),
  plant(
    'reply-for-readers',
    0,
    'a guest’s private reply is stored as it is',
    'src/services/guest-links/records.ts',
    ["{ ...reply, text: '' }", 'reply'],
  ),
  plant(
    'floor-never-rises',
    0,
    'a later reading link opens what was deleted since the first',
    'src/space/readers/readers.ts',
    ['record.batch, closesPast)', 'record.batch, false)'],
  ),
  plant(
    'acknowledges-memory',
    0,
    'a device acknowledges batches that its disk has refused',
    'src/space/acknowledgements/signer.ts',
    ['replica.durableClock', 'replica.clock'],
  ),
  plant(
    'acknowledgement-stays-home',
    0,
    'a device uploads only its first acknowledgement',
    'src/services/mailbox/acknowledgement-parts.ts',
    ['isDue(one) && !isIn(ours, one)', 'isDue(one) && !ours.has(one.deviceId)'],
  ),
];

/** The bugs that one short act finds. The others are sought in whole years. */
const foundByAct = {
  club: ['acknowledges-memory', 'acknowledgement-stays-home'],
  phones: ['seat-without-fence', 'stall-unnoticed'],
  families: ['second-child-replaces-first', 'request-loses-its-place', 'closing-drops-answers'],
  lessons: ['glance-gives-deciding-away', 'visitors-hold-tickets', 'clock-cancels-booking'],
  'sign-ups': ['closed-sheet-takes-requests'],
  mischief: ['undo-splices-text', 'undo-doubles-card', 'undo-changes-a-vote', 'undo-forgets-earlier-undos'],
  clash: ['guests-miss-a-clash'],
  season: ['window-hides-bookings', 'one-clock-expires', 'release-ignored'],
  potluck: ['private-reply-shared', 'waiting-guest-submitted', 'promotion-renamed'],
  rules: ['limit-ignored', 'removed-stays-listed'],
  readers: ['past-for-readers', 'trash-for-readers', 'reply-for-readers', 'floor-never-rises'],
  arrival: ['promise-acknowledged', 'words-not-salvaged'],
};

export const yearPlants = plants.map(one => ({
  ...one,
  act: Object.keys(foundByAct).find(act => foundByAct[act].includes(one.name)),
}));
