/** Starts the background work of the open space that can wait until the first page is drawn. */
import { tell } from '../../ui/tell.ts';
import { listAnswerable } from '../documents/answerable.ts';
import { watchBells } from '../push/watch.ts';
import { watchOwnCode } from '../safety/own-code.ts';
import type { SpaceSession } from '../session/space-session.ts';
import { takenSentence } from '../settings/strings.ts';
import { watchVault } from '../vault/vault-watch.ts';
import { watchBrowser } from './browser-notices.ts';
import { watchClearing } from './cleared-notice.ts';

/** `beside`: an element of the space's frame, in which notices and remarks appear. */
export function startWatchers(session: SpaceSession, beside: HTMLElement): void {
  const { runtime, storage } = session;
  const remark = (message: string): void => tell(beside, 'remark-made', message);
  void session.loadMailbox();
  watchClearing(session, runtime, beside);
  watchBrowser(session, runtime, beside);
  watchOwnCode(session, runtime, beside);
  watchBells(session, runtime);
  listAnswerable(runtime);
  watchVault(session, remark);
  // A backup that this tab has brought from another space.
  storage.importCarried()?.then(
    result => remark(takenSentence(result)),
    (error: unknown) => console.error(error),
  );
}
