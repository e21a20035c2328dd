/** UI strings for a page that was served over plain http from another machine. */
import { rich, t } from '../../ui/messages.ts';

export const strings = {
  title: t('insecure.title', 'This address isn’t secure enough'),
  lead: (address: object) =>
    rich(
      'insecure.lead',
      'Peerloom saves everything on your device. Browsers don’t allow that at a plain http address like {address}, so nothing you write here could be saved.',
      { address },
    ),
  here: t('insecure.here', 'On the computer that runs Peerloom'),
  open: (link: object) => rich('insecure.open', 'Open {link}. That address is always secure.', { link }),
  certificate: t('insecure.certificate', 'For phones on the same network, start it like this'),
  proxy: t('insecure.proxy', 'Or put a proxy with a certificate in front of it, such as Caddy'),
} as const;
