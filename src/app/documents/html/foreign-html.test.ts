/**
 * What programs really put on the clipboard, shortened: their wrappers, styles and oddities are
 * kept, since those are what goes wrong.
 */
import { afterEach, expect, test, vi } from 'vitest';
import { markdownFromHtml } from './html-to-markdown.ts';

const read = async (html: string): Promise<string> => (await markdownFromHtml(html)).markdown;
afterEach(() => {
  vi.restoreAllMocks();
});

const docs = (content: string): string =>
  `<meta charset='utf-8'><meta charset="utf-8"><b style="font-weight:normal;" id="docs-internal-guid-5b1f">${content}</b>`;
const run = (text: string, style = 'font-weight:400;font-style:normal;text-decoration:none'): string =>
  `<span style="font-size:11pt;font-family:Arial,sans-serif;color:#000000;background-color:transparent;${style};white-space:pre-wrap;">${text}</span>`;
const line = (...runs: string[]): string =>
  `<p dir="ltr" style="line-height:1.38;margin-top:0pt;margin-bottom:0pt;">${runs.join('')}</p>`;

test('Google Docs: emphasis is a style, and the whole text stands in a bold element that is not bold', async () => {
  const html = docs(
    `<h2 dir="ltr" style="line-height:1.38;">${run('Reiseplan für Zürich', 'font-weight:700;font-style:normal')}</h2>` +
      line(
        run('Bring '),
        run('warm clothes', 'font-weight:700;font-style:normal'),
        run(', '),
        run('a rope ', 'font-weight:400;font-style:italic'),
        run('and '),
        run('cake', 'font-weight:400;font-style:normal;text-decoration:line-through'),
        run('.'),
      ) +
      '<br />' +
      line(
        run('See '),
        `<a href="https://example.org/plan?a=1&amp;b=2" style="text-decoration:none;">${run('the plan', 'font-weight:400;text-decoration:underline')}</a>`,
      ),
  );
  expect(await read(html)).toBe(
    '## Reiseplan für Zürich\n\nBring **warm clothes**, _a rope_ and ~~cake~~.\n\nSee [the plan](https://example.org/plan?a=1&b=2)',
  );
});

test('Google Docs: a nested list stands beside its item, and a box is a picture', async () => {
  const item = (text: string, level: number, more = ''): string =>
    `<li dir="ltr" style="list-style-type:disc;font-size:11pt;" aria-level="${String(level)}"${more}>${line(run(text))}</li>`;
  const box =
    '<img src="data:image/png;base64,iVBORw0KGgo=" width="17.6px" height="17.6px" alt="unchecked" aria-roledescription="checkbox" style="margin-right:3px;" />';
  const html = docs(
    `<ul style="margin-top:0;">${item('один', 1)}<ul>${item('два', 2)}<ol>${item('три', 3)}${item('четыре', 3)}</ol></ul>${item('пять', 1)}</ul>` +
      line(run('Tasks')) +
      `<ul>${item('hall', 1, ' role="checkbox" aria-checked="true"').replace('<p', `${box}<p`)}${item('cake', 1, ' role="checkbox" aria-checked="false"').replace('<p', `${box}<p`)}</ul>`,
  );
  expect(await read(html)).toBe(
    '- один\n  - два\n    1. три\n    2. четыре\n- пять\n\nTasks\n\n- [x] hall\n- [ ] cake',
  );
});

test('Google Docs: a table’s first row is its header, and monospace lines are code', async () => {
  const cell = (text: string): string =>
    `<td style="border:solid #000 1pt;vertical-align:top;padding:5pt;">${line(run(text))}</td>`;
  const mono = (text: string): string =>
    line(run(text).replace('Arial,sans-serif', "'Courier New',monospace"));
  const html = docs(
    `<div dir="ltr" align="left"><table style="border:none;border-collapse:collapse;"><colgroup><col width="200" /><col width="90" /></colgroup><tbody><tr>${cell('اسم')}${cell('ساعات')}</tr><tr>${cell('آنا | بو')}${cell('٣')}</tr></tbody></table></div><br />` +
      mono('if (rope) {') +
      mono('&nbsp;&nbsp;climb();') +
      mono('}'),
  );
  expect(await read(html)).toBe(
    '| اسم | ساعات |\n| --- | --- |\n| آنا \\| بو | ٣ |\n\n```\nif (rope) {\n  climb();\n}\n```',
  );
});

