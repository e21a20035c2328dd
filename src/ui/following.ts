/**
 * Manages a controller's subscription to a target. It begins while the host is connected, and ends when the
 * host is disconnected or the controller follows another target.
 */
import type { ReactiveController, ReactiveControllerHost } from 'lit';

export class Following<T> implements ReactiveController {
  #target: T | undefined;
  readonly #begin: (target: T) => () => void;
  #end: (() => void) | undefined;
  #connected = false;

  /** `begin`: returns a function that ends it. */
  constructor(host: ReactiveControllerHost, begin: (target: T) => () => void) {
    this.#begin = begin;
    host.addController(this);
  }

  get target(): T | undefined {
    return this.#target;
  }

  /** False: the target is followed already. */
  follow(target: T): boolean {
    if (target === this.#target) return false;
    this.#stop();
    this.#target = target;
    if (this.#connected) this.#start();
    return true;
  }
  hostConnected(): void {
    this.#connected = true;
    this.#start();
  }
  hostDisconnected(): void {
    this.#connected = false;
    this.#stop();
  }

  #start(): void {
    if (this.#target !== undefined) this.#end ??= this.#begin(this.#target);
  }
  #stop(): void {
    this.#end?.();
    this.#end = undefined;
  }
}
