/**
 * The fields of a board: a tree beside that of its cards. A field is a child of the root, and its choices are its
 * children. So fields are added, renamed, ordered and deleted as columns are, and merge in the same way.
 *
 * Cells name their field by a random id, and not by its node. The id is the same on every board that a card brings the
 * field to, and of two nodes with one id the first counts. So two people who do that at once make one field.
 *
 * The title and the fields of card-values.ts are built in. They have a node only once somebody names, orders or asks
 * for them.
 */
import { toHex } from '../../base/bytes.ts';
import { cellKeyOf } from '../../base/cell-keys.ts';
import type { StoredKey } from '../../base/stored-keys.ts';
import { cleanTitle } from '../../base/values.ts';
import type { OpId } from '../../crdt/context.ts';
import type { Document } from '../../crdt/document/document.ts';
import { cardValues } from './card-values.ts';
import { fieldTypes, type FieldType } from './cells.ts';
import { moveNode, setValue, together, type Edit } from './edits.ts';

export const fieldsTree = 'fields' satisfies StoredKey<'board'>;
const layoutKey = 'layout' satisfies StoredKey<'board'>;

export interface FieldDefinition {
  readonly id: string;
  /** Empty for a built-in field that has its usual name. */
  readonly name: string;
  readonly type: FieldType;
  /** What a choice offers, beside the values that cards have. */
  readonly choices?: readonly string[];
  /** A date is entered with a time of day. */
  readonly hasTime?: boolean;
  /** In a new row, a date starts as now and a person as the one who adds it. */
  readonly isPrefilled?: boolean;
}

export interface Field extends Required<FieldDefinition> {
  /** Under which cards store it. */
  readonly key: string;
  /** Of a built-in field, in English. */
  readonly label?: string;
  /** The first one counts. */
  readonly nodes: readonly OpId[];
}

export const titleFieldId = 'title';

const plain = { name: '', choices: [], hasTime: false, isPrefilled: false, nodes: [] };
const builtInFields: readonly Field[] = [
  { ...plain, id: titleFieldId, key: 'title', label: 'Title', type: 'text' },
  ...cardValues.map(({ key, label, type }): Field => ({ ...plain, id: key, key, label, type })),
];
const builtInOf = (id: string): Field | undefined => builtInFields.find(field => field.id === id);

export const isBuiltIn = ({ label }: Field): boolean => label !== undefined;
export const isFieldId = (id: unknown): id is string =>
  typeof id === 'string' && (/^[0-9a-f]{12}$/.test(id) || builtInOf(id) !== undefined);
export const newFieldId = (): string => toHex(crypto.getRandomValues(new Uint8Array(6)));

/** The name in exports, whatever the language. */
export const storedNameOf = ({ name, label = 'Untitled' }: Field): string => name || label;

/** Also for a deleted node. Undefined for a choice. */
export function fieldAt(document: Document, node: OpId): Field | undefined {
  const tree = document.tree(fieldsTree);
  const id = tree.get(node, 'fieldId');
  if (!isFieldId(id)) return undefined;
  const name = cleanTitle(tree.get(node, 'title'));
  const isPrefilled = tree.get(node, 'isPrefilled') === true;
  const builtIn = builtInOf(id);
  if (builtIn !== undefined) return { ...builtIn, name, isPrefilled, nodes: [node] };
  const choices = tree.children(node).map(choice => cleanTitle(tree.get(choice, 'title')));
  return {
    id,
    key: cellKeyOf(id),
    name,
    type: fieldTypes.find(type => type === tree.get(node, 'type')) ?? 'text',
    choices: [...new Set(choices)].filter(Boolean),
    hasTime: tree.get(node, 'hasTime') === true,
    isPrefilled,
    nodes: [node],
  };
}

function fieldsIn(document: Document, parent: 'root' | 'trash'): Field[] {
  const nodes = document.root.has(fieldsTree) ? document.tree(fieldsTree).children(parent) : [];
  const byId = Map.groupBy(
    nodes.flatMap(node => fieldAt(document, node) ?? []),
    ({ id }) => id,
  );
  return Array.from(byId.values(), same => ({
    ...(same[0] as Field),
    nodes: same.flatMap(one => one.nodes),
  }));
}

/** The title, then the fields that have a node in their order, then the other built-in ones. */
export function readFields(document: Document): readonly Field[] {
  const listed = fieldsIn(document, 'root');
  const all = [...listed, ...builtInFields.filter(({ id }) => !listed.some(field => field.id === id))];
  return all.sort((a, b) => Number(b.id === titleFieldId) - Number(a.id === titleFieldId));
}

/** The field that cards store under `key`, even if it is deleted. */
export const fieldWithKey = (document: Document, key: string): Field | undefined =>
  [...readFields(document), ...fieldsIn(document, 'trash')].find(field => field.key === key);

/** It opens as a table, and shows only the fields that its makers asked for. */
export const isTable = (document: Document): boolean => document.root.get(layoutKey) === 'table';
export const markAsTable = (document: Document): void => void document.root.set(layoutKey, 'table');

