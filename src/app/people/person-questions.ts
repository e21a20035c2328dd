/**
 * What people are asked before it is said whose a device is, or a booking of a lost one is given
 * up.
 */
import type { DeviceId } from '../../base/ids.ts';

/** A booking of another device. */
export interface Releasable {
  /** Of the wish. */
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
      /** Says so in the sheet, with what shows who released it. */
      readonly withdraw: (requestId: string, release: Uint8Array | undefined) => void;
    };

declare global {
  interface HTMLElementEventMap {
    'person-asked': CustomEvent<PersonQuestion>;
  }
}
