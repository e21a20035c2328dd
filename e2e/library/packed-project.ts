/** A fresh Vite project with strict TypeScript, in which the packed library is installed. */
import { cpSync, mkdirSync, mkdtempSync, symlinkSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { execSync } from 'node:child_process';
import { buildLibraries } from '../../scripts/build-package.mjs';
import { ROOT, binOf, run } from '../../scripts/run.mjs';
import { copyOrBuild } from '../../scripts/test/libraries.mjs';

const compilerOptions = {
  strict: true,
  exactOptionalPropertyTypes: true,
  noUncheckedIndexedAccess: true,
  target: 'ES2023',
  module: 'ESNext',
  moduleResolution: 'Bundler',
  jsx: 'react-jsx',
  noEmit: true,
};

const serverFiles = [
  'dist',
  'dist-node',
  'signaling-server/peerloom.mjs',
  'scripts/with-npm.mjs',
  'examples/hosting',
];

/** Copies any `example` into a new folder. `packages` are linked from this checkout, so no network is needed. */
export async function packedProject(
  example: string | undefined,
  packages: readonly string[],
  { withServer = false } = {},
) {
  const folder = mkdtempSync(join(tmpdir(), 'peerloom-project-'));
  const [packed, root] = [join(folder, 'packed'), join(folder, 'project')];
  await copyOrBuild(join(packed, 'dist-lib'), () => buildLibraries(packed));
  cpSync(join(ROOT, 'package.json'), join(packed, 'package.json'));
  for (const path of withServer ? serverFiles : [])
    cpSync(join(ROOT, path), join(packed, path), { recursive: true });
  const npm = (args: string, cwd: string): string =>
    execSync(`npm ${args} --ignore-scripts --loglevel=error`, {
      cwd,
      encoding: 'utf8',
      stdio: 'pipe',
    }).trim();
  // npm runs `prepare` in spite of --ignore-scripts.
  npm('pkg delete scripts', packed);
  const tarball = npm('pack', packed);
  mkdirSync(root);
  if (example !== undefined) cpSync(join(ROOT, 'examples', example), root, { recursive: true });
  writeFileSync(join(root, 'package.json'), '{ "type": "module" }');
  const types = packages.includes('@types/node') ? ['node'] : [];
  writeFileSync(
    join(root, 'tsconfig.json'),
    JSON.stringify({ compilerOptions: { ...compilerOptions, types } }),
  );
  npm(`install --offline --omit=optional ../packed/${tarball}`, root);
  for (const name of packages) {
    const link = join(root, 'node_modules', name);
    mkdirSync(dirname(link), { recursive: true });
    symlinkSync(join(ROOT, 'node_modules', name), link, 'junction');
  }
  const typeErrors = async (): Promise<string> =>
    (await run(binOf('typescript-7', 'tsc'), ['-p', root, '--pretty', 'false'])).output.trim();
  return { folder, root, typeErrors };
}
