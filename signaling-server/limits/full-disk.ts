/** A full disk does not stop a start: serving needs no writes. */

/** Also looks at the error's causes. LevelDB gives the system's text, but not its code. */
export function isDiskFull(error: unknown): boolean {
  if (!(error instanceof Error)) return false;
  const { code } = error as NodeJS.ErrnoException;
  return (
    code === 'ENOSPC' ||
    code === 'EDQUOT' ||
    /No space left on device|quota exceeded/.test(error.message) ||
    isDiskFull(error.cause)
  );
}

/** For `catch`: undefined if the disk is full. */
export function unlessDiskFull(error: unknown): undefined {
  if (isDiskFull(error)) return undefined;
  throw error;
}
