# Two processes without a disk behind Caddy, with NATS and PostgreSQL: docs/nats.md. In this folder of a clone:
#   mkdir -p old-assets
#   PEERLOOM_SITE=loom.example.org POSTGRES_PASSWORD=… docker compose up --build --detach
# The password goes into an address, so use letters and digits only.
name: peerloom

x-peerloom: &peerloom
  build: ../../..
  restart: unless-stopped
  depends_on: [nats, postgres]
  environment:
    PEERLOOM_MAILBOXES: postgres://peerloom:${POSTGRES_PASSWORD:?}@postgres/peerloom
    PEERLOOM_NATS: nats://nats:4222
    PEERLOOM_TRUSTED_HOPS: '1'
    # Caddy passes no UDP.
    PEERLOOM_NO_STUN: '1'
    PEERLOOM_NOTICE: ${PEERLOOM_NOTICE:-}
    PEERLOOM_CONTACT: ${PEERLOOM_CONTACT:-}
    PEERLOOM_PUSH: ${PEERLOOM_PUSH:-}
    PEERLOOM_LIMIT: ${PEERLOOM_LIMIT:-}
    # Empty until the first upgrade.
    PEERLOOM_OLD_ASSETS: /home/node/old-assets
  volumes:
    - ./old-assets:/home/node/old-assets:ro

services:
  one: *peerloom
  two: *peerloom

  balancer:
    image: caddy:2
    restart: unless-stopped
    depends_on: [one, two]
    ports: ['80:80', '443:443']
    environment:
      PEERLOOM_SITE: ${PEERLOOM_SITE:-localhost}
    volumes:
      - ./Caddyfile:/etc/caddy/Caddyfile:ro
      - certificates:/data

  nats:
    image: nats:2
    restart: unless-stopped

  postgres:
    image: postgres:15
    restart: unless-stopped
    environment:
      POSTGRES_USER: peerloom
      POSTGRES_PASSWORD: ${POSTGRES_PASSWORD:?}
    volumes:
      - mailboxes:/var/lib/postgresql/data

volumes:
  certificates:
  mailboxes:
