/** Adds, changes, moves and deletes the fields of a table. */
import { html, nothing, type TemplateResult } from 'lit';
import { isEqual } from '../../../../base/sharing.ts';
import { titleLengthMax } from '../../../../base/values.ts';
import { askFor } from '../../../../ui/ask.ts';
import { boardTree } from '../../../../workspace/model/board.ts';
import {
  addField,
  changeField,
  comparableName,
  isBuiltIn,
  listField,
  moveField,
  newFieldId,
  readFields,
  titleFieldId,
  type Field,
  type FieldChanges,
} from '../../../../workspace/model/board-fields.ts';
import { cellAs, fieldTypes, type FieldType } from '../../../../workspace/model/cells.ts';
import type { Editing } from '../../editing.ts';
import { typeNames } from '../../cell-strings.ts';
import { nameOfField } from '../../cell-text.ts';
import type { TableField } from '../table-field.ts';
import { strings as all } from './strings.ts';

const strings = all.field;

/** The fields that can change places, in their order. */
export const movableFields = (shown: readonly TableField[]): Field[] =>
  shown.flatMap(({ id, stored }) => (stored === undefined || id === titleFieldId ? [] : stored));

/** `index`: among the movable fields, not counting itself. */
export function placeField(editing: Editing, shown: readonly TableField[], id: string, index: number): void {
  const fields = movableFields(shown);
  editing.apply(document => {
    // Built-in fields that are only shown because they are used need a place of their own first.
    for (const field of fields) listField(document, field.id);
    return moveField(id, fields.filter(field => field.id !== id)[index]?.id)(document);
  });
}

export const deleteField = (editing: Editing, field: Field): Promise<void> =>
  editing.deleteAll(field.nodes, nameOfField(field));

/** Shows only the settings of the chosen type. */
function showSettings({ currentTarget }: Event): void {
  const { form, value } = currentTarget as HTMLSelectElement;
  for (const setting of form?.querySelectorAll<HTMLElement>('[data-type]') ?? [])
    setting.hidden = setting.dataset.type !== value;
}

/** `offered`: built-in fields that can be asked for in place of a type. */
function controlsOf(field: Field | undefined, offered: readonly Field[] = []): TemplateResult {
  const { type = 'text', choices = [], hasTime = false, isPrefilled = false } = field ?? {};
  const isFixed = field !== undefined && isBuiltIn(field);
  const tick = (of: FieldType, name: string, label: string, isSet: boolean) =>
    html`<label class="tick whole" data-type=${of} ?hidden=${type !== of || isFixed}
      ><input type="checkbox" name=${name} ?checked=${isSet} />${label}</label
    >`;
  return html`<label class="half"
      >${strings.name}<input
        name="name"
        dir="auto"
        autocomplete="off"
        maxlength=${titleLengthMax}
        value=${field ? nameOfField(field) : ''}
    /></label>
    <label class="half" ?hidden=${isFixed}
      >${strings.type}<select name="type" @change=${showSettings}>
        ${fieldTypes.map(one => html`<option value=${one} ?selected=${one === type}>${typeNames[one]}</option>`)}
        ${
          offered.length === 0
            ? nothing
            : html`<optgroup label=${strings.builtIn}>
                ${offered.map(one => html`<option value=${one.id}>${nameOfField(one)}</option>`)}
              </optgroup>`
        }
      </select></label
    >
    <label class="whole" data-type="choice" ?hidden=${type !== 'choice'}
      >${strings.choices}<textarea name="choices" rows="4" dir="auto" .value=${choices.join('\n')}></textarea>
    </label>
    ${tick('date', 'hasTime', strings.hasTime, hasTime)}
    ${tick('date', 'now', strings.startsNow, isPrefilled)}
    ${tick('person', 'me', strings.startsMe, isPrefilled)}`;
}

const textIn = (form: FormData, name: string): string => (form.get(name) as string).trim();

