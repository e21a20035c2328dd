/**
 * Draws the space-time diagram: a row ("thread") for each device, messages as slanted lines, faults as bands,
 * bookings as bars, and events such as elections and merges as dots ("knots").
 */
import type { Booking, Fault, Knot } from '../recording.ts';
import { axisPx, isKnotShown, rowGapOf, rowOf, scaleOf, smallRowOf, type DiagramScene } from './scene.ts';
import type { DiagramScale } from './scale.ts';
import { Slants } from './slants.ts';
import { Labels, type Box } from './labels.ts';
import { secondsOf, bookingText, deviceOf, textOf } from './label-text.ts';
import { pictureStrings } from './picture-strings.ts';
import { duration } from '../../ui/format.ts';

const barPx = 17;
/** Whether the bar is the answer to a protocol's request. A booking, in contrast, is a state that lasts. */
const isAnswer = ({ label, state }: Booking): boolean => label !== undefined && state !== 'wished';

export class DiagramPicture {
  readonly #slants: Pick<Slants, 'draw'>;

  constructor(slants: Pick<Slants, 'draw'> = new Slants()) {
    this.#slants = slants;
  }

  draw(context: CanvasRenderingContext2D, scene: DiagramScene): void {
    const { width, height } = scene;
    const ratio = context.canvas.width / width;
    const scale = scaleOf(scene);
    context.setTransform(ratio, 0, 0, ratio, 0, 0);
    context.clearRect(0, 0, width, height);
    context.textBaseline = 'middle';
    drawLens(context, scene, scale);
    const labels = new Labels();
    const knots = shownKnots(scene, scale);
    for (const { atMs, device } of knots.filter(knot => labelOf(knot) !== undefined))
      labels.reserve(around(scale.xOf(atMs), rowOf(device, scene), 5));
    drawBands(context, scene, scale, labels);
    drawAxis(context, scene, scale);
    this.#slants.draw(context, scene, scale, ratio);
    drawThreads(context, scene, scale);
    drawBookings(context, scene, scale, labels);
    drawKnots(context, scene, scale, labels);
    drawOther(context, scene, scale, labels);
    drawPlanned(context, scene, scale);
    drawMoment(context, scene, scale);
    drawHovered(context, scene, scale);
  }
}

function drawLens(
  context: CanvasRenderingContext2D,
  { height, colours }: DiagramScene,
  { lens }: DiagramScale,
): void {
  context.fillStyle = colours.of('sheet');
  context.fillRect(lens.fromX, 0, lens.toX - lens.fromX, height - axisPx + 6);
}

function drawBands(
  context: CanvasRenderingContext2D,
  scene: DiagramScene,
  scale: DiagramScale,
  labels: Labels,
): void {
  const { timeline, seenMs, height, colours } = scene;
  context.font = `400 11.5px ${colours.ui}`;
  const faults = timeline.recording.faults.filter(({ fromMs }) => fromMs <= seenMs);
  const isOfAll = ({ groups, devices }: Fault): boolean =>
    groups !== undefined || devices.length === 0 || devices.length > 2;
  for (const fault of faults) {
    const { fromMs, untilMs, devices } = fault;
    const isWide = isOfAll(fault);
    // Faults that begin and end together share one band.
    const alike = faults.filter(
      other => isWide && isOfAll(other) && other.fromMs === fromMs && other.untilMs === untilMs,
    );
    if (isWide && alike[0] !== fault) continue;
    const text = alike.length < 2 ? fault.words : pictureStrings.andMore(fault.words, alike.length - 1);
    const [from, to] = [
      scale.xOf(Math.max(fromMs, scale.beginsMs)),
      scale.xOf(Math.min(untilMs, scale.endsMs)),
    ];
    const [first = 0] = devices;
    // A link's fault is on the row of the device whose messages are lost, and shows behind its bookings.
    const halfPx = devices.length === 2 ? 15 : 11;
    const [top, tall] = isWide ? [0, height - axisPx + 6] : [rowOf(first, scene) - halfPx, 2 * halfPx];
    context.globalAlpha = isWide || devices.length === 2 ? 0.07 : 0.14;
    context.fillStyle = colours.of('broken');
    context.fillRect(from, top, Math.max(1.5, to - from), tall);
    context.globalAlpha = 1;
    context.textAlign = 'left';
    const next = faults.find(other => isOfAll(other) && other.fromMs > fromMs);
    const until = next === undefined ? scale.right : scale.xOf(next.fromMs);
    const choices = fault.groups === undefined ? [text] : [`partition: ${text}`, 'partition'];
    const label = isWide ? fitting(context, labels, choices, from + 8, 8, until - from - 12) : undefined;
    if (label !== undefined) context.fillText(label, from + 8, 8);
  }
}

