/** Starts a node as a process, with pipes as its standard streams. */
import { spawn, spawnSync, type ChildProcess } from 'node:child_process';
import { closeSync, constants, mkdtempSync, openSync, rmSync, statSync } from 'node:fs';
import { Socket } from 'node:net';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import type { Readable, Writable } from 'node:stream';

export interface Command {
  /** An executable file, or a line for the shell. */
  readonly command: string;
  readonly args: readonly string[];
}

interface NodeProcess {
  readonly child: ChildProcess;
  readonly stdin: Writable;
  readonly stdout: Readable;
  readonly stderr: Readable;
}

interface Pipe {
  readonly read: number;
  readonly write: number;
}

function openPipe(path: string): Pipe {
  // Opening one end of a FIFO blocks until the other is open.
  const both = openSync(path, constants.O_RDWR);
  const pipe = { read: openSync(path, constants.O_RDONLY), write: openSync(path, constants.O_WRONLY) };
  closeSync(both);
  return pipe;
}

/**
 * Node gives a child sockets, and Linux cannot open /dev/stdin or /dev/stdout if they are sockets. Undefined
 * where FIFOs are needless or unavailable, as in a read-only container: most nodes run without them.
 */
function createPipes(): readonly [Pipe, Pipe, Pipe] | undefined {
  if (process.platform !== 'linux') return undefined;
  let folder: string;
  try {
    folder = mkdtempSync(join(tmpdir(), 'peerloom-pipes-'));
  } catch {
    return undefined;
  }
  try {
    if (spawnSync('mkfifo', ['in', 'out', 'err'], { cwd: folder }).status !== 0) return undefined;
    return [openPipe(join(folder, 'in')), openPipe(join(folder, 'out')), openPipe(join(folder, 'err'))];
  } finally {
    rmSync(folder, { recursive: true });
  }
}

const quote = (word: string): string =>
  process.platform === 'win32' ? `"${word.replaceAll('"', '""')}"` : `'${word.replaceAll("'", `'\\''`)}'`;

export function startProcess({ command, args }: Command): NodeProcess {
  const isFile = command.length < 256 && statSync(command, { throwIfNoEntry: false })?.isFile() === true;
  const program = isFile ? resolve(command) : [command, ...args.map(quote)].join(' ');
  const programArgs = isFile ? args : [];
  // In a process group of its own, so that whatever it starts ends with it.
  const options = { shell: !isFile, detached: process.platform !== 'win32' };
  const pipes = createPipes();
  if (pipes === undefined) {
    const child = spawn(program, programArgs, options);
    return { child, stdin: child.stdin, stdout: child.stdout, stderr: child.stderr };
  }
  const [input, output, log] = pipes;
  const stdio = [input.read, output.write, log.write];
  const child = spawn(program, programArgs, { ...options, stdio });
  for (const descriptor of stdio) closeSync(descriptor);
  return {
    child,
    stdin: new Socket({ fd: input.write, readable: false, writable: true }),
    stdout: new Socket({ fd: output.read, readable: true, writable: false }),
    stderr: new Socket({ fd: log.read, readable: true, writable: false }),
  };
}
