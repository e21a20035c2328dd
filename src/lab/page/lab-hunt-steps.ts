/** A step in words, as one would do it by hand. */
import type { Step } from '../../experiment/experiment.ts';
import { linkWords } from '../../loom/words.ts';

export function stepWords(step: Step, devices: readonly string[]): string {
  const nameOf = (device: number): string => devices[device] ?? '';
  switch (step.type) {
    case 'part':
      return `Part ${step.groups
        .filter(({ length }) => length > 0)
        .map(group => group.map(nameOf).join(', '))
        .join(' from ')}`;
    case 'link':
      return `${nameOf(step.from)} ${step.bothWays ? '↔' : '→'} ${nameOf(step.to)}: ${linkWords[step.state]}`;
    case 'heal':
      return 'Heal all';
    case 'kill':
      return `Close ${nameOf(step.device)}’s page`;
    case 'start':
      return `Open ${nameOf(step.device)}’s page again`;
    case 'freeze':
      return `Freeze ${nameOf(step.device)}’s page`;
    case 'thaw':
      return `Let ${nameOf(step.device)}’s page go on`;
    case 'wipe':
      return `Take ${nameOf(step.device)}’s disk away`;
    case 'restore':
      return `Put ${nameOf(step.device)}’s old disk back`;
    case 'lie':
      return `Let ${nameOf(step.device)}’s device run twice`;
    case 'clock':
      return `Set ${nameOf(step.device)}’s clock by ${String(Math.round(step.byMs / 1000))} s`;
    case 'disk':
      return `${nameOf(step.device)}’s disk is ${step.full ? 'full' : 'free again'}`;
    case 'write':
      return step.insert === ''
        ? `${nameOf(step.device)} takes away ${String(step.remove)} characters`
        : `${nameOf(step.device)} writes “${step.insert.trim()}”`;
    case 'book':
      return `${nameOf(step.device)} books ${step.place}`;
    case 'cancel':
      return `${nameOf(step.device)} gives up ${step.place}`;
  }
}
