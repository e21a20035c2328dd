/**
 * The record of this browser's person: the signed list of their devices, spaces and recovery codes. Load it
 * lazily: most browsers have none.
 */
import { isRecoveryKey } from '../../space/recovery/code.ts';
import { Person } from '../../space/recovery/person.ts';
import { rendezvousOf } from '../../space/recovery/recover.ts';
import type { SpaceRuntime } from '../../space/runtime/space-runtime.ts';
import { storedPreference } from '../../ui/preferences.ts';
import { legacyCodesKey, recordKey } from './person-keys.ts';

let loading: Promise<Person> | undefined;

export function ownPerson(runtime: SpaceRuntime): Promise<Person> {
  loading ??= open(runtime).catch((error: unknown) => {
    loading = undefined;
    throw error;
  });
  return loading;
}

async function open(runtime: SpaceRuntime): Promise<Person> {
  // A refused write must throw: a code that is not stored would cover no later space.
  const store = {
    read: () => storedPreference(recordKey),
    write: (text: string) => localStorage.setItem(recordKey, text),
  };
  const tools = await rendezvousOf(runtime);
  const person = new Person(tools, runtime.platform, store);
  await adoptLegacyCodes(person, legacyCodes());
  return person;
}

function legacyCodes(): unknown {
  try {
    return JSON.parse(storedPreference(legacyCodesKey) ?? '[]');
  } catch {
    return [];
  }
}

/** `keys`: as version 1.0 stored them, the current one first. */
async function adoptLegacyCodes(person: Person, keys: unknown): Promise<void> {
  for (const key of Array.isArray(keys) ? keys.filter(isRecoveryKey).reverse() : [])
    if (!person.record.codes.some(known => known.key.signingKey === key.signingKey))
      await person.choose({ key, version: 1 }, 'known');
}
