/** Files with what real exports have beside plain text: pictures, links, tasks, labels and dates. */
import { md5 } from '@noble/hashes/legacy.js';
import { strToU8, zipSync } from 'fflate';
import { packTar } from 'modern-tar';
import { expect, test } from 'vitest';
import { toHex } from '../../../base/bytes.ts';
import { contentOf } from '../../documents/by-kind.ts';
import { readCatalogue } from '../../../workspace/model/catalogue.ts';
import { exportSpace } from '../../export/exports.ts';
import { openSession } from '../../testing/session.ts';
import { Delivery } from '../delivery.ts';

const canvas = new OffscreenCanvas(8, 8);
canvas.getContext('2d')!.fillRect(0, 0, 4, 8);
const png = new Uint8Array(await (await canvas.convertToBlob()).arrayBuffer());
const picture = /!\[[^\]]*\]\(peerloom:[\da-f]{32}\)/;

/** The documents that the file becomes, as Markdown. */
async function imported(path: string, content: BlobPart) {
  const session = await openSession();
  const files = [{ path, file: new Blob([content]) }];
  const { documents: became, leftOut } = await new Delivery({
    session,
    files,
    onStage: () => undefined,
  }).run();
  expect(leftOut).toEqual([]);
  const texts = await Promise.all(
    became.map(async ({ kind, documentId }) => (await contentOf(kind))!.asMarkdown(session, documentId, '')),
  );
  return { session, became, texts };
}

