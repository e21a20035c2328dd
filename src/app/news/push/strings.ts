/** UI strings: why notifications with the tab closed are off, and how a test went. */
import { t } from '../../../ui/messages.ts';

export const strings = {
  off: t('push.off', 'You get no notifications while Peerloom is closed.'),
  dismiss: t('push.dismiss', 'Dismiss'),
  refusal: {
    browser: t(
      'push.refusal.browser',
      'This browser’s push service is switched off or can’t be reached. Check the browser’s privacy settings, and try again.',
    ),
    service: t(
      'push.refusal.service',
      'The server doesn’t work with this browser’s push service. Try another browser.',
    ),
    gone: t(
      'push.refusal.gone',
      'This browser’s push service has ended the subscription. Switch notifications on again.',
    ),
  },
  sendTest: t('push.sendTest', 'Send a test notification'),
  testTitle: t('push.testTitle', 'Peerloom’s notifications reach this device'),
  test: {
    sending: t('push.test.sending', 'Sending…'),
    sent: t(
      'push.test.sent',
      'Sent. If nothing appears, check this device’s notification settings and Do Not Disturb.',
    ),
    busy: t('push.test.busy', 'The push service is busy, or the server can’t reach it. Try again later.'),
    refused: t(
      'push.test.refused',
      'The push service refuses this server. Its host finds more in the server’s log.',
    ),
    'no-server': t(
      'push.test.noServer',
      'The server didn’t take the test. Check your connection, and try again.',
    ),
    'not-ready': t(
      'push.test.notReady',
      'Peerloom isn’t installed in this browser yet. Try again in a minute, outside a private window.',
    ),
  },
  titles: {
    mention: (space: string) => t('push.titles.mention', 'You were mentioned in {space}', { space }),
    request: (space: string) =>
      t('push.titles.request', 'A booking request is waiting in {space}', { space }),
  },
};
