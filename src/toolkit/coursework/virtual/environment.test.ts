/** The ways in which people write a node in JavaScript. */
import { expect, test } from 'vitest';
import { useChecker } from '../check.testing.ts';

const { nodeOf, run, write } = useChecker();
const flags = '-w echo --node-count 2 --time-limit 1 --seed 1 --log-stderr';
const answer = `(chunk => String(chunk).trim().split('\\n').map(line => {
  const { src, dest, body } = JSON.parse(line);
  return JSON.stringify({ src: dest, dest: src, body: { ...body, type: body.type + '_ok', in_reply_to: body.msg_id } });
}).join('\\n'))`;
const serve = (by = answer): string => `process.stdin.on('data', line => console.log(${by}(line)));`;

// prettier-ignore
test.each<[string, Record<string, string>]>([
  ['a shebang and Windows line ends', { node: `#!/usr/bin/env node\r\nif (require.main === module) ${serve()}` }],
  ['stdin.read and partial writes', { 'a.js': `process.stdin.setEncoding('utf8').on('readable', () => { for (let line; line = process.stdin.read();) for (const c of ${answer}(line) + '\\n') process.stdout.write(c); });` }],
  ['for await at the top level', { 'a.js': `import * as readline from 'node:readline/promises'; import { stdin } from 'process'; for await (const line of readline.createInterface({ input: stdin })) console.log(${answer}(line));` }],
  ['an async iterator of stdin', { 'a.js': `for await (const line of process.stdin) console.log(${answer}(line));` }],
  ['a pipeline', { 'a.cjs': `const { Transform } = require('stream'); process.stdin.pipe(new Transform({ transform: (line, _, done) => done(null, ${answer}(line) + '\\n') })).pipe(process.stdout);` }],
  ['fs for the streams and a log file', { 'a.js': `const fs = require('fs'); fs.createReadStream('/dev/stdin').on('data', line => { fs.appendFileSync('log.txt', line); fs.writeSync(1, ${answer}(line) + require('os').EOL); });` }],
  ['circular requires and JSON', { 'a.js': serve(`require('./lib')[require('./c.json').name]`), 'lib/index.js': `require('../a'); exports.f = ${answer};`, 'c.json': '{"name":"f"}' }],
  ['a package that only has an ES module', { 'a.mjs': `import { f } from 'p'; ${serve('f')}`, 'node_modules/p/package.json': '{"exports":{"import":"./i.mjs"}}', 'node_modules/p/i.mjs': `export { f } from './f.cjs';`, 'node_modules/p/f.cjs': `exports.f = ${answer};` }],
  ['shared and circular imports', { 'a.mjs': `import './b.mjs'; import { f } from './c.mjs'; import './e.mjs'; ${serve('f')}`, 'b.mjs': `import 'util'; import './c.mjs';`, 'c.mjs': `export * from './d.mjs';`, 'd.mjs': `import './b.mjs'; import './e.mjs'; export const f = ${answer};`, 'e.mjs': `import 'util'; import './c.mjs';` }],
  ['import() and createRequire', { 'a.js': `Promise.all([import('./b.mjs'), import('./b.mjs')]).then(([{ f }]) => { ${serve('f')} });`, 'b.mjs': `import { createRequire } from 'module'; export const f = createRequire(import.meta.url)('./c');`, 'c.js': `module.exports = ${answer};` }],
  ['unused imports', { 'a.mjs': `import { connect } from 'net'; import { it } from 'node:test'; ${serve()}` }],
  ['its own handler of errors', { 'a.js': `process.on('unhandledRejection', () => {}); Promise.reject(1); ${serve()}` }],
  ['a test of its path and of a Buffer', { 'a.js': `if (require('fs').realpathSync(process.argv[1]) === __filename && Buffer.of() instanceof Uint8Array) ${serve()}` }],
  ['a polling loop', { 'a.js': `(function poll() { setImmediate(poll); })(); ${serve()}` }],
])('a node with %s passes', { tags: 'rest' }, async (_, files) => {
  expect((await run(write(files), flags)).text).toMatch(/^PASSED/);
});

async function logOf(code: string, more = ''): Promise<string[]> {
  const report = await run(
    nodeOf(`on('echo', ({ echo }) => ({ echo })); const log = console.error; ${code}`),
    flags + more,
  );
  expect(report.text).toMatch(/^PASSED/);
  return report.run.logs.map(({ text }) => text);
}

test('randomness repeats with the seed, and differs between nodes and seeds', async () => {
  const code = `import { randomBytes, randomInt, randomUUID } from 'crypto';
    [Math.random(), randomUUID(), crypto.randomUUID(), randomInt(5, 1e9), randomBytes(8), crypto.getRandomValues(new Uint32Array(2))]
      .forEach(value => log(value));`;
  const first = await logOf(code);
  expect(await logOf(code)).toEqual(first);
  expect(new Set([...first, ...(await logOf(code, ' --seed 2'))]).size).toBe(24);
});

test('timers and clocks follow virtual time', async () => {
  const code = `import { setTimeout as sleep } from 'timers/promises'; import { promisify } from 'util';
    const start = Date.now();
    const at = name => log(name, new Date() - start);
    clearTimeout(+setTimeout(at, 5, 'cleared'));
    const refreshed = setTimeout(at, 30, 'refreshed').unref();
    const interval = setInterval(at, 40, 'interval');
    await sleep(20);
    refreshed.refresh();
    await promisify(setTimeout)(70);
    clearInterval(interval);
    await sleep(500, 0, { signal: AbortSignal.timeout(10) }).catch(({ name }) => at(name));
    log(performance.now(), process.hrtime.bigint() / 1000000n, structuredClone(new Date()) instanceof Date);`;
  expect(await logOf(code, ' --node-count 1')).toEqual([
    'interval 40',
    'refreshed 50',
    'interval 80',
    'AbortError 100',
    '100 100n true',
  ]);
});

test.each([
  [`try { require('fs').readSync(0); } catch {}`, 'fs.readSync'],
  [`new (require('worker_threads').Worker)('');`, 'worker_threads.Worker'],
  ['Bun.stdin', 'Bun'],
])('%s cannot run in virtual time, and the error suggests --bin', async (code, feature) => {
  const { verdict, text } = await run(write({ 'a.js': code }), flags);
  expect(verdict).toBe('error');
  expect(text).toContain(`uses ${feature}, which cannot run in virtual time`);
});
