/**
 * What a mesh takes from its environment: WebRTC behind simple-peer, and WebSockets. A page uses
 * the browser's (`browserPlatform` here), and a Node process uses those of `../node-webrtc/`.
 * Everything else in this folder runs in both.
 */
import type SimplePeer from 'simple-peer';
import Peer from 'simple-peer/simplepeer.min.js';
import { sendingFirst } from './send-first.ts';

export type MakePeer = (options: SimplePeer.Options) => SimplePeer.Instance;

export interface Platform {
  readonly makePeer: MakePeer;
  /**
   * Opens a socket, or returns one that was opened earlier. `first` is sent on it as soon as it is
   * open.
   */
  readonly openSocket: (url: string, first: string) => WebSocket;
}

export const browserPlatform: Platform = {
  makePeer: options => new Peer(options),
  openSocket: (url, first) => sendingFirst(new WebSocket(url), first),
};
