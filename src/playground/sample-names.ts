/** What the stories name in the prepared space. */
export const sampleNames = {
  card: 'Check the oars',
  tag: 'urgent',
  counter: 'Sandwiches',
  slots: ['Dinghy', 'Canoe'],
} as const;
