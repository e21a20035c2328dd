/**
 * Serves the built app. The obvious way joins the request's path to the folder, and hands out the
 * disk to `/..%2f`. So the path is taken apart first, and anything unusual in it is refused. What
 * it leads to must still lie inside the folder after links are followed.
 *
 * Files under /assets/ carry a hash of their content in their name, and browsers keep them for
 * ever. Browsers ask for all other files each time, and mostly get a 304, so that an update shows
 * at the next visit. An ETag is a hash of the content: npm gives all files of a package one modification time,
 * and two machines' times differ.
 */
import { createHash } from 'node:crypto';
import { readFile, realpath, stat } from 'node:fs/promises';
import type { IncomingMessage, OutgoingHttpHeaders, ServerResponse } from 'node:http';
import { basename, extname, join, sep } from 'node:path';
import { TLSSocket } from 'node:tls';
import { promisify } from 'node:util';
import { gzip } from 'node:zlib';
import type { PageSettings } from './page-settings.ts';
import { securityHeaders } from './headers.ts';

const CONTENT_TYPES: Readonly<Record<string, string>> = {
  '.css': 'text/css; charset=utf-8',
  '.html': 'text/html; charset=utf-8',
  '.ico': 'image/x-icon',
  '.jpg': 'image/jpeg',
  '.js': 'text/javascript; charset=utf-8',
  '.json': 'application/json; charset=utf-8',
  '.map': 'application/json; charset=utf-8',
  '.mjs': 'text/javascript; charset=utf-8',
  '.png': 'image/png',
  '.svg': 'image/svg+xml; charset=utf-8',
  '.txt': 'text/plain; charset=utf-8',
  '.wasm': 'application/wasm',
  '.webmanifest': 'application/manifest+json; charset=utf-8',
  '.webp': 'image/webp',
  '.woff2': 'font/woff2',
};
const COMPRESSIBLE = /^(?:text\/|application\/(?:json|manifest|wasm)|image\/svg)/;
/** Smaller answers fit into one packet either way. */
const gzipBytesMin = 1024;
/**
 * How many bytes of files are kept in memory. The whole app is about 7 MB, so only a folder that is no
 * build of ours gets near it.
 */
const cacheBytesMax = 32 * 1024 * 1024;

