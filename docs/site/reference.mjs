/** `node reference.mjs FOLDER`: TypeDoc's API reference, as Markdown, beside the declarations in FOLDER. */
import { readFileSync, realpathSync, rmSync, writeFileSync } from 'node:fs';
import { join, resolve } from 'node:path';
import process from 'node:process';
import { Application, Converter, ReflectionKind, TSConfigReader } from 'typedoc';
import { entryPoints } from '../../scripts/api-report.mjs';

const folder = realpathSync(process.argv[2]);
const titles = new Map(entryPoints(folder).map(([title, file]) => [file, title]));
const files = [...titles.keys()];
const tsconfig = join(folder, 'tsconfig.json');
const compilerOptions = { module: 'nodenext', target: 'es2023', strict: true, types: [] };
writeFileSync(tsconfig, JSON.stringify({ files, compilerOptions }));

const app = await Application.bootstrapWithPlugins(
  {
    name: 'API reference',
    entryPoints: files.map(file => file.replaceAll('\\', '/')),
    tsconfig,
    plugin: ['typedoc-plugin-markdown', 'typedoc-plugin-missing-exports'],
    internalModule: 'unexported types',
    out: join(folder, 'reference'),
    router: 'member',
    membersWithOwnFile: ['Class'],
    flattenOutputFiles: true,
    readme: 'none',
    sortEntryPoints: false,
    groupOrder: ['Start here', 'Functions', 'Classes', '*', 'References'],
    skipErrorChecking: true,
    disableSources: true,
    excludeExternals: true,
    excludeInternal: true,
    excludeProtected: true,
    // Headings repeat, and renderers number them differently. So links go to anchors of their own.
    useHTMLAnchors: true,
    anchorPrefix: 'api-',
    sort: ['kind', 'alphabetical'],
    hidePageHeader: true,
    hideBreadcrumbs: true,
    useCodeBlocks: true,
    expandObjects: true,
    expandParameters: true,
    sanitizeComments: true,
    parametersFormat: 'table',
    interfacePropertiesFormat: 'table',
    classPropertiesFormat: 'table',
    typeAliasPropertiesFormat: 'table',
    typeDeclarationFormat: 'table',
    typeDeclarationVisibility: 'compact',
    tableColumnSettings: { hideInherited: true, hideOverrides: true, hideModifiers: true },
  },
  [new TSConfigReader()],
);
rmSync(tsconfig);

// TypeDoc names a module after its file. Readers know it by what they import.
app.converter.on(Converter.EVENT_CREATE_DECLARATION, (context, reflection) => {
  if (reflection.kind !== ReflectionKind.Module) return;
  const source = context.getSymbolFromReflection(reflection)?.declarations[0];
  if (source !== undefined) reflection.name = titles.get(resolve(source.fileName));
});

const project = await app.convert();
if (project !== undefined) await app.generateOutputs(project);
if (project === undefined || app.logger.hasErrors()) process.exit(1);

// The index is at the path that the package has always had.
const index = readFileSync(join(folder, 'reference', 'README.md'), 'utf8');
writeFileSync(join(folder, 'reference.md'), index.replaceAll('](', '](reference/'));
rmSync(join(folder, 'reference', 'README.md'));