const word = (
  body: string,
): string => `<html xmlns:v="urn:schemas-microsoft-com:vml" xmlns:o="urn:schemas-microsoft-com:office:office" xmlns:w="urn:schemas-microsoft-com:office:word" xmlns="http://www.w3.org/TR/REC-html40">
<head><meta http-equiv=Content-Type content="text/html; charset=utf-8"><meta name=Generator content="Microsoft Word 15"><link rel=File-List href="file:///C:/Users/ana/AppData/Local/Temp/msohtmlclip1/01/clip_filelist.xml">
<!--[if gte mso 9]><xml><o:OfficeDocumentSettings><o:AllowPNG/></o:OfficeDocumentSettings></xml><![endif]-->
<style><!-- /* Font Definitions */ @font-face {font-family:Wingdings;} p.MsoNormal {margin:0cm; font-size:12.0pt;} --></style>
<!--[if gte mso 10]><style>table.MsoNormalTable {mso-style-name:"Normale Tabelle";}</style><![endif]-->
</head><body lang=DE style='tab-interval:35.4pt;word-wrap:break-word'><!--StartFragment-->${body}<!--EndFragment--></body></html>`;
const wordItem = (mark: string, level: number, text: string): string => `
<p class=MsoListParagraphCxSpMiddle style='margin-left:${String(level * 36)}.0pt;text-indent:-18.0pt;mso-list:l0 level${String(level)} lfo1'><![if !supportLists]><span
style='font-family:Symbol;mso-fareast-font-family:Symbol'><span style='mso-list:Ignore'>${mark}<span style='font:7.0pt "Times New Roman"'>&nbsp;&nbsp;&nbsp;&nbsp;
</span></span></span><![endif]>${text}<o:p></o:p></p>`;

test('Word: its lists are paragraphs with a mark in them, and comments hold a second version for old programs', async () => {
  const html = word(`
<h1>Tagesordnung<o:p></o:p></h1>

<p class=MsoNormal><b style='mso-bidi-font-weight:normal'>Anwesend:</b> Ana,
Bö<o:p></o:p></p>
<p class=MsoNormal><o:p>&nbsp;</o:p></p>${wordItem('·', 1, 'Halle')}${wordItem('o', 2, 'Schlüssel')}${wordItem('·', 1, 'Kuchen')}
<p class=MsoNormal>Dann:</p>${wordItem('3.', 1, 'drittens')}${wordItem('a)', 2, 'erst <i>das</i>')}${wordItem('4.', 1, 'viertens')}`);
  expect(await read(html)).toBe(
    '# Tagesordnung\n\n**Anwesend:** Ana, Bö\n\n- Halle\n  - Schlüssel\n- Kuchen\n\nDann:\n\n3. drittens\n   1. erst _das_\n4. viertens',
  );
});

test('Word on the web: each line is a list of its own, which says how deep it is', async () => {
  const item = (text: string, level: number): string =>
    `<div class="ListContainerWrapper SCXW12 BCX0"><ul class="BulletListStyle1 SCXW12" role="list" style="cursor: text;"><li data-leveltext="" data-font="Symbol" data-listid="1" data-aria-posinset="1" data-aria-level="${String(level)}" role="listitem" class="OutlineElement Ltr SCXW12"><p class="Paragraph SCXW12" xml:lang="EN-GB"><span data-contrast="auto" class="TextRun SCXW12"><span class="NormalTextRun SCXW12">${text}</span></span><span class="EOP SCXW12" data-ccp-props="{}">&nbsp;</span></p></li></ul></div>`;
  expect(await read(item('one', 1) + item('two', 2) + item('three', 1))).toBe('- one\n  - two\n- three');
});

