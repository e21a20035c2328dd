# The package in a container: the app and the meeting point on port 8080, and a copy of each space that PEERLOOM_KEEP names.
# `npm run package` runs these lines without Docker, in folders of its own.

FROM node:26-slim AS build
WORKDIR /home/node/build
COPY . .
RUN npm ci --ignore-scripts && npm pack

FROM node:26-slim
ENV NODE_ENV=production
ENV PEERLOOM_DATA=/home/node/data
USER node
WORKDIR /home/node
COPY --from=build /home/node/build/peerloom-*.tgz .
RUN npm install ./peerloom-*.tgz && npm cache clean --force && mkdir data
VOLUME /home/node/data
EXPOSE 8080 8080/udp
# Not /readyz: on a full disk the server still serves the app, rooms and all that it has stored.
HEALTHCHECK --start-period=30s CMD ["node", "-e", "require('http').get({ host: process.env.PEERLOOM_HOST || '127.0.0.1', port: process.env.PORT || 8080, path: '/healthz' }, ({ statusCode }) => process.exit(statusCode === 200 ? 0 : 1))"]
CMD ["node", "node_modules/peerloom/signaling-server/peerloom.mjs"]
