/** UI strings for an organiser's dialogs: booking for someone, and offline sign-up. */
import { t } from '../../../ui/messages.ts';

export const strings = {
  forSomeone: {
    menu: t('bookings.forSomeone.menu', 'Book for someone…'),
    question: {
      title: t('bookings.forSomeone.question.title', 'Book for someone'),
      no: t('bookings.forSomeone.question.no', 'Cancel'),
      yes: t('bookings.forSomeone.question.yes', 'Book'),
    },
    waiting: {
      menu: t('bookings.forSomeone.waiting.menu', 'Put someone on the waiting list…'),
      question: {
        title: t('bookings.forSomeone.waiting.title', 'Put someone on the waiting list'),
        yes: t('bookings.forSomeone.waiting.yes', 'Add'),
      },
      guest: (name: string): string =>
        t('bookings.forSomeone.waiting.guest', '{name} (waiting list)', { name }),
    },
    member: t('bookings.forSomeone.member', 'Member'),
    noMember: t('bookings.forSomeone.noMember', 'Someone who isn’t a member'),
    secondPlace: (name: string): string =>
      t('bookings.forSomeone.secondPlace', '{name} has a place here already. Book another?', { name }),
    seat: t('bookings.forSomeone.seat', 'Seat'),
    cancel: t('bookings.forSomeone.cancel', 'Cancel for them…'),
    cancelWhose: t('bookings.forSomeone.cancelWhose', 'Cancel someone’s booking?'),
    guest: t('bookings.forSomeone.guest', 'Person'),
    cancelQuestion: (name: string) => ({
      title: t('bookings.forSomeone.cancelQuestion.title', 'Cancel the booking for {name}?', { name }),
      no: t('bookings.forSomeone.cancelQuestion.no', 'Keep it'),
      yes: t('bookings.forSomeone.cancelQuestion.yes', 'Cancel booking'),
    }),
  },
  takeOff: {
    menu: t('bookings.takeOff.menu', 'Take off the waiting list…'),
    person: t('bookings.takeOff.person', 'Person'),
    question: {
      title: t('bookings.takeOff.question.title', 'Take someone off the waiting list?'),
      no: t('bookings.takeOff.question.no', 'Cancel'),
      yes: t('bookings.takeOff.question.yes', 'Take off'),
    },
  },
  offlineSignUp: {
    menu: t('bookings.offlineSignUp.menu', 'Offline sign-up…'),
    field: t('bookings.offlineSignUp.field', 'Allow offline sign-up'),
    question: {
      title: t('bookings.offlineSignUp.question.title', 'Offline sign-up'),
      text: t(
        'bookings.offlineSignUp.question.text',
        'Each device sets aside up to three places, so that it can confirm a sign-up while offline. Others may then have to wait for the last places. It doesn’t apply to numbered seats, or while the sheet has a guest link.',
      ),
      no: t('bookings.offlineSignUp.question.no', 'Cancel'),
      yes: t('bookings.offlineSignUp.question.yes', 'Save'),
    },
    release: t('bookings.offlineSignUp.release', 'Release places set aside…'),
    releaseQuestion: (count: number, holders: string) => ({
      title: t(
        'bookings.offlineSignUp.releaseQuestion.title',
        '{count, plural, one {Release {count} place?} other {Release {count} places?}}',
        { count },
      ),
      text: t(
        'bookings.offlineSignUp.releaseQuestion.text',
        'Places set aside by {holders} may have been used offline already. Those bookings would be lost, although they were shown as confirmed.',
        { holders },
      ),
      no: t('bookings.offlineSignUp.releaseQuestion.no', 'Cancel'),
      yes: t('bookings.offlineSignUp.releaseQuestion.yes', 'Release'),
    }),
  },
};
