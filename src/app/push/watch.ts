/** Loads the code for push notifications once this person or another member wants them. */
import { Jobs } from '../../space/runtime/jobs.ts';
import type { SpaceRuntime } from '../../space/runtime/space-runtime.ts';
import { storedPreference } from '../../ui/preferences.ts';
import { bellsMap } from '../../workspace/model/bells.ts';
import { bellNotesKey } from '../news/push/notes.ts';
import { wantsPush } from '../news/push/refusal.ts';
import { pageServers } from '../session/page-servers.ts';
import type { SpaceSession } from '../session/space-session.ts';
import type { OwnBells } from './own-bells.ts';
import type { Ringing } from './ringing.ts';

const checkEveryMs = 1000;

export function watchBells(session: SpaceSession, runtime: SpaceRuntime): void {
  const jobs = new Jobs(runtime.platform, runtime.stopped);
  const [server] = pageServers();
  if (server === undefined) return;
  let own: OwnBells | undefined;
  let ringing: Ringing | undefined;
  /** What was written before anybody wanted notifications does not ring. */
  let sinceMs = session.opening.wallMs;
  const renew = async (): Promise<void> => {
    // Once it is loaded, it must also see the switch go off.
    const isNeeded = own !== undefined || wantsPush() || Boolean(storedPreference(bellNotesKey));
    if (!('PushManager' in globalThis) || !isNeeded) return;
    own ??= new (await import('./own-bells.ts')).OwnBells(session, runtime, server);
    await own.renew();
  };
  const ring = async (): Promise<void> => {
    ringing ??= new (await import('./ringing.ts')).Ringing(session, runtime, server, sinceMs);
    await ringing.ringForNewEdits();
  };
  runtime.use({
    tick: () => {
      jobs.poll('renewing push notifications', renew, checkEveryMs);
      if (session.catalogue.document.root.has(bellsMap)) jobs.poll('notifying absent members', ring);
      else sinceMs = Date.now();
    },
  });
}
