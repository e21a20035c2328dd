/**
 * etcd's raft, where it is installed: a small Go program beside this file, built against Debian's
 * sources (`apt-get install golang-go golang-etcd-server-dev`), so that nothing is fetched.
 * Elsewhere the report says that it is not there.
 */
import { execFileSync } from 'node:child_process';
import { existsSync, mkdirSync } from 'node:fs';
import { join } from 'node:path';
import process from 'node:process';
import { ROOT } from '../report.ts';
import { errorMessage } from '../../src/base/errors.ts';

const sources = '/usr/share/gocode';

/** The program, or why there is none. */
export function buildEtcdRaft(): { readonly program: string } | { readonly missing: string } {
  if (!existsSync(join(sources, 'src/go.etcd.io/etcd/raft')))
    return { missing: 'not installed (Debian: golang-go golang-etcd-server-dev)' };
  const cache = join(ROOT, 'bench', 'node_modules', '.cache', 'etcd-raft');
  mkdirSync(cache, { recursive: true });
  const program = join(cache, 'etcd-raft');
  try {
    execFileSync('go', ['build', '-o', program, '.'], {
      cwd: join(ROOT, 'bench', 'raft', 'go'),
      env: {
        ...process.env,
        GO111MODULE: 'off',
        GOPATH: sources,
        GOCACHE: join(cache, 'go'),
        GOFLAGS: '',
        GOPROXY: 'off',
      },
      stdio: ['ignore', 'ignore', 'pipe'],
      timeout: 180_000,
    });
    return { program };
  } catch (error) {
    return {
      missing: `cannot be built: ${errorMessage(error)}`.slice(0, 200),
    };
  }
}
