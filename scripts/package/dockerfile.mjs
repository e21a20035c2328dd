/**
 * Runs what a Dockerfile says without Docker: each stage is a folder, in which its absolute paths
 * lie. Whose the files are, and which programs an image has, it cannot say. It knows the
 * instructions of ours and refuses others.
 */
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { cpSync, mkdirSync, readFileSync, readdirSync } from 'node:fs';
import { basename, dirname, join } from 'node:path';
import process from 'node:process';

/** Says nothing about what is run: ports and volumes are the container's. */
const TOLD_TO_DOCKER = new Set(['USER', 'VOLUME', 'EXPOSE']);

/**
 * Builds every stage below `folder`, out of the files in `context`. Resolves with what the last one
 * starts with.
 * @param {string} context
 * @param {string} folder
 */
export async function buildWithoutDocker(context, folder) {
  const stages = new Map();
  let stage;
  const instructions = readFileSync(join(context, 'Dockerfile'), 'utf8')
    .split('\n')
    .filter(line => line.trim() !== '' && !line.startsWith('#'));
  for (const line of instructions) {
    const [, instruction, rest] = /^([A-Z]+) (.*)$/.exec(line) ?? [];
    const here = text => text.replaceAll('/home/node', join(stage.root, 'home', 'node'));
    if (instruction === 'FROM') {
      const name = / AS (\S+)$/.exec(rest)?.[1] ?? 'last';
      stage = { root: join(folder, name), env: {}, workdir: '', cmd: [], healthcheck: [] };
      stages.set(name, stage);
    } else if (instruction === 'WORKDIR') mkdirSync((stage.workdir = here(rest)), { recursive: true });
    else if (instruction === 'ENV') {
      const at = rest.indexOf('=');
      stage.env[rest.slice(0, at)] = here(rest.slice(at + 1));
    } else if (instruction === 'COPY') copy(rest, { context, stages, stage });
    else if (instruction === 'RUN') await toItsEnd('sh', ['-c', here(rest)], stage);
    else if (instruction === 'CMD') stage.cmd = JSON.parse(rest);
    else if (instruction === 'HEALTHCHECK')
      stage.healthcheck = JSON.parse(rest.replace(/^(?:--\S+ )*CMD /, ''));
    else if (!TOLD_TO_DOCKER.has(instruction)) throw new Error(`No idea what ${line} does.`);
  }
  return stage;
}

function copy(rest, { context, stages, stage }) {
  const [, from, source, to] = /^(?:--from=(\S+) )?(\S+) (\S+)$/.exec(rest) ?? [];
  if (to !== '.') throw new Error(`No idea where COPY ${rest} goes.`);
  const root = from === undefined ? context : stages.get(from).root;
  if (from === undefined) {
    const ignored = readFileSync(join(context, '.dockerignore'), 'utf8').split('\n').filter(Boolean);
    const filter = path =>
      !ignored.includes(path.slice(context.length + 1)) && basename(path) !== 'node_modules';
    cpSync(join(context, source), stage.workdir, { recursive: true, filter });
    return;
  }
  const [start = '', end = ''] = basename(source).split('*');
  const folder = join(root, dirname(source));
  for (const name of readdirSync(folder))
    if (name.startsWith(start) && name.endsWith(end)) cpSync(join(folder, name), join(stage.workdir, name));
}

async function toItsEnd(command, args, { workdir, env }) {
  const child = spawn(command, args, {
    cwd: workdir,
    env: { ...process.env, ...env },
    stdio: ['ignore', 'pipe', 'pipe'],
  });
  let said = '';
  for (const stream of [child.stdout, child.stderr]) stream.on('data', text => (said += text));
  const [code] = await once(child, 'close');
  if (code !== 0) throw new Error(`${args.at(-1)} ended with ${code}:\n${said}`);
}
