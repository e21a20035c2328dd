/** Removes the open space from this device, after saying what would be lost with it. */
import { forgetSpace } from '../../storage/indexeddb/forget-space.ts';
import { ask } from '../../ui/ask.ts';
import { filesIfAny } from '../attachments/entrance.ts';
import { appRoot } from '../session/app-root.ts';
import type { SpaceSession } from '../session/space-session.ts';
import { isId } from '../../base/ids.ts';
import { withdrawClaims } from '../../space/files/withdraw-claims.ts';
import { quoted } from '../../ui/quote-strings.ts';
import { strings } from './remove-strings.ts';

function warningsOf(session: Pick<SpaceSession, 'group' | 'shownStatus'>): string[] {
  const { pill, devices } = session.shownStatus();
  if (devices.length === 0) return [strings.last];
  const changes = 'changes' in pill ? pill.changes : 0;
  return [
    ...(changes > 0 ? [strings.unsent(changes)] : []),
    ...(pill.type === 'together' ? [] : [strings.unsure]),
    strings.others,
    ...(session.group.view()?.voters.some(({ isSelf }) => isSelf) === true ? [strings.decides] : []),
  ];
}

/** Resolves to why it was not removed, or to nothing if the person kept it. Otherwise the page leaves. */
export async function removeSpace(session: SpaceSession): Promise<string> {
  const { spaceId } = session;
  const attached = await filesIfAny(session);
  const files = attached?.list() ?? [];
  const onlyHere = files.filter(
    ({ status: { holders } }) => holders.length === 1 && holders[0]?.deviceId === session.deviceId,
  );
  const lost = onlyHere.length === 0 ? [] : [strings.files(onlyHere.map(({ name }) => quoted(name)))];
  const isLast = session.status().devices.length === 0;
  const text = [
    ...lost,
    ...warningsOf(session),
    ...(files.length > 0 && !isLast ? [strings.copies] : []),
  ].join(' ');
  if (!(await ask({ title: strings.title, text, no: strings.no, yes: strings.yes }))) return '';
  const { held = [] } = await navigator.locks.query();
  const tabs = held.filter(({ name = '' }) => name.startsWith(`peerloom/${spaceId}/`));
  if (new Set(tabs.map(({ clientId }) => clientId)).size > 1) return strings.otherTabs;
  if (isLast) {
    await session.loadMailbox();
    const question = { title: strings.staysTitle, text: strings.stays, no: strings.no, yes: strings.anyway };
    if ((await session.mailbox?.withdraw()) === false && !(await ask(question))) return '';
  }
  if (attached !== undefined && !isLast) await withdrawClaims(attached, session.mailbox);
  const documents = [session.firstPage, ...session.catalogue.document.map('documents').keys().filter(isId)];
  session.close();
  await forgetSpace(spaceId, documents);
  location.replace(appRoot);
  return '';
}
