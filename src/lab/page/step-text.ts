/** Describes a step as an instruction to do it by hand. */
import type { Step } from '../../recording/experiment.ts';
import { linkText } from '../../recording/diagram/label-text.ts';

export function stepText(step: Step, devices: readonly string[]): string {
  const nameOf = (device: number): string => devices[device] ?? '';
  switch (step.type) {
    case 'part':
      return `Partition ${step.groups
        .filter(({ length }) => length > 0)
        .map(group => group.map(nameOf).join(', '))
        .join(' from ')}`;
    case 'link':
      return `${nameOf(step.from)} ${step.bothWays ? '↔' : '→'} ${nameOf(step.to)}: ${linkText[step.state]}`;
    case 'heal':
      return 'Heal all';
    case 'kill':
      return `Crash ${nameOf(step.device)}`;
    case 'start':
      return `Restart ${nameOf(step.device)}`;
    case 'freeze':
      return `Pause ${nameOf(step.device)}`;
    case 'thaw':
      return `Resume ${nameOf(step.device)}`;
    case 'wipe':
      return `Wipe ${nameOf(step.device)}’s disk`;
    case 'restore':
      return `Restore ${nameOf(step.device)}’s disk from a backup`;
    case 'lie':
      return `Make ${nameOf(step.device)} Byzantine`;
    case 'clock':
      return `Set ${nameOf(step.device)}’s clock by ${String(Math.round(step.byMs / 1000))} s`;
    case 'disk':
      return `${nameOf(step.device)}’s disk is ${step.full ? 'full' : 'free again'}`;
    case 'write':
      return step.insert === ''
        ? `${nameOf(step.device)} deletes ${String(step.remove)} characters`
        : `${nameOf(step.device)} writes “${step.insert.trim()}”`;
    case 'book':
      return `${nameOf(step.device)} books ${step.place}`;
    case 'cancel':
      return `${nameOf(step.device)} cancels ${step.place}`;
    case 'ask':
      return `${nameOf(step.device)}: ${step.request}`;
  }
}
