/** Why notifications with the tab closed are off, and how a test went. */
export const words = {
  off: 'You get no notifications while Peerloom is closed.',
  dismiss: 'Dismiss',
  refusal: {
    browser:
      'This browser’s push service is switched off or can’t be reached. Check the browser’s privacy settings, and try again.',
    service: 'The server doesn’t work with this browser’s push service. Try another browser.',
    gone: 'This browser’s push service has ended the subscription. Switch notifications on again.',
  },
  sendTest: 'Send a test notification',
  testTitle: 'Peerloom’s notifications reach this device',
  test: {
    sending: 'Sending…',
    sent: 'Sent. If nothing appears, check this device’s notification settings and Do Not Disturb.',
    busy: 'The push service is busy, or the server can’t reach it. Try again later.',
    refused: 'The push service refuses this server. Its host finds more in the server’s log.',
    'no-server': 'The server didn’t take the test. Check your connection, and try again.',
    'not-ready':
      'Peerloom isn’t installed in this browser yet. Try again in a minute, outside a private window.',
  },
};
