/** Every link, heading anchor and file path in the documentation leads somewhere. */
import { execFileSync } from 'node:child_process';
import { existsSync, readFileSync, readdirSync } from 'node:fs';
import { posix } from 'node:path';
import { micromark } from 'micromark';
import { gfmTable, gfmTableHtml } from 'micromark-extension-gfm-table';
import { expect, test } from 'vitest';
import { listedPages } from '../docs/site/contents.mjs';
import manifest from '../package.json' with { type: 'json' };
import { ROOT } from './run.mjs';

const GENERATED = /^(?:\..*|node_modules|dist.*|screenshots|test-results)$/;

function filesIn(folder: string): string[] {
  return readdirSync(posix.join(ROOT, folder), { withFileTypes: true }).flatMap(entry => {
    const path = posix.join(folder, entry.name);
    if (!entry.isDirectory()) return [path];
    return GENERATED.test(entry.name) && path !== 'e2e/screenshots' ? [] : [path, ...filesIn(path)];
  });
}
/** An archive counts as a folder. */
function filesInArchive(archive: string): string[] {
  const names = execFileSync('tar', ['-tzf', archive], { cwd: ROOT, encoding: 'utf8' }).split(/\/?\r?\n/);
  return names.map(name => posix.join(archive, name));
}
const onDisk = filesIn('.');
const files = [...onDisk, ...onDisk.filter(file => file.endsWith('.tar.gz')).flatMap(filesInArchive)];
const pages = onDisk.filter(file => file.endsWith('.md'));

const exists = (path: string): boolean => existsSync(posix.join(ROOT, path));
const read = (path: string): string => readFileSync(posix.join(ROOT, path), 'utf8');
/** A page is asked for again by every link to one of its headings. */
const htmlByMarkdown = new Map<string, string>();
function htmlOf(markdown: string): string {
  const html =
    htmlByMarkdown.get(markdown) ??
    micromark(markdown, {
      allowDangerousHtml: true,
      extensions: [gfmTable()],
      htmlExtensions: [gfmTableHtml()],
    });
  htmlByMarkdown.set(markdown, html);
  return html;
}
const captured = (text: string, pattern: RegExp): string[] =>
  [...text.matchAll(pattern)].map(([, first = '']) => first);

/** As GitHub derives them from headings. */
const anchorsOf = (page: string): string[] =>
  captured(htmlOf(read(page)), /<h\d>(.*?)<\/h\d>/gs).map(heading =>
    heading
      .toLowerCase()
      .replace(/<.*?>|&\w+;|[^\p{L}\p{N} _-]/gu, '')
      .replaceAll(' ', '-'),
  );

function brokenLinks(page: string, markdown: string): string[] {
  return captured(htmlOf(markdown), /<(?:a href|img src)="(?![a-z]+:)(.*?)"/g).filter(link => {
    const [path = '', anchor] = decodeURI(link).split('#');
    const target = path === '' ? page : posix.join(posix.dirname(page), path);
    return !exists(target) || (anchor !== undefined && !anchorsOf(target).includes(anchor));
  });
}