/** Text with a halo, which is readable over any line. */
function haloedText(
  context: CanvasRenderingContext2D,
  text: string,
  x: number,
  y: number,
  ground: string,
): void {
  const line = context.strokeStyle;
  const width = context.lineWidth;
  [context.strokeStyle, context.lineWidth, context.lineJoin] = [ground, 4, 'round'];
  context.strokeText(text, x, y);
  [context.strokeStyle, context.lineWidth] = [line, width];
  context.fillText(text, x, y);
}

const labelHalfPx = 6.5;

/** The first of `choices` that has room from `x` on. It reserves that room. */
function fitting(
  context: CanvasRenderingContext2D,
  labels: Labels,
  choices: readonly string[],
  x: number,
  y: number,
  room: number,
): string | undefined {
  return choices.find(text => {
    const { width } = context.measureText(text);
    const box = { left: x - 2, right: x + width + 2, top: y - labelHalfPx, bottom: y + labelHalfPx };
    return width <= room && labels.claim(box);
  });
}

/** Cut off rather than squeezed. */
function clippedText(
  context: CanvasRenderingContext2D,
  text: string,
  x: number,
  y: number,
  room: number,
): void {
  if (room < 14) return;
  context.save();
  context.beginPath();
  context.rect(x, y - 10, room, 20);
  context.clip();
  context.fillText(text, x, y);
  context.restore();
}

function drawAxis(
  context: CanvasRenderingContext2D,
  { height, colours }: DiagramScene,
  scale: DiagramScale,
): void {
  context.font = `400 10.5px ${colours.mono}`;
  context.fillStyle = colours.of('ink-3');
  context.strokeStyle = colours.of('line');
  context.lineWidth = 1;
  context.textAlign = 'center';
  const y = height - 10;
  const { lens } = scale;
  const lensX = (lens.fromX + lens.toX) / 2;
  const lensLabelPx = lens.toX - lens.fromX < 130 ? 0 : 68;
  const lensMs = lens.toMs - lens.fromMs;
  const span = lensMs < 100 ? duration(lensMs) : secondsOf(lensMs);
  if (lensLabelPx > 0) context.fillText(pictureStrings.enlarged(span), lensX, y);
  let freeFrom = 0;
  for (let second = Math.ceil(scale.beginsMs / 1000); second * 1000 <= scale.endsMs; second++) {
    const x = scale.xOf(second * 1000);
    if (x < freeFrom || Math.abs(x - lensX) < lensLabelPx) continue;
    context.fillText(String(second), x, y);
    freeFrom = x + 34;
  }
  // In the lens, a grid line every 50 ms shows the magnification.
  const { fromMs, toMs } = scale.lens;
  context.beginPath();
  for (let ms = Math.ceil(fromMs / 50) * 50; ms <= toMs; ms += 50) {
    const x = Math.round(scale.xOf(ms)) + 0.5;
    context.moveTo(x, height - axisPx + 2);
    context.lineTo(x, height - axisPx + 6);
  }
  context.stroke();
}

function drawThreads(context: CanvasRenderingContext2D, scene: DiagramScene, scale: DiagramScale): void {
  const { timeline, ms, colours } = scene;
  const x = scale.xOf(ms);
  context.textAlign = 'left';
  context.font = `400 ${rowGapOf(scene) < 15 ? Math.min(11, Math.round(rowGapOf(scene))) : 13}px ${colours.ui}`;
  timeline.devices.forEach((name, device) => {
    const y = rowOf(device, scene);
    context.fillStyle = colours.of('ink-2');
    clippedText(context, name, 16, y, scale.left - 22);
    context.lineWidth = 2;
    context.strokeStyle = colours.of('line');
    context.beginPath();
    context.moveTo(x, y);
    context.lineTo(scale.right, y);
    context.stroke();
    context.strokeStyle = colours.peers[device % 12] ?? '';
    context.beginPath();
    for (const { fromMs, toMs } of timeline.upTimes(device)) {
      if (fromMs >= ms || toMs <= scale.beginsMs) continue;
      context.moveTo(scale.xOf(Math.max(fromMs, scale.beginsMs)), y);
      context.lineTo(scale.xOf(Math.min(toMs, ms)), y);
    }
    context.stroke();
  });
}

const barColours: Readonly<Record<Booking['state'], string>> = {
  wished: 'waiting',
  held: 'waiting',
  confirmed: 'thread',
  refused: 'ink-3',
  cancelled: 'ink-3',
};