test('LibreOffice: old elements, classes and paragraphs in items', async () => {
  const html = `<!DOCTYPE html><html><head><meta http-equiv="content-type" content="text/html; charset=utf-8"/><title></title><meta name="generator" content="LibreOffice 24.2.7.2 (Linux)"/><style type="text/css">@page { size: 21cm 29.7cm } p { margin-bottom: 0.25cm }</style></head><body lang="cs-CZ" dir="ltr"><h3 class="western">Příští schůzka</h3><p style="line-height: 100%; margin-bottom: 0cm"><font color="#000000"><font face="Liberation Serif, serif"><b>Kdy</b>: ve <i>středu</i></font></font></p><ol start="2"><li><p style="margin-bottom: 0cm">klíče</p></li><li><p style="margin-bottom: 0cm">čaj</p><ul><li><p>cukr</p></li></ul></li></ol></body></html>`;
  expect(await read(html)).toBe('### Příští schůzka\n\n**Kdy**: ve _středu_\n\n2. klíče\n3. čaj\n   - cukr');
});

test('Excel and Sheets: cells are a table, and numbers keep their alignment', async () => {
  const excel = `<html xmlns:x="urn:schemas-microsoft-com:office:excel"><head><meta name=ProgId content=Excel.Sheet><style><!--table {mso-displayed-decimal-separator:"\\,";} .xl65 {font-weight:700;}--></style></head><body link="#0563C1"><table border=0 cellpadding=0 cellspacing=0 width=174 style='border-collapse:collapse;width:131pt'><!--StartFragment--><col width=87 span=2 style='width:65pt'><tr height=21 style='height:16.0pt'><td height=21 class=xl65 width=87>名前</td><td class=xl65 width=87>時間</td></tr><tr height=21><td height=21>田中<br>花子</td><td align=right>3,5</td></tr><!--EndFragment--></table></body></html>`;
  expect(await read(excel)).toBe('| 名前 | 時間 |\n| --- | --: |\n| 田中 花子 | 3,5 |');
  const sheets = `<meta charset='utf-8'><google-sheets-html-origin><style type="text/css"><!--td {border: 1px solid #cccccc;}br {mso-data-placement:same-cell;}--></style><table xmlns="http://www.w3.org/1999/xhtml" cellspacing="0" cellpadding="0" dir="ltr" border="1" data-sheets-root="1"><colgroup><col width="100"/><col width="100"/></colgroup><tbody><tr style="height:21px;"><td style="font-weight:bold;">Name</td><td style="text-align:right;">Hours</td></tr><tr style="height:21px;"><td><a class="in-cell-link" target="_blank" href="https://example.org/">Ana</a></td><td style="text-align:right;">3</td></tr></tbody></table></google-sheets-html-origin>`;
  expect(await read(sheets)).toBe('| Name | Hours |\n| --- | --: |\n| [Ana](https://example.org/) | 3 |');
});

test('Gmail: lines stay lines, an empty one separates paragraphs, and hidden content is dropped', async () => {
  const html = `<div dir="ltr"><div style="display:none;max-height:0">Preview text</div>Hi Bo,<div><br></div><div>two lines<br></div><div>of one thought, 2 * 3 * 4 &amp; file_name.txt</div><div><br></div><div><b>Ana</b></div></div><img src="https://track.example/open?u=1" width="1" height="1">`;
  expect(await read(html)).toBe('Hi Bo,\n\ntwo lines\nof one thought, 2 * 3 * 4 & file_name.txt\n\n**Ana**');
});

