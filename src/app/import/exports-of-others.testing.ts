/**
 * Files as other programs write them, each modelled on an export of that program: their marks, their order
 * and their encodings, with text of our own. The first lines say what is typical.
 */
import { strToU8, zipSync } from 'fflate';
import { encodedIn } from './encoded.testing.ts';
import type { Brought } from '../documents/incoming.ts';

const pngOf = (data: string): Uint8Array<ArrayBuffer> =>
  Uint8Array.from(atob(data), letter => letter.charCodeAt(0));
const start = 'iVBORw0KGgoAAAANSUhEUgAAAAEAAAABCAYAAAAfFcSJAAAADUlEQVR42';
export const greyDot = pngOf(`${start}mNk+M9QDwADhgGAWjR9awAAAABJRU5ErkJggg==`);
export const redDotData = `${start}mP8z8BQDwAEhQGAhKmMIQAAAABJRU5ErkJggg==`;

export const brought = (path: string, content: string | Uint8Array<ArrayBuffer>): Brought => ({
  path,
  file: new Blob([content]),
});

/** A folder of notes with settings of the program beside them, names as links, and pictures anywhere. */
export const obsidianVault: readonly Brought[] = [
  brought('Vault/.obsidian/app.json', '{"livePreview":true}'),
  brought(
    'Vault/Home.md',
    '---\ntags: [start]\ncssclasses:\n  - wide\n---\nSee [[Lake]], [[Trips/Summer|the summer]] and [[Lake#Shore]].\n\n![[Pasted image 20260304.png|300]]\n\n- [ ] call [[Nobody yet]]\n',
  ),
  brought(
    'Vault/Lake.md',
    '# The lake\n\n## Shore\n\nBack [[Home]]. %%only for me%% ^note1\n\n> [!tip] Wind\n> From the west.\n',
  ),
  brought(
    'Vault/Trips/Summer.md',
    'Été à la mer, [carte](../files/Map%20of%20the%20lake.png) ![carte](../files/Map%20of%20the%20lake.png)\n',
  ),
  brought('Vault/Trips/Лето.md', '## План\n\nСмотри [[Summer]].\n'),
  brought('Vault/files/Pasted image 20260304.png', greyDot),
  brought('Vault/files/Map of the lake.png', pngOf(redDotData)),
  brought('Vault/files/Unused.png', greyDot),
];

const [trip, packing, tasks] = ['1a', '2b', '3c'].map(pair => pair.repeat(16));

/** A zip in a zip; ids in names; tables as CSV, twice; the rows of a table as pages. */
export function notionExport(): Uint8Array<ArrayBuffer> {
  const inner = zipSync({
    [`Trip ${trip}.md`]: strToU8(
      `# Trip\n\nOwner: Ana\nStatus: Soon\n\n[Packing list](Trip/Packing%20list%20${packing}.md)\n\n![map.png](Trip/map.png)\n\n[Tasks](Trip/Tasks%20${tasks}.csv)\n`,
    ),
    'Trip/map.png': greyDot,
    [`Trip/Packing list ${packing}.md`]: strToU8(
      `# Packing list\n\n- [ ]  tent\n- [x]  rope\n    - 12 m\n\n<aside>\n💡 Back to [Trip](../Trip%20${trip}.md)\n\n</aside>\n`,
    ),
    [`Trip/Tasks ${tasks}.csv`]: strToU8('\ufeffName,Status\nBook the ferry,Done\n'),
    [`Trip/Tasks ${tasks}_all.csv`]: strToU8(
      '\ufeffName,Status,Tags\nBook the ferry,Done,"sea, early"\n買い物,To do,\n',
    ),
  });
  return zipSync({ 'Export-0a1b-Part-1.zip': [inner, { level: 0 }] });
}

export interface Sample {
  /** The program, and what is particular. */
  readonly from: string;
  readonly path: string;
  readonly text: string;
  /** The file, if it is not simply this text in UTF-8. */
  readonly bytes?: Uint8Array<ArrayBuffer>;
  /** Its name in the list of documents. */
  readonly title: string;
  /** What it leaves as, if it is in another dialect. */
  readonly translated?: string;
}

const windows = (encoding: string, text: string): Uint8Array<ArrayBuffer> =>
  encodedIn(encoding, text.replaceAll('\n', '\r\n'));

const wordText =
  'Sitzung am 3. März\n\n„Größere Räume“ – Herr Müller prüft’s.\n\n\t1.\tStühle\n\t2.\tTische (ca. 40 €)\n';
const notepadText = '# Café\n\nCrème brûlée, 4 €\n';
const russianText = 'Сад\n\nПосадить яблони и груши до мая.\n';

