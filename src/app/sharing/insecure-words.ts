/** What is said on a page that came over plain http from another machine. */
export const words = {
  title: 'This address isn’t secure enough',
  lead: (address: string): readonly [string, string, string] => [
    'Peerloom saves everything on your device. Browsers don’t allow that at a plain http address like ',
    address,
    ', so nothing you write here could be saved.',
  ],
  here: 'On the computer that runs Peerloom',
  open: ['Open ', '. That address is always secure.'],
  certificate: 'For phones on the same network, start it like this',
  proxy: 'Or put a proxy with a certificate in front of it, such as Caddy',
} as const;
