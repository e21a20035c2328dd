/**
 * Lets a field that adds one card, answer or slot at a time accept a whole pasted list. A browser would join
 * its lines into one long name.
 */
import type { ListKind } from '../../base/document-kinds.ts';
import type { ValuesSession } from '../session/document-session.ts';
import type { ListForm, ListItem } from './list.ts';
import type {} from '../status/remark-controller.ts';
import { tell } from '../../ui/tell.ts';
import { strings } from './editing-strings.ts';

const load = () => import('./pasted-list.ts');
type Lists = Awaited<ReturnType<typeof load>>;

/**
 * For pasting and dropping. `add`: adds the items of a list, and may add to the remarks; one line is no list.
 * `board`: the one whose fields a table's columns may name.
 */
export const takesLists =
  (
    kind: ListKind,
    add: (
      items: readonly ListItem[],
      lists: Lists,
      remarks: string[],
      form?: ListForm,
    ) => Promise<void> | void,
    board?: Pick<ValuesSession, 'document'>,
  ) =>
  (event: ClipboardEvent | DragEvent, field = event.currentTarget as HTMLElement): void => {
    const data = event instanceof DragEvent ? event.dataTransfer : event.clipboardData;
    const text = data?.getData('text/plain') ?? '';
    if (!/[\t\r\n]/.test(text.trim())) return;
    event.preventDefault();
    const html = data?.getData('text/html') ?? '';
    load()
      .then(async lists => {
        const pasted = await lists.readPasted(kind, text, html);
        if (('rows' in pasted ? pasted.rows.length - 1 : pasted.items.length) > lists.rowsMax) {
          tell(field, 'remark-made', strings.listTooLong);
          return;
        }
        const list =
          'rows' in pasted ? await lists.listOfCells(field, kind, pasted, board?.document) : pasted;
        if (list === undefined) return;
        const { items, cuts } = lists.fitItems(kind, list.items);
        const remarks = [...cuts, ...list.remarks];
        await add(items, lists, remarks, list.form);
        if (remarks.length > 0) tell(field, 'remark-made', remarks.join(' '));
      })
      .catch((error: unknown) => {
        console.error(error);
        tell(field, 'remark-made', strings.listFailed);
      });
  };
