/** Logs nothing. */
module.exports = () => () => undefined;
