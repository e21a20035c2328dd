/** Removes the open space from this device, after saying what would be lost with it. */
import { forgetSpace } from '../../storage/indexeddb/forget-space.ts';
import { ask } from '../../ui/ask.ts';
import { changesOf } from '../../ui/quantities.ts';
import { listOf } from '../../ui/format.ts';
import { filesIfAny } from '../attachments/entrance.ts';
import { appRoot } from '../session/app-root.ts';
import type { SpaceSession } from '../session/space-session.ts';
import { isId } from '../../base/ids.ts';
import { withdrawClaims } from '../../space/files/withdraw-claims.ts';

const words = {
  title: 'Remove this space from this device?',
  last: 'This is the last copy that this device knows of: no other device has had this space. Without a backup, everything in it is gone for good.',
  unsent: (changes: number): string =>
    `${changesOf(changes)} made here reached no other device, and will be lost.`,
  files: (names: readonly string[]): string => `No other device has ${listOf(names)}, which will be lost.`,
  copies: 'Others stop counting its copies of files when they hear of this, or after 30 days.',
  unsure: 'No other device is online, so this may be the last copy.',
  others: 'The others keep their copies. To come back, you need the link from one of them.',
  decides: 'This device confirms bookings. Without it, new ones may have to wait until another takes over.',
  staysTitle: 'The server still has this space',
  stays:
    'Its copy couldn’t be deleted: the server doesn’t answer, or another device uses it too. Anyone with the link can open the space until that copy expires.',
  otherTabs: 'This space is open in another tab. Close that tab first.',
  no: 'Keep it',
} as const;

function warningsOf(session: SpaceSession): string[] {
  const { pill, devices } = session.shownStatus?.() ?? session.status();
  if (devices.length === 0) return [words.last];
  const changes = 'changes' in pill ? pill.changes : 0;
  return [
    ...(changes > 0 ? [words.unsent(changes)] : []),
    ...(pill.type === 'together' ? [] : [words.unsure]),
    words.others,
    ...(session.group.view()?.voters.some(({ isSelf }) => isSelf) === true ? [words.decides] : []),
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
  const lost = onlyHere.length === 0 ? [] : [words.files(onlyHere.map(({ name }) => `“${name}”`))];
  const isLast = session.status().devices.length === 0;
  const text = [...lost, ...warningsOf(session), ...(files.length > 0 && !isLast ? [words.copies] : [])].join(
    ' ',
  );
  if (!(await ask({ title: words.title, text, no: words.no, yes: 'Remove it' }))) return '';
  const { held = [] } = await navigator.locks.query();
  const tabs = held.filter(({ name = '' }) => name.startsWith(`peerloom/${spaceId}/`));
  if (new Set(tabs.map(({ clientId }) => clientId)).size > 1) return words.otherTabs;
  if (isLast) {
    await session.loadMailbox?.();
    const question = { title: words.staysTitle, text: words.stays, no: words.no, yes: 'Remove it anyway' };
    if ((await session.mailbox?.withdraw()) === false && !(await ask(question))) return '';
  }
  if (attached !== undefined && !isLast) await withdrawClaims(attached, session.mailbox);
  const documents = [session.firstPage, ...session.catalogue.document.map('documents').keys().filter(isId)];
  session.close();
  await forgetSpace(spaceId, documents);
  location.replace(appRoot);
  return '';
}
