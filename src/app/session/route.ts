/**
 * The app's routes, as the address bar shows them: `#/SPACE/DOCUMENT[/PART]`, `#/home`, `#/settings` or, of the
 * settings, `#/settings/connection` and `#/settings/add/SECRET`, which adds this device to a person. Like an
 * invitation a route is in the URL's fragment, so that no server learns which document of which space someone
 * reads. A route names the space by the beginning of its id, which the device looks up; no route contains the
 * space's secret.
 */
import { isId, type DocumentId, type SpaceId } from '../../base/ids.ts';

export type Route =
  | { readonly type: 'home' | 'settings' }
  /** `space`: the first digits of the space's id. `part`: a heading or a card, as a link names it. */
  | {
      readonly type: 'document';
      readonly space: string;
      readonly documentId: DocumentId;
      readonly part?: string;
    };

const spaceDigits = 12;

/** `fragment` comes without its `#`. Undefined: it is no route, and perhaps an invitation. */
export function parseRoute(fragment: string): Route | undefined {
  if (fragment === '/home') return { type: 'home' };
  if (/^\/settings(\/connection|\/add\/\w*)?$/.test(fragment)) return { type: 'settings' };
  const [empty, space, documentId, part, ...rest] = fragment.split('/');
  if (empty !== '' || space === undefined || documentId === undefined || rest.length > 0) return undefined;
  if (!/^[0-9a-f]{12}$/.test(space) || !isId(documentId)) return undefined;
  return { type: 'document', space, documentId: documentId as DocumentId, ...(part && { part }) };
}

export function isRouteOf(route: Route, spaceId: SpaceId): boolean {
  return route.type !== 'document' || spaceId.startsWith(route.space);
}

export function documentHref(spaceId: SpaceId, documentId: DocumentId, part = ''): string {
  return `#/${spaceId.slice(0, spaceDigits)}/${documentId}${part && `/${part.replaceAll('/', '%2F')}`}`;
}

/** For the links in a text of the document `own`. */
export const hrefIn =
  (spaceId: SpaceId, own?: DocumentId) =>
  ({ documentId = own, part }: { readonly documentId: DocumentId | undefined; readonly part: string }) =>
    documentId && documentHref(spaceId, documentId, part);

export const homeHref = '#/home';
export const settingsHref = '#/settings';
/** The settings, scrolled to the connection diagnostics. */
export const connectionHref = `${settingsHref}/connection`;
/** The settings, with *I lost a device* open. */
export const lostHref = `${settingsHref}/add/lost`;
