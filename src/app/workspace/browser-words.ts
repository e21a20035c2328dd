/** The notices of browser-notices.ts. */
export const words = {
  'older-version': {
    title: 'Close the older Peerloom tab of this space.',
    about: 'It runs an earlier version and isn’t answering, so bookings may wait for it.',
    yes: 'Dismiss',
  },
  'frozen-transaction': {
    title: 'Close the background tab of this space.',
    about: 'The browser paused it while it was saving, so this tab can’t save.',
    yes: 'Dismiss',
  },
  elsewhere: {
    title: 'This server now leads to another address.',
    about: 'It has moved or wants you to sign in, and your copy stays here.',
    no: 'Later',
    yes: 'Open that address',
  },
  'sign-in': {
    title: 'This server wants you to sign in.',
    about: 'Your copy stays here meanwhile.',
    no: 'Later',
    yes: 'Sign in',
  },
  full: {
    title: 'The server is full, so you can’t meet the others yet.',
    about: 'Peerloom keeps trying. If it lasts, ask the server’s host to raise its limit.',
    yes: 'Dismiss',
  },
  name: {
    title: 'The others don’t know who you are yet.',
    about: 'Your name appears beside what you write.',
    no: 'Not now',
    yes: 'Enter your name…',
  },
  safari: {
    title: 'Safari deletes this copy after seven days without a visit.',
    about: 'Add a device, or the app on your home screen, to keep it.',
    no: 'Dismiss',
    yes: 'Open Settings',
  },
};
