/** A teacher and two pupils, on real runtimes in virtual time. */
import type { DocumentId } from '../../base/ids.ts';
import type { VirtualDevice } from '../../sim/year/device.ts';
import { Scene } from '../../space/history/scene.testing.ts';
import { sessionOf, undo } from '../../sim/year/undoing/session.ts';
import type { UndoStep } from './plan-undo.ts';

export const idOf = (n: number): DocumentId => n.toString(16).padStart(4, '0').repeat(8) as DocumentId;

export { sessionOf };

export interface Class extends Readonly<Record<'teacher' | 'kim' | 'bo', VirtualDevice>> {
  readonly scene: Scene;
  /** Waits until everything has arrived, and returns a time after all of it. */
  readonly pause: () => Promise<number>;
  readonly undoKim: (sinceMs: number) => Promise<UndoStep[]>;
}

export function inClass(story: (members: Class) => Promise<void>): Promise<void> {
  const scene = new Scene();
  const { world, ana: teacher } = scene;
  world.longLogBatches = 8;
  return world.run(async () => {
    await teacher.open();
    const kim = await scene.join('Kim');
    const bo = await scene.join('Bo');
    const pause = () => scene.settle(3000).then(() => teacher.runtime.platform.clock.wallMs());
    const undoKim = async (sinceMs: number): Promise<UndoStep[]> => {
      await pause();
      const devices = [kim.runtime.replica.deviceId];
      const steps = await undo(teacher, { type: 'undo', devices, sinceMs, keepsComments: false });
      await pause();
      return [...steps];
    };
    await pause();
    await story({ scene, teacher, kim, bo, pause, undoKim });
  });
}
