/** Yjs with ProseMirror as an engine for stories, through ProseMirror's own commands and Tiptap's binding. It runs in the page. */
import { setBlockType, splitBlock, toggleMark } from '@tiptap/pm/commands';
import { DOMParser as Parser, Schema, type Node, type NodeType } from '@tiptap/pm/model';
import { liftListItem, sinkListItem, splitListItem, wrapInList } from '@tiptap/pm/schema-list';
import { EditorState, TextSelection, type Command as Edit } from '@tiptap/pm/state';
import { addColumnAfter, addRowAfter, deleteRow, tableEditing, tableNodes } from '@tiptap/pm/tables';
import { EditorView } from '@tiptap/pm/view';
import * as binding from '@tiptap/y-tiptap';
import * as Y from 'yjs';
import { indexOfWord, readPage } from '../../src/app/testing/merging/page.ts';
import type { Command, Editor, OpenEngine, Spot } from '../../src/app/testing/merging/run-story.ts';
import { htmlOfExport } from '../../src/app/testing/random-user/exported.ts';

const item = { content: 'paragraph block*', defining: true };
const list = (tag: string, content: string) => ({ content, group: 'block', toDOM: () => [tag, 0] as const });
const boxIn = (element: HTMLElement, selector: string) => element.querySelector<HTMLInputElement>(selector);

const schema = new Schema({
  nodes: {
    doc: { content: 'block+' },
    paragraph: { content: 'inline*', group: 'block', parseDOM: [{ tag: 'p' }], toDOM: () => ['p', 0] },
    heading: {
      attrs: { level: { default: 1 } },
      content: 'inline*',
      group: 'block',
      defining: true,
      parseDOM: [1, 2].map(level => ({ tag: `h${level}`, attrs: { level } })),
      toDOM: ({ attrs }) => [`h${String(attrs.level)}`, 0],
    },
    taskList: {
      ...list('ul', 'taskItem+'),
      parseDOM: [
        { tag: 'ul', priority: 60, getAttrs: ul => (boxIn(ul, ':scope > li > input') ? {} : false) },
      ],
    },
    taskItem: {
      ...item,
      attrs: { checked: { default: false } },
      parseDOM: [
        {
          tag: 'li',
          priority: 60,
          getAttrs(li) {
            const box = boxIn(li, ':scope > input');
            return box ? { checked: box.checked } : false;
          },
        },
      ],
      toDOM: ({ attrs }) => [
        'li',
        ['input', { type: 'checkbox', checked: attrs.checked ? '' : null }],
        ['div', 0],
      ],
    },
    bulletList: { ...list('ul', 'listItem+'), parseDOM: [{ tag: 'ul' }] },
    orderedList: { ...list('ol', 'listItem+'), parseDOM: [{ tag: 'ol' }] },
    listItem: { ...item, parseDOM: [{ tag: 'li' }], toDOM: () => ['li', 0] },
    ...tableNodes({ tableGroup: 'block', cellContent: 'paragraph+', cellAttributes: {} }),
    text: { group: 'inline' },
  },
  marks: {
    link: {
      attrs: { href: {} },
      inclusive: false,
      parseDOM: [{ tag: 'a', getAttrs: a => ({ href: a.getAttribute('href') }) }],
      toDOM: ({ attrs }) => ['a', attrs, 0],
    },
    strong: { parseDOM: [{ tag: 'strong' }], toDOM: () => ['strong', 0] },
    em: { parseDOM: [{ tag: 'em' }], toDOM: () => ['em', 0] },
  },
});
const { nodes, marks } = schema;

function itemTypeIn({ selection: { $from } }: EditorState): NodeType | undefined {
  const type = $from.depth > 1 ? $from.node(-1).type : undefined;
  return type === nodes.listItem || type === nodes.taskItem ? type : undefined;
}
const inItem =
  (edit: (type: NodeType) => Edit): Edit =>
  (state, dispatch) => {
    const type = itemTypeIn(state);
    return type !== undefined && edit(type)(state, dispatch);
  };
/** For what ProseMirror has no command. */
const change =
  (make: (state: EditorState) => EditorState['tr']): Edit =>
  (state, dispatch) => {
    dispatch?.(make(state));
    return true;
  };

let cutItem: Node | undefined;

