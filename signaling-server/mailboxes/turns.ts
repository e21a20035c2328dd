/** Runs jobs of one key in the order of their arrival, at most `width` at a time. */

interface Line {
  /** `waiting` is empty while this is below the width. */
  running: number;
  readonly waiting: Set<() => void>;
}

export class Turns {
  readonly #width: number;
  readonly #lines = new Map<string, Line>();

  constructor(width = 1) {
    this.#width = width;
  }

  /** Rejects with the signal's reason if it aborts while the job waits. */
  async run<Result>(key: string, job: () => Promise<Result>, signal?: AbortSignal): Promise<Result> {
    const line = this.#lines.get(key) ?? { running: 0, waiting: new Set() };
    this.#lines.set(key, line);
    if (line.running < this.#width) line.running++;
    else await waitIn(line, signal);
    try {
      return await job();
    } finally {
      const [next] = line.waiting;
      if (next !== undefined) next();
      else if (--line.running === 0) this.#lines.delete(key);
    }
  }
}

function waitIn({ waiting }: Line, signal: AbortSignal | undefined): Promise<void> {
  return new Promise((resolve, reject) => {
    signal?.throwIfAborted();
    const start = (): void => {
      waiting.delete(start);
      signal?.removeEventListener('abort', leave);
      resolve();
    };
    const leave = (): void => {
      waiting.delete(start);
      reject(signal?.reason as Error);
    };
    waiting.add(start);
    signal?.addEventListener('abort', leave);
  });
}
