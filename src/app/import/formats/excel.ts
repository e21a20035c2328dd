/**
 * The sheets of an `.xlsx` as Excel displays them, as CSV. numfmt applies the number formats, but dates are read by value. What is
 * hidden stays out, because an import is shared with every member.
 */
import { format, getFormatFromId, isDateFormat } from 'numfmt';
import Papa from 'papaparse';
import type { Flaw, NamedPart } from '../../documents/incoming.ts';
import { columnsMax, rowsMax } from '../../documents/list.ts';
import { headerRowMax } from '../../documents/table-layout.ts';
import { Refusal, reasonOf } from '../member.ts';
import { openOfficeFile, type OfficeFile } from './office.ts';
import { attribute, rootOf, select, type Element } from './xml.ts';
import { inScript, readsOnTheLine, type Script } from '../../documents/html/raised-text.ts';

interface Workbook {
  readonly strings: readonly string[];
  /** By cell style. */
  readonly formats: readonly string[];
  /** Days from 1900 to the start of its date system. */
  readonly epoch: number;
}
export interface Sheet {
  readonly name: string;
  readonly csv: string;
  readonly flaws: Flaw[];
}

const isOn = (element: Element, name: string): boolean => /^(?:1|true)$/.test(attribute(element, name) ?? '');
const isHidden = (element: Element, size: string): boolean =>
  isOn(element, 'hidden') || Number(attribute(element, size)) === 0;
const skipped = (what: NamedPart, names: readonly string[]): Flaw[] =>
  names.length === 0 ? [] : [{ type: 'skipped-named', what, names }];

/** `B3` is column 2, row 3. */
function positionOf(reference = ''): [column: number, row: number] {
  const letters = reference.match(/[A-Z]/g) ?? [];
  return [
    [...letters].reduce((sum, letter) => 26 * sum + letter.charCodeAt(0) - 64, 0),
    Number(reference.replace(/\D/g, '')),
  ];
}

function textOfRun(run: Element): string {
  const text = select(run, 't')
    .map(one => one.text)
    .join('');
  const script = /^su(?:per|b)/.exec(attribute(select(run, 'rPr', 'vertAlign')[0], 'val') ?? '')?.[0] as
    | Script
    | undefined;
  return script === undefined || readsOnTheLine(text) ? text : inScript(text, script);
}

/** Without phonetic hints. */
const stringOf = (item: Element): string =>
  [item, ...select(item, 'r')]
    .map(textOfRun)
    .join('')
    .replace(/_x([\dA-F]{4})_/gi, (_, code: string) => String.fromCharCode(parseInt(code, 16)));

