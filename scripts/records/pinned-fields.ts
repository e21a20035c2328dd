/**
 * Lists the fields of every record that is stored or sent by field name. Renaming such a field compiles and
 * passes every round-trip test, and still breaks released data. A type opts in with the sentence `marker`
 * in its doc comment, and the types that it contains are followed.
 */
import { readdirSync, readFileSync } from 'node:fs';
import { basename, join } from 'node:path';
import ts from 'typescript';

export const root = join(import.meta.dirname, '..', '..');
export const goldenFile = join(root, 'docs', 'protocols', 'records.txt');

const marker = /Pinned: (?:stored|sent) by field name\./;

/** Lines of `file.Type: path.to.field`, sorted. `sources` replaces the texts of files, by absolute path. */
export function pinnedFields(sources: ReadonlyMap<string, string> = new Map()): string[] {
  const files = sourceFiles().filter(file => marker.test(readFileSync(file, 'utf8')));
  const options: ts.CompilerOptions = {
    module: ts.ModuleKind.NodeNext,
    lib: ['lib.es2023.d.ts'],
    types: [],
    strict: true,
    allowImportingTsExtensions: true,
  };
  const host = ts.createCompilerHost(options);
  host.readFile = file => sources.get(join(file)) ?? ts.sys.readFile(file);
  const program = ts.createProgram(files, options, host);
  const checker = program.getTypeChecker();
  const lines = new Set<string>();
  for (const file of files)
    for (const node of program.getSourceFile(file)?.statements ?? []) {
      if (!ts.isInterfaceDeclaration(node) && !ts.isTypeAliasDeclaration(node)) continue;
      if (!marker.test(node.getFullText().slice(0, node.getLeadingTriviaWidth()))) continue;
      for (const path of pathsOf(checker, checker.getTypeAtLocation(node), []))
        lines.add(`${basename(file, '.ts')}.${node.name.text}: ${path}`);
    }
  return [...lines].sort();
}

function sourceFiles(): string[] {
  return ['src', 'headless', 'signaling-server'].flatMap(folder =>
    readdirSync(join(root, folder), { recursive: true, encoding: 'utf8' })
      .filter(name => name.endsWith('.ts') && !name.endsWith('.test.ts'))
      .map(name => join(root, folder, name)),
  );
}

/** `enclosing`: the types on the way here, which ends recursive ones. */
function pathsOf(checker: ts.TypeChecker, type: ts.Type, enclosing: readonly ts.Type[]): string[] {
  if (enclosing.includes(type)) return [];
  const inner = (part: ts.Type): string[] => pathsOf(checker, part, [...enclosing, type]);
  if (type.isUnion()) return type.types.flatMap(inner);
  // An intersection with a primitive is a branded id.
  const parts = type.isIntersection() ? type.types : [type];
  if (!parts.every(({ flags }) => (flags & ts.TypeFlags.Object) !== 0)) return [];
  if (checker.isTupleType(type) || isBuiltIn(type))
    return checker.getTypeArguments(type as ts.TypeReference).flatMap(inner);
  const variant = variantOf(checker, type);
  const fields = checker.getPropertiesOfType(type).flatMap(field => {
    const value = checker.getTypeOfSymbol(field);
    if (value.getCallSignatures().length > 0 || field.name.startsWith('#')) return [];
    const name = variant + field.name;
    const nested = inner(value).map(path => `${name}.${path}`);
    return nested.length === 0 ? [name] : nested;
  });
  return [...fields, ...checker.getIndexInfosOfType(type).flatMap(index => inner(index.type))];
}

/** Arrays, maps and bytes. `Readonly` and `Record` are mapped types, and have our fields. */
function isBuiltIn({ symbol }: { readonly symbol?: ts.Symbol }): boolean {
  return (symbol?.declarations ?? []).some(
    node => ts.isInterfaceDeclaration(node) && node.getSourceFile().fileName.includes('/node_modules/'),
  );
}

/** The value of a union's `type` is stored too. */
function variantOf(checker: ts.TypeChecker, type: ts.Type): string {
  const field = type.getProperty('type');
  const value = field && checker.getTypeOfSymbol(field);
  return value?.isStringLiteral() === true ? `<${value.value}>` : '';
}

/** One paragraph for each record. */
export function formatGolden(lines: readonly string[]): string {
  const records = new Map<string, string[]>();
  for (const line of lines.toSorted()) {
    const [record = '', path = ''] = line.split(': ');
    records.set(record, [...(records.get(record) ?? []), path]);
  }
  return [...records]
    .map(([record, paths]) => `${record}\n${paths.map(path => `  ${path}\n`).join('')}`)
    .join('\n');
}

export function readGolden(): string[] {
  return readFileSync(goldenFile, 'utf8')
    .split(/\r?\n\r?\n/)
    .flatMap(paragraph => {
      const [record = '', ...paths] = paragraph.trim().split(/\s+/);
      return paths.map(path => `${record}: ${path}`);
    });
}
