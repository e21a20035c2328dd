/**
 * Plants bugs in Workers of one build (docs/adr/0010). An entry that is asked for with `?plant=NAME`
 * has that bug. Only the changed modules, and those that import them, are there once more: all else
 * is the same code as without the bug, and is loaded once.
 */
import { readFileSync } from 'node:fs';
import { dirname, join, relative, sep } from 'node:path';
import { parseSync, type Plugin } from 'vite';
import { ROOT } from '../run.mjs';
import { filesOf, planted, type Plant } from '../sim/bundle.mjs';

const query = '?plant=';
/** As plants name it. */
export const nameOf = (file: string): string => relative(ROOT, file).split(sep).join('/');

/** What a module of ours runs: types are gone by then, and packages import nothing of ours. */
function importsOf(file: string): readonly string[] {
  const { staticImports, staticExports } = parseSync(file, readFileSync(join(ROOT, file), 'utf8')).module;
  const imported = staticImports.filter(
    ({ entries }) => entries.length === 0 || entries.some(({ isType }) => !isType),
  );
  const passedOn = staticExports.flatMap(({ entries }) =>
    entries.flatMap(({ moduleRequest, isType }) => (moduleRequest === null || isType ? [] : [moduleRequest])),
  );
  return [...imported.map(({ moduleRequest }) => moduleRequest), ...passedOn]
    .filter(({ value }) => value.startsWith('.'))
    .map(({ value }) => join(dirname(file), value).split(sep).join('/'));
}

/** All that runs where `entry` does, each with those that import it. */
export function modulesOf(entry: string): ReadonlyMap<string, readonly string[]> {
  const importers = new Map<string, string[]>([[entry, []]]);
  for (const file of importers.keys())
    for (const imported of importsOf(file)) {
      const known = importers.get(imported);
      if (known === undefined) importers.set(imported, [file]);
      else known.push(file);
    }
  return importers;
}

/** The bug's files, and all that lead to them. */
function touchedBy(plant: Plant, importers: ReadonlyMap<string, readonly string[]>): ReadonlySet<string> {
  const touched = new Set(filesOf(plant));
  for (const file of touched) {
    const leading = importers.get(file);
    if (leading === undefined) throw new Error(`"${plant.name}" is in ${file}, which does not run here.`);
    for (const importer of leading) touched.add(importer);
  }
  return touched;
}

export function planting(plants: readonly { readonly plant: Plant; readonly entry: string }[]): Plugin {
  const byName = new Map(
    [...Map.groupBy(plants, ({ entry }) => entry)].flatMap(([entry, own]) => {
      const modules = modulesOf(entry);
      return own.map(({ plant }) => [plant.name, { plant, touched: touchedBy(plant, modules) }] as const);
    }),
  );
  const split = (id: string): readonly [file: string, name: string | undefined] => {
    const [file = '', name] = id.split(query);
    return [file, name];
  };
  return {
    name: 'peerloom-planting',
    enforce: 'pre',
    async resolveId(source, importer) {
      const [wanted, asked] = split(source);
      const [from, inherited] = split(importer ?? '');
      const name = asked ?? inherited;
      if (name === undefined) return undefined;
      const resolved = await this.resolve(wanted, importer === undefined ? undefined : from, {
        skipSelf: true,
      });
      if (resolved === null || byName.get(name)?.touched.has(nameOf(resolved.id)) !== true) return resolved;
      return `${resolved.id}${query}${name}`;
    },
    load(id) {
      const [file, name] = split(id);
      const bug = name === undefined ? undefined : byName.get(name);
      if (bug === undefined) return undefined;
      return { code: planted(readFileSync(file, 'utf8'), nameOf(file), bug.plant), moduleType: 'ts' };
    },
  };
}
