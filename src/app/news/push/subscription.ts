/**
 * This browser's push subscription, and the bells made from it: prepared push messages that other members can
 * have the server send.
 */
import { fromBase64Url, toBase64Url } from '../../../base/bytes.ts';
import { bellDays, encryptBell, type Bell } from '../../../services/push/bell.ts';
import { postBell, pushKeysOf, type PushKeys, type ServiceOutcome } from '../../../services/push/client.ts';
import { encrypt } from '../../../services/push/encryption.ts';
import { TransientFailure } from '../../../space/runtime/failures.ts';
import { writeNotes } from './notes.ts';
import { setPushRefusal } from './refusal.ts';
import { strings } from './strings.ts';

const dayMs = 24 * 3_600_000;
const bytesOf = (key: string) => new Uint8Array(fromBase64Url(key) ?? []);

export async function unsubscribe(manager: PushManager): Promise<void> {
  await (await manager.getSubscription())?.unsubscribe();
  writeNotes(new Map());
}

/** Undefined if the browser or the server refuses, which is then shown (PUSH5). */
export async function subscribe(
  manager: PushManager,
  server: string,
  keys: PushKeys,
): Promise<PushSubscription | undefined> {
  const key = (await manager.getSubscription())?.options.applicationServerKey;
  if (key && toBase64Url(new Uint8Array(key)) !== keys.vapidKey) await unsubscribe(manager);
  let subscription: PushSubscription;
  try {
    subscription = await manager.subscribe({
      userVisibleOnly: true,
      applicationServerKey: bytesOf(keys.vapidKey),
    });
  } catch (error) {
    if (!(error instanceof DOMException)) throw error;
    setPushRefusal('browser');
    return undefined;
  }
  // Every server checks the service before the expiry, so an expired bell asks without notifying.
  const question = { endpoint: subscription.endpoint, message: new Uint8Array(1), expiresMs: 0 };
  const answer = await postBell(server, await encryptBell(bytesOf(keys.sealingKey), question));
  if (answer?.status === 410) return subscription;
  if (answer?.status !== 403) throw new TransientFailure('the server has not checked the subscription');
  await unsubscribe(manager);
  setPushRefusal('service');
  return undefined;
}

export async function makeBell(
  subscription: PushSubscription,
  keys: PushKeys,
  notification: { readonly title: string; readonly navigate: string },
  kind: Pick<Bell, 'isTest'> = {},
): Promise<string> {
  const { p256dh = '', auth = '' } = subscription.toJSON().keys ?? {};
  const message = await encrypt(
    { publicKey: bytesOf(p256dh), authSecret: bytesOf(auth) },
    JSON.stringify({ web_push: 8030, notification }),
  );
  return encryptBell(bytesOf(keys.sealingKey), {
    endpoint: subscription.endpoint,
    message,
    expiresMs: Date.now() + bellDays * dayMs,
    ...kind,
  });
}

export type TestOutcome = Exclude<ServiceOutcome, 'gone'> | 'no-server' | 'not-ready';

/** Undefined if the subscription was refused, which the switch shows. */
export async function sendTest(server: string): Promise<TestOutcome | undefined> {
  const registration = await navigator.serviceWorker.getRegistration();
  if (!registration?.active) return 'not-ready';
  const keys = await pushKeysOf(server);
  if (typeof keys === 'string') return 'no-server';
  const subscription = await subscribe(registration.pushManager, server, keys);
  if (subscription === undefined) return undefined;
  const bell = await makeBell(
    subscription,
    keys,
    { title: strings.testTitle, navigate: registration.scope },
    { isTest: true },
  );
  const answer = await postBell(server, bell);
  if (answer?.status !== 200) return 'no-server';
  const { outcome } = (await answer.json()) as { outcome: ServiceOutcome };
  if (outcome !== 'gone') return outcome;
  await unsubscribe(registration.pushManager);
  setPushRefusal('gone');
  return undefined;
}
