/**
 * Coverage counters: what must happen in the seeds, or a rule would hold vacuously. Unless a line says
 * otherwise, only honest devices are counted. A device **follows**, or **moves** to, an access list by
 * switching to its key. An **offer** is a list that users must accept. Eli is the member who is removed.
 */
export function noSituations() {
  return {
    locks: 0,
    keptLinks: 0,
    /** Access lists that leave out a device of Eli's that could write. */
    removals: 0,
    /** The founder has signed two first access lists. */
    twoRoots: 0,
    /** A device follows two access lists at once: only one lists Eli; a device has joined under one. */
    movesToTwo: 0,
    movesToTwoAgainstEli: 0,
    movesToTwoPastAnEntry: 0,
    movesByNote: 0,
    movesByLink: 0,
    /** A device is back after two key rotations or more. */
    movesOverALock: 0,
    /** A tab ends uncleanly between receiving an access list and opening again. */
    crashesWhileMoving: 0,
    /** A tab is typed in during that time; on text of a device that the access list omits. */
    typedWhileMoving: 0,
    typedOnRemoved: 0,
    offersTaken: 0,
    offersDeclined: 0,
    foundersLost: 0,
    /** The founder was only offline, and comes back after the offer. */
    foundersBack: 0,
    /** A tab considers an offer that leaves it out: before any acceptance, and after one. */
    leftByOfferAlone: 0,
    leftBehind: 0,
    /** A tab that has missed its device's access list is about to link, or to write a batch. */
    staleAtLink: 0,
    staleAtBatch: 0,
    /** A new device opens a backup with its link. */
    backupsRestored: 0,
    bookings: 0,
    /** Slots that two devices were both confirmed. */
    twoOwners: 0,
    entries: 0,
    entriesByNewcomersLink: 0,
    readersOpened: 0,
    resumesUnderLock: 0,
    /** A tab opens on a disk whose snapshot or checkpoint is from an earlier key. */
    staleSnapshots: 0,
    rotten: 0,
    packsMade: 0,
    packsReceived: 0,
    compactions: 0,
    /** Batches whose author may not write: delivered since one that counts names them, */
    namedBatches: 0,
    /** left out of the log although the disk has them, */
    droppedAtOpening: 0,
    /** set aside when they arrived: a removed device's, those of a fork among them, a reader's. */
    removedAside: 0,
    forksAside: 0,
    readersAside: 0,
    /** By hostile devices. */
    forgeries: 0,
    lures: 0,
    notes: 0,
    /** In the end: devices that stay, that share no room with those, that need a new link. */
    stayers: 0,
    stranded: 0,
    relinked: 0,
  };
}

export type Situations = ReturnType<typeof noSituations>;
export type Situation = keyof Situations;
