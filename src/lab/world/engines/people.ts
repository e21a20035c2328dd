/**
 * The user of each device: books places, cancels them, and retries until the group has answered. Their
 * requests outlive their page.
 */
import type { Action, DeviceIndex } from '../../../recording/experiment.ts';
import type { Booking, Request } from '../../../recording/recording.ts';
import { Bookings } from '../bookings.ts';
import type { ShownBooking } from '../device-app.ts';
import type { Clients } from './run.ts';
import type { Group, GroupDevice } from './group.ts';
import type { MemberReply, Ask } from './member.ts';

type Open = { -readonly [Field in keyof Request]: Request[Field] };

const againMs = 1000;

interface BookingRequest {
  readonly ask: Ask;
  readonly request: Open;
  told: ShownBooking;
}

export class People implements Clients {
  readonly requests: Open[] = [];
  readonly #group: Group;
  readonly #names: readonly string[];
  readonly #bookings = new Bookings();
  /** By device and place: the latest request counts. */
  readonly #requests: readonly Map<string, BookingRequest>[];

  constructor(group: Group, names: readonly string[]) {
    this.#group = group;
    this.#names = names;
    this.#requests = names.map(() => new Map());
  }

  act(device: GroupDevice, action: Action): void {
    if (action.type === 'book' || action.type === 'cancel')
      this.#wants(device, action.type === 'book' ? 'take' : 'leave', action.place);
  }
  #wants(device: GroupDevice, type: Ask['type'], place: string): void {
    const who = this.#names[device.index] ?? '';
    const own = this.#requests[device.index];
    const before = own?.get(place);
    // Only a place that was taken can be given back.
    const hasIt = before?.ask.type === 'take' && before.told.state !== 'refused';
    if (own === undefined || (type === 'leave' && !hasIt)) return;
    const words = type === 'take' ? `takes ${place}` : `gives ${place} back`;
    const request = {
      ...{ device: device.index, words, askedMs: this.#group.nowMs },
      answeredMs: undefined,
      isInDoubt: false,
    };
    this.requests.push(request);
    const told: ShownBooking =
      type === 'take'
        ? { place, state: 'wished', words: 'Requesting…' }
        : { place, state: 'cancelled', words: 'Cancelled' };
    const bookingRequest = { ask: { type, place, who }, request, told };
    own.set(place, bookingRequest);
    this.#ask(device, bookingRequest);
    this.#show(device.index);
  }
  /** A page that is opened again asks again for what was not answered. */
  opened(device: GroupDevice): void {
    for (const request of this.#requests[device.index]?.values() ?? [])
      if (request.request.answeredMs === undefined) this.#ask(device, request);
    this.#show(device.index);
  }
  stopped({ index }: GroupDevice): void {
    this.#bookings.shows(index, this.#group.nowMs, new Map());
  }

  #ask(device: GroupDevice, request: BookingRequest): void {
    const { life } = device;
    this.#group.input(device, member => {
      member.ask?.(request.ask, answer => {
        if (device.life === life) this.#answered(device, request, answer);
      });
    });
  }
  #answered(device: GroupDevice, bookingRequest: BookingRequest, answer: MemberReply): void {
    const { ask, request } = bookingRequest;
    if (!answer.ok) {
      request.isInDoubt = true;
      // A retry does no harm: if the name is there already, it is the user's own.
      this.#group.later(device, againMs, () => {
        this.#ask(device, bookingRequest);
      });
      return;
    }
    request.answeredMs = this.#group.nowMs;
    if (ask.type === 'take') {
      const { place, who } = ask;
      const { owner } = answer;
      bookingRequest.told =
        owner === who
          ? { place, state: 'confirmed', words: 'Confirmed' }
          : { place, state: 'refused', words: `Taken by ${owner ?? 'another'}` };
    }
    this.#show(device.index);
  }
  #show(device: DeviceIndex): void {
    const told = new Map(
      [...(this.#requests[device] ?? [])].map(([place, request]) => [place, request.told]),
    );
    this.#bookings.shows(device, this.#group.nowMs, told);
  }

  bookings(endsMs: number): readonly Booking[] {
    return this.#bookings.finish(endsMs);
  }
}