const edits: Record<Command, Edit> = {
  enter: (state, dispatch) =>
    inItem(type => splitListItem(type, { checked: false }))(state, dispatch) || splitBlock(state, dispatch),
  delete: change(({ tr }) => tr.deleteSelection()),
  deleteLine: change(state => {
    const { $from } = state.selection;
    const depth = itemTypeIn(state) && $from.node(-1).childCount === 1 ? -1 : $from.depth;
    return state.tr.deleteRange($from.before(depth), $from.after(depth));
  }),
  undo: state => binding.undo(state) === true,
  bold: toggleMark(marks.strong, null, { removeWhenPresent: false }),
  italic: toggleMark(marks.em, null, { removeWhenPresent: false }),
  heading: (state, dispatch) =>
    setBlockType(nodes.heading, { level: 2 })(state, dispatch) ||
    setBlockType(nodes.paragraph)(state, dispatch),
  bullet: wrapInList(nodes.bulletList),
  plain: inItem(liftListItem),
  indent: inItem(sinkListItem),
  outdent: inItem(liftListItem),
  tick: change(({ tr, selection: { $from } }) =>
    tr.setNodeMarkup($from.before(-1), null, { checked: !$from.node(-1).attrs.checked }),
  ),
  moveUp: change(({ tr, selection: { $from } }) => {
    const above = $from.node(-2).maybeChild($from.index(-2) - 1);
    const from = $from.before(-1);
    return above ? tr.delete(from, $from.after(-1)).insert(from - above.nodeSize, $from.node(-1)) : tr;
  }),
  cutLine: (state, dispatch) => {
    cutItem = state.selection.$from.node(-1);
    return edits.deleteLine(state, dispatch);
  },
  paste: change(({ tr, selection: { $from } }) =>
    cutItem ? tr.replaceWith($from.before(-1), $from.after(-1), cutItem) : tr,
  ),
  // The schema has no command that changes the kind of one item, and the binding no versions.
  checklist: () => false,
  restore: state => binding.undo(state) === true,
  addRow: addRowAfter,
  addColumn: addColumnAfter,
  deleteRow,
};

function positionOf(doc: Node, { word, side }: Spot): number {
  let found: number | undefined;
  doc.descendants((node, start) => {
    const at = node.isTextblock ? indexOfWord(node.textContent, word) : -1;
    if (at >= 0)
      found ??= start + 1 + { start: at, end: at + word.length, 'line-end': node.content.size }[side];
  });
  return found ?? 0;
}

function editorOn(view: EditorView): Editor {
  const { undoManager } = binding.yUndoPluginKey.getState(view.state) as { undoManager: Y.UndoManager };
  // No time passes here, so `begin` ends each undo step.
  undoManager.captureTimeout = Infinity;
  const select = (from: number, to: number): void =>
    view.dispatch(view.state.tr.setSelection(TextSelection.create(view.state.doc, from, to)));
  return {
    page: () => readPage(view.dom),
    review: () => '',
    begin: () => undoManager.stopCapturing(),
    select: (from, to) => select(positionOf(view.state.doc, from), positionOf(view.state.doc, to)),
    openCell(row, column, where) {
      view.state.doc.descendants((node, start, _parent, index) => {
        if (node.type !== nodes.table_row || index !== row) return;
        const from = view.state.doc.resolve(start + 1).posAtIndex(column) + 2;
        const to = from + (node.child(column).firstChild?.content.size ?? 0);
        select(where === 'all' ? from : to, to);
      });
    },
    type(text) {
      for (const key of text) view.dispatch(view.state.tr.insertText(key));
    },
    moveBlocks(first, next, target) {
      const { doc, tr } = view.state;
      const [from = 0, to = 0, at = 0] = [first, next, target].map(word =>
        word === undefined
          ? doc.content.size
          : doc.resolve(positionOf(doc, { word, side: 'start' })).before(1),
      );
      view.dispatch(tr.delete(from, to).insert(tr.mapping.map(at), doc.slice(from, to).content));
    },
    link(href) {
      const { tr, selection } = view.state;
      view.dispatch(tr.addMark(selection.from, selection.to, marks.link.create({ href })));
    },
    run: command => void edits[command](view.state, view.dispatch),
  };
}

export const openProseMirror: OpenEngine = async (people, markdown) => {
  const { body } = new DOMParser().parseFromString(htmlOfExport(markdown), 'text/html');
  // Ids decide the order of concurrent insertions, and would otherwise be random.
  const first = Object.assign(new Y.Doc(), { clientID: 1 });
  binding.prosemirrorToYXmlFragment(Parser.fromSchema(schema).parse(body), first.getXmlFragment('page'));
  const docs = Array.from({ length: people }, (_, n) => Object.assign(new Y.Doc(), { clientID: n + 2 }));
  const views = docs.map(ydoc => {
    Y.applyUpdate(ydoc, Y.encodeStateAsUpdate(first));
    const fragment = ydoc.getXmlFragment('page');
    const { doc, mapping } = binding.initProseMirrorDoc(fragment, schema);
    const plugins = [binding.ySyncPlugin(fragment, { mapping }), binding.yUndoPlugin(), tableEditing()];
    return new EditorView(document.createElement('div'), { state: EditorState.create({ doc, plugins }) });
  });
  // The binding starts in a task of its own.
  await new Promise(resolve => setTimeout(resolve));
  return {
    editors: views.map(editorOn),
    wait: () => undefined,
    merge() {
      const states = (): string => docs.map(ydoc => Y.encodeStateAsUpdate(ydoc).length).join();
      // An editor may answer an update with an edit, as when it completes a table.
      for (let round = 0, before = ''; before !== states(); round++) {
        if (round === 20) throw new Error('the editors do not come to rest');
        before = states();
        const updates = docs.map(ydoc => Y.encodeStateAsUpdate(ydoc));
        for (const ydoc of docs) for (const update of updates) Y.applyUpdate(ydoc, update, 'network');
      }
    },
    close() {
      for (const view of views) view.destroy();
    },
  };
};
