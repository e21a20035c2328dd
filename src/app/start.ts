/**
 * Starts the app: opens the replica of the space that arrival.ts chose, and shows it or the reason why it
 * cannot. Once the first page shows, the session joins the space's Raft group (runtime/local-raft-group.ts).
 */
import { MissingInBrowser, storageForKeys } from '../storage/indexeddb/missing-in-browser.ts';
import { storedAside } from '../storage/indexeddb/spaces-aside.ts';
import type { Arrival } from './runtime/arrival.ts';
import { afterOpening, lineIsFree, load, postponeExtras, whenLoaded } from './chunks.ts';
import { invitationHere, stayHere } from './sharing/invitation.ts';
import { isRouteOf, parseRoute, type Route } from './session/route.ts';
import { appRoot } from './session/app-root.ts';
import { OpenFailure } from './runtime/gather.ts';
import { chunkStuckEvent } from '../ui/import-chunk.ts';
import { openSpace, reopen } from './runtime/open-space.ts';
import { labelFirstProgress } from './runtime/first-progress.ts';
import { frameStrings } from './session/frame-strings.ts';
import * as shell from './shell.ts';
import { showAtField, watchLengthLimits } from '../ui/length-limit.ts';
import { tooLongText } from '../ui/length-strings.ts';
import { errorMessage } from '../base/errors.ts';

/** Whether a route leads into the space that this tab has open. */
let isOpen: ((route: Route) => boolean) | undefined;
/** Once a space is open, it waits until everything is saved. */
let reload = (): void => location.reload();
let logLength = (): number => 0;

/** Goes to the person's own spaces, away from what this tab was opened with. */
const own = () => ({
  label: storedAside().length > 0 ? shell.failureStrings.ownSpace : shell.failureStrings.newSpace,
  run: () => {
    history.replaceState(null, '', appRoot);
    location.reload();
  },
});

/**
 * On a first visit the fonts would share the line with the editor and a joiner's text, so the frame uses the
 * system's until then. A joiner may be typing by the time they arrive, so its page changes to both at once,
 * with one layout. Anyone else's are requested before the first word: a browser would wait until it has laid
 * out a word in them, and would draw that word twice.
 */
async function loadFacesAfterEditor(isJoiner: boolean): Promise<void> {
  const { classList } = document.documentElement;
  classList.add('system-fonts');
  await lineIsFree();
  const faces = ['Source Sans 3 Variable', 'Source Serif 4 Variable'];
  const loaded = Promise.allSettled(faces.map(face => document.fonts.load(`1em '${face}'`)));
  if (isJoiner) await loaded;
  classList.remove('system-fonts');
}

export function start(root: HTMLElement, arrival: Arrival): void {
  labelFirstProgress(frameStrings.opening);
  const shown = show(root, arrival).catch((error: unknown) => {
    console.error(error);
    shell.showFailed(root, failureOf(error, arrival));
  });
  if (arrival.type === 'opening' && arrival.isJoiner) postponeExtras(shown);
  if (arrival.type === 'opening') void loadFacesAfterEditor(arrival.isJoiner);
  watchLengthLimits(document, (field, most) => showAtField(field, tooLongText(most)));
  // A page that comes back from the browser's back-forward cache has closed its space, so it starts
  // again.
  addEventListener('pageshow', event => {
    if (event.persisted) location.reload();
  });
  // The same tab opens another invitation, or another space. Only the fragment changes, so the
  // browser does not reload the page.
  addEventListener('hashchange', () => {
    const route = parseRoute(location.hash.slice(1));
    if (isOpen === undefined || (route === undefined ? location.hash !== '' : !isOpen(route)))
      location.reload();
  });
  root.addEventListener('language-chosen', () => reload());
  addEventListener(chunkStuckEvent, () => shell.offerReload(root, () => reload()));
  afterOpening(() => {
    whenLoaded('offlineApp')
      .then(({ registerServiceWorker }) =>
        registerServiceWorker(
          apply => shell.showUpdate(root, apply),
          () => logLength(),
        ),
      )
      .catch((error: unknown) => console.warn('Peerloom will not load without its server:', error));
  });
}

async function show(root: HTMLElement, arrival: Arrival): Promise<void> {
  if (arrival.type === 'insecure') {
    await shell.showInsecure(root);
    return;
  }
  // How version 2 and kind 3 begin in base64url.
  if (arrival.type === 'bad-link' && /^Ag[M-P]/.test(invitationHere(location) ?? '')) {
    shell.showFailed(root, (await load.vault()).keepLinkOpened(own()));
    return;
  }
  if (arrival.type !== 'opening') {
    shell.showFailed(root, refusalOf(arrival));
    return;
  }
  const { isJoiner, blocked } = arrival;
  void blocked.then(by => {
    shell.showFailed(root, by === 'older-version' ? shell.updateBlocked() : shell.storageBusy());
  });
  const gathered = await arrival.space;
  const { spaceId } = gathered.spaceKeys;
  const session = await openSpace(gathered);
  logLength = () => session.replica.delivered.length;
  reload = () => reopen(session);
  isOpen = candidate => isRouteOf(candidate, spaceId);
  // For the benchmark, the end-to-end tests, and curious people at the console.
  Object.assign(globalThis, { peerloom: { session } });
  // A joiner who reloads before anything has arrived is still joining.
  const isBlank = session.lastDocument === undefined || session.page.text() === '';
  root.addEventListener(
    'tools-ready',
    event => {
      // `event.target` would be the whole frame, beside which no notice is drawn.
      const [inFrame] = event.composedPath() as [HTMLElement];
      void whenLoaded('tools').then(tools => tools.startWatchers(session, inFrame));
    },
    { once: true },
  );
  shell.showSpace(root, session, { joining: isJoiner && isBlank });
  afterOpening(() => {
    gathered.tabNetwork.connectNow();
    session.group.begin();
  });
}

/** Why this address opens nothing, or nothing in this browser. */
function refusalOf(arrival: Exclude<Arrival, { type: 'opening' | 'insecure' }>): shell.Failure {
  switch (arrival.type) {
    case 'bad-link':
      return arrival.reason === 'malformed' ? shell.invalidLink(own()) : shell.newerLink();
    case 'nowhere':
      return shell.leadsNowhere(own());
    case 'in-program':
      return shell.inProgram(arrival.program, arrival.link, arrival.canStay ? stayHere : undefined);
    case 'unsupported':
      return shell.unsupported(arrival.missing, arrival.link);
  }
}

function failureOf(error: unknown, arrival: Arrival): shell.Failure {
  const link = 'link' in arrival ? arrival.link : location.href;
  if (error instanceof MissingInBrowser && error.what === storageForKeys) return shell.keysRefused(link);
  if (error instanceof MissingInBrowser) return shell.unsupported([error.what], link);
  const isStorage = error instanceof OpenFailure || error instanceof DOMException;
  if (!isStorage) return shell.openingFailed(errorMessage(error));
  switch (error instanceof OpenFailure ? error.reason : 'store') {
    case 'slots':
      return shell.tooManyTabs();
    case 'not-here':
      return shell.notOnThisDevice(own());
    case 'no-spaces':
      return shell.noSpaces(own());
    case 'store':
    case 'damaged': {
      const { message } = error instanceof OpenFailure && error.cause instanceof Error ? error.cause : error;
      const isInvited = arrival.type === 'opening' && arrival.isJoiner;
      return shell.storageFailed(message, isInvited ? link : undefined);
    }
  }
}
