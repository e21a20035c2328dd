/**
 * Vitest compares arrays of bytes as objects, key by key, which is slow. This answers at once for
 * equal ones, and leaves all others to Vitest.
 */
import { expect } from 'vitest';

const isBytes = value => value?.constructor === Uint8Array;
const equalBytes = (a, b) => (isBytes(a) && isBytes(b) && Buffer.compare(a, b) === 0 ? true : undefined);

// Test files share a process, and this runs before each.
if (!globalThis.comparesBytes) expect.addEqualityTesters([equalBytes]);
globalThis.comparesBytes = true;
