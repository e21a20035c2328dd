import { strToU8, zipSync } from 'fflate';
import { expect, test } from 'vitest';
import { readExcel } from './excel.ts';
import { readWord } from './word.ts';
import { flawSentence } from '../strings.ts';

const zip = (parts: Record<string, string>) =>
  zipSync(Object.fromEntries(Object.entries(parts).map(([path, xml]) => [path, strToU8(xml)])));
const part = (name: string, inner: string) =>
  `<w:${name} xmlns:w="http://schemas.openxmlformats.org/wordprocessingml/2006/main">${inner}</w:${name}>`;
const text = (value: string) => `<c t="inlineStr"><is><t>${value}</t></is></c>`;

test('a workbook arrives as displayed, and what is hidden or damaged is skipped and named', async () => {
  const names = ['Jobs', 'Wages', 'Broken'];
  const sheets = await readExcel(
    zip({
      'xl/workbook.xml': `<workbook><workbookPr date1904="1"/><sheets>${names.map(name => `<sheet name="${name}" r:id="${name}" state="${name === 'Wages' ? 'veryHidden' : 'visible'}"/>`).join('')}</sheets></workbook>`,
      'xl/_rels/workbook.xml.rels': `<Relationships>${names.map(name => `<Relationship Id="${name}" Target="${name}.xml"/>`).join('')}</Relationships>`,
      'xl/styles.xml':
        '<styleSheet><numFmts><numFmt numFmtId="164" formatCode="00000"/></numFmts><cellXfs><xf/><xf numFmtId="164"/><xf numFmtId="14"/><xf numFmtId="46"/></cellXfs></styleSheet>',
      'xl/Jobs.xml': `<worksheet><cols><col min="2" max="2" hidden="1"/></cols><sheetData>
      <row><c s="1"><v>1067</v></c>${text('secret')}<c s="2"><v>1</v></c></row>
      <row><c/><c/><c s="3"><v>1.5</v></c><c r="D2"><v>oops</v></c></row>
      <row hidden="1">${text('secret')}</row></sheetData><mergeCells><mergeCell ref="A1:A2"/></mergeCells></worksheet>`,
      'xl/Wages.xml': `<worksheet><sheetData><row>${text('secret')}</row></sheetData></worksheet>`,
      'xl/Broken.xml': '<worksheet><sheetData>',
    }),
  );
  expect(sheets.map(({ csv }) => csv)).toEqual(['sep=,\n01067,1904-01-02\r\n01067,36:00:00']);
  expect(sheets[0]?.flaws.map(flawSentence).join(' ')).toMatch(
    /hidden columns.*hidden rows.*D2.*Wages.*Broken/,
  );
});

test('Word’s numbers go on across paragraphs, and text that a style hides stays out', async () => {
  const p = (words: string, properties = '') =>
    `<w:p><w:pPr>${properties}</w:pPr><w:r><w:t>${words}</w:t></w:r></w:p>`;
  const item = (at: string) => `<w:numPr><w:ilvl w:val="${at}"/><w:numId w:val="1"/></w:numPr>`;
  const level = (at: string, format: string, label: string) =>
    `<w:lvl w:ilvl="${at}"><w:numFmt w:val="${format}"/><w:lvlText w:val="${label}"/></w:lvl>`;
  const { html, flaws } = await readWord(
    zip({
      'word/styles.xml': part(
        'styles',
        '<w:style w:type="paragraph" w:styleId="Aside"><w:rPr><w:vanish/></w:rPr></w:style>',
      ),
      'word/numbering.xml': part(
        'numbering',
        `<w:abstractNum w:abstractNumId="0">${level('0', 'decimal', '%1.')}${level('1', 'lowerLetter', '%1%2)')}</w:abstractNum><w:num w:numId="1"><w:abstractNumId w:val="0"/></w:num>`,
      ),
      'word/document.xml': part(
        'document',
        `<w:body>${p('Roof', item('0'))}${p('Q &amp; A')}${p('Fair', item('0'))}${p('Tent', item('1'))}${p('secret', '<w:pStyle w:val="Aside"/>')}${p('Fees', `<w:pStyle w:val="Heading2"/>${item('0')}`)}</w:body>`,
      ),
    }),
  );
  expect(html).toMatch(
    /start="1"><li>Roof.*Q &amp; A.*start="2"><li>Fair.*<li>2a\) Tent<\/li><\/ul><\/li><\/ol><h2>3\. Fees/,
  );
  expect(flaws).toEqual([{ type: 'skipped', what: 'hidden-text' }]);
});

test('Word’s fields, unknown elements, code and nested list styles arrive as displayed', async () => {
  const run = (words: string, properties = '') => `<w:r>${properties}<w:t>${words}</w:t></w:r>`;
  const code = (words: string) => `<w:p>${run(words, '<w:rPr><w:rFonts w:ascii="Consolas"/></w:rPr>')}</w:p>`;
  const { html } = await readWord(
    zip({
      'word/styles.xml': part(
        'styles',
        '<w:style w:type="paragraph" w:styleId="B2"><w:name w:val="List Bullet 2"/></w:style>',
      ),
      'word/document.xml': part(
        'document',
        `<w:body><w:p>${run('Pay ')}<w:fldSimple>${run('85 ')}</w:fldSimple><w:future>${run('euros')}</w:future></w:p>${code('if a:')}${code('  b')}<w:p><w:pPr><w:pStyle w:val="B2"/></w:pPr>${run('Tent')}</w:p></w:body>`,
      ),
    }),
  );
  expect(html).toBe('<p>Pay 85 euros</p><pre>if a:\n  b</pre><ul><li><ul><li>Tent</li></ul></li></ul>');
});
