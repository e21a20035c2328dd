/** Anybody can provoke a refusal or a failure, so each kind is logged at most once a minute. */
const logEveryMs = 60_000;

/** `kind`: by default the line itself. There must be few kinds. */
export type Log = (line: string, kind?: string) => void;

export function throttledLog({
  warn,
  nowMs,
}: {
  readonly warn?: ((line: string) => void) | undefined;
  readonly nowMs: () => number;
}): Log {
  const loggedMs = new Map<string, number>();
  return (line, kind = line) => {
    if (nowMs() - (loggedMs.get(kind) ?? -Infinity) < logEveryMs) return;
    loggedMs.set(kind, nowMs());
    warn?.(line);
  };
}
