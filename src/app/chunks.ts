/**
 * The app's lazy chunks, such as the editor and the Raft group with its bookings. Each line is one dynamic
 * import, requested by the code that needs it. The first few are enough to show a page and write on it. After
 * a failure the next use requests the chunk again (src/ui/import-chunk.ts).
 */
import type { LazyAdapters } from '../space/runtime/platform.ts';
import { Jobs } from '../space/runtime/jobs.ts';
import { webSystem } from '../space/web/system.ts';
import { afterFirstPicture } from '../ui/after-frame.ts';

const loadTimeline = () => import('./history/timeline.ts');

/**
 * `import()` answers in a later task even if the chunk is there. The browser would draw a frame in between,
 * without the page's text. A cached promise answers in the same turn.
 */
function memoized<Chunk>(ask: () => Promise<Chunk>): () => Promise<Chunk> {
  let asked: Promise<Chunk> | undefined;
  return () =>
    (asked ??= ask().catch((error: unknown) => {
      asked = undefined;
      throw error;
    }));
}

export const load = {
  // While a space is opening.
  editor: memoized(async () => {
    const [editor, preview] = await Promise.all([
      import('./editor/editor.ts'),
      import('./editor/preview/preview.ts'),
    ]);
    return { ...editor, ...preview };
  }),
  documentEngine: memoized(() => import('../replica/documents/document-engine.ts')),
  /** For a joiner at once; for everybody else once the page is on its way to the screen. */
  links: () => import('./runtime/links.ts'),
  peerNetwork: () => import('../replica/peers/peer-network.ts'),
  /**
   * For a joiner at once, since a long history begins with a checkpoint. Otherwise the runtime asks for it.
   */
  packs: () => import('../space/tab/tab-history.ts'),

  // Once the page is shown and can be written on.
  beside: () => import('./shell/beside.ts'),
  raftGroup: () => import('./runtime/raft-group-services.ts'),
  /** Once the log has a second author. */
  upkeep: () => import('./runtime/upkeep.ts'),
  mailbox: () => import('./mailbox/local-mailbox.ts'),
  offlineApp: () => import('./runtime/offline-app.ts'),
  tools: () => import('./shell/tools.ts'),
  clipboard: () => import('./clipboard/clipboard.ts'),
  writingAids: () => import('./page/writing-aids.ts'),
  /** The page to read. It is there before anybody asks for it, so that it opens at once. */
  reading: () => import('./page/ws-reading.ts'),

  /** What is printed: the browser's own menu does not wait for it. */
  paper: () => import('./export/print.ts'),

  // On first use.
  timeline: loadTimeline,
  unseenMarks: () => import('./editor/changes/page-marks.ts'),
  /** In a space that has files, or gets one. */
  attachments: () => import('./attachments/attachments.ts'),
  author: () => Promise.all([import('./history/ws-author.ts'), loadTimeline()]),
  /** When the browser has cut the page off from its disk, and on the page after that. */
  carriedChanges: () => import('./runtime/carried-changes.ts'),
  /** One person's changes, and undoing them. */
  changes: () => import('./changes/ws-changes.ts'),
  comments: () => import('./comments/ws-comments.ts'),
  /** For a note that has competing versions. */
  conflictMarks: () => import('./merge/conflict-marks.ts'),
  doctor: () => import('./network/ws-doctor.ts'),
  /** Renaming, in the list, a document that people may have voted or booked in. */
  editing: () => import('./documents/editing.ts'),
  exportFiles: () => import('./export/files.ts'),
  /** Exporting a page's table, or turning it into a document. */
  pageTable: () => import('./export/page-table.ts'),
  find: () => import('./editor/find.ts'),
  /** In a space that has a guest link, or gets one. */
  guests: () => import('./guests/guests.ts'),
  /** For a link to a heading or a card. */
  linkTargets: () => import('./shell/show-part.ts'),
  /** When this person renames something that links may name. */
  relabel: () => import('./links/relabel.ts'),
  /** With the first lecture. */
  lecture: () => import('./network/lecture/ws-hall.ts'),
  /** Instead of the app, on a page that is not a secure context. */
  insecure: () => import('./sharing/ws-insecure.ts'),
  /** With the first file that somebody imports. */
  importFiles: () => import('./import/ws-intake.ts'),
  history: () => Promise.all([import('./history/ws-history.ts'), loadTimeline()]),
  /** The screens of a joiner. */
  joining: () =>
    Promise.all([
      import('./sharing/ws-joining.ts'),
      import('./sharing/ws-waiting.ts'),
      import('./sharing/ws-arrival.ts'),
    ]),
  /** In a space that has an access list, and under the link in the share dialog. */
  accessScreens: memoized(() => import('./access/access-screens.ts')),
  /** With the network view: the Lab's space-time diagram. */
  diagram: () => import('./network/diagram/ws-loom.ts'),
  merge: () => Promise.all([import('./merge/ws-merged.ts'), loadTimeline()]),
  /** With the camera's decoder. */
  nearby: () => import('./nearby/ws-nearby.ts'),
  network: () => import('./network/ws-network.ts'),
  /** When somebody first pairs two devices, or cancels another's booking. */
  persons: async () => {
    const [book] = await Promise.all([import('./people/person-book.ts'), import('./people/ws-person.ts')]);
    return book;
  },
  /** With the first access list that the space stores or receives. */
  spaceAccess: memoized(() => import('../space/web/space-access.ts')),
  /** On a device that reads. */
  unsharedText: () => import('./runtime/unshared-text.ts'),
  /** What is shown where no document is. */
  emptyScreens: () => import('./shell/empty-screens.ts'),
  /** Why the signaling server refuses a socket: for a joiner who reaches none. */
  serverChecks: () => import('./network/server-checks.ts'),
  templates: () => import('./documents/templates.ts'),
  vault: () => import('./vault/vault.ts'),
  /** Under the link in the share dialog: the QR code, and what helps when nobody is reached. */
  shareHelp: () => import('./sharing/ws-trouble.ts'),
};