test('a web page: code with its language, quotes, rules, and no sign that only links to a heading', async () => {
  const html = `<meta charset='utf-8'><h2 style="font-weight: 600;"><a class="anchor" aria-hidden="true" href="#use"><svg><path d="M0 0"></path></svg></a>Use</h2><pre><code class="language-js">const a = 1;

  b();
</code></pre><blockquote><p>said</p></blockquote><hr><p>Press <kbd>Esc</kbd> or <code>q</code>.</p><table role="presentation"><tr><td><p>laid out</p></td><td><p>in columns</p></td></tr></table>`;
  expect(await read(html)).toBe(
    '## Use\n\n```js\nconst a = 1;\n\n  b();\n```\n\n> said\n\n---\n\nPress `Esc` or `q`.\n\nlaid out\n\nin columns',
  );
});

test('emphasis markers go only where Markdown parses them: not at spaces, and not between a letter and a full stop', async () => {
  expect(await read('<p>a<b> bold </b>b <b>Note:</b>text <i><b>「重要」</b></i>です</p>')).toBe(
    'a **bold** b **Note**:text 「_**重要**_」です',
  );
});

test('text that looks like Markdown syntax stays text', async () => {
  expect(
    await read('<p># no heading <b>x</b></p><p>- no list</p><p>1. no list</p><p>[a](b) &lt;b&gt;</p>'),
  ).toBe('\\# no heading **x**\n\n\\- no list\n\n1\\. no list\n\n\\[a]\\(b) \\<b>');
});

test('malicious HTML has no effect: no script, no executable link, no request, no freeze', async () => {
  const asked = vi.spyOn(globalThis, 'fetch');
  const before = performance.getEntriesByType('resource').length;
  const html = `<script>harmed = 1</script><img src=x onerror="harmed = 2"><img src="/never-asked-for.png"><svg onload="harmed = 3"><script>harmed = 4</script></svg><p onclick="harmed = 5"><a href="javascript:harmed=6">run</a> <a href=" java&#10;script:harmed=7">this</a> <a href="data:text/html,x">or that</a></p><iframe srcdoc="<script>parent.harmed = 8</script>"></iframe><math><mtext><table><mglyph><style><!--</style><img title="--&gt;&lt;img src=1 onerror=harmed=9&gt;">`;
  const { markdown } = await markdownFromHtml(html);
  expect(markdown).toContain('run this or that');
  expect(markdown).not.toMatch(/script:|data:|onerror/);
  expect('harmed' in globalThis).toBe(false);
  expect(asked).not.toHaveBeenCalled();
  expect(performance.getEntriesByType('resource').length).toBe(before);
});

test('megabytes of style and deep nesting leave the words', { tags: 'slow' }, async () => {
  const style = `<style>${'.x{color:red}'.repeat(400_000)}</style>`;
  expect(await read(`${style}<p style="${'color:red;'.repeat(100_000)}">words</p>`)).toBe('words');
  expect(await read(`${'<div>'.repeat(20_000)}deep`)).toBe('deep');
  expect(await read(`${'<ul><li>'.repeat(3000)}deep`)).toContain('deep');
});

test('pictures come with the text if they are at hand; the others become links, and are counted', async () => {
  const html = `<p><img src="data:image/png;base64,AAAA" alt="Map"> <img src="https://example.org/a(1).png"> <img src="file:///C:/clip_image001.png" alt="Chart"></p>`;
  const take = vi.fn(({ source }: { source: string }) =>
    Promise.resolve(source.startsWith('data:') ? ['peerloom:0', 'peerloom:1'] : undefined),
  );
  expect(await markdownFromHtml(html, take)).toEqual({
    markdown: '![Map](peerloom:0)\n![Map](peerloom:1) ![Picture](https://example.org/a%281%29.png) Chart',
    isPlain: false,
    linked: 1,
    anchors: {},
    missing: 1,
  });
  expect(take).toHaveBeenCalledTimes(3);
});

