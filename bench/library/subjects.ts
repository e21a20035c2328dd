/** Every public call of `peerloom/space` and `peerloom/workspace` is in a subject, or is exempt with a reason. */
import { recordSubjects } from './records.ts';
import { subject, type Ids, type Subject } from './subject.ts';
import { textSubjects } from './texts.ts';
import { valueSubjects } from './values.ts';
import { workspaceSubjects } from './workspace.ts';

/** Keys that one transaction of the store writes. */
const keysAtOnce = 100;

const store = subject({
  name: 'store',
  hasStore: true,
  calls: {
    'Store.get': 'wait',
    'Store.list with a narrow prefix': 'wait',
    'Store.transact with StoreTransaction.get and StoreTransaction.put': 'wait',
    'Store.tryTransact with StoreTransaction.list and StoreTransaction.delete': 'wait',
    'Store.lock with StoreLock.release': 'wait',
    'Store.watchChanges': 'read',
    'Store.watch': 'read',
    'Store.status': 'read',
    'Space.token with Space.reach': 'wait',
    'Space.whenSynced': 'wait',
    'Space.whenDelivered after an edit': 'wait',
  },
  open({ space }, ids: Ids<string>) {
    const { store: keys } = space;
    let unwritten: string[] = [];
    const flush = async (): Promise<void> => {
      const batch = unwritten;
      unwritten = [];
      if (batch.length > 0) await keys.transact(tx => batch.forEach(key => tx.put(key, 0)));
    };
    return {
      add: i => {
        ids.push(`key/${i}/`);
        return unwritten.push(`key/${i}/`) < keysAtOnce ? undefined : flush();
      },
      remove: i => ids.take(i),
      snapshot: async () => [...(await flush().then(() => keys.list('key/')))],
      subscribe: () => keys.watchChanges('key/', () => undefined),
      calls: {
        'Store.get': i => keys.get(ids.at(i)),
        'Store.list with a narrow prefix': i => keys.list(ids.at(i)),
        'Store.transact with StoreTransaction.get and StoreTransaction.put': i =>
          keys.transact(tx => tx.put(ids.at(i), (tx.get<number>(ids.at(i)) ?? 0) + 1)),
        'Store.tryTransact with StoreTransaction.list and StoreTransaction.delete': i =>
          keys.tryTransact(tx => tx.delete(`other/${tx.list(ids.at(i)).size}`)),
        'Store.lock with StoreLock.release': async () => (await keys.lock('bench')).release(),
        'Store.watchChanges': i => keys.watchChanges(ids.at(i), () => undefined)(),
        'Store.watch': i => keys.watch(ids.at(i), () => undefined)(),
        'Store.status': () => keys.status,
        'Space.token with Space.reach': async () => space.reach(await space.token()),
        'Space.whenSynced': () => space.whenSynced(),
        'Space.whenDelivered after an edit': () => {
          space.document('bench').counter('edits').add(1);
          return space.whenDelivered();
        },
      },
    };
  },
});

export const subjects: readonly Subject[] = [
  ...textSubjects,
  ...valueSubjects,
  ...recordSubjects,
  ...workspaceSubjects,
  store,
];

/** By reason. */
export const exempt: Readonly<Record<string, string>> = {
  'returns a field or a handle, and reads no item': `
    Handle.path DocumentHandle.id Space.link Space.locks Space.files Space.store Space.mailbox
    SpaceDocument.counter SpaceDocument.tree SpaceDocument.text SpaceDocument.canUndo SpaceDocument.canRedo
    DocumentMap.text DocumentMap.register DocumentMap.mvRegister DocumentMap.list DocumentMap.tree DocumentMap.orSet
    DocumentMap.gSet DocumentMap.twoPhaseSet DocumentMap.gCounter DocumentMap.counter DocumentCounter.room
    DocumentGCounter.room DocumentText.undoable Store.token StoreLock.isHeld Presence.id Presence.own Presence.state`,
  'calls one that is timed': `
    Handle.toJSON DocumentHandle.toMarkdown DocumentCounter.toJSON DocumentGCounter.toJSON DocumentRegister.toJSON
    DocumentMVRegister.toJSON DocumentText.editText DocumentText.noteReverted`,
  'is undefined in a space, which keeps its history in the log': 'DocumentText.versions',
  'depends on the members and links, and on no number of items': `
    Space.inspect Space.onStatus Store.onStatus Presence.set Presence.subscribe Messages.send Messages.subscribe Network.isOnline
    Network.setOnline Network.isLinkOn Network.setLink Locks.subscribe Locks.link Locks.candidates Locks.lock
    Locks.addAdmin Locks.answer Locks.goOnSeparately Store.takeOver serversOf`,
  'is part of reopening, which every subject times': 'openSpace openWorkspace Space.close',
  'rewrites or deletes a whole history, or lists whole spaces':
    'Space.compact Locks.eraseHistory deleteSpace listSpaces',
  'is made of transactions of the store, which are timed': `
    Store.relay Store.saga Store.tcc Store.participant Store.conflicts Store.dismissConflicts StoreTransaction.publish
    StoreTransaction.once StoreTransaction.barrier Saga.start Saga.result Saga.list Saga.resume Saga.abort Saga.forget`,
  'needs a server: see the suite mailbox':
    'Mailbox.subscribe Mailbox.setOn Mailbox.sync Mailbox.withdrawEarlier',
  'belongs to files, whose transfer the suite files times': `
    Files.add Files.get Files.list Files.policy Files.setPolicy Files.subscribe SpaceFile.name SpaceFile.type
    SpaceFile.size SpaceFile.addedMs SpaceFile.address SpaceFile.isDeleted SpaceFile.restorableUntilMs
    SpaceFile.status SpaceFile.blob SpaceFile.kept SpaceFile.cancel SpaceFile.freeUpSpace SpaceFile.delete
    SpaceFile.restore`,
};
