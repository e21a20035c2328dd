/**
 * Handles the clipboard until the clipboard chunk has loaded, which happens once the page is shown. An
 * earlier paste waits for it: a browser exposes clipboard data only during the event, so all of it is copied
 * and the paste is replayed.
 */
import { Facet, StateEffect, type Extension } from '@codemirror/state';
import { ViewPlugin, type EditorView } from '@codemirror/view';
import type { PictureTaker } from '../images/store-picture.ts';
import { afterOpening, load as chunks } from '../chunks.ts';
import { holdTyping } from '../../ui/hold-typing.ts';

const isLoaded = Facet.define<true, boolean>({ combine: values => values.length > 0 });

async function load(view: EditorView, taker: PictureTaker): Promise<void> {
  if (view.state.facet(isLoaded)) return;
  const { clipboard } = await chunks.clipboard();
  if (view.state.facet(isLoaded)) return;
  view.dispatch({ effects: StateEffect.appendConfig.of([isLoaded.of(true), clipboard(taker)]) });
}

function copyOf(data: DataTransfer): DataTransfer {
  const copy = new DataTransfer();
  for (const type of data.types) if (type !== 'Files') copy.setData(type, data.getData(type));
  for (const file of data.files) copy.items.add(file);
  return copy;
}

export function clipboardEntrance(taker: PictureTaker): Extension {
  /** Replayed events, which are not deferred again even if the chunk failed to load. */
  const again = new WeakSet<Event>();
  const wait = (view: EditorView, event: Event, repeat: () => Event): boolean => {
    if (view.state.facet(isLoaded) || again.has(event) || view.state.readOnly) return false;
    const repeated = repeat();
    again.add(repeated);
    event.preventDefault();
    const paste = (): unknown => view.contentDOM.dispatchEvent(repeated);
    void holdTyping(load(view, taker).then(paste, paste), true);
    return true;
  };
  const how = { bubbles: true, cancelable: true };
  return ViewPlugin.define(
    view => {
      let isClosed = false;
      afterOpening(() => {
        if (!isClosed) load(view, taker).catch(() => undefined);
      });
      return {
        destroy: () => {
          isClosed = true;
        },
      };
    },
    {
      eventHandlers: {
        paste(event, view) {
          const { clipboardData: data } = event;
          if (data === null) return false;
          return wait(
            view,
            event,
            () => new ClipboardEvent('paste', { ...how, clipboardData: copyOf(data) }),
          );
        },
        drop(event, view) {
          const { dataTransfer: data, clientX, clientY } = event;
          if (data === null || data.files.length === 0) return false;
          const position = { clientX, clientY };
          return wait(
            view,
            event,
            () => new DragEvent('drop', { ...how, ...position, dataTransfer: copyOf(data) }),
          );
        },
      },
    },
  );
}
