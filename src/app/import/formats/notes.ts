/** What Evernote and Joplin share: their notes and resources become files that link to each other. */
import { kindOfFile } from '../file-kinds.ts';
import { memberOf, type Member } from '../member.ts';
import { pictureTypeOf } from '../signatures.ts';

/** A path as a link's address, in Markdown or HTML. */
export const addressOf = (path: string): string =>
  path
    .split('/')
    .map(part => encodeURIComponent(part).replace(/[()']/g, mark => `%${mark.charCodeAt(0).toString(16)}`))
    .join('/');

/** Without properties that are empty; '' if all are. JSON's strings and lists are valid YAML. */
export function frontMatterWith(properties: Readonly<Record<string, string | readonly string[]>>): string {
  const lines = Object.entries(properties).flatMap(([key, value]) =>
    value.length === 0 ? [] : [`${key}: ${JSON.stringify(value)}\n`],
  );
  return lines.length === 0 ? '' : `---\n${lines.join('')}---\n`;
}

export interface Resource {
  readonly member: Member;
  readonly name: string;
  /** From a note of the same notebook. */
  readonly address: string;
}

/** Each lies in a folder named by its id, so it keeps its own name. A spreadsheet stays an attachment. */
export function resourceOf(
  notebook: string,
  id: string,
  fileName: string,
  bytes: Uint8Array<ArrayBuffer>,
): Resource {
  const name =
    fileName
      .normalize('NFC')
      .replace(/[/\\]|^\.+$/g, ' ')
      .trim() || 'File';
  const kind =
    pictureTypeOf(bytes) !== undefined || kindOfFile(name) === 'picture' ? 'picture' : 'attachment';
  return {
    member: { ...memberOf(`${notebook}/${id}/${name}`, bytes), kind },
    name,
    address: addressOf(`${id}/${name}`),
  };
}
