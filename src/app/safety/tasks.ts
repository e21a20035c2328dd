/** The tasks that span a person's spaces: adding a device, making a recovery code, and using one. */
import { html, type TemplateResult } from 'lit';
import { errorMessage } from '../../base/errors.ts';
import { deviceIdOf, type SpaceId } from '../../base/ids.ts';
import { cleanName } from '../../replica/peers/profile.ts';
import { deviceOf } from '../../space/locks/lock-state.ts';
import {
  type RecoveryCode,
  codeBytes,
  formatCode,
  isRecoveryKey,
  parseCode,
  recoveryCodeOf,
} from '../../space/recovery/code.ts';
import { addDevice, joinPerson, pairedSpacesMax, type PairingSide } from '../../space/recovery/pairing.ts';
import {
  openPointer,
  claimSpace,
  findSpaces,
  isCaughtUp,
  type Pointer,
  type Rendezvous,
} from '../../space/recovery/recover.ts';
import type { SpaceRuntime } from '../../space/runtime/space-runtime.ts';
import { until } from '../../space/until.ts';
import { ask, askFor } from '../../ui/ask.ts';
import { saveFile } from '../../ui/save-file.ts';
import '../../ui/ws-qr.ts';
import { appRoot } from '../session/app-root.ts';
import { setRestored } from '../session/restored.ts';
import { settingsHref } from '../session/route.ts';
import type { SpaceSession } from '../session/space-session.ts';
import type { OpenSpaces } from './open-spaces.ts';
import { ownCodes, registerOwnCode, setOwnCodes } from './own-code.ts';
import { words } from './words.ts';
import { decidersOf } from '../../space/services/decisions.ts';
import { pointersIn } from '../../space/backup/backup-with-locks.ts';
import { takeBackup } from '../../space/backup/take-backup.ts';

export const addHref = `${settingsHref}/add/`;
const appAddress = appRoot.replace(/^https?:\/\/|\/$/g, '');

export interface SpaceLine {
  readonly name: string;
  readonly state: string;
  readonly href?: string;
}

export interface TaskContext {
  readonly session: SpaceSession;
  readonly runtime: SpaceRuntime;
  readonly tools: Rendezvous;
  readonly spaces: OpenSpaces;
  /** Aborts when the task's dialog closes. */
  readonly signal: AbortSignal;
  /** Opens the dialog, or replaces its text. */
  readonly show: (title: string, body: TemplateResult | string) => void;
  readonly report: (spaceId: SpaceId, line: SpaceLine) => void;
}
export type Task = (context: TaskContext) => Promise<void>;

const sideOf = ({ tools, runtime, signal }: TaskContext, text: string): PairingSide => ({
  tools,
  signal,
  device: runtime.platform.device,
  confirm: number => ask({ ...words.number, title: words.number.title(number), text }),
});

export const addAnotherDevice: Task = async context => {
  const { session, spaces, show, report, signal, tools } = context;
  const all = (await session.shelf.spaces()).slice(0, pairedSpacesMax);
  const ticks = all.map(
    ({ spaceId, name }) =>
      html`<label class="tick"
        ><input type="checkbox" name=${spaceId} checked />${name || words.unnamed}</label
      >`,
  );
  const form = await askFor(words.add.choose, html`${ticks}`);
  if (form === undefined) return;
  const chosen = all.filter(({ spaceId }) => form.has(spaceId));
  const added = await addDevice(sideOf(context, words.add.confirm), {
    spaceIds: chosen.map(({ spaceId }) => spaceId),
    open: async spaceId => (await spaces.open(spaceId)).runtime,
    settings: { ...session.profile(), codes: ownCodes() },
    onSecret: secret => {
      const link = appRoot + addHref + secret;
      show(
        words.add.title,
        html`<p>${words.add.scan}</p>
          <ws-qr .text=${link} label=${words.add.qr}></ws-qr>
          <input class="link" readonly aria-label=${words.add.link} .value=${link} />`,
      );
    },
  });
  show(words.add.title, words.add.sending);
  const device = deviceIdOf(tools.crypto, added.deviceKey);
  await Promise.all(
    chosen.map(async ({ spaceId, name }) => {
      const hasLink = added.spaceIds.includes(spaceId);
      report(spaceId, { name, state: hasLink ? words.states.sending : words.states.noLink });
      const { runtime } = await spaces.open(spaceId);
      const hasAll = (): boolean =>
        runtime.replica
          .status()
          .peers.some(one => one.deviceId === device && one.state === 'connected' && one.behind === 0);
      if (hasLink && (await until(runtime.driver, hasAll, signal)))
        report(spaceId, { name, state: words.states.sent });
    }),
  );
  show(words.add.title, words.add.done);
};

export const joinWith =
  (secret: string): Task =>
  async context => {
    const { session, spaces, show, report, signal } = context;
    show(words.join.title, words.join.waiting);
    const { links, settings } = await joinPerson(sideOf(context, words.join.confirm), secret);
    const { name, colour, codes } = { ...(settings as object) } as Record<string, unknown>;
    if (typeof name === 'string' && typeof colour === 'number')
      session.setProfile({ name: cleanName(name), colour });
    if (Array.isArray(codes) && ownCodes().length === 0) setOwnCodes(codes.filter(isRecoveryKey));
    show(words.join.title, words.join.receiving);
    await Promise.all(
      links.map(async link => {
        const space = await spaces.join(link);
        const { runtime } = space;
        space.names?.setName(session.profile().name);
        report(runtime.spaceId, { name: '', state: words.states.arriving });
        // Only the other device is sure to have what it has just signed.
        const isHere = (): boolean =>
          isCaughtUp(runtime.replica) &&
          runtime.replica.status().devices.length > 0 &&
          runtime.replica.status().peers.some(({ state }) => state === 'connected');
        if (!(await until(runtime.driver, isHere, signal))) return;
        await registerOwnCode(runtime);
        report(runtime.spaceId, { ...(await spaces.shelve(space)), state: words.states.here });
      }),
    );
    show(words.join.title, words.join.done);
  };