function relationsOf(file: OfficeFile, path: string) {
  return select(rootOf(file.part(path.replace(/[^/]*$/, '_rels/$&.rels'))), 'Relationship').map(
    ({ attributes: { Id, Type = '', Target = '' } }) => ({
      id: Id,
      type: Type.split('/').at(-1),
      target: Target,
      path: Target.startsWith('/')
        ? Target.slice(1)
        : path.replace(/[^/]*$/, '') + Target.replace(/^\.\//, ''),
    }),
  );
}

function formatsOf(styles: Element): string[] {
  const custom = new Map(
    select(styles, 'numFmts', 'numFmt').map(({ attributes }) => [
      Number(attributes.numFmtId),
      attributes.formatCode,
    ]),
  );
  return select(styles, 'cellXfs', 'xf').map(({ attributes }) => {
    const id = Number(attributes.numFmtId ?? 0);
    // These dates follow the computer's settings, which the file does not have.
    const isLocal = id === 14 || (id >= 27 && id <= 31) || (id >= 50 && id <= 58);
    return custom.get(id) ?? (isLocal ? 'yyyy-mm-dd' : id === 22 ? 'yyyy-mm-dd hh:mm' : getFormatFromId(id));
  });
}

/** A day or a time of day, in ISO form: its format may hide the year, or put the month first. Undefined for anything else. */
function byValue(pattern: string, value: number): string | undefined {
  if (!isDateFormat(pattern) || /\[[hms]+\]/i.test(pattern)) return undefined;
  const codes = pattern.replace(/"[^"]*"|\\.|\[[^\]]*\]/g, '');
  const parts = [];
  if (/(?<!d)dd?(?!d)/i.test(codes)) parts.push('yyyy-mm-dd');
  if (/h/i.test(codes)) parts.push('hh:mm:ss');
  return parts.length === 0 ? undefined : format(parts.join(' '), value, { nbsp: false }).replace(/:00$/, '');
}

/** Undefined: it cannot be read. */
function displayed(cell: Element, { strings, formats, epoch }: Workbook): string | undefined {
  const [type = 'n', stored = ''] = [attribute(cell, 't'), select(cell, 'v')[0]?.text];
  const pattern = formats[Number(attribute(cell, 's') ?? 0)] ?? 'General';
  if (pattern === ';;;') return '';
  if (type === 'inlineStr') return stringOf(select(cell, 'is')[0]);
  if (type === 'str' || type === 'e') return stored;
  if (stored === '') return select(cell, 'f').length > 0 ? undefined : '';
  if (type === 's') return strings[Number(stored)];
  if (type === 'b') return stored === '1' ? 'TRUE' : 'FALSE';
  const value =
    type === 'd'
      ? (Date.parse(stored.replace(/T[\d:.]+$/, '$&Z')) - Date.UTC(1899, 11, 30)) / 86_400_000
      : Number(stored);
  if (!Number.isFinite(value)) return undefined;
  // General depends on the column's width. All 15 digits keep a telephone number whole.
  const plain = type === 'd' ? stored : String(Number(value.toPrecision(15)));
  if (/^(?:general|@|)$/i.test(pattern)) return plain;
  try {
    const shift = type !== 'd' && isDateFormat(pattern) && !/\[[hms]+\]/i.test(pattern) ? epoch : 0;
    return byValue(pattern, value + shift) ?? format(pattern, value + shift, { nbsp: false }).trim();
  } catch {
    return plain;
  }
}

/** Parts beside a sheet's cells that are left out, by the type of their relation. */
const skippedRelations = [
  ['comments', 'comments'],
  ['drawing', 'charts'],
] as const;

function readSheet(file: OfficeFile, path: string, workbook: Workbook): Omit<Sheet, 'name'> {
  const sheet = rootOf(file.part(path));
  if (sheet === undefined) throw new Refusal('damaged');
  const hiddenRanges = select(sheet, 'cols', 'col').filter(column => isHidden(column, 'width'));
  const isShown = (x: number): boolean =>
    !hiddenRanges.some(({ attributes: { min, max } }) => x >= Number(min) && x <= Number(max));
  const rows = new Map<number, string[]>();
  const [hiddenColumns, hiddenRows, odd] = [new Set<string>(), new Set<string>(), new Set<string>()];
  let y = 0;
  for (const row of select(sheet, 'sheetData', 'row')) {
    y = Number(attribute(row, 'r') ?? y + 1);
    const [cells, isRowHidden] = [[] as string[], isHidden(row, 'ht')];
    let x = 0;
    for (const cell of select(row, 'c')) {
      const reference = attribute(cell, 'r');
      x = positionOf(reference)[0] || x + 1;
      const text = displayed(cell, workbook);
      if (text === '') continue;
      if (isRowHidden) hiddenRows.add(String(y));
      else if (!isShown(x)) hiddenColumns.add(reference?.replace(/\d/g, '') ?? String(x));
      else if (text === undefined || x > columnsMax) odd.add(reference ?? `R${String(y)}C${String(x)}`);
      else cells[x] = text;
    }
    if (cells.some(text => text.trim() !== '')) rows.set(y, cells);
  }
  if (rows.size > rowsMax + headerRowMax) throw new Refusal('too-many-rows');
  const relations = new Map(relationsOf(file, path).map(one => [one.id, one]));
  for (const link of select(sheet, 'hyperlinks', 'hyperlink')) {
    const [x, row] = positionOf(attribute(link, 'ref')?.split(':')[0]);
    const [cells, address = ''] = [rows.get(row), relations.get(attribute(link, 'id'))?.target];
    if (cells?.[x] !== undefined && !cells[x].includes(address.replace(/^mailto:|^https?:\/\/|\/$/g, '')))
      cells[x] += ` (${address})`;
  }
  // A merged cell holds for each of its rows. Values that it covers are not displayed.
  for (const merged of select(sheet, 'mergeCells', 'mergeCell')) {
    const [first, last] = attribute(merged, 'ref')?.split(':') ?? [];
    const [[left, top], [right, bottom]] = [positionOf(first), positionOf(last)];
    for (let row = top; row <= Math.min(bottom, top + rowsMax, y) && left <= columnsMax; row++) {
      const cells = rows.get(row)?.fill('', left + 1, right + 1);
      if (cells) cells[left] = rows.get(top)?.[left] ?? '';
    }
  }
  const width = Math.max(1, ...[...rows.values()].map(({ length }) => length));
  const columns = Array.from({ length: width - 1 }, (_, at) => at + 1).filter(isShown);
  return {
    csv:
      rows.size === 0
        ? ''
        : `sep=,\n${Papa.unparse([...rows.values()].map(cells => columns.map(x => cells[x] ?? '')))}`,
    flaws: [
      ...skipped('hidden-columns', [...hiddenColumns]),
      ...skipped('hidden-rows', [...hiddenRows]),
      ...skipped('unreadable-cells', [...odd]),
      ...skippedRelations
        .filter(([related]) => [...relations.values()].some(({ type }) => type === related))
        .map(([, what]): Flaw => ({ type: 'skipped', what })),
    ],
  };
}

/** Without empty sheets. The first one's flaws name the sheets that were skipped. */
export async function readExcel(bytes: Uint8Array<ArrayBuffer>): Promise<Sheet[]> {
  const file = await openOfficeFile(bytes);
  const main = relationsOf(file, '').find(({ type }) => type === 'officeDocument')?.path ?? 'xl/workbook.xml';
  const [root, relations] = [rootOf(file.part(main)), relationsOf(file, main)];
  if (root === undefined) throw new Refusal('damaged');
  const partOf = (name: string): Element =>
    rootOf(file.part(relations.find(({ type }) => type === name)?.path ?? `xl/${name}.xml`));
  const workbook = {
    strings: select(partOf('sharedStrings'), 'si').map(stringOf),
    formats: formatsOf(partOf('styles')),
    epoch: isOn(select(root, 'workbookPr')[0], 'date1904') ? 1462 : 0,
  };
  const [sheets, flaws]: [Sheet[], Flaw[]] = [[], []];
  let refusal: Refusal | undefined;
  for (const sheet of select(root, 'sheets', 'sheet')) {
    const { name = '', state = 'visible' } = sheet.attributes;
    const { path = '', type } = relations.find(({ id }) => id === attribute(sheet, 'id')) ?? {};
    try {
      if (state !== 'visible') flaws.push(...skipped('hidden-sheet', [name]));
      else if (type === 'chartsheet') flaws.push(...skipped('chart', [name]));
      else {
        const read = readSheet(file, path, workbook);
        if (read.csv === '') flaws.push(...read.flaws);
        else sheets.push({ name, ...read });
      }
    } catch (error) {
      refusal = new Refusal(reasonOf(error), error);
      flaws.push(...skipped(refusal.reason === 'damaged' ? 'damaged-sheet' : 'long-sheet', [name]));
    }
  }
  if (sheets.length === 0 && refusal) throw refusal;
  sheets[0]?.flaws.push(...flaws);
  return sheets;
}
