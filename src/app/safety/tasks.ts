/** The tasks that span a person's spaces: adding a device, making a recovery code, and using one. */
import { html, type TemplateResult } from 'lit';
import { toHex } from '../../base/bytes.ts';
import { deadlineMs, type Deadline } from '../../base/deadlines.ts';
import { deviceIdOf, type SpaceId } from '../../base/ids.ts';
import { longestRoundTripMs } from '../../net/webrtc/server-round-trips.ts';
import { cleanName } from '../../replica/peers/profile.ts';
import {
  formatCode,
  recoveryCodeOf,
  type RecoveryKey,
  fingerprintOf,
  newCodeSecret,
} from '../../space/recovery/code.ts';
import { recoverableUntilMs } from '../../space/recovery/outlook.ts';
import { addDevice, joinPerson, pairedSpacesMax, type PairingSide } from '../../space/recovery/pairing.ts';
import { fetchRecord, isBlank, sendRecord } from '../../space/recovery/person-sync.ts';
import type { Person } from '../../space/recovery/person.ts';
import { type Rendezvous, isCaughtUp } from '../../space/recovery/recover.ts';
import type { SpaceRuntime } from '../../space/runtime/space-runtime.ts';
import { until } from '../../space/until.ts';
import { ask, askFor } from '../../ui/ask.ts';
import '../../ui/ws-qr.ts';
import { appRoot } from '../session/app-root.ts';
import { pageServers } from '../session/page-servers.ts';
import { settingsHref } from '../session/route.ts';
import type { PeopleSession, SpaceSession } from '../session/space-session.ts';
import { type OpenSpaces, type OpenSpace, applyAndSend, applyRecord } from './open-spaces.ts';
import { endReplacedLinks } from '../../space/recovery/replaced-code.ts';
import { printoutOf } from './printout.ts';
import { strings } from './strings.ts';
import { forOthers } from '../session/public-root.ts';
import { isUntitled, listedTitle } from '../documents/listed-title.ts';

/** What a new device gets from the one that adds it. Pinned: sent by field name. */
interface PairedSettings {
  readonly name: string;
  readonly colour: number;
  readonly record: readonly string[];
}

export const addHref = `${settingsHref}/add/`;
export const appAddress = (): string => forOthers(appRoot).replace(/^https?:\/\/|\/$/g, '');

const fetchDeadline: Deadline = { minMs: 3000, roundTrips: 8, maxMs: 40_000 };

export interface SpaceLine {
  readonly name: string;
  readonly state: TemplateResult | string;
  readonly href?: string;
}

export interface TaskContext {
  readonly session: PeopleSession & Pick<SpaceSession, 'setProfile' | 'spaceList'>;
  readonly runtime: SpaceRuntime;
  readonly tools: Rendezvous;
  readonly person: Person;
  readonly spaces: OpenSpaces;
  /** Aborts when the task's dialog closes. */
  readonly signal: AbortSignal;
  /** Opens the dialog, or replaces its text. */
  readonly show: (title: string, body: TemplateResult | string) => void;
  readonly close: () => void;
  readonly report: (spaceId: SpaceId, line: SpaceLine) => void;
}
export type Task = (context: TaskContext) => Promise<void>;

const sideOf = ({ tools, runtime, signal }: TaskContext, text: string): PairingSide => ({
  tools,
  signal,
  device: runtime.platform.device,
  confirm: number => ask({ ...strings.number, title: strings.number.title(number), text }),
});

export const addAnotherDevice: Task = async context => {
  const { session, spaces, show, report, signal, tools, person } = context;
  const spaceList = await session.spaceList.spaces();
  const all = spaceList.slice(0, pairedSpacesMax);
  const ticks = all.map(
    ({ spaceId, name }) =>
      html`<label class="tick"
        ><input type="checkbox" name=${spaceId} checked />${listedTitle(name, strings.unnamed)}</label
      >`,
  );
  const note = spaceList.length > all.length ? [html`<p>${strings.add.tooMany(pairedSpacesMax)}</p>`] : [];
  const form = await askFor(strings.add.choose, html`${note}${ticks}`);
  if (form === undefined) return;
  person.noteSpaceList((await session.spaceList.spaces()).map(({ spaceId }) => spaceId));
  const chosen = all.filter(({ spaceId }) => form.has(spaceId));
  const added = await addDevice(sideOf(context, strings.add.confirm), {
    spaceIds: chosen.map(({ spaceId }) => spaceId),
    open: async spaceId => (await spaces.open(spaceId)).runtime,
    settings: async (key): Promise<PairedSettings> => ({
      ...session.profile(),
      record: await person.pairWith(toHex(key)),
    }),
    onSecret: secret => {
      const link = forOthers(appRoot) + addHref + secret;
      show(
        strings.add.title,
        html`<p>${strings.add.scan}</p>
          <ws-qr .text=${link} label=${strings.add.qr}></ws-qr>
          <input class="link" readonly aria-label=${strings.add.link} .value=${link} />`,
      );
    },
  });
  show(strings.add.title, strings.add.sending);
  const device = deviceIdOf(tools.crypto, added.deviceKey);
  await Promise.all(
    chosen.map(async ({ spaceId, name }) => {
      const hasLink = added.spaceIds.includes(spaceId);
      report(spaceId, { name, state: hasLink ? strings.states.sending : strings.states.noLink });
      const { runtime } = await spaces.open(spaceId);
      await applyRecord(runtime);
      const hasAll = (): boolean =>
        runtime.replica
          .status()
          .peers.some(one => one.deviceId === device && one.state === 'connected' && one.behind === 0);
      if (hasLink && (await until(runtime.driver, hasAll, signal)))
        report(spaceId, { name, state: strings.states.sent });
    }),
  );
  show(strings.add.title, strings.add.done);
};

