/**
 * `@Name` in what people write. A mention is plain text, so every version shows it. It means the person
 * with the longest name that fits. A first name is enough if nobody else has it, and people with the
 * same name are told apart by the beginning of a device id: `@Sam (3fa2)`.
 */
import { html } from 'lit';
import type { DeviceId } from '../base/ids.ts';

interface Named {
  readonly name: string;
  readonly deviceId: DeviceId;
}
interface People {
  everyone(): readonly Named[];
  devicesOf(deviceId: DeviceId): readonly DeviceId[];
}

/** An email address mentions nobody. */
const signs = /(?<![\p{L}\p{N}])@/gu;
const tagged = /^ \(([0-9a-f]{4})\)/;
/** Each language's word. All of them count in every language, since the writer's is not known. */
const everyone = ['everyone', 'alle', 'tous', 'todos'];

const firstWord = (name: string): string => name.trim().split(/\s/)[0] ?? '';

/** The length of `name` if it stands at `at` as whole words, and otherwise 0. */
function fit(name: string, text: string, at: number): number {
  const { length } = name.trim();
  const isThere = text.slice(at, at + length).toLowerCase() === name.trim().toLowerCase();
  return isThere && !/^-?[\p{L}\p{N}]/u.test(text.slice(at + length, at + length + 3)) ? length : 0;
}

/** What stands after the `@` to mention this person and no other. */
export function handleOf({ name, deviceId }: Named, all: readonly Named[]): string {
  const hasNamesake = all.some(
    other => other.deviceId !== deviceId && fit(other.name, name.trim(), 0) === name.trim().length,
  );
  return hasNamesake ? `${name.trim()} (${deviceId.slice(0, 4)})` : name.trim();
}

/** Where `text` mentions the person with this name and device. */
export function mentionsOf(name: string, text: string, people?: People, deviceId?: DeviceId): number[] {
  const own = (deviceId && people?.devicesOf(deviceId)) ?? [];
  const all = people?.everyone() ?? [];
  const others = all.filter(one => !own.includes(one.deviceId));
  const names = [name, ...all.filter(one => own.includes(one.deviceId)).map(one => one.name)];
  const isMeant = (at: number): boolean => {
    const whole = Math.max(...names.map(one => fit(one, text, at)));
    if (others.some(other => fit(other.name, text, at) > whole)) return false;
    const tag = tagged.exec(text.slice(at + whole, at + whole + 7))?.[1];
    const hasTag = (device: DeviceId): boolean => tag !== undefined && device.startsWith(tag);
    if (whole > 0)
      return own.some(hasTag) || !others.some(other => people?.devicesOf(other.deviceId).some(hasTag));
    const fitsFirst = (one: string): boolean => fit(firstWord(one), text, at) > 0;
    return (
      everyone.some(fitsFirst) || (names.some(fitsFirst) && !others.some(other => fitsFirst(other.name)))
    );
  };
  return [...text.matchAll(signs)].map(({ index }) => index).filter(index => isMeant(index + 1));
}

/** Shows in bold the mentions that reach somebody. */
export function withMentions(text: string, people: People): unknown[] {
  const parts: unknown[] = [];
  let end = 0;
  for (const { index } of text.matchAll(signs)) {
    const names = [...everyone, ...people.everyone().map(({ name }) => name)];
    const firsts = names.map(name => fit(firstWord(name), text, index + 1)).filter(length => length > 0);
    const length = Math.max(
      ...names.map(name => fit(name, text, index + 1)),
      ...(firsts.length === 1 ? firsts : []),
    );
    if (length === 0 || index < end) continue;
    parts.push(text.slice(end, index), html`<b>${text.slice(index, index + 1 + length)}</b>`);
    end = index + 1 + length;
  }
  return [...parts, text.slice(end)];
}
