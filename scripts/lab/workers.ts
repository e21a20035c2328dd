/**
 * Builds the Lab's Workers: the one that plays the code as it ships, and one for each bug that can be
 * planted in it.
 */
import { readFileSync } from 'node:fs';
import { resolve } from 'node:path';
import { build, type Plugin } from 'vite';
import { bugs, type Bug } from '../../src/lab/hunt/bugs.ts';
import { allPlants } from '../plants/by-scenario.mjs';
import { modulesOf, nameOf, planting } from './planting.ts';
import { browsers } from '../build/browsers.ts';

/** Names of files as a module has them: addresses, wherever the Lab is served. */
const placesIn = (names: Readonly<Record<string, string>>): string =>
  `Object.fromEntries(Object.entries(${JSON.stringify(names)}).map(([id, name]) => [id, import.meta.env.BASE_URL + name]))`;

const entryOf = ({ protocol }: Bug): string =>
  `src/lab/hunt/${protocol === undefined ? '' : `${protocol}-`}worker.ts`;
/** Read as text, so that the configuration does not load every core. */
const protocolNames = [
  ...readFileSync('src/lab/world/protocols.ts', 'utf8').matchAll(/protocols\/([\w-]+)\.ts'/g),
].map(([, name = '']) => name);

/** `protocol:NAME` is a Worker that runs that protocol alone. */
const protocolWorkers: Plugin = {
  name: 'peerloom-lab-protocol-workers',
  resolveId: { filter: { id: /^protocol:/ }, handler: id => `\0${id}` },
  load: {
    filter: { id: /^\0protocol:/ },
    handler: id => `
      import { answerWith } from ${JSON.stringify(resolve('src/lab/answer.ts'))};
      import { playProtocol } from ${JSON.stringify(resolve('src/lab/world/play-protocol.ts'))};
      import { protocol } from ${JSON.stringify(resolve(`src/lab/protocols/${id.replace(/^.*:/, '')}.ts`))};
      answerWith({ play: experiment => playProtocol(experiment, protocol) });`,
  },
};

/** By their names: the first plays the code as it is, the others with a bug each. */
const workerEntries = {
  worker: 'src/lab/worker.ts',
  'group-worker': 'src/lab/group-worker.ts',
  ...Object.fromEntries(protocolNames.map(name => [`protocol-${name}`, `protocol:${name}`])),
  ...Object.fromEntries(bugs.map(bug => [`bug-${bug.name}`, `${entryOf(bug)}?plant=${bug.name}`])),
};

/**
 * Whether it is of what the first runs, and the others for the most part. An entry is not: it acts
 * as soon as it is loaded.
 */
function sharing(): (id: string) => boolean {
  const modules = modulesOf(workerEntries.worker);
  return id => {
    const name = nameOf(id);
    return name !== workerEntries.worker && (modules.has(name) || name.startsWith('node_modules/'));
  };
}

/**
 * `virtual:lab-workers`: where the script of each Worker lies, by its name. They are built
 * together, since most of each is what all of them run.
 */
export const workers: Plugin = {
  name: 'peerloom-lab-workers',
  resolveId: { filter: { id: /^virtual:lab-workers$/ }, handler: id => `\0${id}` },
  load: {
    filter: { id: /^\0virtual:lab-workers$/ },
    async handler() {
      const plants = allPlants.flatMap(plant =>
        bugs.filter(({ name }) => name === plant.name).map(bug => ({ plant, entry: entryOf(bug) })),
      );
      const built = await build({
        configFile: false,
        logLevel: 'warn',
        plugins: [protocolWorkers, planting(plants)],
        build: {
          write: false,
          target: browsers,
          modulePreload: false,
          rolldownOptions: {
            checks: { bundlerTimings: false },
            input: workerEntries,
            output: {
              entryFileNames: 'assets/lab-[name]-[hash].js',
              chunkFileNames: ({ name }) => `assets/lab-${name === 'world' ? '' : 'core-'}[name]-[hash].js`,
              codeSplitting: { groups: [{ name: 'world', test: sharing() }] },
            },
          },
        },
      });
      const places: Record<string, string> = {};
      for (const file of 'output' in built ? built.output : []) {
        if (file.type !== 'chunk') continue;
        this.emitFile({ type: 'asset', fileName: file.fileName, source: file.code });
        if (file.isEntry) places[file.name] = file.fileName;
      }
      return `export const workers = ${placesIn(places)};`;
    },
  },
};