/** Whether the person goes on. A browser that is in use may be somebody else's (LOCK32). */
export async function confirmOwnBrowser({ session, runtime, person, spaces }: TaskContext): Promise<boolean> {
  const used: string[] = [];
  for (const { spaceId, name, isOpen } of await session.spaceList.spaces()) {
    const isEmpty = isOpen
      ? isBlank(runtime)
      : isUntitled(name) &&
        (await spaces.open(spaceId).then(
          space => isBlank(space.runtime),
          () => false,
        ));
    if (!isEmpty) used.push(listedTitle(name, strings.unnamed));
  }
  if (used.length === 0 && person.record.current === undefined && person.record.devices.length === 0)
    return true;
  return ask({ ...strings.inUse, text: strings.inUse.text(session.profile().name, used) });
}

export const joinWith =
  (secret: string): Task =>
  async context => {
    const { session, spaces, show, report, signal, person } = context;
    if (!(await confirmOwnBrowser(context))) return;
    show(strings.join.title, strings.join.waiting);
    const { links, settings, deviceKey } = await joinPerson(sideOf(context, strings.join.confirm), secret);
    const { name, colour, record } = { ...(settings as object) } as Record<keyof PairedSettings, unknown>;
    if (typeof name === 'string' && typeof colour === 'number')
      session.setProfile({ name: cleanName(name), colour });
    await person.pairWith(toHex(deviceKey));
    await person.merge(record);
    person.confirmCode();
    show(strings.join.title, strings.join.receiving);
    await Promise.all(
      links.map(async link => {
        const space = await spaces.join(link);
        const { runtime } = space;
        space.names?.setName(session.profile().name);
        report(runtime.spaceId, { name: '', state: strings.states.arriving });
        // Only the other device is sure to have what it has just signed.
        const isHere = (): boolean =>
          isCaughtUp(runtime.replica) &&
          runtime.replica.status().devices.length > 0 &&
          runtime.replica.status().peers.some(({ state }) => state === 'connected');
        if (!(await until(runtime.driver, isHere, signal))) return;
        await applyRecord(runtime);
        report(runtime.spaceId, { ...(await spaces.addToSpaceList(space)), state: strings.states.here });
      }),
    );
    show(strings.join.title, strings.join.done);
  };

/** What the person's code does for this space. */
export function coverageOf({ runtime, mailbox }: OpenSpace, key: RecoveryKey): string {
  const reach = runtime.locks.loaded?.pointerHosts.reachOf(key) ?? 'nowhere';
  if (reach === 'nowhere' && isBlank(runtime)) return strings.code.blank;
  return strings.code.coverage(
    reach,
    recoverableUntilMs(runtime, mailbox?.status, key),
    runtime.replica.status().devices.length > 0,
  );
}

export const makeCode: Task = async ({ session, spaces, tools, show, report, person, signal }) => {
  if (person.record.current !== undefined && !(await ask(strings.code.replace))) return;
  const secret = newCodeSecret(tools.randomBytes);
  const code = recoveryCodeOf(tools, secret, 2);
  const all = await session.spaceList.spaces();
  // It must outrank a code that another device has made meanwhile.
  await fetchRecord(
    person,
    AbortSignal.timeout(deadlineMs(fetchDeadline, longestRoundTripMs(pageServers()))),
  );
  await person.adopt(code);
  show(strings.code.title, printoutOf(formatCode(secret, appAddress(), 2), fingerprintOf(code.key), signal));
  for (const { spaceId, name } of all) report(spaceId, { name, state: strings.states.registering });
  void sendRecord(person, signal);
  for (const { spaceId, name } of all) {
    const space = await spaces.open(spaceId);
    await applyRecord(space.runtime);
    // After a refusal, the space's notice goes on asking for a new link.
    await endReplacedLinks(space.runtime, session.profile().name);
    await applyAndSend(space);
    const update = (): void => report(spaceId, { name, state: coverageOf(space, code.key) });
    update();
    if (!signal.aborted) signal.addEventListener('abort', space.runtime.driver.subscribe(update));
  }
};
