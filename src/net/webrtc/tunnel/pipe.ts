/**
 * A way to one peer that needs no dialling: a signaling server's socket (../meeting-points.ts), or a channel to
 * another tab (../local-room.ts). While it is open it keeps the order of bodies. It hides and proves nothing.
 */
export interface Pipe {
  readonly route: 'relayed' | 'local';
  /** True at one end only, which then offers the tunnel. On a server it is the end that was in the room first. */
  readonly offersFirst: boolean;
  /** Once false, it stays so: a peer that comes back has another pipe. */
  isOpen(): boolean;
  /** Until then, the server has asked us to send only what cannot wait. */
  pausedUntilMs(): number;
  /** Does nothing unless it is open. */
  send(body: string): void;
}