/** Each becomes one page, and leaves with the same text. */
export const samples: readonly Sample[] = [
  {
    from: 'Obsidian: front matter, callouts, comments, ids of blocks',
    path: 'Callouts.md',
    title: 'Callouts',
    text: '---\naliases:\n  - Boxes\ntags: [help]\ncreated: 2026-03-04T10:00\n---\n> [!note]- Folded\n> Text ==marked== here.\n\n%% for me %%\n\nA line. ^abc123\n\n- [/] half done\n',
    translated:
      '---\naliases:\n  - Boxes\ntags: [help]\ncreated: 2026-03-04T10:00\n---\n> [!NOTE]\n> **Folded**\n> Text marked here.\n\n<!-- for me -->\n\nA line.\n\n- [/] half done\n',
  },
  {
    from: 'Obsidian: a daily note in Czech',
    path: '2026-03-04.md',
    title: '2026-03-04',
    text: 'Příliš žluťoučký kůň.\n\n#deník #práce\n\n- [ ] koupit chléb 📅 2026-03-05\n',
  },
  {
    from: 'Notion: a page with properties and nested lists of four spaces',
    path: `Reading list ${trip}.md`,
    title: 'Reading list',
    text: '# Reading list\n\nOwner: Ana\nDue: March 4, 2026\n\n- One\n    - Two\n        - Three\n\n---\n\n<aside>\n💡 A tip\n\n</aside>\n',
    translated:
      '# Reading list\n\nOwner: Ana\nDue: March 4, 2026\n\n- One\n    - Two\n        - Three\n\n---\n\n> [!NOTE]\n> 💡 A tip\n',
  },
  {
    from: 'Notion: Japanese',
    path: `買い物 ${packing}.md`,
    title: '買い物',
    text: '# 買い物\n\n- [ ]  牛乳\n- [x]  パン\n\n**合計:** 500円\n',
  },
  {
    from: 'Joplin: Markdown with front matter',
    path: 'Boat.md',
    title: 'Boat: what is left',
    text: '---\ntitle: "Boat: what is left"\nupdated: 2026-03-04 09:10:11Z\ncreated: 2026-03-01 08:00:00Z\nlatitude: 47.55000000\nlongitude: 9.30000000\naltitude: 0.0000\n---\n\nSand it, then paint it.\n\n&nbsp;\n',
  },
  {
    from: 'Joplin: Arabic',
    path: 'قائمة.md',
    title: 'قائمة',
    text: '- [ ] خبز\n- [ ] حليب\n\nغداً في **السوق**.\n',
  },
  {
    from: 'HedgeDoc: tags, boxes, a table of contents',
    path: 'minutes.md',
    title: 'Minutes',
    text: '# Minutes\n\n###### tags: `club` `2026`\n\n[TOC]\n\n:::info\nNext time: **Friday**\n:::\n\n$a^2 + b^2$\n',
    translated:
      '# Minutes\n\n###### tags: `club` `2026`\n\n[TOC]\n\n> [!NOTE]\n> Next time: **Friday**\n\n$a^2 + b^2$\n',
  },
  {
    from: 'HedgeDoc: slides in Chinese',
    path: 'slides.md',
    title: '计划',
    text: '---\ntitle: 计划\ntype: slide\nslideOptions:\n  transition: fade\n---\n\n# 第一页\n\n---\n\n## 第二页\n\n- 山\n- 水\n',
  },
  {
    from: 'Google Docs: escaped marks, and two spaces at the ends of lines',
    path: 'Agenda.md',
    title: '**Agenda**',
    text: '# **Agenda**\n\n1\\. Welcome  \n2\\. Budget \\- draft\n\n| Who | What |\n| :---- | :---- |\n| Ana | 2 \\+ 2 |\n',
  },
  {
    from: 'Google Docs: Hindi',
    path: 'योजना.md',
    title: 'यात्रा',
    text: '# यात्रा\n\n* झील  \n* पहाड़\n',
  },
  {
    from: 'Word: plain text of Windows',
    path: 'Sitzung.txt',
    title: 'Sitzung',
    text: wordText.replace(/^\t/gm, '\u00a0'.repeat(4)),
    bytes: windows('windows-1252', wordText),
  },
  {
    from: 'Notepad: Unicode',
    path: 'menu.txt',
    title: 'Café',
    text: notepadText,
    bytes: Uint8Array.from([0xff, 0xfe, ...windows('utf-16le', notepadText)]),
  },
  {
    from: 'Notepad: Russian in the encoding of its Windows, which one has to be asked for',
    path: 'Сад.txt',
    title: 'Сад',
    text: russianText,
    bytes: windows('windows-1251', russianText),
  },
  {
    from: 'Google Docs: a web page, whose style sheet says what is bold, and whose lists are flat',
    path: 'Regatta.html',
    title: 'Regatta',
    text: '# Regatta\n\n## Ώρες\n\nStart at **nine**, _not_ ten: [the map](https://example.org/map)\n\n- Boats\n  - Möwe\n- Crew\n\n1. Rig\n2. Sail\n',
    bytes: strToU8(
      '<html><head><meta content="text/html; charset=UTF-8" http-equiv="content-type"><style type="text/css">@import url(https://example.org/f.css);ul.lst-kix_a1-0{list-style-type:none}.lst-kix_a1-0>li:before{content:"\\0025cf   "}.c1{font-weight:700}.c2{color:#000000;font-weight:400;font-style:normal}.c3{font-style:italic}.title{font-size:26pt}</style></head>' +
        '<body class="c5 doc-content"><p class="c4 title" id="h.x1"><span class="c2">Regatta</span></p><h2 class="c4" id="h.x2"><span>&#911;&rho;&epsilon;&sigmaf;</span></h2>' +
        '<p class="c4"><span class="c2">Start at </span><span class="c1">nine</span><span>, </span><span class="c3">not</span><span>&nbsp;ten: </span><span class="c6"><a class="c7" href="https://www.google.com/url?q=https://example.org/map&amp;sa=D&amp;source=editors">the map</a></span></p><p class="c4 c8"><span class="c2"></span></p>' +
        '<ul class="c9 lst-kix_a1-0 start"><li class="c4 li-bullet-0"><span class="c2">Boats</span></li></ul><ul class="c9 lst-kix_a1-1 start"><li class="c4 li-bullet-0"><span class="c2">M&ouml;we</span></li></ul><ul class="c9 lst-kix_a1-0"><li class="c4 li-bullet-0"><span class="c2">Crew</span></li></ul>' +
        '<ol class="c9 lst-kix_b2-0 start" start="1"><li class="c4 li-bullet-0"><span>Rig</span></li><li class="c4 li-bullet-0"><span>Sail</span></li></ol></body></html>',
    ),
  },
  {
    from: 'Word: a web page in Polish, in the encoding that it names',
    path: 'Zebranie.htm',
    title: 'Zebranie',
    text: '# Zebranie\n\nKto weźmie **łódź** i żagle?\n\n1. Wiosła\n2. Śledzie\n',
    bytes: windows(
      'windows-1250',
      '<html xmlns:o="urn:schemas-microsoft-com:office:office">\n<head>\n<meta http-equiv=Content-Type content="text/html; charset=windows-1250">\n<link rel=File-List href="Zebranie_pliki/filelist.xml">\n<!--[if gte mso 9]><xml><o:DocumentProperties><o:Author>Ana</o:Author></o:DocumentProperties></xml><![endif]-->\n<style>\n<!--\np.MsoNormal\n\t{margin:0cm;}\n-->\n</style>\n</head>\n<body lang=PL>\n<div class=WordSection1>\n<p class=MsoTitle>Zebranie<o:p></o:p></p>\n<p class=MsoNormal>Kto weźmie <b>łódź</b> i\nżagle?<o:p></o:p></p>\n' +
        ['Wiosła', 'Śledzie']
          .map(
            (item, n) =>
              `<p class=MsoListParagraph style='text-indent:-18.0pt;mso-list:l0 level1 lfo1'><![if !supportLists]><span\nstyle='mso-list:Ignore'>${String(n + 1)}.<span style='font:7.0pt "Times New Roman"'>&nbsp;&nbsp;&nbsp;\n</span></span><![endif]>${item}<o:p></o:p></p>\n`,
          )
          .join('') +
        '</div>\n</body>\n</html>\n',
    ),
  },
  {
    from: 'Word: a filtered web page, whose lists are only marks and margins',
    path: 'Courses.htm',
    title: 'Courses',
    text: 'À acheter\n\n- Crème\n  - épaisse\n- Œufs\n',
    bytes: windows(
      'windows-1252',
      '<html>\n<head>\n<meta name=Generator content="Microsoft Word 15 (filtered)">\n</head>\n<body lang=FR>\n<div class=WordSection1>\n<p class=MsoNormal>À acheter</p>\n' +
        `<p class=MsoListParagraphCxSpFirst style='text-indent:-18.0pt'><span\nstyle='font-family:Symbol'>·<span style='font:7.0pt "Times New Roman"'>&nbsp;&nbsp;&nbsp;\n</span></span>Crème</p>\n` +
        `<p class=MsoListParagraphCxSpMiddle style='margin-left:72.0pt;text-indent:-18.0pt'><span\nstyle='font-family:"Courier New"'>o<span style='font:7.0pt "Times New Roman"'>&nbsp;&nbsp;\n</span></span>épaisse</p>\n` +
        `<p class=MsoListParagraphCxSpLast style='text-indent:-18.0pt'><span\nstyle='font-family:Symbol'>·<span style='font:7.0pt "Times New Roman"'>&nbsp;&nbsp;&nbsp;\n</span></span>Œufs</p>\n</div>\n</body>\n</html>\n`,
    ),
  },
  {
    from: 'LibreOffice: a web page in Hebrew, with a table',
    path: 'תורנות.html',
    title: 'תורנות',
    text: '# תורנות\n\n| מי | מתי |\n| --- | --- |\n| דנה | שבת |\n',
    bytes: strToU8(
      '<!DOCTYPE html>\n<html>\n<head>\n\t<meta http-equiv="content-type" content="text/html; charset=utf-8"/>\n\t<title>Untitled 1</title>\n\t<style type="text/css">\n\t\t@page { size: 21cm 29.7cm }\n\t</style>\n</head>\n<body lang="he-IL" dir="rtl"><h1 class="western">\nתורנות</h1>\n<table width="100%" cellpadding="4">\n\t<col width="128*"/>\n\t<tr valign="top">\n\t\t<td><p>מי</p>\n\t\t</td>\n\t\t<td><p>מתי</p>\n\t\t</td>\n\t</tr>\n\t<tr>\n\t\t<td><p>דנה</p></td>\n\t\t<td><p>שבת</p></td>\n\t</tr>\n</table>\n<p><br/>\n</p>\n</body>\n</html>',
    ),
  },
  {
    from: 'GitHub: badges, HTML and comments',
    path: 'README.md',
    title: 'tool',
    text: '<!-- badges -->\n# tool\n\n[![build](https://example.org/b.svg)](https://example.org/)\n\n<details><summary>More</summary>\n\nYes.\n\n</details>\n',
    translated:
      '<!-- badges -->\n# tool\n\n[![build](https://example.org/b.svg)](https://example.org/)\n\n**More**\n\nYes.\n',
  },
  {
    from: 'Jekyll: a post',
    path: '2026-03-04-garden.md',
    title: 'Garden plan',
    text: "---\nlayout: post\ntitle:  'Garden plan'\ndate:   2026-03-04 10:00:00 +0100\n---\n\nDig first.\n\n{% highlight ruby %}\nputs 1\n{% endhighlight %}\n",
  },
  {
    from: 'Apple Notes, through a converter: Korean, letters taken apart',
    path: '메모.md'.normalize('NFD'),
    title: '메모',
    text: '할 일\n\n- 우유\n- 빵\n',
  },
];