/** A source file by any ending of its path, or anything below one of the top folders. */
const PATH =
  /(?<![\w./*<>{}…@$-])((?:src|e2e|scripts|docs|bench|headless|signaling-server|examples)\/[\w./-]*\w|[\w.-][\w./-]*\.(?:ts|mjs|cjs|md)|(?<=`)[a-z][\w/-]*\/(?=`))(?![\w*{<…-]|[./][\w*{<…])/g;

/** Placeholders, a folder of a vault's data, and a protocol's label. */
const NOT_IN_REPOSITORY = /NAME|^lock\/$/;

function brokenPaths(page: string, markdown: string): string[] {
  // Links are checked above, and examples name files of the reader's own.
  const prose = markdown.replace(/^```[^]*?^```|\]\(.*?\)|https?:\S+/gm, ' ');
  return captured(prose, PATH).filter(path => {
    const ending = `/${path.replace(/\/$/, '')}`;
    if (GENERATED.test(path.split('/')[0] ?? '') || NOT_IN_REPOSITORY.test(path)) return false;
    const isNear = exists(path) || exists(posix.join(posix.dirname(page), path));
    return !isNear && !files.some(file => file.endsWith(ending));
  });
}

const SOURCE = /\.(?:[cm]?js|tsx?|json|html|css|go|rs|py|ya?ml|conf)$/;
/** Others' names, and the stems of limits. */
const NOT_IN_CODE = /^(?:uPlot|devDependency|shallowRef|autoLoad|frameBytes(?:InAll|PerAddress|PerRoom))$/;
let namesInCode: ReadonlySet<string> | undefined;

/** Names of several words, in backticks. A single word may be prose. */
function unknownNames(markdown: string): string[] {
  const sources = onDisk.filter(file => SOURCE.test(file) && !/-lock\.json$|docs\.test\.ts$/.test(file));
  namesInCode ??= new Set(sources.flatMap(file => read(file).match(/\b[a-zA-Z]+[A-Z]\w*/g) ?? []));
  return captured(markdown.replace(/^```[^]*?^```/gm, ' '), /`([^`\n]+)`/g)
    .flatMap(span => span.match(/\b[a-zA-Z][a-z]+(?:[A-Z][a-z\d]+)+\b/g) ?? [])
    .filter(name => !namesInCode?.has(name) && !NOT_IN_CODE.test(name));
}

test('the docs name only what the code has', { tags: 'rest' }, () => {
  expect(unknownNames('`clockSentMax` and `clockShoutedMax`')).toEqual(['clockShoutedMax']);
  // The changelog also names what is gone.
  const current = pages.filter(page => page !== 'CHANGELOG.md');
  expect(current.flatMap(page => unknownNames(read(page)).map(name => `${page}: ${name}`))).toEqual([]);
});

test('each step of the four paths names functions of its file', () => {
  const steps = [...read('ARCHITECTURE.md').matchAll(/\| `([\w/.-]+\.ts)` \| (`#?\w+`(?:, `#?\w+`)*) \|/g)];
  expect(steps.length).toBeGreaterThan(30);
  const missing = steps.flatMap(([, file = '', names = '']) =>
    captured(names, /`(.*?)`/g).filter(
      name => !new RegExp(`\\s${name}(?:\\(| = )`).test(read(`src/${file}`)),
    ),
  );
  expect(missing).toEqual([]);
});

test('the checks find a missing file, heading and path', { tags: 'rest' }, () => {
  const links = '[a](testing.md) [b](nowhere.md) [c](../README.md#peerloom) [d](../README.md#nothing)';
  expect(brokenLinks('docs/glossary.md', links)).toEqual(['nowhere.md', '../README.md#nothing']);
  const paths = '`src/crdt/text`, `src/crdt/gone`, `raft/log.ts`, `raft/gone.ts` and `gone/`.';
  expect(brokenPaths('README.md', paths)).toEqual(['src/crdt/gone', 'raft/gone.ts', 'gone/']);
});

test.each([...pages, 'NOTICE'])('%s', { tags: 'rest' }, page => {
  expect([...brokenLinks(page, read(page)), ...brokenPaths(page, read(page))]).toEqual([]);
});

test('every page of docs/ but the decisions is in exactly one sidebar of the site', () => {
  const inDocs = (all: string[]): string[] => all.filter(page => /^docs\/(?!adr|site)/.test(page)).sort();
  expect(inDocs(listedPages())).toEqual(inDocs(pages));
});

test.each(['docs/adr', 'docs/protocols'])('the index of %s lists all its pages', folder => {
  const index = read(`${folder}/README.md`);
  const names = filesIn(folder).map(page => posix.basename(page));
  expect(names.filter(name => !index.includes(`(${name})`))).toEqual(['README.md']);
});

test('the changelog and every command that installs the package name this version', () => {
  const named = pages.flatMap(page => captured(read(page), /peerloom-([\d.]+)\.tgz/g));
  expect(new Set(named)).toEqual(new Set([manifest.version]));
  expect(captured(read('CHANGELOG.md'), /^## ([\d.]+)/gm)[0]).toBe(manifest.version);
});
