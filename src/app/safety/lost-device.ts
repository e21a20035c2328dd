/**
 * The task "I lost a device…": one question, a check of what the device has signed, and one list for all
 * spaces (LOCK40).
 */
import { html, type TemplateResult } from 'lit';
import { toHex } from '../../base/bytes.ts';
import { kindIn } from '../../space/access/device-kind.ts';
import { deviceOf, type PublicKey } from '../../space/access/access-state.ts';
import type { Candidate } from '../../space/access/api.ts';
import type { SpaceAccess } from '../../space/access/space-access.ts';
import { fingerprintOf } from '../../space/recovery/code.ts';
import {
  type Loss,
  devicesOf,
  doubtsAbout,
  lossStateOf,
  ownDevicesIn,
  recordLoss,
  removeLost,
  stillIn,
} from '../../space/recovery/lost-device.ts';
import { isBlank, sendRecord } from '../../space/recovery/person-sync.ts';
import { askFor } from '../../ui/ask.ts';
import { strings as accessStrings } from '../access/strings.ts';
import { type OpenSpace, applyRecord } from './open-spaces.ts';
import type { Task, TaskContext } from './tasks.ts';
import { strings as all } from './strings.ts';
import { firstPageIdOf } from '../../base/ids.ts';
import { liveLinks } from '../../services/guest-links/links.ts';
import { guestLinksWarning } from '../documents/guest-links-warning.ts';
import { deviceLabel } from '../people/device-name.ts';
import { failureText } from './task-failure.ts';
import { strings } from './lost-strings.ts';
import { listedTitle } from '../documents/listed-title.ts';

/**
 * A thief can use the lost device's links in a second browser. Devices that joined this recently are shown.
 */
const recentMs = 14 * 24 * 3_600_000;

interface Surveyed extends OpenSpace {
  readonly name: string;
  readonly locks: SpaceAccess;
  readonly candidates: readonly Candidate[];
  readonly own: readonly PublicKey[];
}

const accessOf = (spaces: readonly Surveyed[]): SpaceAccess[] => spaces.map(({ locks: access }) => access);

const tick = (name: string, label: string, isChecked: boolean, value = ''): TemplateResult =>
  html`<label class="tick whole"
    ><input
      type=${value === '' ? 'checkbox' : 'radio'}
      name=${name}
      value=${value}
      ?checked=${isChecked}
      ?required=${value !== ''}
    />${label}</label
  >`;

export const reportLostDevice: Task = async context => {
  const { person, session, show, report, signal } = context;
  show(strings.title, strings.looking);
  const spaces = await survey(context);
  const keys = devicesOf(person, accessOf(spaces));
  if (keys.length === 0) {
    show(strings.title, strings.none);
    return;
  }
  const form = await askFor(
    strings.question,
    html`${keys.map(key => tick(key, describe(context, spaces, key), person.record.lost.includes(key)))}${spaces.map(guestLinksOf)}`,
    ticked => (keys.some(key => ticked.has(key)) ? undefined : strings.chooseOne),
  );
  const lost = keys.filter(key => form?.has(key));
  const checked = form && (await check(context, spaces, lost, keys));
  if (checked === undefined) {
    context.close();
    return;
  }

  const loss = { ...checked, lost, name: session.profile().name };
  const had = lost.flatMap(key => person.record.spacesOf(key));
  const hadUntilNow = lost
    .filter(key => !person.record.lost.includes(key))
    .flatMap(key => person.record.spacesOf(key));
  await recordLoss(person, accessOf(spaces), loss);
  void sendRecord(person, signal);
  show(
    strings.title,
    html`<p>${strings.progress}</p>
      <p>${strings.replace}</p>`,
  );
  const listed = (await session.spaceList.spaces()).map(({ spaceId }) => spaceId);
  for (const spaceId of had.filter(id => !listed.includes(id)))
    report(spaceId, { name: strings.elsewhere, state: strings.states.elsewhere });
  await Promise.all(
    spaces.map(space => takeOut(context, space, loss, hadUntilNow.includes(space.runtime.spaceId))),
  );
};

function guestLinksOf({ name, runtime, locks: access, own }: Surveyed): unknown {
  const { documents, replica, spaceId } = runtime;
  const catalogue = documents.valuesOf(access.admins.catalogueId);
  const warning = guestLinksWarning({
    catalogue,
    firstPage: firstPageIdOf(access.ciphers.crypto, spaceId),
    pageOf: id => documents.textOf(id),
    guestLinks: () => (own.length === 0 ? [] : liveLinks(catalogue.document, replica.gate)),
  });
  return warning && html`<p class="whole">${name}: ${warning}</p>`;
}

