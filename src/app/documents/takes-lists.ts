/**
 * A field in which people write one card, answer or slot after the other also takes a whole list: a
 * browser would join its lines to one long name.
 */
import type { ListItem } from './list.ts';
import type {} from '../status/remark-controller.ts';
import { tell } from '../../ui/tell.ts';

const load = () => import('./pasted-list.ts');
type Lists = Awaited<ReturnType<typeof load>>;

/** For pasting and dropping. `add`: adds the items of a list; one line is no list. */
export const takesLists =
  (add: (items: readonly ListItem[], lists: Lists) => Promise<void> | void) =>
  (event: ClipboardEvent | DragEvent): void => {
    const data = event instanceof DragEvent ? event.dataTransfer : event.clipboardData;
    const text = data?.getData('text/plain') ?? '';
    if (!/[\t\r\n]/.test(text.trim())) return;
    event.preventDefault();
    const field = event.currentTarget as HTMLElement;
    load()
      .then(lists => add(lists.listOfText(text).items, lists))
      .catch((error: unknown) => {
        console.error(error);
        tell(field, 'remark-made', 'The list didn’t come in. Paste it again.');
      });
  };
