/**
 * Builds the Lab's Workers: the one that plays the code as it ships, and one for each bug that can be
 * planted in it.
 */
import { build, type Plugin } from 'vite';
import { bugs } from '../../src/lab/hunt/bugs.ts';
import { allPlants } from '../plants/by-scenario.mjs';
import { modulesOf, nameOf, planting } from './planting.ts';

export const browsers = ['es2022', 'chrome120', 'firefox121', 'safari17'];

/** Names of files as a module has them: addresses, wherever the Lab is served. */
export const placesIn = (names: Readonly<Record<string, string>>): string =>
  `Object.fromEntries(Object.entries(${JSON.stringify(names)}).map(([id, name]) => [id, import.meta.env.BASE_URL + name]))`;

const planted = 'src/lab/hunt/worker.ts';
/** By their names: the first plays the code as it is, the others with a bug each. */
const workerEntries = {
  worker: 'src/lab/worker.ts',
  'group-worker': 'src/lab/group-worker.ts',
  ...Object.fromEntries(bugs.map(({ name }) => [`bug-${name}`, `${planted}?plant=${name}`])),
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
      const plants = allPlants.filter(({ name }) => bugs.some(bug => bug.name === name));
      const built = await build({
        configFile: false,
        logLevel: 'warn',
        plugins: [planting(plants, planted)],
        build: {
          write: false,
          target: browsers,
          modulePreload: false,
          rolldownOptions: {
            checks: { bundlerTimings: false },
            input: workerEntries,
            output: {
              entryFileNames: 'assets/lab-[name]-[hash].js',
              chunkFileNames: 'assets/lab-[name]-[hash].js',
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
