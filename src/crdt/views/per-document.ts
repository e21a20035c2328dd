import type { Document } from '../document/document.ts';

/** Returns a function that gives one view for each document and key. A view lives as long as its document does. */
export function perDocument<View, Key = void>(
  create: (document: Document, key: Key) => View,
): (document: Document, key: Key) => View {
  const all = new WeakMap<Document, Map<Key, View>>();
  return (document, key) => {
    let views = all.get(document);
    if (views === undefined) all.set(document, (views = new Map<Key, View>()));
    let view = views.get(key);
    if (view === undefined) views.set(key, (view = create(document, key)));
    return view;
  };
}