test('a Word file keeps its heading, table, superscript and picture', { tags: 'rest' }, async () => {
  const office = 'http://schemas.openxmlformats.org';
  const run = (text: string, style = '') =>
    `<w:r><w:rPr>${style}</w:rPr><w:t xml:space="preserve">${text}</w:t></w:r>`;
  const row = (...cells: string[]) =>
    `<w:tr>${cells.map(cell => `<w:tc><w:p>${run(cell)}</w:p></w:tc>`).join('')}</w:tr>`;
  const parts = {
    '[Content_Types].xml': `<Types xmlns="${office}/package/2006/content-types"><Default Extension="png" ContentType="image/png"/></Types>`,
    'word/_rels/document.xml.rels': `<Relationships xmlns="${office}/package/2006/relationships"><Relationship Id="rId4" Type="${office}/officeDocument/2006/relationships/image" Target="media/image1.png"/></Relationships>`,
    'word/document.xml': `<w:document xmlns:w="${office}/wordprocessingml/2006/main" xmlns:r="${office}/officeDocument/2006/relationships" xmlns:wp="${office}/drawingml/2006/wordprocessingDrawing" xmlns:a="${office}/drawingml/2006/main" xmlns:pic="${office}/drawingml/2006/picture"><w:body>
      <w:p><w:pPr><w:pStyle w:val="Heading1"/></w:pPr>${run('Tides')}</w:p>
      <w:p>${run('About 10')}${run('6', '<w:vertAlign w:val="superscript"/>')}${run(' litres')}</w:p>
      <w:tbl>${row('Day', 'High')}${row('Monday', '4.2')}</w:tbl>
      <w:p><w:r><w:drawing><wp:inline><wp:docPr id="1" name="Picture 1" descr="Chart"/><a:graphic><a:graphicData><pic:pic><pic:blipFill><a:blip r:embed="rId4"/></pic:blipFill></pic:pic></a:graphicData></a:graphic></wp:inline></w:drawing></w:r></w:p>
    </w:body></w:document>`,
  };
  const entries = Object.fromEntries(Object.entries(parts).map(([name, xml]) => [name, strToU8(xml)]));
  const { texts } = await imported(
    'Tides.docx',
    zipSync({ ...entries, 'word/media/image1.png': png }).slice(),
  );
  for (const part of [/^# Tides/, /About 10⁶ litres/, /\| Monday +\| 4\.2 +\|/, picture])
    expect(texts[0]).toMatch(part);
});

test(
  'an Evernote notebook keeps to-dos, tags, pictures and links between notes',
  { tags: 'rest' },
  async () => {
    const enml = (body: string) =>
      `<content><![CDATA[<?xml version="1.0" encoding="UTF-8"?><!DOCTYPE en-note SYSTEM "http://xml.evernote.com/pub/enml2.dtd"><en-note>${body}</en-note>]]></content>`;
    const { texts, became } = await imported(
      'Sea.enex',
      `<?xml version="1.0" encoding="UTF-8"?>
    <!DOCTYPE en-export SYSTEM "http://xml.evernote.com/pub/evernote-export4.dtd">
    <en-export export-date="20261201T101500Z" application="Evernote" version="10.60">
      <note><title>Packing</title><created>20261101T090000Z</created><tag>trip</tag>
        ${enml(`<div><en-todo checked="true"/>Rope</div><div><en-todo/>Tea</div><div><a href="evernote:///view/1/s1/a/a/">Route</a></div><en-media type="image/png" hash="${toHex(md5(png))}"/>`)}
        <resource><data encoding="base64">\n${btoa(String.fromCharCode(...png)).replace(/.{40}/g, '$&\n')}</data><mime>image/png</mime><resource-attributes><file-name>map.png</file-name></resource-attributes></resource>
      </note>
      <note><title>Route</title>${enml('<div>North</div>')}</note>
    </en-export>`,
    );
    const route = became[texts.findIndex(text => text.includes('North'))]!.documentId;
    for (const part of ['- [x] Rope\n- [ ] Tea', 'trip', route, picture])
      expect(texts.find(text => text.includes('Rope'))).toMatch(part);
  },
);

test('a Joplin export keeps tags, pictures and links between notes', { tags: 'rest' }, async () => {
  const [book, note, other, image, tag, link] = ['a', 'b', 'c', 'd', 'e', 'f'].map(digit => digit.repeat(32));
  const file = (name: string, body: Uint8Array) => ({ header: { name, size: body.length }, body });
  const item = (id: string | undefined, text: string, properties: string) =>
    file(`${String(id)}.md`, strToU8(`${text}id: ${String(id)}\nencryption_applied: 0\n${properties}`));
  const jex = await packTar([
    item(book, 'Sea\n\n', 'parent_id: \ntype_: 2'),
    item(
      note,
      `Packing\n\nSee [the route](:/${String(other)}).\n\n![map.png](:/${String(image)})\n\n`,
      `parent_id: ${String(book)}\nmarkup_language: 1\ntype_: 1`,
    ),
    item(other, 'Route\n\nNorth\n\n', `parent_id: ${String(book)}\nmarkup_language: 1\ntype_: 1`),
    item(image, 'map.png\n\n', 'mime: image/png\nfilename: \nfile_extension: png\ntype_: 4'),
    item(tag, 'trip\n\n', 'type_: 5'),
    item(link, '', `note_id: ${String(note)}\ntag_id: ${String(tag)}\ntype_: 6`),
    file(`resources/${String(image)}.png`, png),
  ]);
  const { texts, became } = await imported('all.jex', jex.slice());
  const route = became[texts.findIndex(text => text.includes('North'))]!.documentId;
  for (const part of ['trip', route, picture]) expect(texts.find(text => text.includes('See'))).toMatch(part);
});

test(
  'a Trello board keeps notes, labels, checklists and due dates, also through our own JSON',
  { tags: 'rest' },
  async () => {
    const { session, texts } = await imported(
      'board.json',
      JSON.stringify({
        name: 'यात्रा',
        lists: [
          { id: 'l2', name: 'Done', pos: 2 },
          { id: 'l1', name: 'Doing', pos: 1 },
        ],
        labels: [{ id: 'g', name: 'sea', color: 'green' }],
        members: [{ id: 'm', fullName: 'Ana' }],
        cards: [
          {
            id: 'c',
            idList: 'l1',
            name: 'ที่พัก',
            desc: 'Near the pier',
            idLabels: ['g'],
            idMembers: ['m'],
            due: '2027-01-02T11:00:00.000Z',
          },
          { id: 'd', idList: 'l2', name: 'Ферма' },
        ],
        checklists: [
          {
            idCard: 'c',
            name: 'Ask',
            checkItems: [
              { name: 'Price', state: 'complete', pos: 1 },
              { name: 'Beds', state: 'incomplete', pos: 2 },
            ],
          },
        ],
        actions: [],
      }),
    );
    for (const part of [
      /## Doing[^]*ที่พัก[^]*## Done[^]*Ферма/,
      'Near the pier',
      'sea',
      'Ana',
      'due 2027-01-0',
    ])
      expect(texts[0]).toMatch(part);
    const boards = readCatalogue(session.catalogue.document, session.firstPage)
      .documents.filter(({ kind }) => kind === 'board')
      .map(board => ({ ...board, shown: board.title, href: '' }));
    const { name, blob } = await exportSpace(session, 'Space', boards, 'json');
    expect(await blob.text()).toContain(String.raw`- [x] Price\n- [ ] Beds`);
    const again = await imported(name, blob);
    expect(again.became).toMatchObject([{ kind: 'board', title: 'यात्रा' }]);
    expect(again.texts).toEqual(texts);
  },
);