/** Each becomes a board; `cards`: what it has afterwards; `csv`: the lines with which it leaves. */
export const tables: readonly {
  readonly from: string;
  readonly path: string;
  readonly bytes: Uint8Array<ArrayBuffer>;
  readonly cards: readonly string[];
  readonly csv: string;
}[] = [
  {
    from: 'Excel in German',
    path: 'Packliste.csv',
    bytes: windows('windows-1252', 'Gegenstand;Preis\nZelt;89,90\nGrüne Schnüre;4,50\n'),
    cards: ['Zelt', 'Grüne Schnüre'],
    csv: 'Gegenstand,Preis\r\nZelt,89.9\r\nGrüne Schnüre,4.5',
  },
  {
    from: 'Excel: Unicode text',
    path: 'Packing.txt.tsv',
    bytes: Uint8Array.from([0xff, 0xfe, ...windows('utf-16le', 'Name\tCount\nTent\t1\n"Rope, 12 m"\t2\n')]),
    cards: ['Tent', 'Rope, 12 m'],
    csv: 'Name,Count\r\nTent,1\r\n"Rope, 12 m",2',
  },
  {
    from: 'Google Sheets',
    path: 'Tasks - Sheet1.csv',
    bytes: strToU8('Task,Status,Notes\nPaint,Doing,"two\nlines"\nSand,Done,'),
    cards: ['Paint', 'Sand'],
    csv: 'Column,Card,Note,Tags,People\r\nDoing,Paint,"two\nlines",,\r\nDone,Sand,,,',
  },
  {
    from: 'Trello',
    path: 'board.csv',
    bytes: strToU8('Card ID,Card Name,Labels,List Name\r\n1,Ферма,"green, sea",Doing\r\n2,Lac,,Done\r\n'),
    cards: ['Ферма', 'Lac'],
    csv: 'Column,Card Name,Note,Tags,People,Card ID\r\nDoing,Ферма,,"sea, green",,1\r\nDone,Lac,,,,2',
  },
];