/** Adds it at the end. */
export function addField(document: Document, definition: FieldDefinition): OpId {
  const tree = document.tree(fieldsTree);
  const { id, name, ...settings } = definition;
  const node = tree.create(
    { parent: 'root', index: tree.countIn('root') },
    { fieldId: id, title: cleanTitle(name) },
  );
  changeNode(node, settings)(document);
  return node;
}

const fieldOf = (document: Document, id: string): Field | undefined =>
  readFields(document).find(field => field.id === id);

/** Gives a built-in field a node, if it has none. Undefined if the field is deleted. */
export function listField(document: Document, id: string): OpId | undefined {
  const field = fieldOf(document, id);
  return field && (field.nodes[0] ?? addField(document, field));
}

export type FieldChanges = Partial<Omit<FieldDefinition, 'id'>>;

/** Writes only what differs. A built-in field keeps its type. */
export const changeField =
  (id: string, changes: FieldChanges): Edit =>
  document => {
    const node = listField(document, id);
    return node && changeNode(node, changes)(document);
  };

const changeNode =
  (id: OpId, { name, type, choices, hasTime, isPrefilled }: FieldChanges): Edit =>
  document => {
    const field = fieldAt(document, id);
    const node = { tree: fieldsTree, id };
    const flag = (key: string, isSet: boolean | undefined) =>
      isSet !== undefined && setValue(node, key, isSet || null);
    const common = [
      name !== undefined && setValue(node, 'title', cleanTitle(name)),
      flag('isPrefilled', isPrefilled),
    ];
    const own = [
      type && setValue(node, 'type', type),
      flag('hasTime', hasTime),
      choices && setChoices(id, choices),
    ];
    const edits = field === undefined || isBuiltIn(field) ? common : [...common, ...own];
    return together(edits.filter(edit => typeof edit === 'function'))(document);
  };

/** Leaves the choices that stay as they are, so what others add meanwhile is kept. */
const setChoices =
  (field: OpId, choices: readonly string[]): Edit =>
  document => {
    const tree = document.tree(fieldsTree);
    const wanted = [...new Set(choices.map(cleanTitle))].filter(Boolean);
    const before = fieldAt(document, field)?.choices ?? [];
    if (wanted.join('\n') === before.join('\n')) return undefined;
    const nodes = new Map<string, OpId>();
    for (const node of tree.children(field)) {
      const title = cleanTitle(tree.get(node, 'title'));
      if (wanted.includes(title) && !nodes.has(title)) nodes.set(title, node);
      else tree.delete(node);
    }
    for (const [index, title] of wanted.entries()) {
      const node = nodes.get(title);
      if (node === undefined) tree.create({ parent: field, index }, { title });
      else moveNode(fieldsTree, node, { parent: field, index })(document);
    }
    return now => {
      const others = (fieldAt(now, field)?.choices ?? []).filter(title => !wanted.includes(title));
      return setChoices(field, [...before, ...others])(now);
    };
  };

/** In front of the field `before`, or else to the end. */
export const moveField =
  (id: string, before: string | undefined): Edit =>
  document => {
    const tree = document.tree(fieldsTree);
    const next = before === undefined ? undefined : listField(document, before);
    if (listField(document, id) === undefined) return undefined;
    const moves = (fieldOf(document, id)?.nodes ?? []).map((node): Edit => () => {
      const [from, to] = [tree.spotOf(node)?.index ?? 0, (next && tree.spotOf(next)?.index) ?? Infinity];
      return moveNode(fieldsTree, node, { parent: 'root', index: from < to ? to - 1 : to })(document);
    });
    return together(moves)(document);
  };

export const comparableName = (name: string): string => cleanTitle(name).normalize().toLowerCase();

/**
 * Finds a place for the values of fields from elsewhere: the field with that id, or else with that name, or else a new
 * one. Returns the ids here, by those that were given.
 */
export function adoptFields(document: Document, wanted: readonly FieldDefinition[]): Map<string, string> {
  const present = new Map(fieldsIn(document, 'root').map(field => [field.id, field]));
  const deleted = new Set(fieldsIn(document, 'trash').map(({ id }) => id));
  const free = [...present.values()].filter(
    one => !isBuiltIn(one) && !wanted.some(({ id }) => id === one.id),
  );
  const adopt = (field: FieldDefinition): string => {
    if (present.has(field.id)) return field.id;
    const isOwn = builtInOf(field.id) === undefined;
    const at = free.findIndex(({ name }) => isOwn && comparableName(name) === comparableName(field.name));
    const [namesake] = at === -1 ? [] : free.splice(at, 1);
    if (namesake !== undefined) return namesake.id;
    // The id of a deleted field would bring its values back.
    const id = isOwn && deleted.has(field.id) ? newFieldId() : field.id;
    addField(document, { ...field, id });
    return id;
  };
  return new Map(wanted.map(field => [field.id, adopt(field)]));
}
