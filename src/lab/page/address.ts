/**
 * Parses the fragment of the Lab's address, which no server sees: nothing for the first story, `/NAME` for a
 * story and `/NAME/3` for its third scene, the same after `/wall` for a projector, `/bugs` and `/bugs/NAME`
 * for what can be planted, `/lesson` for teachers, `/run` for a student's recording, and else a moment of a
 * run (link.ts).
 */
export type Address =
  /** `scene` counts from 0. */
  | {
      readonly type: 'story';
      readonly id: string | undefined;
      readonly scene: number;
      readonly isOnWall: boolean;
    }
  | { readonly type: 'lesson' }
  | { readonly type: 'run' }
  | { readonly type: 'bugs'; readonly name: string | undefined }
  | { readonly type: 'link'; readonly fragment: string; readonly isOnWall: boolean };

export function addressIn(hash: string): Address {
  const fragment = hash.replace(/^#/, '');
  if (fragment !== '' && !fragment.startsWith('/')) return { type: 'link', fragment, isOnWall: false };
  const onWall = /^\/wall\/link\/(.+)$/.exec(fragment)?.[1];
  if (onWall !== undefined) return { type: 'link', fragment: onWall, isOnWall: true };
  const bugs = /^\/bugs(?:\/(.+))?$/.exec(fragment);
  if (bugs !== null) return { type: 'bugs', name: bugs[1] };
  if (fragment === '/lesson') return { type: 'lesson' };
  if (fragment === '/run') return { type: 'run' };
  const [, wall, id, scene = '1'] = /^\/(wall(?:\/|$))?(.*?)(?:\/(\d+))?$/.exec(fragment) ?? [];
  return {
    type: 'story',
    id: id === '' ? undefined : id,
    scene: Number(scene) - 1,
    isOnWall: wall !== undefined,
  };
}