async function survey({ session, spaces, report }: TaskContext): Promise<Surveyed[]> {
  const opening = (await session.spaceList.spaces()).map(async ({ spaceId, name }) => {
    try {
      const space = await spaces.open(spaceId);
      const access = await space.runtime.locks.load();
      const candidates = await access.candidates();
      return isBlank(space.runtime)
        ? []
        : {
            ...space,
            name: listedTitle(name, all.unnamed),
            locks: access,
            candidates,
            own: ownDevicesIn(access),
          };
    } catch (error) {
      report(spaceId, { name, state: failureText(error) });
      return [];
    }
  });
  return (await Promise.all(opening)).flat();
}

function describe({ person }: TaskContext, spaces: readonly Surveyed[], key: PublicKey): string {
  const deviceId = deviceOf(key);
  const kinds = [
    person.record.devices.find(one => one.key === key)?.kind,
    ...spaces.map(({ locks: access }) => kindIn(access.statements, deviceId)),
  ];
  const seen = spaces.flatMap(({ name, candidates }) =>
    candidates.filter(one => one.deviceId === deviceId).map(one => ({ ...one, name })),
  );
  return strings.device(
    deviceLabel(
      kinds.find(kind => (kind ?? 'device') !== 'device'),
      deviceId,
    ),
    seen,
  );
}

/** Asks about what only the lost devices have signed, if there is any. Undefined if the person cancels. */
async function check(
  context: TaskContext,
  spaces: readonly Surveyed[],
  lost: readonly PublicKey[],
  own: readonly PublicKey[],
): Promise<Omit<Loss, 'lost' | 'name'> | undefined> {
  const { record } = context.person;
  const { devices: doubtful, fingerprints } = doubtsAbout(context.person, accessOf(spaces), lost);
  const guests = new Map(
    spaces.flatMap(space => recentGuests(context, space, lost)).filter(([key]) => !own.includes(key)),
  );

  const current = record.current && fingerprintOf(record.current.key);
  const asksCode = fingerprints.length > 0;
  if (doubtful.length + guests.size === 0 && !asksCode)
    return { strangers: [], recognized: [], fingerprint: current };

  const section = (text: string, ticks: readonly TemplateResult[]) =>
    ticks.length > 0
      ? html`<p class="whole"><b>${text}</b></p>
          ${ticks}`
      : '';
  const form = await askFor(
    strings.check,
    html`${section(
      strings.paired,
      doubtful.map(key => tick(key, describe(context, spaces, key), false)),
    )}
    ${section(
      strings.guests,
      [...guests].map(([key, label]) => tick(key, label, true)),
    )}
    ${section(strings.whichCode, asksCode ? [...fingerprints, strings.noCode].map(one => tick('code', one, false, one)) : [])}`,
  );
  return (
    form && {
      strangers: [...doubtful, ...guests.keys()].filter(key => !form.has(key)),
      recognized: doubtful.filter(key => form.has(key)),
      fingerprint: asksCode ? fingerprints.find(one => one === form.get('code')) : current,
    }
  );
}

function recentGuests(
  { session }: TaskContext,
  { runtime, locks: access, candidates, name, names }: Surveyed,
  lost: readonly PublicKey[],
): [PublicKey, string][] {
  const { replica } = runtime;
  if (!access.admins.isOwn || stillIn(runtime, lost).length === 0) return [];
  return candidates.flatMap(({ deviceId, firstMs, wasKept }) => {
    const log = [...replica.clock.keys()].find(one => replica.deviceOf(one) === deviceId);
    const key = log && replica.keyOf(log);
    if (key === undefined || wasKept || Date.now() - firstMs > recentMs) return [];
    return [[toHex(key), strings.guest((names ?? session.named()).names.get(deviceId)?.name, name, firstMs)]];
  });
}

/** Follows the space until the dialog closes. */
async function takeOut(
  { report, signal, person }: TaskContext,
  { runtime, mailbox, name }: Surveyed,
  loss: Loss,
  hadLink: boolean,
): Promise<void> {
  const { spaceId, driver } = runtime;
  const setState = (state: string): void => report(spaceId, { name, state });
  setState(strings.states.in);
  const refusal = await applyRecord(runtime)
    .then(() => removeLost(runtime, loss, hadLink))
    .catch(() => 'not-kept' as const);
  if (refusal !== undefined) {
    setState(
      `${strings.notYet} ${refusal === 'new-device' ? strings.newDevice : accessStrings.refused[refusal]}`,
    );
    return;
  }
  void mailbox?.sync();
  const update = (): void => {
    const { current } = person.record;
    const hasEnded = current !== undefined && runtime.locks.loaded?.codes.isEnded(current.key) === true;
    setState(
      `${strings.states[lossStateOf(runtime, mailbox?.status, loss.lost)]} ${hasEnded ? strings.codeEnded : ''}`,
    );
  };
  update();
  if (!signal.aborted) signal.addEventListener('abort', driver.subscribe(update));
}
