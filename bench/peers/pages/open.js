/** A light page: it adds one entry to a shared map, and shows how many there are. */
const query = new URLSearchParams(location.search);
const show = count => (document.querySelector('output').value = count);

void (query.has('y-webrtc') ? import('./y-webrtc.js') : import('./peerloom.js')).then(({ join }) =>
  join(query.get('signaling'), query.get('number'), show),
);
