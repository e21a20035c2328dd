import { openSpace } from 'peerloom/space';

interface Note {
  id: string;
  body: string;
  x: number;
}

const space = await openSpace({ folder: 'data', name: 'board' });
const board = space.document<{ notes: Note[] }>('board');
const notes = board.collection('notes', { texts: ['body'] });
const id = notes.add({ body: 'Buy paint', x: 10 });
notes.move(notes.add({ body: 'Call Bo', x: 0 }), 0);

const endDrag = board.beginUndoStep();
for (let x = 11; x <= 40; x++) notes.update(id, { x });
endDrag();
notes.delete(id);

board.undo(); // the deletion
board.undo(); // the whole drag
console.log(notes.get(id)?.x); // 10
await space.close();
