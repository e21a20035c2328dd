/**
 * Loads a program into a node's context: CommonJS, ES modules, JSON and packages. Node's own loader
 * resolves the names, but cannot load the files, since each node needs its own instance of each module.
 */
import { spawnSync } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { createRequire, isBuiltin } from 'node:module';
import { dirname, extname } from 'node:path';
import { fileURLToPath, pathToFileURL } from 'node:url';
import vm from 'node:vm';
import type { Environment } from './environment.ts';
import type { Host } from './host.ts';

const parameters = ['exports', 'require', 'module', '__filename', '__dirname'];
/** The errors by which Node, too, recognizes an ES module. */
const moduleSyntax =
  /import statement|'export'|import\.meta|await is only valid|reserved word|'(?:require|module|exports|__\w+name)' has already/;

function cached<Value>(cache: Map<string, Value>, key: string, create: () => Value): Value {
  if (!cache.has(key)) cache.set(key, create());
  return cache.get(key) as Value;
}

const sources = new Map<string, { readonly text: string; readonly isModule: boolean }>();
const sourceOf = (file: string) =>
  cached(sources, file, () => {
    const text = readFileSync(file, 'utf8').replace(/^\uFEFF/, '');
    if (/\.(?:mjs|cjs|json)$/.test(file)) return { text, isModule: file.endsWith('.mjs') };
    try {
      vm.compileFunction(text, parameters);
      return { text, isModule: false };
    } catch (error) {
      return { text, isModule: moduleSyntax.test(String(error)) };
    }
  });

/** Rejects if the program throws while it starts. With a top-level `await` it may never settle. */
export async function loadProgram(host: Host, { context, builtin }: Environment): Promise<void> {
  const scripts = new Map<string, { exports: unknown }>();
  const modules = new Map<string, vm.Module>();
  /** Graphs that share a module cannot be linked at the same time. */
  let linking: Promise<unknown> = Promise.resolve();

  function isModule(id: string): boolean {
    if (/\.(?:[cm]?ts|node|wasm)$/.test(id)) host.refuse(`a ${extname(id)} file`);
    return !isBuiltin(id) && sourceOf(id).isModule;
  }

  function requireFrom(parent: string | URL): object {
    const { resolve } = createRequire(parent);
    return Object.assign((name: string) => exportsOf(resolve(name)), {
      resolve,
      main: scripts.get(host.file),
    });
  }

  /** `id`: a file, or the name of a built-in module. */
  function exportsOf(id: string): unknown {
    const name = id.replace(/^node:/, '');
    const known = scripts.get(name);
    if (known !== undefined) return known.exports;
    if (isModule(id)) host.refuse('require() of an ES module');
    const module = { exports: {} as unknown, filename: id, parent: scripts.get(host.file) };
    // Registered before it runs, for circular imports.
    scripts.set(name, module);
    if (name === 'module') module.exports = { ...builtin(name), createRequire: requireFrom };
    else if (isBuiltin(id)) module.exports = builtin(name);
    else if (id.endsWith('.json')) module.exports = (context.JSON as JSON).parse(sourceOf(id).text);
    else {
      const options = { filename: id, parsingContext: context, importModuleDynamically: importFrom(id) };
      const run = vm.compileFunction(sourceOf(id).text, parameters, options);
      run.call(module.exports, module.exports, requireFrom(id), module, id, dirname(id));
    }
    return module.exports;
  }

  function compileModule(file: string): vm.Module {
    const { text } = sourceOf(file);
    const meta = {
      url: pathToFileURL(file).href,
      filename: file,
      dirname: dirname(file),
      main: file === host.file,
    };
    try {
      return new vm.SourceTextModule(text, {
        context,
        identifier: file,
        initializeImportMeta: target => Object.assign(target, meta),
        importModuleDynamically: importFrom(file),
      });
    } catch (error) {
      // This error does not say where the mistake is. Node's syntax check does.
      const { stderr } = spawnSync(process.execPath, ['--input-type=module', '--check'], {
        input: text,
        encoding: 'utf8',
      });
      throw Object.assign(error as Error, {
        stack: stderr.replace('[stdin]', file).replace(/Node\.js v.*/, ''),
      });
    }
  }

  function wrapScript(id: string): vm.Module {
    const exports = exportsOf(id);
    const named = { ...(exports as object), default: exports };
    const define = (): void =>
      Object.entries(named).forEach(([name, value]) => module.setExport(name, value));
    const module = new vm.SyntheticModule(Object.keys(named), define, { context });
    return module;
  }

  function moduleOf(specifier: string, parent: string): vm.Module {
    if (/^(?:https?|npm|jsr|bun):/.test(specifier)) host.refuse(`an import from ${specifier}`);
    const id = isBuiltin(specifier)
      ? specifier
      : fileURLToPath(import.meta.resolve(specifier, pathToFileURL(parent).href));
    return cached(modules, id, () => (isModule(id) ? compileModule(id) : wrapScript(id)));
  }

  function importFrom(parent: string) {
    return async (specifier: string): Promise<vm.Module> => {
      const module = moduleOf(specifier, parent);
      const link = () =>
        module.status === 'unlinked'
          ? module.link((name, { identifier }) => moduleOf(name, identifier))
          : undefined;
      linking = linking.then(link, link);
      await linking;
      await module.evaluate();
      return module;
    };
  }

  if (isModule(host.file)) await importFrom(host.file)(pathToFileURL(host.file).href);
  else exportsOf(host.file);
}
