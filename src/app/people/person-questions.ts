/**
 * The questions that are asked before a device is assigned to a person, or a lost device's booking is
 * released.
 */
import type { DeviceId } from '../../base/ids.ts';

/** A booking of another device. */
export interface Releasable {
  /** The booking request's id. */
  readonly name: string;
  readonly place?: number;
  readonly who?: string | undefined;
}
export type PersonQuestion =
  /** Whether that device is ours, too; whether it is lost. `name`: of who uses it. */
  | { readonly type: 'same' | 'lost'; readonly device: DeviceId; readonly name: string }
  | {
      readonly type: 'release';
      /** What was booked. */
      readonly title: string;
      readonly bookings: readonly Releasable[];
      /** Records the release in the sheet, with the proof of who released it. */
      readonly withdraw: (requestId: string, release: Uint8Array | undefined) => void;
    };

declare global {
  interface HTMLElementEventMap {
    'person-asked': CustomEvent<PersonQuestion>;
  }
}
