/** The server as it hands out files, also over TLS. */
import {
  mkdirSync,
  mkdtempSync,
  readFileSync,
  rmSync,
  symlinkSync,
  utimesSync,
  writeFileSync,
} from 'node:fs';
import { get as httpGet } from 'node:http';
import { get as httpsGet } from 'node:https';
import { connect } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { gunzipSync } from 'node:zlib';
import { afterAll, afterEach, beforeAll, describe, expect, test } from 'vitest';
import { selfSigned } from '../../e2e/hosting/self-signed.ts';
import { encodeClientMessage } from '../../src/net/signaling.ts';
import { alice, ask, Harness, topic } from '../harness.ts';

const folder = mkdtempSync(join(tmpdir(), 'peerloom-server-'));
const distDir = join(folder, 'dist');
const page = `<!doctype html><title>Peerloom</title><script src="./assets/a.js"></script>${'<p>loom</p>'.repeat(200)}`;
const script = `export const loom = 1;\n${'// thread\n'.repeat(500)}`;

beforeAll(() => {
  mkdirSync(join(distDir, 'assets'), { recursive: true });
  writeFileSync(join(folder, 'package.json'), '{"secret":true}');
  writeFileSync(join(distDir, 'index.html'), page);
  writeFileSync(join(distDir, 'lab.html'), '<!doctype html><title>Lab</title>');
  writeFileSync(join(distDir, 'sw.js'), script);
  writeFileSync(join(distDir, '.env'), 'SECRET');
  writeFileSync(join(distDir, 'manifest.webmanifest'), '{}');
  writeFileSync(join(distDir, 'assets', 'main-abc123.js'), script);
  writeFileSync(join(distDir, 'assets', 'font-abc.woff2'), 'font');
  writeFileSync(join(distDir, 'assets', 'a.svg'), '<svg/>');
  writeFileSync(join(distDir, 'assets', 'a.wasm'), 'wasm');
  symlinkSync(folder, join(distDir, 'above'), 'junction');
  // Windows needs a privilege for a link to a file.
  if (process.platform !== 'win32') symlinkSync(join(folder, 'package.json'), join(distDir, 'link.json'));
});
afterAll(() => {
  rmSync(folder, { recursive: true, force: true });
});

const harness = new Harness({ distDir, withoutStun: true });
const started = harness.started.bind(harness);
afterEach(() => harness.stop());

