/** The dialogs that correct or delete one dated item, or it and those that follow it. */
import { html, nothing, type TemplateResult } from 'lit';
import { askFor, ask } from '../../../ui/ask.ts';
import {
  datedTitle,
  encodeSpan,
  identityOf,
  overlapsAmong,
  wallTime,
  type Dated,
} from '../../../base/time-span.ts';
import { cleanTitle, keyOf, titleLengthMax } from '../../../base/values.ts';
import type { Editing } from '../editing.ts';
import { scopesOf, type Scheduled } from './scopes.ts';
import { DateError, movedAlike, spanOver } from './series.ts';
import { strings as all } from './strings.ts';
import { shownTitle, fullTitle } from './local-dates.ts';
import type { OpId } from '../../../crdt/context.ts';

const strings = all.edit;

/** One line of text that an item holds beside its name. */
export interface TextField {
  /** The item's property. */
  readonly key: string;
  readonly label: string;
  readonly now: string;
  readonly set: (node: OpId, text: string) => void;
}

export interface EditRequest<Item extends Scheduled> {
  readonly editing: Editing;
  readonly item: Item;
  /** All items of the document. */
  readonly items: readonly Item[];
  readonly nameLabel: string;
  readonly isNameOnly?: boolean;
  readonly warnsOfOverlap?: boolean;
  /** Gives an item another time, if what people said about the old one must not carry over. */
  readonly move?: (item: Item, when: Dated) => void;
  readonly texts?: readonly TextField[];
  readonly places?: {
    readonly now: number;
    readonly max: number;
    /** Why the item cannot have so many. */
    readonly refusal: (item: Item, places: number) => string | undefined;
    readonly set: (item: Item, places: number) => void;
  };
}

const scopeField = (scopes: ReturnType<typeof scopesOf>): TemplateResult | typeof nothing =>
  scopes.length < 2
    ? nothing
    : html`<fieldset class="whole" aria-label=${strings.scope}>
        ${scopes.map(
          ({ label }, at) =>
            html`<p>
              <label class="tick"
                ><input type="radio" name="scope" value=${at} ?checked=${at === 0} />${label}</label
              >
            </p>`,
        )}
      </fieldset>`;

function formOf({ startMs, endMs, zone, isAllDay }: Dated) {
  const [start, end] = [wallTime(startMs, zone), wallTime(endMs - Number(isAllDay), zone)];
  const isOneDay = end.date === start.date || (!isAllDay && endMs - startMs < 86_400_000);
  return {
    date: start.date,
    endDay: isOneDay ? '' : end.date,
    from: isAllDay ? '' : start.time,
    to: isAllDay ? '' : end.time,
  };
}

/** Returns a listener that moves To along with From, until the person changes To. */
function keepingLength({ from, to, endDay }: ReturnType<typeof formOf>): (event: Event) => void {
  const msOf = (time: string): number => Date.parse(`2000-01-02T${time}Z`);
  let follows = from !== '' && endDay === '';
  return ({ currentTarget }) => {
    const { name, value, form } = currentTarget as HTMLInputElement;
    follows &&= name !== 'to';
    if (!follows || name !== 'from' || value === '') return;
    const end = form?.elements.namedItem('to') as HTMLInputElement;
    end.value = new Date(msOf(value) + msOf(to) - msOf(from)).toISOString().slice(11, 16);
  };
}

