# `docker compose up` serves Peerloom on http://localhost:8080. For other devices put a proxy with a certificate in front, and say so: docs/hosting.md.
services:
  peerloom:
    build: .
    restart: unless-stopped
    ports:
      # Behind a proxy on this machine, set PEERLOOM_PUBLISH=127.0.0.1:8080. Otherwise callers can go around it, and name any address.
      - '${PEERLOOM_PUBLISH:-8080}:8080'
      - '8080:8080/udp'
    environment:
      # The link of a space to keep a copy of, from the app's Share; several with spaces between. Without it nothing is kept.
      PEERLOOM_KEEP: ${PEERLOOM_KEEP:-}
      # /home/node/data/mailboxes offers mailboxes: docs/mailboxes.md.
      PEERLOOM_MAILBOXES: ${PEERLOOM_MAILBOXES:-}
      PEERLOOM_TRUSTED_HOPS: ${PEERLOOM_TRUSTED_HOPS:-0}
      # mailto:you@example.org turns on notifications: docs/notifications.md.
      PEERLOOM_PUSH: ${PEERLOOM_PUSH:-}
      # Links to your legal notice, and to where people can report a page: docs/mailboxes.md.
      PEERLOOM_NOTICE: ${PEERLOOM_NOTICE:-}
      PEERLOOM_CONTACT: ${PEERLOOM_CONTACT:-}
      # NAME=NUMBER; several with spaces between.
      PEERLOOM_LIMIT: ${PEERLOOM_LIMIT:-}
    volumes:
      - copies:/home/node/data

volumes:
  copies:
