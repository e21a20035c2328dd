/**
 * Draws the messages of the space-time diagram as slanted lines. Thousands could not be drawn sixty times a
 * second; so all are drawn once, without a lens, and that picture is stretched on both sides of the lens.
 * Inside the lens they are drawn anew.
 */
import type { Message } from '../recording.ts';
import { rowOf, type DiagramScene } from './scene.ts';
import type { DiagramScale, Span } from './scale.ts';
import { cameMsOf, countUntil, lostForMs } from './timeline.ts';

/** A lost message ends about half-way. */
const lostShare = 0.45;
/** A message that was in flight for longer than this is not drawn entering the lens. */
const longestMs = 1000;

export class Slants {
  #all: HTMLCanvasElement | undefined;
  /** The inputs from which the cached picture was drawn. */
  #allOf: readonly unknown[] = [];

  draw(context: CanvasRenderingContext2D, scene: DiagramScene, scale: DiagramScale, ratio: number): void {
    const { timeline, ms, seenMs, height, lit } = scene;
    const slants = this.#allSlants(scene, scale, ratio);
    const [before, , , after] = scale.spans;
    const { lens } = scale;
    const whole = scale.right - scale.left;
    const fade = lit === undefined ? 1 : 0.13;
    const xOfSlants = (at: number): number =>
      ((at - scale.beginsMs) / Math.max(1, scale.endsMs - scale.beginsMs)) * whole;
    const range = ({ fromMs, toMs, fromX, toX }: Span, alpha: number): void => {
      const [from, to] = [xOfSlants(fromMs), xOfSlants(toMs)];
      if (to - from < 1 || toX - fromX < 1) return;
      context.globalAlpha = alpha;
      context.drawImage(
        slants,
        from * ratio,
        0,
        (to - from) * ratio,
        height * ratio,
        fromX,
        0,
        toX - fromX,
        height,
      );
    };
    range(before, fade * 0.75);
    const seenToMs = Math.min(after.toMs, seenMs);
    if (seenToMs > after.fromMs) range({ ...after, toMs: seenToMs, toX: scale.xOf(seenToMs) }, fade * 0.3);

    context.save();
    context.beginPath();
    context.rect(lens.fromX, 0, lens.toX - lens.fromX, height);
    context.clip();
    const { messages } = timeline;
    const last = countUntil(messages, Math.min(seenMs, lens.toMs), ({ sentMs }) => sentMs);
    const inLens: Message[] = [];
    for (let at = last - 1; at >= 0; at--) {
      const message = messages[at] as Message;
      if (message.sentMs < lens.fromMs - longestMs) break;
      if (scene.kinds.has(message.kind)) inLens.push(message);
    }
    for (const [alpha, isShown] of [
      [1, (message: Message) => message.sentMs <= ms],
      [0.35, (message: Message) => message.sentMs > ms],
    ] as const) {
      context.globalAlpha = alpha * fade;
      slant(context, inLens.filter(isShown), at => scale.xOf(at), scene, { thin: 1.4, dots: true });
    }
    context.restore();
    context.globalAlpha = 1;
    if (lit === undefined) return;
    const chosen = messages.filter(
      message => lit.has(message) && message.sentMs <= seenMs && message.sentMs >= scale.beginsMs,
    );
    slant(context, chosen, at => scale.xOf(at), scene, { thin: 1.8, dots: true });
  }

  #allSlants(scene: DiagramScene, scale: DiagramScale, ratio: number): HTMLCanvasElement {
    const { timeline, kinds, width, height, colours } = scene;
    const of = [timeline, kinds, width, height, colours, ratio];
    if (this.#all !== undefined && of.every((part, at) => part === this.#allOf[at])) return this.#all;
    const canvas = (this.#all ??= document.createElement('canvas'));
    this.#allOf = of;
    const whole = scale.right - scale.left;
    canvas.width = Math.max(1, Math.round(whole * ratio));
    canvas.height = Math.max(1, Math.round(height * ratio));
    const context = canvas.getContext('2d');
    if (context === null) return canvas;
    context.setTransform(ratio, 0, 0, ratio, 0, 0);
    const { beginsMs, endsMs } = scale;
    const xOf = (ms: number): number => ((ms - beginsMs) / Math.max(1, endsMs - beginsMs)) * whole;
    const shown = timeline.messages.filter(({ kind }) => kinds.has(kind));
    slant(context, shown, xOf, scene, { thin: 1, dots: false });
    return canvas;
  }
}

/** Draws every message anew: for a vector picture that is drawn once. */
export class EverySlant {
  draw(context: CanvasRenderingContext2D, scene: DiagramScene, scale: DiagramScale): void {
    const { timeline, ms, seenMs, kinds, lit } = scene;
    const { lens } = scale;
    const fade = lit === undefined ? 1 : 0.13;
    const inLens = ({ sentMs }: Message): boolean => sentMs >= lens.fromMs && sentMs <= lens.toMs;
    const shown = timeline.messages.filter(
      ({ kind, sentMs }) => kinds.has(kind) && sentMs >= scale.beginsMs && sentMs <= seenMs,
    );
    const parts = [
      [0.75, false, shown.filter(message => message.sentMs <= ms && !inLens(message))],
      [0.3, false, shown.filter(message => message.sentMs > ms && !inLens(message))],
      [1, true, shown.filter(message => message.sentMs <= ms && inLens(message))],
      [0.35, true, shown.filter(message => message.sentMs > ms && inLens(message))],
    ] as const;
    const xOf = (atMs: number): number => scale.xOf(atMs);
    for (const [alpha, dots, messages] of parts) {
      context.globalAlpha = alpha * fade;
      slant(context, messages, xOf, scene, { thin: dots ? 1.4 : 1, dots });
    }
    context.globalAlpha = 1;
    if (lit !== undefined)
      slant(
        context,
        shown.filter(message => lit.has(message)),
        xOf,
        scene,
        { thin: 1.8, dots: true },
      );
  }
}

/** Periodic messages are drawn fainter than others. */
const quiet: ReadonlySet<Message['kind']> = new Set(['heartbeat', 'members']);
const quietShare = 0.38;

function slant(
  context: CanvasRenderingContext2D,
  messages: readonly Message[],
  xOf: (ms: number) => number,
  scene: DiagramScene,
  how: { readonly thin: number; readonly dots: boolean },
): void {
  const alpha = context.globalAlpha;
  context.globalAlpha = alpha * quietShare;
  const isQuiet = ({ kind }: Message): boolean => quiet.has(kind);
  slantAlike(context, messages.filter(isQuiet), xOf, scene, { ...how, dots: false });
  context.globalAlpha = alpha;
  slantAlike(
    context,
    messages.filter(message => !isQuiet(message)),
    xOf,
    scene,
    how,
  );
}

/** Draws all messages of one device with one stroke. */
function slantAlike(
  context: CanvasRenderingContext2D,
  messages: readonly Message[],
  xOf: (ms: number) => number,
  scene: DiagramScene,
  { thin, dots }: { readonly thin: number; readonly dots: boolean },
): void {
  const { colours, timeline, zoom = 1 } = scene;
  context.lineWidth = thin;
  const rows = timeline.devices.map((_, device) => rowOf(device, scene));
  const endOf = (message: Message): readonly [number, number] => {
    const { from, to, sentMs, isLost } = message;
    const [y1 = 0, y2 = 0] = [rows[from], rows[to]];
    if (!isLost) return [xOf(cameMsOf(message)), y2];
    return [xOf(sentMs + (lostForMs / zoom) * lostShare), y1 + (y2 - y1) * lostShare];
  };
  for (const isLost of [false, true]) {
    context.setLineDash(isLost ? [2, 3] : []);
    rows.forEach((y, device) => {
      const own = messages.filter(message => message.from === device && message.isLost === isLost);
      if (own.length === 0) return;
      context.strokeStyle = context.fillStyle = colours.peers[device % 12] ?? '';
      context.beginPath();
      for (const message of own) {
        context.moveTo(xOf(message.sentMs), y);
        context.lineTo(...endOf(message));
      }
      context.stroke();
      if (!dots || isLost) return;
      context.beginPath();
      for (const message of own) {
        const [x, end] = endOf(message);
        context.moveTo(x + 2.4, end);
        context.arc(x, end, 2.4, 0, 2 * Math.PI);
      }
      context.fill();
    });
  }
  context.setLineDash([]);
  const lost = messages.filter(({ isLost }) => isLost);
  if (lost.length === 0) return;
  const half = dots ? 3 : 1.5;
  context.strokeStyle = colours.of('broken');
  context.beginPath();
  for (const message of lost) {
    const [x, y] = endOf(message);
    context.moveTo(x - half, y - half);
    context.lineTo(x + half, y + half);
    context.moveTo(x + half, y - half);
    context.lineTo(x - half, y + half);
  }
  context.stroke();
}
