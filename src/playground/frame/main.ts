/** The entry of a frame: the seal, and then the app's own entry. Outside a playground it starts nothing. */
import type { LocalSession } from '../../app/runtime/local-session.ts';
import { ProfileStore } from '../../storage/indexeddb/profile-store.ts';
import { scriptUrl } from '../../ui/trusted.ts';
import type { FrameHost, HostedFrame } from '../device.ts';
import { sealFrame } from '../seal.ts';
import { FramedApp } from './framed-app.ts';
import { prepareSpace } from './sample-space.ts';
import sealUrl from './seal-worker.ts?worker&url';

/** The app's entry, relative to this page (scripts/build/playground.ts). */
declare const appEntry: string;

const sealedWorkerUrl = (url: string): string =>
  scriptUrl(sealUrl.replace(/\.js$/, `-${url.slice(url.lastIndexOf('/') + 1)}`));

/** The page's policy allows each Trusted Types policy once, and this script has made the app's already. */
function shareScriptPolicy(): void {
  const factory = (globalThis as { trustedTypes?: { createPolicy(name: string, rules: object): object } })
    .trustedTypes;
  if (factory === undefined) return;
  const createPolicy = factory.createPolicy.bind(factory);
  factory.createPolicy = (name, rules) =>
    name === 'peerloom' ? { createScriptURL: scriptUrl } : createPolicy(name, rules);
}

/** The app shows its session as `globalThis.peerloom` once the space is open. */
function sessionOfApp(): Promise<LocalSession> {
  return new Promise(resolve =>
    Object.defineProperty(globalThis, 'peerloom', {
      configurable: true,
      set(value: { session: LocalSession }) {
        Object.defineProperty(globalThis, 'peerloom', { value, writable: true });
        resolve(value.session);
      },
    }),
  );
}

async function start(host: FrameHost): Promise<void> {
  const cutPower = sealFrame(host.seal, sealedWorkerUrl);
  shareScriptPolicy();
  addEventListener('pagehide', () => host.stopped());
  const profiles = await ProfileStore.open();
  if ((await profiles.profile()) === undefined) await profiles.setProfile({ ...host.profile });
  const isNew = (await profiles.spaces()).length === 0;
  profiles.close();
  const firstStep = isNew ? await host.firstStep() : undefined;
  if (firstStep?.type === 'join') history.replaceState(null, '', firstStep.invitation);
  const opened = sessionOfApp();
  await import(/* @vite-ignore */ new URL(appEntry, location.href).href);
  const session = await opened;
  // The app loads its Raft group when it is idle, and frames that start together leave it no idle time.
  void session.group.decisions().catch(reportError);
  if (firstStep?.type === 'found') prepareSpace(session, firstStep.voters);
  host.started(new FramedApp(session, cutPower, () => host.changed()));
}

const host = (frameElement as HostedFrame | null)?.playgroundHost;
if (host === undefined)
  document.body.textContent = 'This page is a device of the playground, and runs only there.';
else
  start(host).catch((error: unknown) => {
    console.error(error);
    document.body.textContent = `This device did not start: ${String(error)}`;
  });
