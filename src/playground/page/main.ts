/** The playground's entry. */
import '../../ui/fonts.css';
import '../../ui/tokens.css';
import './ws-playground.ts';

/**
 * A page's `frame-src` also governs where its frames go by themselves. So no link or redirect in a device can
 * open the ordinary app there, with the person's own data, whichever version a service worker would serve.
 */
function confineFrames(): void {
  const policy = document.createElement('meta');
  policy.httpEquiv = 'Content-Security-Policy';
  // A policy cannot name an IPv6 address. The page's other policy allows only this origin.
  policy.content = `frame-src *:*${new URL('device.html', location.href).pathname}`;
  document.head.append(policy);
}

if (isSecureContext) {
  confineFrames();
  document.body.append(document.createElement('ws-playground'));
} else
  document.body.textContent = 'The playground needs https, or the address localhost: its devices make keys.';
