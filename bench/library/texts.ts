/** The texts of `peerloom/space`. */
import * as Y from 'yjs';
import { inYjs, yjs } from './peers.ts';
import { documentOf, inDocument, subject, type Ids } from './subject.ts';

export const lineLength = 22;
export const lineOf = (i: number): string => `Line ${String(i % 1e5).padStart(5, '0')} of a text.\n`;
interface Editable {
  insert(at: number, text: string): unknown;
  delete(at: number, length: number): unknown;
}
/** An item is a line, which is inserted at a scattered place. */
function lines(text: Editable, ids: Ids<string>) {
  return {
    add: (i: number) => {
      ids.push('');
      text.insert(ids.spot(i) * lineLength, lineOf(i));
    },
    remove: (i: number) => {
      text.delete(ids.spot(i) * lineLength, lineLength);
      ids.take(i);
    },
  };
}

const text = subject({
  name: 'text',
  peerLimit: 3,
  peer: yjs,
  calls: {
    'SpaceText.insert': 'add',
    'SpaceText.delete': 'removal',
    'SpaceText.length': 'read',
    'SpaceText.toString': 'whole',
    'SpaceText.toJSON': 'whole',
    'SpaceText.set': 'rewrite',
    'SpaceText.subscribe': 'read',
  },
  open(device, ids: Ids<string>) {
    const body = documentOf(device).text('body');
    const { add, remove } = lines(body, ids);
    return {
      ...inDocument(documentOf(device)),
      snapshot: () => body.toJSON(),
      add,
      remove,
      calls: {
        'SpaceText.insert': add,
        'SpaceText.delete': remove,
        'SpaceText.length': () => body.length,
        'SpaceText.toString': () => body.toString(),
        'SpaceText.toJSON': () => body.toJSON(),
        'SpaceText.set': i => {
          const [all, at] = [body.toString(), ids.spot(i) * lineLength];
          body.set(all.slice(0, at) + lineOf(i) + all.slice(at + lineLength));
        },
        'SpaceText.subscribe': () => body.subscribe(() => undefined)(),
      },
    };
  },
  openPeer(doc, ids) {
    const body = doc.getText('body');
    const { add, remove } = lines(body, ids);
    const snapshot = () => body.toJSON();
    const calls = { 'SpaceText.insert': add, 'SpaceText.delete': remove, 'SpaceText.toString': snapshot };
    return { ...inYjs(doc, snapshot), add, remove, calls };
  },
});

const textField = subject({
  name: 'text in a map',
  peerLimit: 3,
  peer: yjs,
  calls: {
    'DocumentText.insert': 'add',
    'DocumentText.delete': 'removal',
    'DocumentText.mark': 'edit',
    'DocumentText.insertMarked': 'add',
    'DocumentText.length': 'read',
    'DocumentText.slice': 'read',
    'DocumentText.marksAt': 'read',
    'DocumentText.insertedMarks': 'read',
    'DocumentText.spans': 'read',
    'DocumentText.relativePosition': 'read',
    'DocumentText.indexOf': 'read',
    'DocumentText.toString': 'whole',
    'DocumentText.toJSON': 'whole',
  },
  open(device, ids: Ids<string>) {
    const body = documentOf(device).map('note').text('body');
    const { add, remove } = lines(body, ids);
    const at = (i: number): number => ids.spot(i) * lineLength;
    const marked = {
      insert: (to: number, line: string) => body.insertMarked(to, [{ text: line, marks: new Map() }]),
    };
    return {
      ...inDocument(documentOf(device)),
      add,
      remove,
      calls: {
        'DocumentText.insert': add,
        'DocumentText.delete': remove,
        'DocumentText.mark': i => body.mark(at(i), at(i) + 4, 'bold', true),
        'DocumentText.insertMarked': lines({ ...marked, delete: () => undefined }, ids).add,
        'DocumentText.length': () => body.length,
        'DocumentText.slice': i => body.slice(at(i), at(i) + lineLength),
        'DocumentText.marksAt': i => body.marksAt(at(i)),
        'DocumentText.insertedMarks': i => body.insertedMarks(at(i)),
        'DocumentText.spans': i => body.spans(at(i), at(i) + lineLength),
        'DocumentText.relativePosition': i => body.relativePosition(at(i), 1),
        'DocumentText.indexOf': i => body.indexOf(body.relativePosition(at(i), 1)),
        'DocumentText.toString': () => body.toString(),
        'DocumentText.toJSON': () => body.toJSON(),
      },
    };
  },
  openPeer(doc, ids) {
    const body = doc.getText('body');
    const { add, remove } = lines(body, ids);
    const snapshot = () => body.toJSON();
    const calls = {
      'DocumentText.insert': add,
      'DocumentText.delete': remove,
      'DocumentText.mark': (i: number) => body.format(ids.spot(i) * lineLength, 4, { bold: true }),
      'DocumentText.relativePosition': (i: number) =>
        Y.createRelativePositionFromTypeIndex(body, ids.spot(i) * lineLength),
      'DocumentText.toString': snapshot,
    };
    return { ...inYjs(doc, snapshot), add, remove, calls };
  },
});

export const textSubjects = [text, textField];
