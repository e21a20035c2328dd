/** Programs that use `peerloom/workspace` in virtual time. */
import type { SpaceOptions } from '../../space/options.ts';
import { MemoryNetwork } from '../../space/process/memory-network.ts';
import { SpaceRuntime } from '../../space/runtime/space-runtime.ts';
import { Space } from '../../space/space.ts';
import { openWorkspace, type Workspace } from '../../workspace/workspace.ts';
import { VirtualDevice } from './device.ts';
import { VirtualWorld } from './world.ts';

/** The story keeps the link itself. */
const noDirectory = { read: () => Promise.resolve({}), update: () => Promise.resolve() };

export interface Program {
  readonly space: Space;
  readonly workspace: Workspace;
}

export async function openProgram(
  world: VirtualWorld,
  device: VirtualDevice,
  options: SpaceOptions,
): Promise<Program> {
  const platform = await device.openPlatform();
  const openRuntime: Parameters<typeof Space.open>[0] = async runtimeOptions => {
    const runtime = await SpaceRuntime.open(platform, runtimeOptions);
    // `Space` imports its services before it starts the runtime.
    const start = runtime.start.bind(runtime);
    world.pauseFor(
      new Promise<void>(resume => {
        runtime.start = () => {
          resume();
          return start();
        };
      }),
    );
    return runtime;
  };
  const space = await Space.open(openRuntime, options, noDirectory);
  device.runtime = space.internals.runtime;
  // Merge repair loads its code in real time, so a seed would not repeat.
  return { space, workspace: await openWorkspace(space, { repair: false }) };
}

/** All that `open` opens are in one space, and the first decides. */
export function withPrograms<Result>(
  roundTripMs: number,
  story: (open: (name: string) => Promise<Program>, world: VirtualWorld) => Promise<Result>,
): Promise<Result> {
  const world = new VirtualWorld(1);
  world.network.links = new MemoryNetwork(task => world.at(world.nowMs + roundTripMs / 2, task));
  let link: string | undefined;
  const open = async (name: string): Promise<Program> => {
    const device = new VirtualDevice(world, name, link);
    const program = await openProgram(world, device, { store: true });
    link ??= program.space.link;
    return program;
  };
  return world.run(() => story(open, world));
}