/** A page names its files as lying beside it, so that one build serves any path. */
const BESIDE = /( (?:src|href)=")\.\//g;

const compress = promisify(gzip);

interface Found {
  readonly path: string;
  /** It changes whenever the file does. */
  readonly version: string;
}
/** A file as it is served. */
interface Content {
  readonly bytes: Buffer;
  readonly hash: string;
  gzipped?: Promise<Buffer>;
}
interface Asked extends Found {
  /** How many folders below the app's root a page was asked for; 0 for any other file. */
  readonly depth: number;
}

/**
 * The path's segments, decoded; undefined for anything that no honest page asks for: `..`, hidden
 * files, `//`, backslashes, NULs, broken escapes. `urlPath` is what came before `?`.
 */
function segmentsOf(urlPath: string): string[] | undefined {
  let decoded: string;
  try {
    decoded = decodeURIComponent(urlPath);
  } catch {
    return undefined;
  }
  if (!decoded.startsWith('/') || /\/\/|[\\:\u0000-\u001f\u007f]/.test(decoded)) return undefined;
  const segments = decoded.split('/').filter(segment => segment !== '');
  return segments.some(segment => segment.startsWith('.')) ? undefined : segments;
}

export class StaticFiles {
  readonly #distDir: string;
  readonly #settings: PageSettings;
  readonly #oldAssetsDir: string | undefined;
  /** By path and version. */
  readonly #contents = new Map<string, Promise<Content>>();
  #cachedBytes = 0;

  /** `oldAssetsDir`: the `assets` of an earlier build, for its pages that are still loading. */
  constructor(distDir: string, settings: PageSettings, oldAssetsDir?: string) {
    this.#distDir = distDir;
    this.#settings = settings;
    this.#oldAssetsDir = oldAssetsDir;
  }

  async serve(request: IncomingMessage, response: ServerResponse): Promise<void> {
    const headers = securityHeaders(
      request.headers.host,
      request.socket instanceof TLSSocket,
      this.#settings.sources,
    );
    if (request.method !== 'GET' && request.method !== 'HEAD') {
      answer(response, 405, 'Only GET and HEAD are served here.', { ...headers, allow: 'GET, HEAD' });
      return;
    }
    const [urlPath = '/'] = (request.url ?? '/').split('?', 1);
    const segments = segmentsOf(urlPath);
    if (segments === undefined) {
      answer(response, 400, 'Not a path of this app.', headers);
      return;
    }
    const found = await this.#find(segments, wantsPage(request, segments));
    if (found === undefined) {
      const unbuilt = segments.length === 0;
      answer(
        response,
        unbuilt ? 503 : 404,
        unbuilt ? 'The app is not built yet: run "npm run build".' : 'Not found.',
        headers,
      );
      return;
    }
    // As the browser counts, which knows nothing of an escaped `/`.
    const depth = extname(found.path) === '.html' ? urlPath.split('/').length - 2 : 0;
    if (depth === 1 && basename(found.path) === `${segments[0] ?? ''}.html`) {
      // `/lab/`. Relative, since a proxy may have taken a path off.
      const location = `../${encodeURIComponent(segments[0] ?? '')}`;
      answer(response, 302, 'The page has no "/" at its end.', { ...headers, location });
      return;
    }
    await this.#send(request, response, { ...found, depth }, segments[0] === 'assets', headers);
  }

  /**
   * The file itself, the page of this name (`/lab`), or the app's for an address inside it (such as
   * /s).
   */
  async #find(segments: readonly string[], page: boolean): Promise<Found | undefined> {
    const exact = segments.length > 0 ? await this.#file(segments) : undefined;
    if (exact === undefined && segments[0] === 'assets' && this.#oldAssetsDir !== undefined)
      return this.#file(segments.slice(1), this.#oldAssetsDir);
    if (exact !== undefined || !page) return exact;
    const named = segments.length === 1 ? await this.#file([`${segments[0] ?? ''}.html`]) : undefined;
    return named ?? (await this.#file(['index.html']));
  }

  async #file(segments: readonly string[], folder = this.#distDir): Promise<Found | undefined> {
    try {
      const root = await realpath(folder);
      const path = await realpath(join(root, ...segments));
      if (!path.startsWith(root + sep)) return undefined;
      const about = await stat(path);
      return about.isFile() ? { path, version: [about.ino, about.size, about.ctimeMs].join() } : undefined;
    } catch {
      return undefined;
    }
  }

  async #send(
    request: IncomingMessage,
    response: ServerResponse,
    found: Asked,
    hashed: boolean,
    security: OutgoingHttpHeaders,
  ): Promise<void> {
    const type = CONTENT_TYPES[extname(found.path).toLowerCase()] ?? 'application/octet-stream';
    // A page at a deeper address is rare, and another one at each depth: not worth keeping.
    const content = await (found.depth === 0 ? this.#cached(found) : this.#read(found.path, found.depth));
    const compressible = COMPRESSIBLE.test(type) && content.bytes.length >= gzipBytesMin && found.depth === 0;
    const gzipped = compressible && acceptsGzip(request.headers['accept-encoding']);
    const etag = `"${content.hash}${gzipped ? '-gz' : ''}"`;
    const headers: OutgoingHttpHeaders = {
      ...security,
      'content-type': type,
      'cache-control': hashed ? 'public, max-age=31536000, immutable' : 'no-cache',
      etag,
      ...(compressible ? { vary: 'Accept-Encoding' } : {}),
      ...(gzipped ? { 'content-encoding': 'gzip' } : {}),
    };
    if (matches(request.headers['if-none-match'], etag)) {
      response.writeHead(304, headers).end();
      return;
    }
    const body = gzipped ? await (content.gzipped ??= compress(content.bytes, { level: 9 })) : content.bytes;
    const range = rangeOf(request, etag, body.length);
    const sent = range ? body.subarray(range.first, range.last + 1) : body;
    if (range)
      headers['content-range'] = `bytes ${String(range.first)}-${String(range.last)}/${String(body.length)}`;
    response.writeHead(range ? 206 : 200, {
      ...headers,
      'accept-ranges': 'bytes',
      'content-length': sent.length,
    });
    response.end(request.method === 'HEAD' ? undefined : sent);
  }

  async #read(path: string, depth = 0): Promise<Content> {
    const file = this.#settings.into(basename(path), await readFile(path));
    const bytes =
      depth === 0 ? file : Buffer.from(file.toString().replace(BESIDE, `$1${'../'.repeat(depth)}`));
    return { bytes, hash: createHash('sha256').update(bytes).digest('base64url').slice(0, 22) };
  }

  /** Reads each version of a file once, even if many ask for it at the same time. */
  #cached({ path, version }: Found): Promise<Content> {
    const key = `${path}\n${version}`;
    const known = this.#contents.get(key);
    if (known !== undefined) return known;
    const fresh = this.#read(path);
    this.#contents.set(key, fresh);
    fresh.then(
      ({ bytes }) => {
        this.#cachedBytes += bytes.length;
        if (this.#cachedBytes <= cacheBytesMax) return;
        // The app was rebuilt many times while the server ran. It starts over, instead of recording
        // which files are still asked for.
        this.#contents.clear();
        this.#cachedBytes = 0;
      },
      () => this.#contents.delete(key),
    );
    return fresh;
  }
}

