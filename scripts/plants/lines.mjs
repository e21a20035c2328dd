/** Bugs to plant in the transfer of batches (docs/adr/0010). The scenario `lines` must find them. */
const plant = (name, says, file, ...edits) => ({ name, area: 'lines', says, file, edits });

export const linePlants = [
  plant(
    'broken-message-forgotten',
    'what has arrived of a message goes with its link',
    'src/net/framed-links.ts',
    ['this.#links.get(linkId)?.reassemblers.data.expire(Infinity);', ''],
  ),
  plant(
    'deadline-counts-duration',
    'the bytes of an answer do not renew its request',
    'src/replica/peers/exchange.ts',
    ['if (carriesBatches(kind)) this.#requests.partCame(link);', ''],
  ),
  plant(
    'pushes-asked-for',
    'a replica asks for what is being pushed to it',
    'src/replica/peers/requests.ts',
    [' || this.#mayBeOnItsWay(link)', ''],
  ),
];
