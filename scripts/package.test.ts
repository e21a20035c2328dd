/**
 * The package as people install it, as far as a minute allows: packed, installed in an empty folder
 * without a network, and used. The app is a page of one line here, and what is native is linked;
 * `npm run package` has all of it.
 */
import { execFile, spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdtempSync, readFileSync, readdirSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { builtinModules } from 'node:module';
import { tmpdir } from 'node:os';
import { dirname, join, resolve } from 'node:path';
import process from 'node:process';
import { promisify } from 'node:util';
import ts from 'typescript';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { releasedText } from '../e2e/released/unpack.ts';
import { encodeLinkFragment } from '../src/base/space-keys.ts';
import { describeWithData } from './conformance/data.ts';
import { installPackage, npm } from './package/install.ts';
import { whyMissing } from './programs.mjs';
import { apiReports } from './api-report.mjs';
import { ROOT, binOf, run } from './run.mjs';

const runFile = promisify(execFile);
const { version } = JSON.parse(readFileSync(join(ROOT, 'package.json'), 'utf8')) as {
  version: string;
};

const folder = mkdtempSync(join(tmpdir(), 'peerloom-package-'));
const home = join(folder, 'home');
const installed = join(home, 'node_modules', 'peerloom');

beforeAll(() => installPackage(folder, home), 600_000);
afterAll(() => {
  rmSync(folder, { recursive: true, force: true });
});

/** Runs a command of the package to its end. */
async function command(name: string, ...args: readonly string[]) {
  const child = spawn(join(home, 'node_modules', '.bin', name), args, { cwd: home, stdio: 'pipe' });
  const said = { out: '', err: '' };
  child.stdout.on('data', (text: Buffer) => (said.out += text.toString()));
  child.stderr.on('data', (text: Buffer) => (said.err += text.toString()));
  const [code] = (await once(child, 'close')) as [number | null];
  return { code, ...said };
}

/** Runs `peerloom` until `done` has what it wants of it, and ends it. */
async function served<T>(args: readonly string[], done: (url: string, said: () => string) => Promise<T>) {
  const child = spawn(join(home, 'node_modules', '.bin', 'peerloom'), ['--host', '127.0.0.1', ...args], {
    cwd: home,
    env: { ...process.env, PORT: '0' },
    stdio: 'pipe',
  });
  const ended = once(child, 'exit');
  let said = '';
  for (const stream of [child.stdout, child.stderr])
    stream.on('data', (text: Buffer) => (said += text.toString()));
  const address = /http:\/\/127\.0\.0\.1:\d+/;
  try {
    await expect.poll(() => said, { timeout: 60_000 }).toMatch(address);
    return await done(address.exec(said)?.[0] ?? '', () => said);
  } finally {
    child.kill('SIGTERM');
    await ended;
  }
}

test('what is packed is what package.json names, built, and nothing else', { tags: 'slow' }, async () => {
  const { stdout } = await npm(['pack', '--dry-run', '--json'], ROOT);
  const [listed] = JSON.parse(stdout) as [{ files: { path: string }[] }];
  const belongs =
    /^(?:dist\/(?:assets\/)?[^/]+|dist-node\/[^/]+\.(?:js|md)|dist-lib\/.+\.(?:js|d\.ts|md)|scripts\/with-npm\.mjs|signaling-server\/peerloom\.mjs|headless\/peerloom-peer\.mjs|(?:docs|examples)\/.+|(?!.*node_modules).+\.md|(?:package\.json|LICENSE|NOTICE))$/;
  const paths = listed.files.map(({ path }) => path);
  expect(paths.filter(path => !belongs.test(path) || /\.(?:test|model|testing)\./.test(path))).toEqual([]);
  expect(paths).toContain('signaling-server/peerloom.mjs');
  expect(paths.filter(path => path.startsWith('docs/site/'))).toEqual([]);
  // The README's manuals and pictures come along, and so do the manuals that those link to.
  const linked = paths
    .filter(path => path.endsWith('.md') && !path.startsWith('dist'))
    .flatMap(page =>
      [...readFileSync(join(ROOT, page), 'utf8').matchAll(/\]\((?!\w+:)([^)#]+\.(?:md|webp))/g)].map(
        ([, link = '']) => join(dirname(page), link),
      ),
    );
  expect(linked).toContain('docs/library.md');
  expect(linked.filter(path => !paths.includes(path))).toEqual([]);
});

test('nothing of Node is in a library but in what is for Node', () => {
  const library = join(installed, 'dist-lib');
  const scripts = readdirSync(library, { recursive: true, encoding: 'utf8' }).filter(name =>
    name.endsWith('.js'),
  );
  expect(scripts).toContain(join('crdt', 'index.js'));
  const imports = new RegExp(`(?:from|import) ?["'](?:node:.*|${builtinModules.join('|')})["']`);
  const withNode = scripts.filter(name => imports.test(readFileSync(join(library, name), 'utf8')));
  expect(
    withNode.filter(name => !/^(?:(?:space|cluster).(?:node|testing)\.js$|node-|playwright)/.test(name)),
  ).toEqual([]);
});

test.each(['node.js', 'index.js'])('space/%s keeps the names of its source', { tags: 'rest' }, async file => {
  const code = `console.log(String((await import('./dist-lib/space/${file}')).openSpace))`;
  const { stdout } = await runFile(process.execPath, ['--input-type=module', '-e', code], { cwd: installed });
  expect(stdout).toMatch(/function openSpace\((?:given|options)\b/);
});

test(
  'peerloom/codemirror can be imported in Node, as server-side rendering does',
  { tags: 'rest' },
  async () => {
    const peers = join(home, 'node_modules', '@codemirror');
    symlinkSync(join(ROOT, 'node_modules', '@codemirror'), peers, 'junction');
    try {
      const code = "console.log(typeof (await import('peerloom/codemirror')).collab)";
      const { stdout } = await runFile(process.execPath, ['--input-type=module', '-e', code], { cwd: home });
      expect(stdout).toBe('function\n');
    } finally {
      rmSync(peers);
    }
  },
);

test('peerloom/yjs can be imported in Node, and brings no Yjs of its own', async () => {
  const peers = ['yjs', 'y-protocols'];
  for (const name of peers)
    symlinkSync(join(ROOT, 'node_modules', name), join(home, 'node_modules', name), 'junction');
  try {
    const code = "await import('yjs'); console.log(typeof (await import('peerloom/yjs')).PeerloomProvider)";
    const { stdout, stderr } = await runFile(process.execPath, ['--input-type=module', '-e', code], {
      cwd: home,
    });
    // Yjs warns if it is loaded twice.
    expect([stdout, stderr]).toEqual(['function\n', '']);
  } finally {
    for (const name of peers) rmSync(join(home, 'node_modules', name));
  }
});

describe('its API', { tags: 'rest' }, () => {
  let reports: ReturnType<typeof apiReports>;
  const namesOf = (entry: string) => reports.find(({ title }) => title === entry)!.names;
  beforeAll(() => {
    reports = apiReports(join(installed, 'dist-lib'));
  });

  test('is what the reports in api/ say; after an intended change, run `npm run api`', () => {
    expect(readdirSync(join(ROOT, 'api')).sort()).toEqual(reports.map(({ file }) => file).sort());
    for (const { file, text } of reports) expect(text).toBe(readFileSync(join(ROOT, 'api', file), 'utf8'));
  });

  test.each([
    'crdt',
    'consensus',
    'replication',
    'gossip',
    'consistency',
    'workspace',
    'testing',
    'space',
    'cluster',
  ])('peerloom/%s exports nothing that it does not declare', async entry => {
    const code = `console.log(JSON.stringify(Object.keys(await import('peerloom/${entry}'))))`;
    const { stdout } = await runFile(process.execPath, ['--input-type=module', '-e', code], { cwd: home });
    expect(namesOf(`peerloom/${entry}`)).toEqual(expect.arrayContaining(JSON.parse(stdout) as string[]));
  });

  test('has a summary for each export', () => {
    expect(reports.flatMap(({ undocumented }) => undocumented)).toEqual([]);
  });

  test('has the same names in Node and in browsers', () => {
    expect(namesOf('peerloom/space in Node')).toEqual(namesOf('peerloom/space'));
  });

  describe('since 1.5.0', () => {
    /** Aliases that its manual did not name. */
    const dropped = ['GoodLink', 'Signed', 'QuorumAsk', 'ReplicaAsk'];
    const released = JSON.parse(releasedText('92b35a42', 'api.json')) as {
      exports: Record<string, { values: string[]; types: string[] }>;
      flags: Record<string, string[]>;
    };

    test.each(Object.entries(released.exports))(
      'keeps every released name of %s',
      (entry, { values, types }) => {
        const names = namesOf(entry.replace(' (browser)', '').replace('(node)', 'in Node'));
        expect(
          [...values, ...types].filter(name => !names.includes(name) && !dropped.includes(name)),
        ).toEqual([]);
      },
    );

    test.each(Object.entries(released.flags))(
      'keeps every released flag of %s',
      { tags: 'rest' },
      async (name, flags) => {
        expect((await command(...(name.split(' ') as [string]), '--help')).out.match(/--[a-z-]+/g)).toEqual(
          expect.arrayContaining(flags),
        );
      },
    );
  });
});

test(
  'a program that follows the manual of 1.5.0 compiles against today’s types',
  { tags: 'rest' },
  async () => {
    const project = mkdtempSync(join(home, 'programs-'));
    writeFileSync(join(project, 'released.ts'), releasedText('92b35a42', 'program.ts'));
    writeFileSync(
      join(project, 'today.ts'),
      `import { openSpace } from 'peerloom/space';
    import manifest from 'peerloom/package.json' with { type: 'json' };
    await openSpace({ folder: manifest.name, link: location.hash || undefined });
    // @ts-expect-error
    await openSpace({ folder: '', mailbox: 'on' });`,
    );
    const compilerOptions = {
      strict: true,
      exactOptionalPropertyTypes: true,
      target: 'ES2023',
      module: 'NodeNext',
      types: ['node'],
      typeRoots: [join(ROOT, 'node_modules', '@types')],
      skipLibCheck: true,
      noEmit: true,
    };
    writeFileSync(join(project, 'tsconfig.json'), JSON.stringify({ compilerOptions }));
    expect(await run(binOf('typescript-7', 'tsc'), ['-p', project, '--pretty', 'false'])).toMatchObject({
      ok: true,
      output: '',
    });
  },
);

test('nothing comes with the package but itself', { tags: 'rest' }, async () => {
  const { stdout } = await npm(['ls', '--all', '--parseable'], home);
  expect(stdout.trim().split('\n').slice(1)).toEqual([installed]);
});

describe('its commands', () => {
  test.each(['peerloom', 'peerloom-peer'])(
    '%s says what it can do and which version it is',
    { tags: 'rest' },
    async name => {
      expect(await command(name, '--version')).toEqual({ code: 0, out: `${version}\n`, err: '' });
      const { code, out } = await command(name, '--help');
      expect(code).toBe(0);
      expect(out).toMatch(new RegExp(`^${name} .*\\n`));
      expect(out).not.toContain('npm start');
      const refused = await command(name, '--nonsense', 'x');
      expect(refused.code).toBe(1);
      expect(refused.err).toContain('is not an option');
    },
  );

  test(
    'peerloom mailboxes loads its driver, and names a database that does not answer',
    { tags: 'rest' },
    async () => {
      const { code, err } = await command(
        'peerloom',
        'mailboxes',
        'usage',
        '--mailboxes',
        'postgres://ana:secret@127.0.0.1:1/loom',
      );
      expect([code, err]).toEqual([
        1,
        'Can’t use postgres://127.0.0.1:1/loom: connect ECONNREFUSED 127.0.0.1:1\n',
      ]);
    },
  );

  test('peerloom serves the app and signaling', async () => {
    await served([], async url => {
      expect(await (await fetch(url)).text()).toContain('<title>Peerloom</title>');
      expect((await fetch(`${url}/readyz`)).status).toBe(200);
    });
  });

  test(
    'without the native dependencies, running an always-on copy is refused with what is missing and what to do',
    { tags: 'rest' },
    async () => {
      const link = `http://127.0.0.1:1/s#${encodeLinkFragment(new Uint8Array(32))}`;
      const data = join(folder, 'data');
      for (const refused of [
        await command('peerloom-peer', '--link', link, '--data', data),
        await command('peerloom', '--port', '0', '--host', '127.0.0.1', '--keep', link, '--data', data),
      ]) {
        expect(refused.code).toBe(1);
        expect(refused.err).toContain('takes the package classic-level');
        expect(refused.err).toContain('--include=optional');
        expect(refused.err).not.toMatch(/^ +at /m);
      }
    },
  );

  test(
    'with the native dependencies, peerloom --keep keeps a copy through its own signaling server',
    { tags: 'rest' },
    async () => {
      const linked = ['classic-level', 'node-datachannel'].map(name => join(home, 'node_modules', name));
      for (const at of linked)
        symlinkSync(join(ROOT, 'node_modules', at.slice(home.length + 14)), at, 'junction');
      try {
        // The port is known before the server is: a link leads to it.
        const port = await served([], url => Promise.resolve(new URL(url).port));
        const link = `http://127.0.0.1:${port}/s#${encodeLinkFragment(new Uint8Array(32))}`;
        const args = ['--port', port, '--keep', link, '--data', join(folder, 'kept')];
        await served(args, async (url, said) => {
          await expect.poll(said, { timeout: 60_000 }).toContain(`keeps its copy in ${join(folder, 'kept')}`);
          const rooms = async () =>
            ((await (await fetch(`${url}/healthz`)).json()) as { rooms: number }).rooms;
          await expect.poll(rooms, { timeout: 60_000 }).toBe(1);
        });
      } finally {
        for (const at of linked) rmSync(at);
      }
    },
  );
});

/** Each block of code that a page shows in a language that Node or the compiler reads. */
function examplesOf(page: string): string[] {
  const text = readFileSync(join(ROOT, page), 'utf8');
  return [...text.matchAll(/^```(?:js|ts)\n([\s\S]*?)^```/gm)].map(([, code = '']) => code);
}

/**
 * What the compiler says of each of these modules where the package is installed, with no library
 * but the language's own.
 */
function complaintsAbout(modules: readonly string[]): string[][] {
  const globals = join(home, 'globals.d.ts');
  writeFileSync(globals, 'declare const console: { log(...said: readonly unknown[]): void };\n');
  const names = modules.map((code, at) => {
    const file = join(home, `example-${String(at)}.mts`);
    writeFileSync(file, code);
    return file;
  });
  const program = ts.createProgram([...names, globals], {
    lib: ['lib.es2023.d.ts'],
    types: [],
    target: ts.ScriptTarget.ES2023,
    module: ts.ModuleKind.NodeNext,
    strict: true,
    skipLibCheck: false,
    noEmit: true,
  });
  const all = ts.getPreEmitDiagnostics(program);
  const told = (file: string | undefined) =>
    all
      .filter(one => one.file?.fileName === file)
      .map(({ messageText }) => ts.flattenDiagnosticMessageText(messageText, '\n'));
  // What is wrong in a declaration of the package is wrong in each example.
  const elsewhere = [...new Set(all.map(({ file }) => file?.fileName))].filter(
    name => !names.includes(name ?? ''),
  );
  return names.map(name => [name, ...elsewhere].flatMap(told));
}

describe('its libraries', () => {
  const pages = [
    'README.md',
    'src/crdt/README.md',
    'src/consensus/README.md',
    'src/consensus/commit/README.md',
    'src/toolkit/replication/README.md',
    'src/toolkit/gossip/README.md',
    'src/toolkit/consistency/README.md',
  ];
  const examples = pages.flatMap(page =>
    examplesOf(page).map((code, at) => ({ name: `${page}, example ${String(at + 1)}`, code })),
  );

  test('each example on their front pages compiles as it stands', { tags: 'slow' }, () => {
    expect(examples.length).toBeGreaterThanOrEqual(3);
    const wrong = `
      import { Document } from 'peerloom/crdt';
      export const element: HTMLElement = new Document(1);
    `;
    const complaints = complaintsAbout([...examples.map(({ code }) => code), wrong]);
    // The check can fail, and knows neither the DOM nor Node.
    expect(complaints.pop()?.join('\n')).toMatch(/HTMLElement[\s\S]*Context/);
    expect(complaints).toEqual(examples.map(() => []));
  });

  test.each(['cluster', 'true-time', 'lost-disk'])(
    'examples/%s.ts prints the output that it documents, and exits',
    { tags: 'rest' },
    async name => {
      const natives = ['classic-level', 'node-datachannel'];
      for (const one of natives)
        symlinkSync(join(ROOT, 'node_modules', one), join(home, 'node_modules', one), 'junction');
      try {
        await expectOutput(readFileSync(join(ROOT, 'examples', `${name}.ts`), 'utf8'), 1);
      } finally {
        for (const one of natives) rmSync(join(home, 'node_modules', one));
      }
    },
  );

  test('a program loads merge repair only at its first concurrent edit', { tags: 'rest' }, async () => {
    const program = `
      import { Session } from 'node:inspector';
      import { readFileSync } from 'node:fs';
      import { setTimeout as sleep } from 'node:timers/promises';
      import { TestNetwork } from 'peerloom/testing';
      import { openWorkspace } from 'peerloom/workspace';

      let isLoaded = false;
      const inspector = new Session();
      inspector.connect();
      inspector.on('Debugger.scriptParsed', ({ params: { url } }) => {
        if (url.includes('/dist-lib/')) isLoaded ||= /class MergeSearch|MergeSearch = class/.test(readFileSync(new URL(url), 'utf8'));
      });
      inspector.post('Debugger.enable');

      const network = new TestNetwork();
      const [ana, bo] = [await network.open('ana'), await network.open('bo')];
      const first = (await openWorkspace(ana)).create('page', 'Trip');
      await network.sync(ana, bo);
      const second = (await openWorkspace(bo)).open('page', 'Trip');
      for (const page of [first, second, first]) {
        page.text.insert(page.text.length, ' In turn.');
        await network.sync(ana, bo);
      }
      let ticks = 0;
      bo.internals.runtime.use({ tick: () => ticks++ });
      while (ticks < 5) await sleep(50);
      console.log('in turn', isLoaded);

      network.partition(['ana'], ['bo']);
      for (const page of [first, second]) page.text.insert(page.text.length, ' Apart.');
      network.heal();
      while (!isLoaded) await sleep(50);
      console.log('concurrently', isLoaded);
      await network.close();`;
    const natives = ['classic-level', 'node-datachannel'];
    for (const one of natives)
      symlinkSync(join(ROOT, 'node_modules', one), join(home, 'node_modules', one), 'junction');
    try {
      const options = { cwd: home, timeout: 120_000 };
      const { stdout } = await runFile(process.execPath, ['--input-type=module', '-e', program], options);
      expect(stdout).toBe('in turn false\nconcurrently true\n');
    } finally {
      for (const one of natives) rmSync(join(home, 'node_modules', one));
    }
  });

  test.each(examples)('$name prints the output that it documents', ({ code }) => expectOutput(code, 3));

  async function expectOutput(code: string, linesMin: number): Promise<void> {
    const file = join(home, 'example.mjs');
    const options = { target: ts.ScriptTarget.ES2023, module: ts.ModuleKind.ESNext };
    writeFileSync(file, ts.transpileModule(code, { compilerOptions: options }).outputText);
    const { stdout } = await runFile(process.execPath, [file], { cwd: home });
    const shown = [...code.matchAll(/console\.log\(.*\); \/\/ (.*)/g)].map(([, says = '']) => says);
    expect(shown.length).toBeGreaterThanOrEqual(linesMin);
    expect(stdout.trim().split('\n').sort()).toEqual(shown.sort());
  }
});

test(
  'peerloom check fails a faulty node, and one seed writes the same file twice',
  { tags: 'slow' },
  async () => {
    const node = join(ROOT, 'examples/coursework/starters/gossip.mjs');
    const args = ['check', node, '-w', 'broadcast', '--nemesis', 'partition', '--seed', '3'];
    expect((await command('peerloom', ...args)).out).toMatch(/^FAILED.*seed 3\n\nLost message/);
    const { code, out } = await command('peerloom', ...args, '--json', '--out', 'again.json');
    expect(code).toBe(1);
    expect(JSON.parse(out)).toMatchObject({ verdict: 'failed', failure: { kind: 'lost', seed: 3 } });
    expect(readFileSync(join(home, 'again.json'), 'utf8')).toBe(
      readFileSync(join(home, 'peerloom-run.json'), 'utf8'),
    );
    expect((await command('peerloom', 'check', node)).code).toBe(2);
  },
);

describeWithData('peerloom check passes Maelstrom’s own nodes', 'maelstrom', data => {
  test.for([
    ['echo.js', 'echo'],
    ['gossip.js', 'broadcast'],
    ['crdt_gset.js', 'g-set'],
  ] as const)('%s', { tags: 'slow' }, async ([file, workload]) => {
    const { code, out } = await command(
      'peerloom',
      'check',
      resolve(data, 'js', file),
      '-w',
      workload,
      '--nemesis',
      'partition',
    );
    expect(out).toMatch(/^PASSED.*20 seeds/);
    expect(code).toBe(0);
  });
  test('raft.py', { tags: 'slow' }, async ({ skip }) => {
    const missing = whyMissing('python3');
    if (missing !== undefined) skip(missing);
    const bin = `python3 "${resolve(data, 'python/raft.py')}"`;
    const flags = '-w lin-kv --node-count 3 --time-limit 60 --nemesis partition'.split(' ');
    expect((await command('peerloom', 'check', '--bin', bin, ...flags)).out).toMatch(/^PASSED/);
  });
});
