/** Describes an entry of the Raft group's log. */
import { toHex } from '../../base/bytes.ts';
import type { Command } from '../../consensus/machine/commands.ts';
import { decodeEntry } from '../../consensus/machine/entries-codec.ts';
import type { Entry } from '../../consensus/raft/entry.ts';
import type { DeviceId } from '../../base/ids.ts';
import type { Entry as ShownEntry } from '../../recording/recording.ts';

/** `nameOf`: whose device it is, by its id. */
export function shownEntry(entry: Entry, nameOf: (deviceId: DeviceId) => string): ShownEntry {
  return { term: entry.term, words: textOf(entry, nameOf) };
}

function textOf(entry: Entry, nameOf: (deviceId: DeviceId) => string): string {
  if (entry.type === 'configuration') return 'config';
  if (entry.data.length === 0) return 'no-op';
  const decoded = decodeEntry(entry.data);
  if (!decoded.ok) return toHex(entry.data.subarray(0, 4));
  const { value } = decoded;
  if (value.type === 'advance') return 'clock tick';
  if (value.type === 'open-session') return 'open session';
  return commandText(value.command, nameOf);
}

function commandText(command: Command, nameOf: (deviceId: DeviceId) => string): string {
  switch (command.type) {
    case 'book':
    case 'reserve':
    case 'confirm':
    case 'cancel':
    case 'refuse':
      // A booking request's id begins with its device's.
      return `${command.type} for ${nameOf(command.wish.split('.')[0] as DeviceId)}`;
    case 'transaction':
      return `write ${command.operations.map(({ key }) => key.split('/').slice(0, 2).join('/')).join(', ')}`;
    case 'offer':
      return `offer ${command.places} ${command.places === 1 ? 'place' : 'places'}`;
    default:
      return command.type;
  }
}