/**
 * Addresses inside the app have no file ending; a missing script must stay a 404, and not turn into
 * a page.
 */
function wantsPage(request: IncomingMessage, segments: readonly string[]): boolean {
  if (segments.length === 0) return true;
  if (segments[0] === 'assets' || (segments.at(-1) ?? '').includes('.')) return false;
  const { accept, 'sec-fetch-mode': mode } = request.headers;
  return mode === 'navigate' || (accept ?? '').includes('text/html');
}

/**
 * What a browser asks for to resume a download that its cache has the beginning of. Other ranges are ignored, as
 * RFC 9110, 14.2 allows.
 */
function rangeOf(
  { headers }: IncomingMessage,
  etag: string,
  length: number,
): { first: number; last: number } | undefined {
  const [, from, to] = /^bytes=(\d+)-(\d*)$/.exec(headers.range ?? '') ?? [];
  const [first, last] = [Number(from), Math.min(to ? Number(to) : Infinity, length - 1)];
  return first <= last && (headers['if-range'] ?? etag) === etag ? { first, last } : undefined;
}

function acceptsGzip(header: string | string[] | undefined): boolean {
  return String(header ?? '')
    .split(',')
    .some(one => /^\s*(?:gzip|\*)\s*(?:;\s*q=(?!0(?:\.0*)?\s*$).*)?$/.test(one));
}

function matches(ifNoneMatch: string | undefined, etag: string): boolean {
  if (ifNoneMatch === undefined) return false;
  return ifNoneMatch.split(',').some(one => one.trim().replace(/^W\//, '') === etag);
}

export function answer(
  response: ServerResponse,
  status: number,
  sentence: string,
  headers: OutgoingHttpHeaders,
): void {
  const body = `${sentence}\n`;
  response.writeHead(status, {
    ...headers,
    'content-type': 'text/plain; charset=utf-8',
    'cache-control': 'no-store',
    'content-length': Buffer.byteLength(body),
  });
  response.end(response.req.method === 'HEAD' ? undefined : body);
}