function drawBookings(
  context: CanvasRenderingContext2D,
  scene: DiagramScene,
  scale: DiagramScale,
  labels: Labels,
): void {
  const { timeline, ms, seenMs, colours, lit } = scene;
  const verdict = timeline.verdict(ms);
  context.font = `400 11.5px ${colours.ui}`;
  context.textAlign = 'left';
  for (const [at, booking] of timeline.bars.entries()) {
    const { device, place, state, fromMs, untilMs } = booking;
    if (fromMs > seenMs || untilMs <= scale.beginsMs) continue;
    const y = rowOf(device, scene) - barPx / 2;
    const isAhead = fromMs > ms;
    const from = scale.xOf(Math.max(fromMs, scale.beginsMs));
    const width = scale.xOf(Math.min(untilMs, isAhead ? seenMs : Math.max(ms, fromMs))) - from;
    if (width < 1) continue;
    context.globalAlpha = lit !== undefined && !lit.has(booking) ? 0.25 : isAhead ? 0.45 : 1;
    context.fillStyle = colours.of('sheet');
    const isWrong =
      verdict?.holds === false &&
      verdict.shownBy.some(shown => shown.device === device && shown.atMs === fromMs);
    context.strokeStyle = colours.of(isWrong ? 'broken' : barColours[state]);
    context.lineWidth = isWrong ? 2.4 : 1.2;
    context.setLineDash(state === 'wished' || state === 'held' ? [4, 3] : []);
    context.beginPath();
    // Overlapping bars mean concurrent requests. So a request's bar ends at its answer, which is a tick.
    context.roundRect(from, y, isAnswer(booking) ? 1 : width, barPx, 4);
    context.fill();
    context.stroke();
    context.fillStyle = colours.of('ink-2');
    // A later bar of the same device is drawn over this one.
    const next = timeline.bars.find((bar, n) => n > at && bar.device === device && bar.fromMs <= seenMs);
    const room =
      Math.min(
        isAnswer(booking) ? scene.width - from : width,
        next === undefined ? Infinity : scale.xOf(next.fromMs) - from,
      ) - 9;
    const choices =
      booking.label === undefined
        ? [`${place} ${bookingText[state]}`, bookingText[state]]
        : [booking.label, isAnswer(booking) ? booking.words : place];
    // It makes way for an event that lies on the bar.
    for (let shift = 0; shift < room; shift += 12) {
      const label = fitting(context, labels, choices, from + 6 + shift, y + barPx / 2, room - shift);
      if (label === undefined) continue;
      context.setLineDash([]);
      haloedText(
        context,
        label,
        from + 6 + shift,
        y + barPx / 2 + 0.5,
        colours.of(isAnswer(booking) ? 'shade' : 'sheet'),
      );
      break;
    }
  }
  context.setLineDash([]);
  context.globalAlpha = 1;
}

/** The events with a label beside them; others are drawn small. */
const named: Partial<Record<Knot['kind'], string>> = {
  leads: pictureStrings.leader,
  'asks-for-votes': pictureStrings.candidate,
  refusal: 'refused',
  stops: 'down',
  freezes: 'paused',
};

const labelOf = ({ label, kind }: Knot): string | undefined => label ?? named[kind];
const around = (x: number, y: number, px: number): Box => ({
  left: x - px,
  right: x + px,
  top: y - px,
  bottom: y + px,
});
const shownKnots = (scene: DiagramScene, { beginsMs }: DiagramScale): readonly Knot[] =>
  scene.timeline.recording.knots.filter(
    knot => knot.atMs <= scene.seenMs && knot.atMs > beginsMs && isKnotShown(knot, scene),
  );

function drawKnots(
  context: CanvasRenderingContext2D,
  scene: DiagramScene,
  scale: DiagramScale,
  labels: Labels,
): void {
  const { ms, colours, lit } = scene;
  context.font = `400 11.5px ${colours.ui}`;
  context.textAlign = 'left';
  for (const knot of shownKnots(scene, scale)) {
    const label = labelOf(knot);
    const y = (label === undefined ? smallRowOf : rowOf)(knot.device, scene);
    const x = scale.xOf(knot.atMs);
    context.globalAlpha = lit !== undefined && !lit.has(knot) ? 0.2 : knot.atMs > ms ? 0.4 : 1;
    context.strokeStyle = colours.of(
      knot.kind === 'suspects' || knot.kind === 'refusal'
        ? 'broken'
        : knot.kind === 'leads'
          ? 'thread'
          : 'ink-2',
    );
    context.fillStyle = colours.of('sheet');
    context.lineWidth = knot.kind === 'leads' ? 2 : 1.3;
    context.beginPath();
    context.arc(x, y, knot.kind === 'leads' ? 5.5 : label === undefined ? 2.6 : 4, 0, 2 * Math.PI);
    context.fill();
    context.stroke();
    if (label === undefined) continue;
    const left = x - context.measureText(label).width / 2;
    context.fillStyle = colours.of('ink-2');
    if (fitting(context, labels, [label], left, y - 16, scene.width - left) !== undefined)
      haloedText(context, label, left, y - 16, colours.of('shade'));
  }
  context.globalAlpha = 1;
}

