/**
 * Joplin's `.jex`: a tar file with `ID.md` for each note, notebook, resource and tag, and the bytes of
 * resources in `resources/`. An item is its title, its body and its properties, with an empty line
 * between them. Notes link to items as `:/ID`.
 */
import { unpackTar } from 'modern-tar';
import { folderDepthMax } from '../../documents/file-names.ts';
import type { IncomingFolder } from '../../documents/incoming.ts';
import { cleanText, freeName } from '../../documents/markdown-files.ts';
import { Refusal, memberOf, type Member, reasonOf } from '../member.ts';
import { addressOf, frontMatterWith, resourceOf } from './notes.ts';

const types = { note: '1', notebook: '2', resource: '4', tag: '5', noteTag: '6' } as const;

interface Item {
  readonly id: string;
  readonly title: string;
  readonly body: string;
  readonly get: (property: string) => string;
}

function itemOf(bytes: Uint8Array): Item {
  const lines = cleanText(new TextDecoder().decode(bytes)).trimEnd().split('\n');
  const end = lines.lastIndexOf('');
  const properties = new Map(
    lines.slice(end + 1).map(line => [line.split(':', 1)[0], line.slice(line.indexOf(':') + 1).trim()]),
  );
  const get = (property: string): string => properties.get(property) ?? '';
  if (get('type_') === '') throw new Refusal('damaged');
  if (get('encryption_applied') === '1') throw new Refusal('locked');
  const [title = '', , ...body] = lines.slice(0, Math.max(0, end));
  return { id: get('id'), title, body: body.join('\n'), get };
}

export async function readJoplin(
  bytes: Uint8Array<ArrayBuffer>,
  path: string,
  parent: IncomingFolder,
): Promise<Member[]> {
  // A tar file ends with two blocks of zeros. One that was cut between two entries looks whole otherwise.
  if (bytes.length < 1024 || bytes.subarray(-1024).some(byte => byte !== 0)) throw new Refusal('damaged');
  const items: Item[] = [];
  const members: Member[] = [];
  let refusal: Refusal | undefined;
  const blobs = new Map<string, Uint8Array<ArrayBuffer>>();
  for (const { header, data } of await unpackTar(bytes, { strict: true })) {
    const [, resources, id] = /^(?:\.\/)?(resources[/\\])?(\w+)(?:\.[^/]*)?$/.exec(header.name) ?? [];
    if (data === undefined || id === undefined) continue;
    if (resources !== undefined) blobs.set(id, data);
    else if (header.name.endsWith('.md'))
      try {
        items.push(itemOf(data));
      } catch (error) {
        const reason = (refusal = new Refusal(reasonOf(error)));
        // The summary names a member that cannot be read.
        members.push({ path: `${path}/${id}.md`, size: 0, read: () => Promise.reject(reason) });
      }
  }
  const ofType = (type: string): Map<string, Item> =>
    new Map(items.filter(({ get }) => get('type_') === type).map(item => [item.id, item]));
  const [notes, notebooks, tags] = [ofType(types.note), ofType(types.notebook), ofType(types.tag)];
  if (notes.size === 0) throw refusal ?? new Refusal('empty');

  const folderOf = (item: Item, depth = 0): IncomingFolder => {
    const notebook = notebooks.get(item.get('parent_id'));
    if (notebook === undefined || depth >= folderDepthMax) return parent;
    return [...folderOf(notebook, depth + 1), { key: `${path}/${notebook.id}`, title: notebook.title }];
  };

  const addresses = new Map<string, string>();
  for (const { id, title, get } of ofType(types.resource).values()) {
    const [blob, name, extension] = [
      blobs.get(id),
      get('filename') || title || 'File',
      get('file_extension'),
    ];
    if (blob === undefined) continue;
    const resource = resourceOf(
      path,
      id,
      extension === '' || /\.\w+$/.test(name) ? name : `${name}.${extension}`,
      blob,
    );
    members.push(resource.member);
    addresses.set(id, resource.address);
  }
  const taken = new Map<string, number>();
  const files = new Map([...notes.values()].map(note => [note, freeName(note.title, 'md', taken)]));
  for (const [{ id }, file] of files) addresses.set(id, addressOf(file));
  const tagsOf = new Map<string, string[]>();
  for (const { get } of ofType(types.noteTag).values()) {
    const tag = tags.get(get('tag_id'));
    if (tag !== undefined) tagsOf.set(get('note_id'), [...(tagsOf.get(get('note_id')) ?? []), tag.title]);
  }
  for (const [note, file] of files) {
    const body = note.body.replace(
      /(?<=[("'<]|\]: ):\/([\da-f]{32})/g,
      (all, id: string) => addresses.get(id) ?? all,
    );
    const isDone = Number(note.get('todo_completed')) > 0;
    const frontMatter = frontMatterWith({
      tags: tagsOf.get(note.id) ?? [],
      source: note.get('source_url'),
      completed: note.get('is_todo') === '1' ? (isDone ? 'yes' : 'no') : '',
    });
    members.push({
      ...memberOf(`${path}/${file}`, body),
      kind: note.get('markup_language') === '2' ? 'html' : 'text',
      title: note.title || 'Untitled',
      folder: folderOf(note),
      frontMatter,
    });
  }
  return members;
}
