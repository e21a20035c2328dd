/**
 * What the package holds beside the app, which Vite builds by vite.config.ts: the commands as plain
 * JavaScript (dist-node/) and the libraries with their declarations (dist-lib/). All that is
 * JavaScript goes in, so that who installs Peerloom installs Peerloom; what is native stays
 * outside.
 *
 * `npm run build:package` builds all three. So does npm itself before it packs, and before it
 * installs from a git address: it runs `prepare`, which it also runs after each `npm ci` in a
 * clone. There nothing is to be built.
 */
import { mkdirSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { dirname, join, sep } from 'node:path';
import process from 'node:process';
import { pathToFileURL } from 'node:url';
import { hashesOfCurvesApart } from './build/hashes-of-curves-apart.mjs';
import { nativesAtRunTime } from './build/natives-at-run-time.mjs';
import { slimSimplePeer } from './build/slim-simple-peer.mjs';
import { withoutTextVersions } from './build/without-text-versions.mjs';
import { ROOT, binOf, run } from './run.mjs';
import { ensureInstalled } from './setup.mjs';
import { browsers } from './build/browsers.ts';

const COMMANDS = {
  peerloom: 'signaling-server/main.ts',
  'peerloom-peer': 'headless/main.ts',
  check: 'src/toolkit/coursework/main.ts',
  mailboxes: 'signaling-server/mailboxes/main.ts',
};
/** The sources of package.json's `exports`: what runs everywhere, and what in Node alone. */
const LIBRARIES = [
  'consensus/index',
  'toolkit/replication/index',
  'space/index',
  'space/codemirror',
  'space/react',
  'space/lit',
  'space/svelte',
];
/** Built apart: its documents keep their own history, and a space's do not. */
const CRDT = ['crdt/index'];
/** Built apart: it is handed an open space, from a page or from Node. */
const WORKSPACE = ['workspace/index'];
const NODE_LIBRARIES = ['space/node', 'space/testing', 'toolkit/cluster/node', 'playwright/index'];
/** Built apart, so that what they share with a space does not split its chunks. */
const HANDBOOK = ['toolkit/cluster/index', 'toolkit/gossip/index', 'toolkit/consistency/index'];

/** Native, or the user's own: an editor that is there twice does not work. */
const NOT_BUNDLED = ['classic-level', 'node-datachannel', 'react', '@playwright/test', /^@codemirror\//];
/** Built apart: these must be the user's own, while a space bundles its y-protocols. */
const YJS = { libraries: ['space/yjs'], peers: ['yjs', /^y-protocols\//] };

/**
 * Names a chunk for each module that `space/index` imports statically: one for each set of entries
 * that share it. By default, every combination of lazy chunks would split it further, and a page would
 * load a dozen small files that compress badly.
 * @param {Record<string, string>} input
 */
function chunksOfSpace(input) {
  /** @type {[string, Set<string>][] | undefined} */
  let reached;
  return (id, context) => {
    reached ??= Object.entries(input).map(([entry, file]) => {
      const modules = new Set([file.replaceAll(sep, '/')]);
      for (const one of modules)
        for (const next of context.getModuleInfo(one)?.importedIds ?? []) modules.add(next);
      return [entry.replace('/index', '').replace('space/', ''), modules];
    });
    const entries = reached.filter(([, modules]) => modules.has(id)).map(([entry]) => entry);
    return entries.includes('space') && !context.getModuleInfo(id)?.isEntry ? entries.join('-') : null;
  };
}

/**
 * One build for all of `entries`, by their names: what several need is there once.
 * @param {Record<string, string>} entries
 * @param {{ shared: string, forNode: boolean, peers?: (string | RegExp)[] }} options `shared`: how the names of what several need begin.
 */
async function bundle(entries, outDir, { shared, forNode, peers = [] }) {
  const { build } = await import('vite');
  const input = Object.fromEntries(Object.entries(entries).map(([name, file]) => [name, join(ROOT, file)]));
  const hasGroups = 'space/index' in input;
  await build({
    root: ROOT,
    configFile: false,
    logLevel: 'warn',
    publicDir: false,
    plugins: forNode
      ? [nativesAtRunTime]
      : [slimSimplePeer, hashesOfCurvesApart, hasGroups && withoutTextVersions],
    // The Worker is inlined as a string, which the user's bundler cannot minify.
    worker: { rolldownOptions: { output: { minify: true } } },
    ssr: { noExternal: true, external: NOT_BUNDLED.filter(name => typeof name === 'string') },
    build: {
      // A build for servers asks Node for its modules wherever a package can do without.
      ...(forNode ? { ssr: true } : { lib: { entry: input, formats: ['es'] } }),
      outDir,
      emptyOutDir: false,
      target: forNode ? 'node26' : browsers,
      minify: false,
      license: { fileName: `${shared}-licenses.md` },
      rolldownOptions: {
        input,
        // The groups need `allow-extension`, under which an entry also exports what its lazy chunks import.
        preserveEntrySignatures: hasGroups ? 'allow-extension' : 'exports-only',
        // ws and pg ask for the last three and do without.
        external: [...NOT_BUNDLED, ...peers, 'bufferutil', 'utf-8-validate', 'pg-native'],
        output: {
          entryFileNames: '[name].js',
          chunkFileNames: `${shared}-[name].js`,
          // The declarations have the documentation.
          comments: { jsdoc: false },
          ...(hasGroups && {
            codeSplitting: {
              includeDependenciesRecursively: false,
              groups: [{ name: chunksOfSpace(input), debugName: 'space' }],
            },
          }),
        },
      },
    },
  });
}

/** The commands share most of their code with the libraries for Node, so both go into `root`/dist-lib. */
export async function buildCommands(root = ROOT) {
  const entries = entriesOf(NODE_LIBRARIES);
  for (const [name, file] of Object.entries(COMMANDS)) entries[`node-${name}`] = file;
  entries['playwright/server-process'] = 'src/playwright/server-process.ts';
  entries['node-check-worker'] = 'src/toolkit/coursework/virtual/worker.ts';
  await bundle(entries, join(root, 'dist-lib'), { shared: 'node', forNode: true });
  writeCommands(root);
}

/**
 * The files in `root`/dist-node that start them.
 * @param {string} root
 */
export function writeCommands(root) {
  const folder = join(root, 'dist-node');
  rmSync(folder, { recursive: true, force: true });
  mkdirSync(folder);
  for (const name of Object.keys(COMMANDS))
    writeFileSync(join(folder, `${name}.js`), `import '../dist-lib/node-${name}.js';\n`);
}

/** Import maps name the built scripts, so `dist-lib/cluster/index.js` keeps its path. */
const entriesOf = names =>
  Object.fromEntries(names.map(name => [name.replace('toolkit/', ''), `src/${name}.ts`]));

/**
 * What runs in pages too, without declarations.
 * @param {string} outDir
 */
export async function bundleLibraries(outDir) {
  await bundle(entriesOf(LIBRARIES), outDir, { shared: 'shared', forNode: false });
  await bundle(entriesOf(CRDT), outDir, { shared: 'crdt', forNode: false });
  await bundle(entriesOf(WORKSPACE), outDir, { shared: 'workspace', forNode: false });
  await bundle(entriesOf(HANDBOOK), outDir, { shared: 'handbook', forNode: false });
  await bundle(entriesOf(YJS.libraries), outDir, { shared: 'yjs', forNode: false, peers: YJS.peers });
}

/** Into `root`/dist-lib, with the commands. Rejects with what the compiler says. */
export async function buildLibraries(root = ROOT) {
  const outDir = join(root, 'dist-lib');
  rmSync(outDir, { recursive: true, force: true });
  await bundleLibraries(outDir);
  await buildCommands(root);
  await buildDeclarations(outDir);
}

export async function buildDeclarations(outDir) {
  for (const program of ['tsconfig.lib.json', 'tsconfig.space.json']) {
    const args = ['-p', program, '--outDir', outDir, '--pretty', 'false'];
    const { ok, output } = await run(binOf('typescript-7', 'tsc'), args);
    if (!ok) throw new Error(output);
  }
  tidyDeclarations(outDir, [
    ...LIBRARIES,
    ...CRDT,
    ...WORKSPACE,
    ...HANDBOOK,
    ...YJS.libraries,
    ...NODE_LIBRARIES,
  ]);
}

/**
 * The compiler describes every module of the program, and leaves the endings of imports as they
 * are, where `.ts` names no file. What `names` lead to stays, and says `.js`.
 */
function tidyDeclarations(folder, names) {
  const needed = new Set(names.map(name => join(folder, `${name}.d.ts`)));
  for (const file of needed) {
    const text = readFileSync(file, 'utf8');
    const named = text.replaceAll(/(from|import\(?) ?'(\.[^']*)\.ts'/g, (_import, word, path) => {
      needed.add(join(dirname(file), `${path}.d.ts`));
      return `${word} '${path}.js'`;
    });
    writeFileSync(file, named);
  }
  for (const entry of readdirSync(folder, { recursive: true })) {
    const file = join(folder, String(entry));
    if (file.endsWith('.d.ts') && !needed.has(file)) rmSync(file);
  }
}

/**
 * Writes reference.md and reference/ beside the declarations in `folder`. TypeDoc is one of the
 * manual's tools, which `npm start` and `npm test` never install.
 * @param {string} folder
 */
export async function buildReference(folder) {
  await ensureInstalled(join(ROOT, 'docs', 'site'));
  const { ok, output } = await run(join(ROOT, 'docs', 'site', 'reference.mjs'), [folder]);
  if (!ok) throw new Error(output);
}

/** Into `root`/dist. */
async function buildApp(root = ROOT) {
  const to = ['--outDir', join(root, 'dist'), '--emptyOutDir'];
  const { ok, output } = await run(binOf('vite', 'vite'), ['build', '--logLevel', 'warn', ...to]);
  if (!ok) throw new Error(output);
}

/**
 * Whether npm runs this to pack the folder, for a file or for who installs from a git address. It
 * names what it packs; what it links, by `npm link` or `npm install -g .`, it describes besides,
 * and that is a clone, which runs from its sources.
 */
const isPacked =
  process.env['npm_package_resolved'] !== undefined && process.env['npm_package_dev'] === undefined;

/** A user may install the package globally, without tools or as a dry run. None applies to its build. */
function forgetNpmOptions() {
  for (const name of ['global', 'prefix', 'local_prefix', 'omit', 'dry_run'])
    delete process.env[`npm_config_${name}`];
}

if (import.meta.url === pathToFileURL(process.argv[1] ?? '').href) {
  const [what] = process.argv.slice(2);
  try {
    if (what !== '--if-packed' || isPacked) {
      if (isPacked) forgetNpmOptions();
      await ensureInstalled();
      await buildLibraries();
      if (what !== 'libraries') {
        await buildReference(join(ROOT, 'dist-lib'));
        await buildApp();
      }
      // On standard output npm tells what it packs.
      process.stderr.write(`Built ${what === 'libraries' ? '' : 'dist/, '}dist-lib/ and dist-node/.\n`);
    }
  } catch (error) {
    process.stderr.write(`${error instanceof Error ? error.message : String(error)}\n`);
    process.exitCode = 1;
  }
}
