/** Reads QR codes with the device's camera. No picture leaves this file. */
import { decodeQR } from 'qr/decode.js';

/** Between two pictures that are searched, so that the page stays responsive. */
const restMs = 100;
/** Enough for a code that fills a third of the picture. */
const sidePxMax = 1280;

export type CameraFailure = 'denied' | 'missing' | 'busy';

export class Camera {
  readonly stream: MediaStream;
  readonly #canvas = document.createElement('canvas');

  private constructor(stream: MediaStream) {
    this.stream = stream;
  }

  /** Asks the user, unless the browser remembers their answer. */
  static async open(): Promise<Camera | CameraFailure> {
    if (!('mediaDevices' in navigator)) return 'missing';
    try {
      const video = { facingMode: 'environment', width: { ideal: sidePxMax } };
      return new Camera(await navigator.mediaDevices.getUserMedia({ video }));
    } catch (error) {
      if (!(error instanceof DOMException)) throw error;
      if (error.name === 'NotAllowedError' || error.name === 'SecurityError') return 'denied';
      return error.name === 'NotReadableError' || error.name === 'AbortError' ? 'busy' : 'missing';
    }
  }

  /** The text of each code that `video` shows, until `signal` aborts. One that stays in sight comes once. */
  async *codesIn(video: HTMLVideoElement, signal: AbortSignal): AsyncGenerator<string> {
    for (let last: string | undefined; !signal.aborted;) {
      const text = this.#read(video);
      if (text !== undefined && text !== last) yield (last = text);
      await new Promise(resolve => setTimeout(resolve, restMs));
    }
  }

  #read(video: HTMLVideoElement): string | undefined {
    const { videoWidth, videoHeight } = video;
    const context = this.#canvas.getContext('2d', { willReadFrequently: true });
    if (context === null || videoWidth === 0) return undefined;
    const scale = Math.min(1, sidePxMax / Math.max(videoWidth, videoHeight));
    const [width, height] = [Math.round(videoWidth * scale), Math.round(videoHeight * scale)];
    Object.assign(this.#canvas, { width, height });
    context.drawImage(video, 0, 0, width, height);
    const picture = context.getImageData(0, 0, width, height);
    try {
      return decodeQR(picture);
    } catch {
      // That is how the decoder says that the picture has no code.
      return undefined;
    }
  }

  close(): void {
    for (const track of this.stream.getTracks()) track.stop();
  }
}
