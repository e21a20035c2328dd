import { strToU8, unzipSync, zipSync } from 'fflate';
import { packTar } from 'modern-tar';
import { expect, test } from 'vitest';
import { readExcel } from './excel.ts';
import { rowsOf } from '../../../workspace/model/folders.ts';
import { readCatalogue } from '../../../workspace/model/catalogue.ts';
import { contentOf } from '../../documents/by-kind.ts';
import { workbookOf } from '../../documents/spreadsheets.ts';
import { openSession } from '../../testing/session.ts';
import { Delivery } from '../delivery.ts';
import { brought } from '../exports-of-others.testing.ts';

const word =
  '<w:document xmlns:w="http://schemas.openxmlformats.org/wordprocessingml/2006/main"><w:body><w:p><w:r><w:rPr><w:b/></w:rPr><w:t>Rope</w:t></w:r></w:p></w:body></w:document>';
const sheet = await workbookOf([{ name: 'A', head: ['Name', 'Price'], rows: [['Rope', 3]] }]);
const item = (name: string, text: string) => ({ header: { name, size: strToU8(text).length }, body: text });
const trello = {
  name: 'Boat',
  lists: [{ id: 'l', name: 'Doing' }],
  cards: [{ id: 'c', idList: 'l', name: 'Rope', labels: [{ name: 'sea' }] }],
};

test.each([
  ['a.docx', zipSync({ 'word/document.xml': strToU8(word) }), '**Rope**', []],
  ['a.xlsx', new Uint8Array(await sheet.arrayBuffer()), '| Name | Price |\n| --- | --- |\n| Rope | 3 |', []],
  ['a.json', strToU8(JSON.stringify(trello)), '## Doing\n\n- Rope (sea)', []],
  [
    'a.md',
    strToU8(
      '---\nkanban-plugin: board\n---\n## Doing\n- [ ] Rope #sea @{2027-01-02}\n\n%% kanban:settings\n```\n{"kanban-plugin":"board","lane-width":280}\n```\n%%',
    ),
    '- Rope (sea, due 2027-01-02)',
    [],
  ],
  [
    'Sea.enex',
    strToU8(
      '<en-export><note><title>Boat</title><content><![CDATA[<en-note><div><b>Rope</b></div></en-note>]]></content></note></en-export>',
    ),
    '**Rope**',
    ['Sea'],
  ],
  [
    'a.jex',
    await packTar([
      item('1.md', 'Sea\n\nid: 1\ntype_: 2'),
      item('2.md', 'Boat\n\nRope\n\nid: 2\nparent_id: 1\ntype_: 1'),
    ]),
    'Rope',
    ['Sea'],
  ],
  ['a.zip', zipSync({ 'Café/यात्रा/a.md': strToU8('Rope') }), 'Rope', ['Café', 'यात्रा']],
])(
  '%s comes in with its folders, and is only attached if it is truncated',
  { tags: 'rest' },
  async (path, bytes, text, folders) => {
    const session = await openSession();
    const deliver = (content: Uint8Array) =>
      new Delivery({ session, files: [brought(path, content.slice())], onStage: () => undefined }).run();
    const { documents: became, leftOut } = await deliver(bytes);
    expect(leftOut).toEqual([]);
    const { kind, documentId } = became[0]!;
    expect((await contentOf(kind))?.asMarkdown(session, documentId, '')).toContain(text);
    const { document } = session.catalogue;
    const rows = rowsOf(document, readCatalogue(document, session.firstPage).documents);
    expect(rows.flatMap(({ folder }) => folder?.title ?? [])).toEqual(folders);
    expect(rows.find(row => row.document?.documentId === documentId)?.depth).toBe(folders.length);
    const cut = await deliver(bytes.subarray(0, Math.floor(0.7 * bytes.length)));
    expect(cut.documents).toEqual([]);
    expect(cut.attached?.[0]?.reason).toMatch(/^(?:damaged|broken-archive)$/);
  },
);

test('a percentage of Excel stays one', async () => {
  const parts = unzipSync(new Uint8Array(await sheet.arrayBuffer()));
  parts['xl/styles.xml'] = strToU8(
    '<styleSheet><numFmts><numFmt numFmtId="164" formatCode="0.0%"/><numFmt numFmtId="165" formatCode="0&quot;%&quot;"/></numFmts><cellXfs><xf numFmtId="0"/><xf numFmtId="9"/><xf numFmtId="164"/><xf numFmtId="165"/></cellXfs></styleSheet>',
  );
  parts['xl/worksheets/sheet1.xml'] = strToU8(
    '<worksheet><sheetData><row r="1"><c r="A1"><v>0.25</v></c><c r="B1" s="1"><v>0.25</v></c><c r="C1" s="2" t="n"><f>7/100</f><v>7.0000000000000007E-2</v></c><c r="D1" s="3"><v>5</v></c></row></sheetData></worksheet>',
  );
  expect((await readExcel(zipSync(parts)))[0]?.csv).toBe('sep=,\n0.25,25%,7.0%,5%');
});