export async function editItem<Item extends Scheduled>({
  editing,
  item,
  items,
  nameLabel,
  isNameOnly = false,
  warnsOfOverlap = false,
  move,
  places,
  texts = [],
}: EditRequest<Item>): Promise<void> {
  const { when } = item;
  const scopes = scopesOf(item, items);
  const times = when && !isNameOnly ? formOf(when) : undefined;
  const shownTexts = isNameOnly ? [] : texts;
  /** A field that was not touched keeps its own value in each item of a series. */
  const editedIn = (form: FormData) =>
    shownTexts.flatMap(field => {
      const text = cleanTitle(form.get(`text-${field.key}`));
      return text === field.now ? [] : { ...field, text };
    });
  const changesOf = (form: FormData) => {
    const read = (name: string): string => (form.get(name) as string | null) ?? '';
    const label = cleanTitle(read('name'));
    const span =
      when &&
      times &&
      spanOver(read('date'), read('endDay') || read('date'), {
        from: read('from'),
        to: read('to'),
        zone: when.zone,
      });
    const chosen = scopes[Number(read('scope'))]?.items ?? [];
    const count =
      read('places') === '' || Number(read('places')) === places?.now ? undefined : Number(read('places'));
    const taken = new Set(items.map(one => one.when && !chosen.includes(one) && identityOf(one.when)));
    const edited = Object.fromEntries(editedIn(form).map(({ key, text }) => [key, text]));
    return chosen.map(one => {
      const moved = one.when && { ...(span ? movedAlike(one.when, when, span) : one.when), label };
      const title = moved ? datedTitle(moved) : label;
      if (moved && title !== one.title && taken.has(identityOf(moved)))
        throw new DateError(strings.taken(fullTitle({ title, when: moved })));
      const refusal = count === undefined ? undefined : places?.refusal(one, count);
      if (refusal !== undefined) throw new DateError(refusal);
      return { before: one, after: { ...one, ...edited, title, when: moved }, count };
    });
  };
  type Change = ReturnType<typeof changesOf>[number];
  const overlapsOf = (changes: readonly Change[]): string[] => {
    if (!warnsOfOverlap) return [];
    const changed = new Map(
      changes.flatMap(({ before, after }) =>
        before.title === after.title ? [] : [[keyOf(before.id), after] as const],
      ),
    );
    const result = items.map((one): Scheduled => changed.get(keyOf(one.id)) ?? one);
    return overlapsAmong(result, one => one.when)
      .filter(pair => pair.some(({ id }) => changed.has(keyOf(id))))
      .map(([a, b]) => all.overlap(shownTitle(a), shownTitle(b)));
  };
  const previewOf = (form: FormData): string[] => {
    try {
      const changes = changesOf(form);
      const to = form.get('to') as string;
      const isOvernight = form.get('endDay') === '' && to > '00:00' && to <= (form.get('from') as string);
      return [
        ...changes.slice(0, 1).map(({ after }) => fullTitle(after)),
        ...(isOvernight ? [all.overnight] : []),
        ...overlapsOf(changes).slice(0, 1),
      ];
    } catch (error) {
      // Saving reports it. A form that is being filled in is often wrong for a moment.
      if (error instanceof DateError) return [];
      throw error;
    }
  };
  const onInput = times && keepingLength(times);
  const input = (name: 'date' | 'endDay' | 'from' | 'to', type: string) =>
    html`<label class="half"
      >${all[name]}<input
        name=${name}
        type=${type}
        @input=${onInput}
        ?required=${name === 'date'}
        value=${times?.[name] ?? ''}
    /></label>`;
  const form = await askFor(
    { ...strings.question, text: fullTitle(item) },
    html`<label class="whole"
        >${nameLabel}<input name="name" ?required=${!when} value=${when?.label ?? item.title}
      /></label>
      ${times && [input('date', 'date'), input('endDay', 'date'), input('from', 'time'), input('to', 'time')]}
      ${places && !isNameOnly ? html`<label>${strings.places}<input name="places" type="number" required min="1" max=${places.max} value=${places.now} /></label>` : nothing}
      ${shownTexts.map(({ key, label, now }) => html`<label class="whole">${label}<input name="text-${key}" maxlength=${titleLengthMax} value=${now} /></label>`)}
      ${scopeField(scopes)}`,
    filled => {
      try {
        changesOf(filled);
        return undefined;
      } catch (error) {
        if (error instanceof DateError) return error.message;
        throw error;
      }
    },
    times && previewOf,
  );
  if (form === undefined) return;
  const changes = changesOf(form);
  const retitled = changes.filter(({ before, after }) => before.title !== after.title);
  const [overlap] = overlapsOf(changes);
  const isMove = ({ before, after }: Change): boolean =>
    move !== undefined &&
    (before.when?.startMs !== after.when?.startMs || before.when?.endMs !== after.when?.endMs);
  const ids = retitled.map(({ before }) => before.id);
  if (overlap !== undefined && !(await ask({ ...strings.overlap, text: overlap }))) return;
  const isClosed = Array.isArray(editing.values.document.root.get('closed'));
  const moving = isClosed ? { ...strings.move, text: strings.moveInClosedPoll } : strings.move;
  if (!(await ask(editing.question(ids, retitled.some(isMove) ? moving : strings.sure)))) return;
  editing.asOneStep(() => {
    for (const change of retitled) {
      const { id, duplicates = [], title, when: moved } = change.after;
      if (moved && isMove(change)) move?.(change.before, moved);
      else for (const node of [id, ...duplicates]) editing.retitle(node, title, moved && encodeSpan(moved));
    }
    for (const { set, text } of editedIn(form))
      for (const { after } of changes)
        for (const node of [after.id, ...(after.duplicates ?? [])]) set(node, text);
    for (const { after, count } of changes) if (count !== undefined) places?.set(after, count);
  });
}

export async function deleteFollowing(
  editing: Editing,
  item: Scheduled,
  items: readonly Scheduled[],
): Promise<void> {
  const scopes = scopesOf(item, items).slice(1);
  const form = await askFor(
    {
      ...strings.delete,
      text: scopes.length === 1 ? `${fullTitle(item)}. ${scopes[0]?.label ?? ''}` : fullTitle(item),
    },
    html`${scopeField(scopes)}`,
  );
  if (form === undefined) return;
  const chosen = scopes[Number(form.get('scope'))]?.items ?? [];
  await editing.deleteAll(
    chosen.flatMap(({ id, duplicates = [] }) => [id, ...duplicates]),
    all.count(chosen.length),
  );
}
