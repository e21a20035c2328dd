/**
 * The mesh of `../webrtc/` in a Node process: WebRTC by node-datachannel (libdatachannel), and
 * WebSockets by ws, since Node's own cannot limit a message's size. Always-on replicas, and large meshes on one
 * machine, run on it.
 */
import { cleanup } from 'node-datachannel';
import polyfill from 'node-datachannel/polyfill';
import SimplePeer from 'simple-peer';
import type { Platform } from '../webrtc/platform.ts';
import { farewellsSaid, NodePeerConnection } from './peer-connection.ts';
import { relayPlatform } from './relay-platform.ts';

/** The polyfill's types differ from the DOM's only in their names. */
const wrtc = { ...polyfill, RTCPeerConnection: NodePeerConnection } as unknown as Exclude<
  SimplePeer.Options['wrtc'],
  undefined
>;

export const nodePlatform: Platform = {
  makePeer: options => new SimplePeer({ ...options, wrtc }),
  openSocket: relayPlatform.openSocket,
};

/** Ends libdatachannel's threads, so the process can end by itself. Close every mesh first. */
export async function endNodeWebRtc(): Promise<void> {
  await farewellsSaid();
  cleanup();
}
