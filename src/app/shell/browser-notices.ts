/** Notices about this browser and its server, whichever space is open. */
import { faultOf } from '../../net/webrtc/server-check.ts';
import { questionDeadlineMs } from '../../net/webrtc/server-round-trips.ts';
import { Jobs, RecurringJob } from '../../space/runtime/jobs.ts';
import type { SpaceRuntime } from '../../space/runtime/space-runtime.ts';
import { storageManager } from '../../storage/indexeddb/storage-manager.ts';
import { keepChoice, storedPreference } from '../../ui/preferences.ts';
import { strings as pushStrings } from '../news/push/strings.ts';
import { findRedirect, fromServerHref } from '../offline/redirects.ts';
import { noticeBeside, type Notice } from '../safety/ws-notice.ts';
import { mustUpdateEvent } from '../session/must-update.ts';
import { Naming } from '../session/naming.ts';
import { pageServers } from '../session/page-servers.ts';
import { findPublicRoot } from '../session/public-root.ts';
import { settingsHref } from '../session/route.ts';
import { isSafariTab } from '../session/safari.ts';
import type { PeopleSession, SpaceSession } from '../session/space-session.ts';
import { strings } from './browser-strings.ts';

const askServerEveryMs = 60_000;
/** A server that restarts is back sooner. */
const askWhyAfterMs = 6000;
const safariWarnedKey = 'peerloom-safari-warned';

type Session = PeopleSession & Pick<SpaceSession, 'group' | 'mailbox'>;
type Show = (notice: Notice | undefined) => void;

/** `beside`: an element of the space's frame. */
export function watchBrowser(session: Session, runtime: SpaceRuntime, beside: Element): void {
  const jobs = new Jobs(runtime.platform, runtime.stopped);
  void findPublicRoot();
  watchOtherTabs(session, runtime, lineBeside(beside));
  watchVersions(session, runtime, lineBeside(beside));
  watchRedirects(session, jobs, lineBeside(beside));
  watchPush(jobs, lineBeside(beside));
  watchLimits(session, jobs, lineBeside(beside));
  void jobs.attempt('checking the storage', () => warnOfSafari(lineBeside(beside)));
}

/** A notice that was answered stays away until another has been due. */
function lineBeside(beside: Element): Show {
  let line: Show | undefined;
  let title: string | undefined;
  return notice => {
    if (notice?.title === title) return;
    title = notice?.title;
    line ??= noticeBeside(beside);
    line(notice);
  };
}

function watchOtherTabs({ group }: Pick<SpaceSession, 'group'>, runtime: SpaceRuntime, show: Show): void {
  runtime.use({
    tick: () =>
      show(
        group.tabInTheWay && { ...strings[group.tabInTheWay], urgency: 'urgent', answered: () => undefined },
      ),
  });
}

function watchVersions(session: Session, runtime: SpaceRuntime, show: Show): void {
  const answered = (): void => undefined;
  let wasBehind = false;
  runtime.use({
    tick: () => {
      const { mustUpdate, outdated } = runtime.replica.otherVersions;
      const isBehind = mustUpdate || session.mailbox?.status.failure === 'must-update';
      if (isBehind && !wasBehind) dispatchEvent(new Event(mustUpdateEvent));
      wasBehind = isBehind;
      // `watchOtherTabs` names a tab that has the vote.
      const device = outdated.find(id => id !== session.deviceId || session.group.tabInTheWay === undefined);
      if (isBehind) show({ ...strings.mustUpdate, urgency: 'urgent', answered });
      else if (device === undefined) show(undefined);
      else {
        const who = device === session.deviceId ? undefined : new Naming(session).label(device);
        // Urgent, because it explains the notice about missing changes, which would otherwise hide it.
        show({ ...strings.outdated(who), urgency: 'urgent', answered });
      }
    },
  });
}

function watchRedirects(session: PeopleSession, jobs: Jobs, show: Show): void {
  let isOpening = true;
  const job = new RecurringJob(jobs, 'asking the server for redirects', async () => {
    const mayLeave = isOpening;
    isOpening = false;
    job.runIn(askServerEveryMs);
    // Without the offline copy, a reload follows redirects by itself.
    if (document.hidden || !('serviceWorker' in navigator) || navigator.serviceWorker.controller === null)
      return;
    const redirect = await findRedirect();
    if (redirect === undefined) return;
    if (redirect.type === 'none') show(undefined);
    else if (redirect.type === 'within' && mayLeave && session.status().keeping.type === 'kept')
      location.replace(redirect.href + location.hash);
    else
      show({
        ...strings[redirect.type === 'sign-in' ? 'sign-in' : 'elsewhere'],
        urgency: 'urgent',
        answered: isYes => isYes && open(fromServerHref, '_blank', 'noreferrer'),
      });
  });
  for (const type of ['visibilitychange', 'online'])
    addEventListener(type, () => void job.run(), { signal: jobs.signal });
  void job.run();
}

/** A refused socket looks like a server that is down, so the page asks why. */
function watchLimits(session: PeopleSession, jobs: Jobs, show: Show): void {
  const isUnreachable = (): boolean => session.status().signaling === 'unreachable';
  const ask = (url: string) => faultOf(url, location.origin, AbortSignal.timeout(questionDeadlineMs([url])));
  const job = new RecurringJob(jobs, 'asking the server for its limits', async () => {
    const faults = isUnreachable() ? await Promise.all(pageServers().map(ask)) : [];
    if (!isUnreachable()) return;
    show(
      faults.includes('full') ? { ...strings.full, urgency: 'news', answered: () => undefined } : undefined,
    );
    job.runIn(askServerEveryMs);
  });
  let wasUnreachable = false;
  const update = (): void => {
    if (isUnreachable() === wasUnreachable) return;
    wasUnreachable = !wasUnreachable;
    if (wasUnreachable) job.runIn(askWhyAfterMs);
    else show(undefined);
  };
  jobs.signal.addEventListener('abort', session.subscribe(update));
  update();
}

function watchPush({ signal }: Jobs, show: Show): void {
  const { off: title, dismiss: yes, refusal } = pushStrings;
  const showUnlessSeen = ({ defaultPrevented, detail }: WindowEventMap['push-refused']): void => {
    if (!defaultPrevented)
      show({ title, yes, about: refusal[detail], urgency: 'news', answered: () => show(undefined) });
  };
  // After the other listeners.
  addEventListener('push-refused', event => queueMicrotask(() => showUnlessSeen(event)), { signal });
}

async function warnOfSafari(show: Show): Promise<void> {
  if (
    !isSafariTab() ||
    storedPreference(safariWarnedKey) !== undefined ||
    (await storageManager().persisted())
  )
    return;
  show({
    ...strings.safari,
    urgency: 'tip',
    answered: isYes => {
      keepChoice(safariWarnedKey, '');
      if (isYes) location.hash = settingsHref;
    },
  });
}
