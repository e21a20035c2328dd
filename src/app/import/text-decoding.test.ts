import { describe, expect, test } from 'vitest';
import { encodedIn } from './encoded.testing.ts';
import { decodeText } from './text-decoding.ts';

const utf8 = (text: string) => new TextEncoder().encode(text);
const withMark = (mark: readonly number[], bytes: Uint8Array) => Uint8Array.from([...mark, ...bytes]);
const textOf = (bytes: Uint8Array) => {
  const decoded = decodeText(bytes);
  return decoded.type === 'text' ? decoded.text : decoded.type;
};

test.each([
  ['UTF-8', utf8('Café 東京 שלום'), 'Café 東京 שלום'],
  ['UTF-8 with its mark', withMark([0xef, 0xbb, 0xbf], utf8('Café')), 'Café'],
  ['UTF-16 as Notepad writes it', withMark([0xff, 0xfe], encodedIn('utf-16le', 'Café 東京')), 'Café 東京'],
  ['UTF-16 of old Macs', withMark([0xfe, 0xff], encodedIn('utf-16be', 'Привет')), 'Привет'],
  ['a log with colour codes', utf8('\x1b[1mdone\x1b[0m'), '\x1b[1mdone\x1b[0m'],
  ['no letters at all', new Uint8Array(), ''],
  ['line ends of Windows and of old Macs', utf8('a\r\nb\rc\n'), 'a\nb\nc\n'],
])('reads %s', (_name, bytes, text) => {
  expect(textOf(bytes)).toBe(text);
});

test.each([
  'Crème brûlée, 4 € – l’été à Besançon',
  'Grüße aus Köln, 20 °C, 15 m² für Straßenmusiker',
  '¿Dónde está el señor Núñez? En la 1ª planta',
  'Smørrebrød på øen, æbler og blåbær',
  'São João não é só um coração',
  'Plain words, “quoted” – and nothing else…',
])('reads Windows-1252: %s', text => {
  expect(textOf(encodedIn('windows-1252', text))).toBe(text);
});

test.each([
  ['windows-1251', 'Привет, как дела? Это заметка о саде.'],
  ['windows-1250', 'Příliš žluťoučký kůň úpěl ďábelské ódy'],
  ['windows-1250', 'Zażółć gęślą jaźń, proszę bardzo'],
  ['windows-1251', 'Иван,Bring the cake,2027-03-04'],
  ['windows-1250', 'Małgorzata,Bring the cake,2027-03-04'],
  ['windows-1253', 'Καλημέρα, αυτό είναι ένα σημείωμα'],
  ['shift_jis', '今日は天気がいいです。買い物リスト'],
  ['gb18030', '今天天气很好,我们去公园。'],
  ['macintosh', 'Le café est fermé cet été'],
])('asks about the encoding of %s text, and offers the right reading: %s', (encoding, text) => {
  const bytes = encodedIn(encoding, text);
  const decoded = decodeText(bytes);
  expect(decoded.type).toBe('unsure');
  if (decoded.type === 'unsure') expect(decoded.readings.map(({ sample }) => sample)).toContain(text);
  expect(decodeText(bytes, encoding)).toEqual({ type: 'text', text, isDamaged: false });
});

describe('damaged input', () => {
  test('a few broken letters do not change the others', () => {
    const bytes = utf8('Café, crème, thé, été, à, ça, où et Noël, déjà fêté');
    bytes[4] = 0xff;
    expect(decodeText(bytes)).toMatchObject({ type: 'text', isDamaged: true });
    expect(textOf(bytes)).toContain('crème, thé, été');
  });

  test('a picture or a program is no text, whatever it is called', () => {
    expect(textOf(Uint8Array.of(0x89, 0x50, 0x4e, 0x47, 13, 10, 26, 10, 0, 0, 0, 13))).toBe('binary');
    expect(textOf(Uint8Array.from({ length: 5000 }, (_, n) => (n * 7919) % 256))).toBe('binary');
    expect(textOf(Uint8Array.from({ length: 5000 }, (_, n) => 1 + ((n * 7919) % 255)))).toBe('binary');
  });
});
