/**
 * The columns of a table: the board's own fields, and of all that is built into cards only what somebody has asked for
 * or used. What was used once stays while the table is open, so no column vanishes under the cursor.
 */
import { cleanTitle, keyOf, titleLengthMax } from '../../../../base/values.ts';
import type { OpId } from '../../../../crdt/context.ts';
import { JournalCursor } from '../../../../crdt/journal.ts';
import type { TreeChange } from '../../../../crdt/tree/messages.ts';
import { wholeListOf } from '../../../../ui/format.ts';
import { nameOf } from '../../../../ui/names.ts';
import {
  addColumn,
  boardTree,
  cardReader,
  changeTags,
  moveCard,
  tagsIn,
  tagsLengthMax,
} from '../../../../workspace/model/board.ts';
import {
  comparableName,
  fieldsTree,
  readFields,
  titleFieldId,
} from '../../../../workspace/model/board-fields.ts';
import { cardValues } from '../../../../workspace/model/card-values.ts';
import { textOfCell } from '../../../../workspace/model/cells.ts';
import { Note } from '../../../../workspace/model/notes.ts';
import type { Directory } from '../../../../workspace/model/people.ts';
import type { Editing } from '../../editing.ts';
import { fieldStrings } from '../../field-strings.ts';
import { withoutMarks } from '../card-face.ts';
import { strings } from '../strings.ts';
import { tableFieldOf, type TableField } from '../table-field.ts';

const optionalKeys: readonly string[] = [...cardValues.map(({ key }) => key), 'note'];
const plainText = { type: 'text', choices: [], hasTime: false, isPrefilled: false, lengthMax: 0 } as const;

export class ShownFields {
  readonly #editing: Editing;
  readonly #cards = new JournalCursor<TreeChange>();
  readonly #definitions = new JournalCursor<TreeChange>();
  readonly #used = new Set<string>();
  #last:
    | { readonly directory: Directory; readonly state: string; readonly fields: readonly TableField[] }
    | undefined;

  constructor(editing: Editing) {
    this.#editing = editing;
  }

  /** Notes are texts of their own, whose changes the caller reports. */
  noteChanged(): void {
    this.#used.add('note');
  }

  /** The same array until the fields change. */
  read(directory: Directory): readonly TableField[] {
    const { document } = this.#editing.values;
    const tree = document.tree(boardTree);
    this.#findUsed();
    const columns = tree.children().map(id => cleanTitle(tree.get(id, 'title')));
    const state = JSON.stringify([columns, this.#used.size]);
    const isChanged = this.#definitions.hasChanged(document.tree(fieldsTree).crdt);
    if (!isChanged && this.#last?.directory === directory && this.#last.state === state)
      return this.#last.fields;
    const stored = readFields(document)
      .filter(({ id, nodes }) => id === titleFieldId || nodes.length > 0 || this.#used.has(id))
      .map(field => tableFieldOf(this.#editing, field, directory));
    const fields = [
      ...stored.toSpliced(1, 0, ...(columns.length > 1 ? [this.#columnField(columns)] : [])),
      ...this.#otherFields(directory).filter(({ id }) => this.#used.has(id)),
    ];
    this.#last = { directory, state, fields };
    return fields;
  }

  #findUsed(): void {
    const { document } = this.#editing.values;
    const tree = document.tree(boardTree).crdt;
    const changes = this.#cards.take(tree);
    const cards = changes?.map(({ node }) => node) ?? Array.from(tree.walk(), ({ id }) => id);
    for (const key of optionalKeys)
      if (!this.#used.has(key) && cards.some(card => tree.get(card, key))) this.#used.add(key);
    for (const name of ['tags', 'people']) if (document.root.has(name)) this.#used.add(name);
    if (changes !== undefined || this.#used.has('note') || !document.root.has('notes')) return;
    if (cards.some(card => this.#noteOf(card) !== '')) this.#used.add('note');
  }

  #noteOf(card: OpId): string {
    const { session, documentId, values } = this.#editing;
    const hasNote =
      values.document.map('notes').has(keyOf(card)) || values.document.tree(boardTree).get(card, 'note');
    return hasNote ? new Note(session, documentId, boardTree, card).read() : '';
  }

  /** A name that no column has makes one. */
  #columnField(choices: readonly string[]): TableField {
    const tree = this.#editing.values.document.tree(boardTree);
    const titleOf = (column: OpId): string => cleanTitle(tree.get(column, 'title'));
    return {
      ...plainText,
      id: 'column',
      name: strings.opened.column,
      type: 'choice',
      choices: choices.filter(Boolean),
      lengthMax: titleLengthMax,
      read: card => {
        const column = tree.crdt.parentOf(card);
        return (typeof column === 'object' && titleOf(column)) || undefined;
      },
      write: (card, value) => document => {
        const name = textOfCell(value ?? '');
        const isNamed = (column: unknown): boolean =>
          typeof column === 'object' && comparableName(titleOf(column as OpId)) === comparableName(name);
        if (name === '' || isNamed(tree.crdt.parentOf(card))) return undefined;
        return moveCard(card, tree.children().find(isNamed) ?? addColumn(document, name), Infinity)(document);
      },
    };
  }

  #otherFields(directory: Directory): TableField[] {
    const cardOf = (card: OpId) =>
      cardReader(this.#editing.values.document, { directory, noteOf: () => '' })(card);
    return [
      {
        ...plainText,
        id: 'tags',
        name: fieldStrings.label('Tags'),
        lengthMax: tagsLengthMax,
        read: card => cardOf(card).tags.join(', ') || undefined,
        write: (card, value) => document =>
          changeTags(card, cardOf(card).tags, tagsIn(textOfCell(value ?? ''), cardOf(card).tags))(document),
      },
      {
        ...plainText,
        id: 'people',
        name: fieldStrings.label('People'),
        read: card =>
          wholeListOf(
            cardOf(card).people.map(({ name }) => nameOf(name)),
            'comma',
          ) || undefined,
      },
      {
        ...plainText,
        id: 'note',
        name: fieldStrings.label('Note'),
        read: card => withoutMarks(this.#noteOf(card)).trim() || undefined,
      },
    ];
  }
}