export const makeCode: Task = async ({ session, spaces, tools, show, report }) => {
  const replaced = ownCodes();
  if (replaced.length > 0 && !(await ask(words.code.replace))) return;
  const secret = tools.randomBytes(codeBytes);
  const [text, { key }] = [formatCode(secret, appAddress), recoveryCodeOf(tools, secret)];
  const save = (): void =>
    saveFile(words.code.fileName, new Blob([words.code.file(text)], { type: 'text/plain' }));
  setOwnCodes([key, ...replaced]);
  show(
    words.code.title,
    html`<p>${words.code.about}</p>
      <output aria-label=${words.code.title}>${text}</output>
      <button type="button" class="button" @click=${save}>${words.code.save}</button>`,
  );
  for (const { spaceId, name } of await session.shelf.spaces()) {
    report(spaceId, { name, state: words.states.registering });
    const { runtime, mailbox } = await spaces.open(spaceId);
    await registerOwnCode(runtime);
    const isInMailbox = (await mailbox?.sync())?.isCurrent === true;
    const reach = (await runtime.locks.load()).codes.reachOf(key);
    report(spaceId, {
      name,
      state: words.code.coverage(reach, isInMailbox, runtime.replica.status().devices.length > 0),
    });
  }
};

/** Takes a recovery code, or the link from *Add a device*. */
export const bringSpaces: Task = async context => {
  const { session, spaces, tools, show, report, signal } = context;
  const form = await askFor(
    words.bring.question,
    html`<label
        >${words.bring.field}<input name="code" required autocomplete="off" spellcheck="false" /></label
      ><label class="whole">${words.bring.file}<input name="backup" type="file" /></label>`,
  );
  const text = form?.get('code');
  if (typeof text !== 'string') return;
  if (text.includes(addHref)) return joinWith(text.split(addHref)[1]?.trim() ?? '')(context);
  const { secret, address = '' } = parseCode(text) ?? {};
  const elsewhere = address === '' || address === appAddress ? '' : words.bring.elsewhere(address);
  show(
    words.bring.question.title,
    secret === undefined ? words.bring.mistyped : `${words.bring.searching} ${elsewhere}`,
  );
  if (secret === undefined) return;
  const code = recoveryCodeOf(tools, secret);
  const file = form?.get('backup');
  const restored = file instanceof File && file.name !== '' ? await restore(context, code, file) : undefined;
  const recover = async ({ spaceId, link }: Pointer): Promise<void> => {
    report(spaceId, { name: '', state: words.states.arriving });
    const space = await spaces.join(link);
    const earlier = await claimSpace(space.runtime, code, signal);
    if (earlier === 'ended') report(spaceId, { name: '', state: words.states.ended });
    if (typeof earlier === 'string') return;
    if (ownCodes().length === 0) setOwnCodes([code.key]);
    const [named] = earlier
      .flatMap(({ device }) => space.names?.names.get(deviceOf(device)) ?? [])
      .sort((a, b) => b.wallMs - a.wallMs);
    if (named !== undefined) session.setProfile({ ...session.profile(), name: named.name });
    space.names?.setName(session.profile().name);
    const deciders = decidersOf(space.runtime);
    // If the lost device confirmed the bookings, this one takes over.
    if (earlier.some(({ device }) => deciders.includes(deviceOf(device)))) setRestored(spaceId, true);
    report(spaceId, { ...(await spaces.shelve(space)), state: words.states.here });
  };
  const found = (pointer: Pointer): void =>
    void recover(pointer).catch((error: unknown) =>
      report(pointer.spaceId, { name: '', state: words.failed(errorMessage(error)) }),
    );
  if (restored !== undefined) await recover(restored);
  await findSpaces(
    tools,
    code,
    pointer => {
      if (pointer.spaceId !== restored?.spaceId || pointer.generation > restored.generation) found(pointer);
    },
    signal,
  );
};

/** Stores the space of a backup, and resolves with the pointer that opened it. */
async function restore(
  { spaces, tools, show }: TaskContext,
  code: RecoveryCode,
  file: File,
): Promise<Pointer | undefined> {
  const bytes = new Uint8Array(await file.arrayBuffer());
  const pointer = (await Promise.all(pointersIn(bytes).map(box => openPointer(tools, code, box)))).find(
    Boolean,
  );
  if (pointer === undefined) {
    show(words.bring.question.title, `${words.bring.notForCode} ${words.bring.searching}`);
    return undefined;
  }
  const { driver, keys, replica } = (await spaces.join(pointer.link)).runtime;
  const taken = await takeBackup(tools.crypto, keys, bytes, {
    ...{ driver, replica, patienceMs: 5000 },
    run: effects => replica === driver.replica && driver.run(effects),
  });
  // After a later lock or an erasure, the rest has to come from a member or the mailbox.
  const isOutdated = replica !== driver.replica || (replica.gate?.generation ?? 0) > 0;
  if (!taken.ok && !(taken.reason === 'incomplete' && isOutdated)) throw new Error(words.bring.damaged);
  return pointer;
}
