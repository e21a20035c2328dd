/** Sends `first` on `socket` as soon as that is open. */
export function sendingFirst(socket: WebSocket, first: string): WebSocket {
  socket.onopen = () => {
    socket.send(first);
  };
  return socket;
}