describe('static files', () => {
  test('an ETag depends on the content alone, not on a file’s size, time or machine', async () => {
    const etagOf = async (text: string, modified: number) => {
      const other = mkdtempSync(join(folder, 'dist-'));
      writeFileSync(join(other, 'index.html'), text);
      utimesSync(join(other, 'index.html'), modified, modified);
      return (await ask(await started({ distDir: other }), '/')).headers.etag;
    };
    expect(await etagOf('one', 1000)).toBe(await etagOf('one', 2000));
    expect(await etagOf('one', 1000)).not.toBe(await etagOf('two', 1000));
  });

  test.each(['gzip', 'identity'])('a download resumes, unless the file has changed (%s)', async encoding => {
    const server = await started();
    const get = (headers = {}) =>
      ask(server, '/assets/main-abc123.js', { headers: { 'accept-encoding': encoding, ...headers } });
    const { body, headers } = await get();
    const rest = await get({ range: 'bytes=20-', 'if-range': headers.etag });
    expect(rest).toMatchObject({ status: 206, body: body.subarray(20) });
    expect(rest.headers['content-range']).toBe(`bytes 20-${body.length - 1}/${body.length}`);
    for (const other of [{ range: 'bytes=20-', 'if-range': '"old"' }, { range: 'bytes=9-3' }, { range: 'x' }])
      expect(await get(other)).toMatchObject({ status: 200, body });
  });

  test('--old-assets serves the scripts of an earlier build, and nothing else of it', async () => {
    const old = mkdtempSync(join(folder, 'old-'));
    mkdirSync(join(old, 'assets'));
    for (const file of ['assets/main-abc123.js', 'assets/main-old.js', 'old.js'])
      writeFileSync(join(old, file), 'old');
    const server = await started({ oldAssetsDir: join(old, 'assets') });
    expect((await ask(server, '/assets/main-old.js')).body.toString()).toBe('old');
    expect((await ask(server, '/assets/main-abc123.js')).body.toString()).toBe(script);
    for (const path of ['/main-old.js', '/old.js', '/assets/', '/assets/none.js'])
      expect((await ask(server, path)).status).toBe(404);
  });

  test('types, caching and bodies are right', async () => {
    const server = await started();
    for (const [path, type, cache] of [
      ['/', 'text/html; charset=utf-8', 'no-cache'],
      ['/index.html', 'text/html; charset=utf-8', 'no-cache'],
      ['/sw.js', 'text/javascript; charset=utf-8', 'no-cache'],
      ['/manifest.webmanifest', 'application/manifest+json; charset=utf-8', 'no-cache'],
      ['/assets/main-abc123.js?v=1', 'text/javascript; charset=utf-8', 'public, max-age=31536000, immutable'],
      ['/assets/font-abc.woff2', 'font/woff2', 'public, max-age=31536000, immutable'],
      ['/assets/a.svg', 'image/svg+xml; charset=utf-8', 'public, max-age=31536000, immutable'],
      ['/assets/a.wasm', 'application/wasm', 'public, max-age=31536000, immutable'],
    ] as const) {
      const { status, headers } = await ask(server, path);
      expect([path, status, headers['content-type'], headers['cache-control']]).toEqual([
        path,
        200,
        type,
        cache,
      ]);
    }
    expect((await ask(server, '/')).body.toString()).toBe(page);
  });

  test('nothing outside the folder, hidden or linked is handed out', async () => {
    const server = await started();
    for (const path of [
      '/../package.json',
      '/assets/../../package.json',
      '/%2e%2e/package.json',
      '/..%2fpackage.json',
      '/%2e%2e%2fpackage.json',
      '/..%5cpackage.json',
      '/assets/..\\..\\package.json',
      '/%252e%252e/package.json',
      '/link.json',
      '/above/package.json',
      '/.env',
      '/%00',
      '/index.html%00.js',
      '/%',
      '//etc/passwd',
      '/C:/windows/win.ini',
      'http://x/../package.json',
    ]) {
      const { status, body } = await ask(server, path, { headers: { accept: 'text/html' } });
      expect([path, [400, 404].includes(status)]).toEqual([path, true]);
      expect(body.toString()).not.toMatch(/secret|root:/i);
    }
  });

  test('an address inside the app gives the page; a missing file or a write does not', async () => {
    const server = await started();
    const navigation = { headers: { accept: 'text/html,*/*' } };
    expect((await ask(server, '/s', navigation)).body.toString()).toBe(page);
    expect((await ask(server, '/s/deep/page?x', { headers: { 'sec-fetch-mode': 'navigate' } })).status).toBe(
      200,
    );
    expect((await ask(server, '/s')).status).toBe(404);
    expect((await ask(server, '/missing.js', navigation)).status).toBe(404);
    expect((await ask(server, '/assets/gone', navigation)).status).toBe(404);
    expect((await ask(server, '/assets', navigation)).status).toBe(404);
    expect((await ask(server, '/', { method: 'POST' })).status).toBe(405);
  });

  test('at a deeper address the page still names its files where they are', async () => {
    const navigation = { headers: { accept: 'text/html', 'accept-encoding': 'gzip' } };
    const server = await started();
    for (const [path, script] of [
      ['/s', './assets/a.js'],
      ['/s/', '../assets/a.js'],
      ['/a/b/c?d/e', '../../assets/a.js'],
    ] as const) {
      const { body, headers } = await ask(server, path, navigation);
      const html = headers['content-encoding'] === 'gzip' ? gunzipSync(body) : body;
      expect(html.toString()).toContain(`src="${script}"`);
    }
    expect((await ask(server, '/lab/', navigation)).headers.location).toBe('../lab');
  });

  test('a page beside the app is there under its name, too', async () => {
    const server = await started();
    const navigation = { headers: { accept: 'text/html,*/*' } };
    const [byName, byFile] = [await ask(server, '/lab', navigation), await ask(server, '/lab.html')];
    expect(byName.body.toString()).toContain('<title>Lab</title>');
    expect(byFile.body).toEqual(byName.body);
  });

  test('a browser that has the file gets 304; HEAD gets no body; text is compressed once asked for', async () => {
    const server = await started();
    const plain = await ask(server, '/sw.js');
    const etag = plain.headers.etag ?? '';
    expect((await ask(server, '/sw.js', { headers: { 'if-none-match': `"other", W/${etag}` } })).status).toBe(
      304,
    );
    const head = await ask(server, '/sw.js', { method: 'HEAD' });
    expect([head.headers['content-length'], head.body.length]).toEqual([String(script.length), 0]);
    for (let i = 0; i < 2; i++) {
      const zipped = await ask(server, '/sw.js', { headers: { 'accept-encoding': 'br, gzip' } });
      expect([zipped.headers['content-encoding'], zipped.headers.vary]).toEqual(['gzip', 'Accept-Encoding']);
      expect(gunzipSync(zipped.body).toString()).toBe(script);
      expect(zipped.headers.etag).not.toBe(etag);
    }
    const refused = await ask(server, '/sw.js', { headers: { 'accept-encoding': 'gzip;q=0' } });
    expect(refused.headers['content-encoding']).toBeUndefined();
  });

  test('a changed file is served as changed', async () => {
    const server = await started();
    const path = join(distDir, 'assets', 'changing.js');
    for (const text of ['a'.repeat(2000), 'b'.repeat(2001)]) {
      writeFileSync(path, text);
      const { body } = await ask(server, '/assets/changing.js', { headers: { 'accept-encoding': 'gzip' } });
      expect(gunzipSync(body).toString()).toBe(text);
    }
  });

  test('every answer carries the security headers, with sockets of this host only', async () => {
    const server = await started();
    const host = `127.0.0.1:${String(server.port)}`;
    for (const path of ['/', '/assets/main-abc123.js', '/nothing', '/%']) {
      const { headers } = await ask(server, path, { headers: { host } });
      expect(headers['content-security-policy']).toBe(
        "default-src 'none'; script-src 'self'; style-src 'self'; img-src 'self' blob: data:; media-src blob:; font-src 'self'; " +
          `frame-src 'self'; connect-src 'self' ws://${host} wss://${host}; worker-src 'self'; ` +
          "manifest-src 'self'; base-uri 'none'; form-action 'none'; frame-ancestors 'self'; " +
          "require-trusted-types-for 'script'; trusted-types lit-html dompurify peerloom",
      );
      expect(headers).toMatchObject({
        'cross-origin-opener-policy': 'same-origin',
        'cross-origin-resource-policy': 'same-origin',
        'x-content-type-options': 'nosniff',
        'referrer-policy': 'no-referrer',
      });
      expect(headers['permissions-policy']).toContain('camera=(self)');
      expect(headers['permissions-policy']).toContain('microphone=()');
    }
    for (const bad of ['a b', 'x; script-src *', 'x,y', '*', "'unsafe-inline'"]) {
      const { headers } = await ask(server, '/', { headers: { host: bad } });
      expect(headers['content-security-policy']).toContain("connect-src 'self'; worker-src");
    }
  });

  test('pages are not cross-origin isolated', async () => {
    const { headers } = await ask(await started(), '/');
    expect(headers['cross-origin-embedder-policy']).toBeUndefined();
  });

  test('without a build the page says what to do, and health still answers', async () => {
    const server = await started({ distDir: join(folder, 'none') });
    const { status, body } = await ask(server, '/', { headers: { accept: 'text/html' } });
    expect([status, body.toString()]).toEqual([503, 'The app is not built yet: run "npm run build".\n']);
    expect((await ask(server, '/healthz')).status).toBe(200);
  });

  test('rubbish instead of HTTP is answered with 400', async () => {
    const server = await started();
    const raw = connect(server.port, '127.0.0.1');
    raw.write('\u0016\u0003\u0001 no http\r\n\r\n');
    const text = await new Promise<string>(resolve => raw.once('data', data => resolve(data.toString())));
    expect(text).toMatch(/^HTTP\/1.1 400/);
    expect((await ask(server, '/healthz')).status).toBe(200);
  });
});