/** Draws the run from before a branch, under the rows: who led, and the bookings shown. */
function drawOther(
  context: CanvasRenderingContext2D,
  scene: DiagramScene,
  scale: DiagramScale,
  labels: Labels,
): void {
  const { other, colours } = scene;
  if (other === undefined) return;
  const { bars, recording } = other.timeline;
  context.strokeStyle = context.fillStyle = colours.of('ink-3');
  context.lineWidth = 1;
  context.textAlign = 'left';
  context.font = `400 10.5px ${colours.ui}`;
  for (const { device, place, state, fromMs, untilMs } of bars.filter(bar => !isAnswer(bar))) {
    if (untilMs <= other.fromMs) continue;
    const y = rowOf(device, scene) + 15;
    const [from, to] = [
      scale.xOf(Math.max(fromMs, other.fromMs)),
      scale.xOf(Math.min(untilMs, scale.endsMs)),
    ];
    context.setLineDash(state === 'confirmed' ? [] : [3, 3]);
    context.beginPath();
    context.moveTo(from, y - 5);
    context.lineTo(to, y - 5);
    context.stroke();
    const text = `before: ${place} ${bookingText[state]}`;
    if (fitting(context, labels, [text], from + 4, y + 4, to - from) !== undefined)
      haloedText(context, text, from + 4, y + 4, colours.of('shade'));
  }
  context.setLineDash([]);
  for (const { device, kind, atMs } of recording.knots) {
    if (kind !== 'leads' || atMs <= other.fromMs) continue;
    const [x, y] = [scale.xOf(atMs), rowOf(device, scene) + 10];
    context.beginPath();
    context.arc(x, y, 3.5, 0, 2 * Math.PI);
    context.stroke();
    if (fitting(context, labels, ['before: leader'], x + 7, y + 5, Infinity) !== undefined)
      haloedText(context, 'before: leader', x + 7, y + 5, colours.of('shade'));
  }
  context.globalAlpha = 1;
}

/** The steps that are still to come, as small triangles above their device's row. */
function drawPlanned(context: CanvasRenderingContext2D, scene: DiagramScene, scale: DiagramScale): void {
  context.fillStyle = scene.colours.of('ink-3');
  context.beginPath();
  for (const step of scene.timeline.recording.experiment.steps) {
    if (step.atMs <= scene.seenMs) continue;
    const [x, y] = [scale.xOf(step.atMs), 'device' in step ? rowOf(step.device, scene) - 2 : 12];
    context.moveTo(x, y);
    context.lineTo(x - 4, y - 7);
    context.lineTo(x + 4, y - 7);
  }
  context.fill();
}

function drawMoment(
  context: CanvasRenderingContext2D,
  { ms, height, colours }: DiagramScene,
  scale: DiagramScale,
): void {
  const x = scale.xOf(ms);
  context.strokeStyle = context.fillStyle = colours.of('ink');
  context.lineWidth = 1.5;
  context.beginPath();
  context.moveTo(x, 0);
  context.lineTo(x, height - axisPx + 6);
  context.stroke();
  context.beginPath();
  context.arc(x, 6, 6, 0, 2 * Math.PI);
  context.fill();
}

function drawHovered(context: CanvasRenderingContext2D, scene: DiagramScene, scale: DiagramScale): void {
  const { hovered, colours, width } = scene;
  if (hovered === undefined) return;
  const text = textOf(hovered, scene.timeline);
  const device = deviceOf(hovered);
  context.font = `600 12px ${colours.ui}`;
  context.textAlign = 'left';
  const room = context.measureText(text).width + 14;
  const x = Math.min(width - room - 4, Math.max(4, scale.xOf(hovered.atMs) + 10));
  const y = Math.max(12, rowOf(device, scene) - 24);
  context.fillStyle = colours.of('ink');
  context.beginPath();
  context.roundRect(x, y - 10, room, 20, 4);
  context.fill();
  context.fillStyle = colours.of('paper');
  context.fillText(text, x + 7, y + 0.5);
}