test.each([
  [
    '<p>10<sup>6</sup> l of H<sub>2</sub>O on the 1<sup>st</sup>, e<sup>ix</sup></p>',
    '10⁶ l of H₂O on the 1st, e^(ix)',
  ],
  ['<p>10<span style="vertical-align:super">-3</span></p>', '10⁻³'],
  ['<table><caption>Until May</caption><tr><td>a</td></tr></table>', 'Until May\n\na'],
  [
    '<h2 style="mso-list:l0 level2 lfo1"><span style="mso-list:Ignore">1.2<span>&nbsp; </span></span>Water</h2>',
    '## 1.2 Water',
  ],
  [
    '<ul class="to-do-list"><li><div class="checkbox checkbox-on"></div> <span class="to-do-children-checked">Rope</span></li><li><div class="checkbox checkbox-off"></div> <span class="to-do-children-unchecked">Oars</span></li></ul>',
    '- [x] Rope\n- [ ] Oars',
  ],
  ['<ul class="inline-task-list"><li class="checked">Rope</li><li>Oars</li></ul>', '- [x] Rope\n- [ ] Oars'],
  ['<ol><li data-list="unchecked"><p>Oars</p></li></ol>', '1. [ ] Oars'],
])('the meaning of %s is kept', async (html, markdown) => {
  expect(await read(html)).toBe(markdown);
});

test.for([
  ['<p>10<sup>6</sup> l of CO<sub>2</sub></p>', '10⁶ l of CO₂'],
  ['<p>Take 1<math><mfrac><mn>3</mn><mn>4</mn></mfrac></math> l</p>', 'Take 1<!---->$\\frac{3}{4}$ l'],
  [
    '<math><mo>(</mo><mfrac linethickness="0"><mn>6</mn><mn>2</mn></mfrac><mo>)</mo></math>',
    '$\\left({6\\atop 2}\\right)$',
  ],
  ['<math><mover><mi>A</mi><mo>¯</mo></mover></math>', '$\\overline{A}$'],
  [
    '<span class="mwe-math-element"><span style="display:none"><math alttext="{\\displaystyle \\binom{6}{2}}"></math></span><img src="https://example.org/f.svg"></span>',
    '$\\binom{6}{2}$',
  ],
  [
    '<table><tr><th>Rule</th><th>Paid</th></tr><tr><td><math><semantics><mi>x</mi><annotation encoding="application/x-tex">|x|</annotation></semantics></math></td><td><div class="checkbox checkbox-on"></div></td></tr></table>',
    '| Rule | Paid |\n| --- | --- |\n| $\\|x\\|$ | ☑ |',
  ],
  [
    '<p><math><semantics><msup><mi>x</mi><mn>2</mn></msup><annotation>x^2</annotation></semantics></math><span class="katex-html">x2</span></p>',
    '$x^2$',
  ],
  ['<iframe title="Film" src="https://example.org/a"></iframe>', '[Film](https://example.org/a)'],
  ['<p>Ask <a href="tel:+15555550100">Bo</a></p>', 'Ask Bo (+15555550100)'],
  ['<p><x-price>12 euros</x-price></p><menu><li>Tea</li></menu>', '12 euros\n\n- Tea'],
  [
    '<ul style="--en-todo:true;"><li style="--en-checked:true;"><div>Pay</div></li><li><div>Order</div></li></ul>',
    '- [x] Pay\n- [ ] Order',
  ],
  [
    '<div style="--en-codeblock:true"><div>if a:</div><div><br></div><div>  b</div></div>',
    '```\nif a:\n\n  b\n```',
  ],
  ['<p><span style="font-family:Consolas">if a:<br>&nbsp;&nbsp;b</span></p>', '```\nif a:\n  b\n```'],
] as const)('what a person saw arrives: %s', async ([html, markdown]) => {
  expect(await read(html)).toBe(markdown);
});

test('a drawing with words is reported as missing, and its words stay', async () => {
  const page = await markdownFromHtml('<p><svg><g><text>Sales</text></g></svg></p>');
  expect(page).toMatchObject({ markdown: 'Sales', missing: 1 });
});