test(
  'over TLS the page and the relay work, and the policy names wss only',
  { tags: 'rest' },
  async context => {
    const files = selfSigned(folder);
    if (files === undefined) {
      context.skip('no openssl here to make a certificate with');
      return;
    }
    const tls = { cert: readFileSync(files.cert), key: readFileSync(files.key) };
    const server = await started({ tls });
    expect(server.tls).toBe(true);
    const origin = `https://127.0.0.1:${String(server.port)}`;
    const policy = await new Promise<string>((resolve, reject) => {
      httpsGet(origin, { ca: tls.cert, agent: false }, response => {
        response.resume();
        resolve(String(response.headers['content-security-policy']));
      }).on('error', reject);
    });
    expect(policy).toContain(`connect-src 'self' wss://127.0.0.1:${String(server.port)};`);
    const client = harness.client(`wss://127.0.0.1:${String(server.port)}/signal`, { ca: tls.cert, origin });
    await new Promise(resolve => client.socket.once('open', resolve));
    client.socket.send(encodeClientMessage({ type: 'join', v: 1, topic, peer: alice }));
    expect(await client.next()).toEqual({ type: 'welcome', peers: [] });
    // The TLS port refuses plain HTTP without harm.
    await new Promise<void>(resolve => {
      httpGet({ host: '127.0.0.1', port: server.port, agent: false }, () => resolve()).on('error', () =>
        resolve(),
      );
    });
    expect(await client.drain()).toEqual([]);
  },
);
