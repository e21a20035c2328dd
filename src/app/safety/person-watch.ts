/**
 * While a space is open: exchanges the person's record (the signed list of their devices, spaces and recovery
 * codes) with their other devices, and shows what it asks of them.
 */
import { deviceOf, type PublicKey } from '../../space/access/access-state.ts';
import { fingerprintOf } from '../../space/recovery/code.ts';
import { lossStateOf, stillIn } from '../../space/recovery/lost-device.ts';
import { fetchRecord, sendRecord } from '../../space/recovery/person-sync.ts';
import type { Person } from '../../space/recovery/person.ts';
import type { PersonRecord } from '../../space/recovery/person-record.ts';
import type { SpaceRuntime } from '../../space/runtime/space-runtime.ts';
import { keepChoice, storedPreference } from '../../ui/preferences.ts';
import { ownPerson } from '../people/own-person.ts';
import { lostHref } from '../session/route.ts';
import type { SpaceSession } from '../session/space-session.ts';
import { OpenSpaces, applyAndSend, applyRecord, spacesTaskLock } from './open-spaces.ts';
import { strings } from './strings.ts';
import { type Notice, noticeBeside } from './ws-notice.ts';
import { inOneTab } from '../../space/runtime/frozen-tabs.ts';
import { webLocks } from '../../space/tab/web-locks.ts';
import { deviceLabel } from '../people/device-name.ts';

const checkMs = 2000;
const fetchMs = 60_000;
/** The choice of a code that all spaces of this device have been brought in step with. */
const appliedKey = 'peerloom recovery applied';

export async function watchPerson(
  session: Pick<SpaceSession, 'mailbox' | 'spaceList'>,
  runtime: SpaceRuntime,
  beside: Element,
): Promise<void> {
  const person = await ownPerson(runtime);
  const signal = runtime.stopped;
  const exchange = exchangeOf(person, runtime);
  // A space that is joined right now is noted after the fetch, so it counts as later than a code that is waiting (LOCK33).
  person.noteSpaceList(
    (await session.spaceList.spaces()).flatMap(({ spaceId, isOpen }) => (isOpen ? [] : spaceId)),
  );
  await exchange();
  await applyRecord(runtime);
  const show = noticeBeside(beside);
  const check = async (): Promise<void> => {
    show(noticeOf(person, runtime));
    await exchange();
    await applyEverywhere(person, session, runtime);
  };
  const loop = (): void => {
    if (!signal.aborted)
      void check()
        .catch(console.warn)
        .then(() => setTimeout(loop, checkMs));
  };
  loop();
}

function exchangeOf(person: Person, runtime: SpaceRuntime): () => Promise<void> {
  let fetchedMs = -Infinity;
  let tried: PersonRecord | undefined;
  let isSent = false;
  return async () => {
    if (!runtime.replica.isOnline) return;
    const isDue = performance.now() - fetchedMs > fetchMs;
    if (isDue) {
      fetchedMs = performance.now();
      await fetchRecord(person, runtime.stopped);
    }
    if (person.record === tried && (isSent || !isDue)) return;
    tried = person.record;
    isSent = await sendRecord(person, runtime.stopped);
  };
}

/** Another device has replaced the code, which must also end in spaces that nobody opens here. */
async function applyEverywhere(
  { record, withheld, key }: Person,
  session: Pick<SpaceSession, 'mailbox' | 'spaceList'>,
  runtime: SpaceRuntime,
): Promise<void> {
  const [choice] = record.choices;
  const mark = `${choice?.signature ?? ''} ${String(withheld.length)}`;
  if (choice === undefined || choice.signer === key || storedPreference(appliedKey) === mark) return;
  await inOneTab(webLocks, spacesTaskLock, async () => {
    const done = new AbortController();
    const spaces = new OpenSpaces(session, runtime, done.signal);
    // One that fails is brought in step when it is next opened.
    for (const { spaceId } of await session.spaceList.spaces())
      await spaces
        .open(spaceId)
        .then(space => applyAndSend(space))
        .catch(console.warn);
    done.abort();
    keepChoice(appliedKey, mark);
  });
}

function noticeOf(person: Person, runtime: SpaceRuntime): Notice | undefined {
  const { offer } = runtime.locks.state;
  // The answer to an admin's proposed access list may settle these questions, or bring what is needed to
  // answer them.
  if (offer?.isByAdmin === true) return undefined;
  const { current, devices, lost } = person.record;
  const report = (): void => void (location.hash = lostHref);
  const nameOf = (key: PublicKey): string =>
    deviceLabel(devices.find(one => one.key === key)?.kind, deviceOf(key));
  const [inside] = stillIn(runtime, lost);
  if (inside !== undefined && lossStateOf(runtime, undefined, lost) === 'in' && offer === undefined)
    return {
      ...strings.stillIn,
      urgency: 'urgent',
      title: strings.stillIn.title(nameOf(inside)),
      answered: report,
    };
  if (current === undefined || person.withheld.length === 0) return undefined;
  const { title, about } = strings.newCode;
  return {
    ...strings.newCode,
    // A thief may have made it.
    urgency: 'urgent',
    title: title(nameOf(current.by)),
    about: about(fingerprintOf(current.key)),
    answered: isYes => (isYes ? person.confirmCode() : report()),
  };
}
