/** Lets short chains of microtasks finish. Waiting for a task would let real timers into the story. */
export async function microtasks(): Promise<void> {
  for (let turn = 0; turn < 6; turn++) await Promise.resolve();
}
