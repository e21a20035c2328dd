/**
 * Evernote's `.enex`: one notebook as XML. A note's content is ENML, a subset of XHTML, which names
 * its resources by their MD5.
 */
import { md5 } from '@noble/hashes/legacy.js';
import { type XmlElement, parseXml } from '@rgrove/parse-xml';
import { toHex } from '../../../base/bytes.ts';
import { titleOfFile } from '../../documents/file-names.ts';
import type { Flaw, IncomingFolder } from '../../documents/incoming.ts';
import { freeName } from '../../documents/markdown-files.ts';
import { Refusal, memberOf, type Member } from '../member.ts';
import { addressOf, frontMatterWith, resourceOf, type Resource } from './notes.ts';
import { escaped, select } from './xml.ts';
import { viewerDate } from '../../../ui/today.ts';

const textIn = (parent: XmlElement | undefined, name: string): string =>
  select(parent, name)[0]?.text.trim() ?? '';

function decoded(base64: string): Uint8Array<ArrayBuffer> | undefined {
  try {
    const binary = atob(base64);
    const bytes = new Uint8Array(binary.length);
    for (let at = 0; at < bytes.length; at++) bytes[at] = binary.charCodeAt(at);
    return bytes;
  } catch {
    return undefined;
  }
}

function resourcesOf(note: XmlElement, path: string, flaws: Flaw[]): Map<string, Resource> {
  const resources = new Map<string, Resource>();
  for (const resource of select(note, 'resource')) {
    const [, subtype = 'bin'] = /\/(\w+)/.exec(textIn(resource, 'mime')) ?? [];
    const name = textIn(select(resource, 'resource-attributes')[0], 'file-name') || `File.${subtype}`;
    const bytes = decoded(textIn(resource, 'data'));
    if (bytes === undefined) {
      flaws.push({ type: 'skipped-named', what: 'damaged-file', names: [name] });
      continue;
    }
    const hash = toHex(md5(bytes));
    if (bytes.length > 0) resources.set(hash, resourceOf(path, hash, name, bytes));
  }
  return resources;
}

function mediaOf(resource: Resource | undefined): string {
  // An address that nothing here can follow, so it is reported as missing.
  if (resource === undefined) return '<img src="cid:missing">';
  const { member, address, name } = resource;
  return member.kind === 'picture'
    ? `<img src="${address}" alt="${escaped(titleOfFile(name))}">`
    : `<a href="${address}">${escaped(name)}</a>`;
}

const box = (isDone: boolean): string => `<input type="checkbox"${isDone ? ' checked' : ''}>`;

/** `files`: the file of each note by its escaped title. A link to a note has an id that the export omits. */
function htmlOf(
  note: XmlElement,
  resources: ReadonlyMap<string, Resource>,
  files: ReadonlyMap<string, string>,
): string {
  const unused = new Map(resources);
  const tasks = select(note, 'task').map(task => {
    const dueMs = Date.parse(
      textIn(task, 'dueDate').replace(/^(\d{4})(\d\d)(\d\dT\d\d)(\d\d)/, '$1-$2-$3:$4:'),
    );
    const due = Number.isNaN(dueMs) ? '' : ` (due ${viewerDate(dueMs)})`;
    return `<li>${box(textIn(task, 'taskStatus') === 'completed')}${escaped(textIn(task, 'title') + due)}</li>`;
  });
  const body = textIn(note, 'content')
    .replace(/<\?xml[^<>]*>|<!DOCTYPE[^<>]*>|<\/?en-note\b[^<>]*>|<\/en-(?:media|todo)>/g, '')
    .replace(/<en-crypt\b[^<>]*>[^<]*<\/en-crypt>/g, '(encrypted in Evernote)')
    // The placeholder of tasks, which says that they cannot be shown.
    .replace(/<div [^<>]*--en-task-group:\s*true[^<>]*>(?:\s*<div\b[^<>]*>[^<]*<\/div>)*\s*<\/div>/g, '')
    // Older notes have a to-do as a line that begins with its box. Markdown has boxes in lists only.
    .replace(
      /<(div|p)\b[^<>]*>((?:\s|<(?:span|font)\b[^<>]*>)*)(<en-todo\b[^<>]*>)((?:(?!<\/?(?:div|p)\b)[^])*)<\/\1>/g,
      '<ul data-to-do><li>$3$2$4</li></ul data-to-do>',
    )
    .replace(/<\/ul data-to-do>\s*<ul data-to-do>| data-to-do(?=>)/g, '')
    .replace(/<en-todo\b[^<>]*>/g, tag => box(/checked=["']true/.test(tag)))
    .replace(/<en-media\b[^<>]*>/g, tag => {
      const hash = /\bhash=["'](\w+)/.exec(tag)?.[1]?.toLowerCase() ?? '';
      unused.delete(hash);
      return mediaOf(resources.get(hash));
    })
    .replace(
      /<a\b[^<>]*\bhref="(?:evernote:|https:\/\/(?:www|share)\.evernote\.com\/(?:shard|note))[^<>]*>((?:<span[^<>]*>)?([^<]*))/g,
      (all, inner: string, title: string) => {
        const file = files.get(title.replaceAll('&amp;', '&').trim());
        // A file that is not there is reported as a lost link.
        return file === undefined && all.includes('href="https')
          ? all
          : `<a href="${addressOf(file ?? `${title}.enex`)}">${inner}`;
      },
    )
    // HTML has no self-closing tags.
    .replace(/<(?!br|hr|img|col|area)([a-z]\w*)\b([^<>]*)\/>/g, '<$1$2></$1>');
  const rest = [...unused.values()].map(resource => `<p>${mediaOf(resource)}</p>`);
  return `${body}${tasks.length === 0 ? '' : `<ul>${tasks.join('')}</ul>`}${rest.join('')}`;
}

export function readEvernote(bytes: Uint8Array, path: string, parent: IncomingFolder): Promise<Member[]> {
  // Evernote writes control characters, which XML forbids.
  const xml = new TextDecoder().decode(bytes).replace(/[^\P{Cc}\t\n\r]/gu, '');
  const { root } = parseXml(xml.trimStart(), { ignoreUndefinedEntities: true });
  if (root?.name !== 'en-export') throw new Refusal('other-program');
  const folder = [...parent, { key: path, title: titleOfFile(path) }];
  const taken = new Map<string, number>();
  const notes = select(root, 'note').map(note => {
    const title = textIn(note, 'title') || 'Untitled';
    return { note, title, file: freeName(title, 'html', taken) };
  });
  if (notes.length === 0) throw new Refusal('empty');
  const files = new Map(notes.map(({ title, file }) => [title, file]));
  const members = new Map<string, Member>();
  for (const { note, title, file } of notes) {
    const flaws: Flaw[] = textIn(note, 'content').includes('<en-crypt')
      ? [{ type: 'skipped', what: 'encrypted-text' }]
      : [];
    const resources = resourcesOf(note, path, flaws);
    for (const { member } of resources.values()) members.set(member.path, member);
    const frontMatter = frontMatterWith({
      tags: select(note, 'tag').map(({ text }) => text),
      source: textIn(select(note, 'note-attributes')[0], 'source-url'),
    });
    const member = memberOf(`${path}/${file}`, htmlOf(note, resources, files));
    members.set(member.path, { ...member, kind: 'html', title, folder, frontMatter, flaws });
  }
  return Promise.resolve([...members.values()]);
}
