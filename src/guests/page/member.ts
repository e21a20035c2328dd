import { subjectOf } from '../../services/guest-links/keys.ts';
import { ownDocumentsPrefix } from '../own-documents.ts';

/** The address of the view's document in the app, if this browser has it. */
export function hrefInApp(subject: string): string | undefined {
  try {
    const route = Object.entries(localStorage)
      .flatMap(([key, routes]) => (key.startsWith(ownDocumentsPrefix) ? String(routes).split(' ') : []))
      .find(one => subjectOf(one.slice(-32)) === subject);
    return route && `./${route}`;
  } catch {
    // A browser that refuses storage has no space either.
    return undefined;
  }
}
