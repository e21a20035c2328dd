import { isMainThread } from 'node:worker_threads';

/**
 * Undefined in a worker thread. node-datachannel has one state for the whole process, and aborts it when
 * a second thread uses it, so a worker must not even load it.
 */
export async function loadWebRtc() {
  return isMainThread ? await import('../../net/node-webrtc/node-platform.ts') : undefined;
}
