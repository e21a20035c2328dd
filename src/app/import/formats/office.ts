/**
 * The zip container of `.docx` and `.xlsx`. mammoth unzips without checking CRCs or sizes, so
 * the parts are checked here and handed on uncompressed.
 */
import { strFromU8, strToU8, zipSync } from 'fflate';
import { openArchive } from '../archive.ts';
import { Refusal, bytesOf, reasonOf } from '../member.ts';
import { isCompoundFile } from '../signatures.ts';

/** A parsed tree takes some ten times the memory of its XML. */
const xmlBytesMax = 64 * 1024 * 1024;
const partsBytesMax = 256 * 1024 * 1024;

export interface OfficeFile {
  /** `rewrite` changes the text of the parts whose paths match. */
  readonly zip: (path?: RegExp, rewrite?: (xml: string) => string) => Uint8Array<ArrayBuffer>;
  /** The text of the parts whose paths match. */
  readonly xml: (path: RegExp) => string[];
  readonly part: (path: string) => string | undefined;
}

export async function openOfficeFile(bytes: Uint8Array<ArrayBuffer>): Promise<OfficeFile> {
  if (isCompoundFile(bytes)) throw new Refusal('locked-or-old');
  const members = await openArchive(new Blob([bytes])).catch((error: unknown) => {
    throw new Refusal(reasonOf(error) === 'broken-archive' ? 'damaged' : reasonOf(error), error);
  });
  const sizeOf = (path: RegExp): number =>
    members.reduce((sum, member) => sum + (path.test(member.path) ? member.size : 0), 0);
  if (sizeOf(/\.(?:xml|rels)$/) > xmlBytesMax || sizeOf(/./) > partsBytesMax) throw new Refusal('too-large');
  const parts: [string, Uint8Array][] = [];
  for (const member of members) parts.push([member.path, await bytesOf(member)]);
  return {
    zip: (path, rewrite) =>
      zipSync(
        Object.fromEntries(
          parts.map(([name, part]) => [
            name,
            rewrite !== undefined && path?.test(name) === true ? strToU8(rewrite(strFromU8(part))) : part,
          ]),
        ),
        { level: 0 },
      ),
    part: path => {
      const [, part] =
        parts.find(([name]) => name.replaceAll('\\', '/').toLowerCase() === path.toLowerCase()) ?? [];
      return part && new TextDecoder(part[0] === 0xff ? 'utf-16le' : 'utf-8').decode(part);
    },
    xml: path => parts.filter(([name]) => path.test(name)).map(([, part]) => new TextDecoder().decode(part)),
  };
}
