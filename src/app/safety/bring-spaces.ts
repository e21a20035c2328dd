/**
 * The task "Bring my spaces here": restores a person's spaces on this device from a recovery code, or from
 * the link of *Add a device*.
 */
import { html, nothing, type TemplateResult } from 'lit';
import { cleanName } from '../../replica/peers/profile.ts';
import { pointersIn } from '../../space/backup/backup-with-access.ts';
import { ingestBackup } from '../../space/backup/ingest-backup.ts';
import { readLogPart, restoreExtras, sourceOf, type ByteSource } from '../../space/backup/whole-backup.ts';
import { deviceOf } from '../../space/access/access-state.ts';
import { type RecoveryCode, parseCode, recoveryCodeOf } from '../../space/recovery/code.ts';
import { type Pointer, openPointer } from '../../space/recovery/pointer.ts';
import { findSpaces } from '../../space/recovery/recover.ts';
import { type Recovered, recoverSpaces } from '../../space/recovery/space-recovery.ts';
import { decidersOf } from '../../space/services/decisions.ts';
import { ask, askFor } from '../../ui/ask.ts';
import { restoredFilesSentences } from '../attachments/backup-strings.ts';
import { setRestored } from '../session/restored.ts';
import { type OpenSpace, applyRecord } from './open-spaces.ts';
import { type Task, type TaskContext, addHref, appAddress, confirmOwnBrowser, joinWith } from './tasks.ts';
import { strings } from './strings.ts';
import { lostHref } from '../session/route.ts';
import { failureText, TaskFailure } from './task-failure.ts';

const textOf = (form: FormData): string => {
  const text = form.get('code');
  return typeof text === 'string' ? text : '';
};

export const bringSpaces: Task = async context => {
  const { spaces, tools, show, signal, person } = context;
  const form = await askFor(
    strings.bring.question,
    html`<label
        >${strings.bring.field}<input name="code" required autocomplete="off" spellcheck="false" /></label
      ><label class="whole">${strings.bring.file}<input name="backup" type="file" /></label>`,
    typed =>
      textOf(typed).includes(addHref) || parseCode(textOf(typed)) ? undefined : strings.bring.mistyped,
  );
  if (form === undefined) return;
  const parsed = parseCode(textOf(form));
  if (parsed === undefined) return joinWith(textOf(form).split(addHref)[1]?.trim() ?? '')(context);
  const code = recoveryCodeOf(tools, parsed.secret, parsed.version);
  const isOwn = person.record.codes.some(({ key }) => key.signingKey === code.key.signingKey);
  if (!isOwn && !(await confirmOwnBrowser(context))) return;

  const notes =
    parsed.address === '' || parsed.address === appAddress() ? [] : [strings.bring.elsewhere(parsed.address)];
  let progress: string = strings.bring.searching;
  // The old device can be removed only from spaces that are here.
  let question: 'too-early' | 'open' | 'answered' = 'too-early';
  const keepOldDevice = (): void => {
    question = 'answered';
    draw();
  };
  const draw = (): void =>
    show(
      strings.bring.question.title,
      html`<p>${[progress, ...notes].join(' ')}</p>
        ${question === 'open' ? oldDeviceQuestion(keepOldDevice) : nothing}`,
    );
  draw();
  const file = form.get('backup');
  const backup = file instanceof File && file.name !== '' ? sourceOf(file) : undefined;
  const boxes = backup === undefined ? [] : pointersIn(await readLogPart(backup));
  const opened = (await Promise.all(boxes.map(box => openPointer(tools, code, box)))).find(Boolean);
  if (backup !== undefined && opened === undefined) notes.push(strings.bring.notForCode);

  const take = recoverSpaces({
    tools,
    code,
    signal,
    join: async pointer => {
      const space = await spaces.join(pointer.link);
      if (backup !== undefined && pointer === opened) notes.push(...(await restore(context, space, backup)));
      return space;
    },
    confirm: (first, name) =>
      ask(strings.bring.newRoot(cleanName(first.name), name || strings.unnamed, first.batch.stamp.wallMs)),
    report: async (pointer, state) => {
      await arrived(context, code, pointer, state);
      if (state.type === 'here' && question === 'too-early') question = 'open';
      draw();
    },
  });
  let hasAny = opened !== undefined;
  take(opened === undefined ? [] : [opened]);
  await findSpaces(
    tools,
    code,
    (pointers, servers) => {
      hasAny ||= pointers.length > 0;
      progress =
        hasAny && (servers === 'answered' || servers === 'not-offered')
          ? strings.bring.searching
          : strings.bring.nothing[servers];
      draw();
      take(pointers);
    },
    signal,
  );
};

function oldDeviceQuestion(keep: () => void): TemplateResult {
  const { title, about, no, yes } = strings.bring.oldDevice;
  return html`<p><b>${title}</b> ${about}</p>
    <div class="actions">
      <button type="button" class="button primary" @click=${() => (location.hash = lostHref)}>${yes}</button>
      <button type="button" class="button" @click=${keep}>${no}</button>
    </div>`;
}

async function arrived(
  { session, spaces, person, report }: TaskContext,
  code: RecoveryCode,
  { spaceId, name }: Pointer,
  state: Recovered<OpenSpace>,
): Promise<void> {
  if (!('space' in state)) {
    report(spaceId, {
      name,
      state: state.type === 'failed' ? failureText(state.cause) : strings.states[state.type],
    });
    return;
  }
  const { type, space, earlier } = state;
  await person.recovered(code, space.runtime);
  await applyRecord(space.runtime);
  const [named] = earlier
    .flatMap(({ device }) => space.names?.names.get(deviceOf(device)) ?? [])
    .sort((a, b) => b.wallMs - a.wallMs);
  if (named !== undefined) session.setProfile({ ...session.profile(), name: named.name });
  space.names?.setName(session.profile().name);
  const deciders = decidersOf(space.runtime);
  // A copy is restored after the access list that omits it, even if the signer's clock is ahead.
  const restoredMs = Math.max(Date.now(), space.runtime.locks.state.leftOut?.wallMs ?? 0);
  // If the lost device confirmed the bookings, this one takes over.
  if (type === 'copy' || earlier.some(({ device }) => deciders.includes(deviceOf(device))))
    setRestored(spaceId, true, restoredMs, true);
  report(spaceId, { ...(await spaces.addToSpaceList(space)), state: strings.states[type] });
}

/** Resolves with what is to be said about its attached files. */
async function restore(
  { tools }: TaskContext,
  { runtime }: OpenSpace,
  backup: ByteSource,
): Promise<string[]> {
  const { driver, keys, replica } = runtime;
  let extras: Uint8Array | undefined;
  const taken = await ingestBackup(tools.crypto, keys, await readLogPart(backup), {
    driver,
    replica,
    patienceMs: 5000,
    run: effects => replica === driver.replica && driver.run(effects),
    opened: opened => (extras = opened.extras),
  });
  // After a later key rotation or an erasure, the rest has to come from a member or the mailbox.
  const isOutdated = replica !== driver.replica || (replica.gate?.generation ?? 0) > 0;
  if (!taken.ok && !(taken.reason === 'incomplete' && isOutdated)) throw new TaskFailure('damaged-backup');
  return restoredFilesSentences((await restoreExtras(runtime, backup, extras)).files);
}