/** Each is in the chunk of the feature that uses it. */
export const adapters: LazyAdapters = {
  access: load.spaceAccess,
  files: async spaceId => (await load.attachments()).tabFileEngine(spaceId),
  mailbox: async spaceId => (await load.mailbox()).tabMailbox(spaceId),
};

type ChunkName = keyof typeof load;

const arrivals = new Map<ChunkName, Promise<unknown>>();

/** A part that did not load should appear soon after its server is back. */
const retryWithinMs = 8000;

export const untilLoaded = <Chunk>(name: string, ask: () => Promise<Chunk>): Promise<Chunk> =>
  new Jobs(webSystem).retry(`loading ${name}`, ask, retryWithinMs);

/** Requests a chunk, with backoff, until it has loaded. For code that has no next use to retry at. */
export function whenLoaded<Name extends ChunkName>(chunk: Name): ReturnType<(typeof load)[Name]> {
  const arrival = arrivals.get(chunk) ?? untilLoaded<unknown>(chunk, () => load[chunk]());
  arrivals.set(chunk, arrival);
  return arrival as ReturnType<(typeof load)[Name]>;
}

/** Requests chunks that will be needed soon, or whose elements are on the page already. */
export function preload(...chunks: readonly ChunkName[]): void {
  for (const chunk of chunks) void whenLoaded(chunk);
}

/** On a very slow line nothing waits for the editor longer than this. */
const editorWithinMs = 2000;
let editorWait: Promise<unknown> | undefined;

/** Resolves when the editor has loaded, has failed to, or takes too long. */
const editorSettled = (): Promise<unknown> =>
  (editorWait ??= new Promise(resolve => {
    setTimeout(resolve, editorWithinMs);
    load.editor().then(resolve, resolve);
  }));

const extrasWaits: Promise<unknown>[] = [];

/** What a page can do without is not requested before `until` resolves. Call it before the last such wait ends. */
export function postponeExtras(until: Promise<unknown>): void {
  extrasWaits.push(until);
}

/** Resolves when the line is free for what a page can do without. */
export async function lineIsFree(): Promise<void> {
  await editorSettled();
  // The loop also sees those that are added meanwhile.
  for (const wait of extrasWaits) await wait;
}

/** Runs `run` once the page can be typed in. Whatever loads before that shares the line with the editor. */
export function afterOpening(run: () => void): void {
  void lineIsFree().then(() => afterFirstPicture(run));
}