function definitionIn(form: FormData) {
  const type = fieldTypes.find(one => one === form.get('type')) ?? 'text';
  return {
    name: textIn(form, 'name'),
    type,
    ...(type === 'choice' && { choices: textIn(form, 'choices').split(/\r?\n/).filter(Boolean) }),
    ...(type === 'date' && { hasTime: form.has('hasTime'), isPrefilled: form.has('now') }),
    ...(type === 'person' && { isPrefilled: form.has('me') }),
  };
}

function problemOfName(name: string, others: readonly TableField[]): string | undefined {
  if (name === '') return strings.needsName;
  return others.some(other => comparableName(other.name) === comparableName(name))
    ? strings.nameTaken
    : undefined;
}

export async function askToAddField(editing: Editing, shown: readonly TableField[]): Promise<void> {
  const offered = readFields(editing.values.document).filter(
    ({ id }) => id !== 'archived' && !shown.some(field => field.id === id),
  );
  const builtInOf = (form: FormData) => offered.find(({ id }) => id === form.get('type'));
  const form = await askFor(
    { title: strings.newTitle, text: '', no: all.cancel, yes: all.form.add },
    controlsOf(undefined, offered),
    entered => (builtInOf(entered) ? undefined : problemOfName(textIn(entered, 'name'), shown)),
  );
  if (form === undefined) return;
  const definition = definitionIn(form);
  editing.add(document => addField(document, { ...definition, id: builtInOf(form)?.id ?? newFieldId() }));
}

function misfitsAs(editing: Editing, field: TableField, type: FieldType): number {
  let count = 0;
  for (const { id } of editing.values.document.tree(boardTree).walk())
    if (cellAs(type, field.read(id))?.fits === false) count++;
  return count;
}

export async function askToEditField(
  editing: Editing,
  shown: readonly TableField[],
  field: TableField,
): Promise<void> {
  const { stored } = field;
  if (stored === undefined) return;
  const others = shown.filter(({ id }) => id !== field.id);
  const position = movableFields(shown).indexOf(stored);
  const places = others.filter(one => one.stored !== undefined);
  let isDeleted = false;
  const askToDelete = ({ currentTarget }: Event): void => {
    isDeleted = true;
    (currentTarget as HTMLElement).closest('dialog')?.close();
  };
  const form = await askFor(
    { title: strings.editTitle, text: '', no: all.cancel, yes: strings.save },
    html`${controlsOf(stored)}
      <label class="whole" ?hidden=${position === -1}
        >${strings.position}<select name="position">
          ${places.map(({ name }, at) => html`<option value=${at} ?selected=${at === position}>${strings.after(name)}</option>`)}
        </select></label
      >
      <button type="button" class="button" ?hidden=${isBuiltIn(stored)} @click=${askToDelete}>
        ${strings.delete}
      </button>`,
    entered =>
      textIn(entered, 'name') === field.name ? undefined : problemOfName(textIn(entered, 'name'), others),
    entered => {
      const { type } = definitionIn(entered);
      const count = type === field.type ? 0 : misfitsAs(editing, field, type);
      return count === 0 ? [] : [strings.misfits(count)];
    },
  );
  if (isDeleted as boolean) await deleteField(editing, stored);
  if (form === undefined) return;
  editing.asOneStep(() => {
    editing.apply(changeField(field.id, changesOf(editing, field, definitionIn(form))));
    const wanted = Number(form.get('position'));
    if (position !== -1 && wanted !== position) placeField(editing, shown, field.id, wanted);
  });
}

/** Only what the person has changed, so that what others did while the dialog was open stays. */
function changesOf(editing: Editing, before: TableField, entered: FieldChanges): FieldChanges {
  const changes: FieldChanges = Object.fromEntries(
    Object.entries(entered).filter(([key, value]) => !isEqual(value, before[key as keyof FieldChanges])),
  );
  const present = readFields(editing.values.document).find(({ id }) => id === before.id)?.choices ?? [];
  const added = present.filter(choice => !before.choices.includes(choice));
  return changes.choices === undefined ? changes : { ...changes, choices: [...changes.choices, ...added] };
}
